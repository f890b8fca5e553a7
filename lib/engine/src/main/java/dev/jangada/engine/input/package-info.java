/** Input splits, and the readers that turn a split into records. */
@NullMarked
package dev.jangada.engine.input;

import org.jspecify.annotations.NullMarked;
