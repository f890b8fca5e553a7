/**
 * Resolves the settings of a server from flags, environment variables, a file and defaults, in that order of
 * precedence. All problems are reported at once, with the origin of each value.
 */
@NullMarked
package dev.jangada.cli.config;

import org.jspecify.annotations.NullMarked;
