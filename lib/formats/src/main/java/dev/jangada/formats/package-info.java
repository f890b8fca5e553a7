/** The built-in input and output formats. The engine and {@code LocalRun} share this implementation. */
@NullMarked
package dev.jangada.formats;

import org.jspecify.annotations.NullMarked;
