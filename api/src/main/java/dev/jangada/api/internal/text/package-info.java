/** TODO describe this package. */
@NullMarked
package dev.jangada.api.internal.text;

import org.jspecify.annotations.NullMarked;
