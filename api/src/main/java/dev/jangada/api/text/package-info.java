/** TODO describe this package. */
@NullMarked
package dev.jangada.api.text;

import org.jspecify.annotations.NullMarked;
