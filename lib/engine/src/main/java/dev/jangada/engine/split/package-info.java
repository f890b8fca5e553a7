/** TODO describe this package. */
@NullMarked
package dev.jangada.engine.split;

import org.jspecify.annotations.NullMarked;
