/** Formats results and progress for the terminal. These classes do not call the masters. */
@NullMarked
package dev.jangada.cli.render;

import org.jspecify.annotations.NullMarked;
