package dev.jangada.chaos.cli;

import picocli.CommandLine.Command;

/** The {@code jangada chaos} command. {@link ChaosExtension} adds its subcommands. */
@Command(name = "chaos", description = "Inject faults into a test cluster and check that no job or data is lost.")
final class ChaosCommand {}
