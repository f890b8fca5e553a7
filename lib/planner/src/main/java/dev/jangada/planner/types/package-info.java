/**
 * What the planner can learn about a user's classes by reflection. This package depends on no other part of the
 * planner.
 */
@NullMarked
package dev.jangada.planner.types;

import org.jspecify.annotations.NullMarked;
