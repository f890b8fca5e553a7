/** TODO describe this package. */
@NullMarked
package dev.jangada.engine.sink;

import org.jspecify.annotations.NullMarked;
