/**
 * The grants, which say what users may read and write and whose code is trusted.
 *
 * <p>The core only keeps them. Workers enforce them, because only they can resolve a path.
 */
@NullMarked
package dev.jangada.core.access;

import org.jspecify.annotations.NullMarked;
