/** TODO describe this package. */
@NullMarked
package dev.jangada.cli.terminal;

import org.jspecify.annotations.NullMarked;
