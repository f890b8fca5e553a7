package dev.jangada.chaos.cli;

import picocli.CommandLine.Command;

/** The {@code jangada chaos} command. {@link ChaosExtension} adds its subcommands. */
@Command(name = "chaos", description = "Break a cluster on purpose, and check that nothing is lost.")
final class ChaosCommand {}
