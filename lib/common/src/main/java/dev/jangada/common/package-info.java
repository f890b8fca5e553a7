/** Small helpers, and the names and notes on which several modules must agree. The API uses none of them. */
@NullMarked
package dev.jangada.common;

import org.jspecify.annotations.NullMarked;
