/** Configures logging. Servers log one line per event to stdout, and other commands log only warnings to stderr. */
@NullMarked
package dev.jangada.cli.logging;

import org.jspecify.annotations.NullMarked;
