/** The handling of bad records that the planner and query engines share. */
@NullMarked
package dev.jangada.api.internal.rejects;

import org.jspecify.annotations.NullMarked;
