/**
 * Mutable, bounded collections that jobs and steps keep in private fields. They know nothing of their owners, and make
 * no decisions.
 */
@NullMarked
package dev.jangada.core.collection;

import org.jspecify.annotations.NullMarked;
