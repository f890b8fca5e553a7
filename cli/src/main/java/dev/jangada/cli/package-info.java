/**
 * The entry point of the {@code jangada} command. The subcommands are in the packages {@code job}, {@code admin} and
 * {@code server}.
 *
 * <p>Results go to stdout, and progress and messages go to stderr. A command loads only the classes that it needs,
 * because class loading dominates its startup time.
 */
@NullMarked
package dev.jangada.cli;

import org.jspecify.annotations.NullMarked;
