/** TODO describe this package. */
@NullMarked
package dev.jangada.engine.source;

import org.jspecify.annotations.NullMarked;
