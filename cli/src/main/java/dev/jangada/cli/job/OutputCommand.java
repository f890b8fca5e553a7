package dev.jangada.cli.job;

import dev.jangada.cli.options.ClusterOptions;
import dev.jangada.cli.options.OutputOption;
import dev.jangada.cli.render.Format;
import dev.jangada.cli.terminal.CommandException;
import dev.jangada.cli.terminal.ExitCode;
import dev.jangada.cli.terminal.Terminal;
import dev.jangada.common.DataSetNames;
import dev.jangada.protocol.JobRequests;
import dev.jangada.protocol.ProtoJson;
import dev.jangada.storage.AbsolutePaths;
import dev.jangada.storage.OutputVerification;
import dev.jangada.storage.StorageException;
import dev.jangada.storage.routing.Storages;
import dev.jangada.storage.table.Tables;
import java.util.Locale;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** Implements {@code jangada output}, which verifies and deletes job outputs. */
@Command(
        name = "output",
        addMethodSubcommands = false,
        description = "Verify or delete the output of a job.",
        footerHeading = "%nExamples:%n",
        footer = {
            "  jangada output verify counts",
            "  jangada output verify counts --json",
            "  jangada output remove counts --masters PROFILE",
            "  jangada output remove lake/events/day=2026-03-01"
        })
public final class OutputCommand {
    private final Terminal terminal;

    public OutputCommand(Terminal terminal) {
        this.terminal = terminal;
    }

    @Command(
            name = "verify",
            description = "Verify an output against the checksums in its manifest. If files are damaged"
                    + " or missing, list them and exit with 1. Does not need a cluster.")
    int verify(
            @Parameters(paramLabel = "DIR", description = "the job's output directory") String directory,
            @Mixin OutputOption form) {
        OutputVerification found;
        try {
            found = new Tables(Storages.forPath(directory)).verify(directory);
        } catch (StorageException e) {
            throw new CommandException(ExitCode.FAILED, String.valueOf(e.getMessage()), e);
        }
        if (form.json()) {
            terminal.out()
                    .print(ProtoJson.pretty(Map.of(
                            "job",
                            found.job(),
                            "parts",
                            found.parts(),
                            "records",
                            found.records(),
                            "bytes",
                            found.bytes(),
                            "damages",
                            found.damages())));
        } else if (found.isIntact()) {
            terminal.out()
                    .println(String.format(
                            Locale.ROOT,
                            "%s is what %s published: %s, %,d records, %,d bytes",
                            directory,
                            found.job(),
                            Format.count(found.parts(), "part"),
                            found.records(),
                            found.bytes()));
        } else {
            found.damages().forEach(terminal.out()::println);
            terminal.printMessage(directory + " is not what " + found.job() + " published: run the job again");
        }
        terminal.out().flush();
        return found.isIntact() ? ExitCode.SUCCEEDED : ExitCode.FAILED;
    }

    @Command(
            name = "remove",
            description =
                    "Delete an output, or one partition of a table. On a cluster, this needs no direct access to the"
                            + " storage, and you must be its owner or an operator.")
    int remove(
            @Parameters(paramLabel = "DIR", description = "the job's output directory") String directory,
            @Mixin TokenOptions tokens,
            @Mixin PriorityOption priority,
            @Mixin ClusterOptions cluster) {
        if (directory.isBlank() || directory.startsWith(DataSetNames.PREFIX)) {
            throw CommandException.usage("specify an output directory; to delete a data set, use jangada data remove");
        }
        return RemovalJob.run(
                terminal,
                cluster,
                tokens,
                JobRequests.files(AbsolutePaths.of(directory), false),
                "the output " + directory,
                priority);
    }
}
