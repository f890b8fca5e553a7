/** The {@code jangada chaos} command line. It parses options and delegates to the other packages. */
@NullMarked
package dev.jangada.chaos.cli;

import org.jspecify.annotations.NullMarked;
