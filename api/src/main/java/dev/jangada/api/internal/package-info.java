/** TODO describe this package. */
@NullMarked
package dev.jangada.api.internal;

import org.jspecify.annotations.NullMarked;
