/** Counts memory, named resources and limits on concurrent tasks, for both the policies and the decisions. */
@NullMarked
package dev.jangada.core.resource;

import org.jspecify.annotations.NullMarked;
