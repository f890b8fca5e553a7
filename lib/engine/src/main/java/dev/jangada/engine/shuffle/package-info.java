/** TODO describe this package. */
@NullMarked
package dev.jangada.engine.shuffle;

import org.jspecify.annotations.NullMarked;
