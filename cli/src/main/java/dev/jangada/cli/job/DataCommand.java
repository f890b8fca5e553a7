package dev.jangada.cli.job;

import dev.jangada.api.error.JobDefinitionException;
import dev.jangada.cli.options.ClusterOptions;
import dev.jangada.cli.options.OutputOption;
import dev.jangada.cli.options.WarehouseOption;
import dev.jangada.cli.render.DataReport;
import dev.jangada.cli.render.ObjectPrinter;
import dev.jangada.cli.terminal.CommandException;
import dev.jangada.cli.terminal.ExitCode;
import dev.jangada.cli.terminal.Terminal;
import dev.jangada.client.Job;
import dev.jangada.client.internal.JobOption;
import dev.jangada.common.DataSetNames;
import dev.jangada.data.Maintenance;
import dev.jangada.data.Snapshot;
import dev.jangada.data.Version;
import dev.jangada.data.VersionLog;
import dev.jangada.data.Warehouse;
import dev.jangada.protocol.JobRequests;
import dev.jangada.protocol.v1.OutputTarget;
import dev.jangada.protocol.v1.WriteMode;
import dev.jangada.storage.StorageException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Implements {@code jangada data}, which manages named data sets. */
@Command(
        name = "data",
        addMethodSubcommands = false,
        description = "Manage named data sets. A data set maps keys to values; jobs read and write it as data:NAME.",
        footerHeading = "%nExamples:%n",
        footer = {
            "  jangada data put ncdc readings.tsv --key-column 1",
            "  jangada run maxtemp data:ncdc --output data:hottest",
            "  jangada data get hottest 1950"
        })
public final class DataCommand {
    private final Terminal terminal;

    public DataCommand(Terminal terminal) {
        this.terminal = terminal;
    }

    /** The arguments that identify a data set: its name, warehouse and cluster. */
    static final class Target {
        @Parameters(index = "0", paramLabel = "NAME", description = "name of the data set")
        private String name = "";

        @Mixin
        private WarehouseOption warehouse = new WarehouseOption();

        @Mixin
        private ClusterOptions cluster = new ClusterOptions();

        String name() {
            try {
                return DataSetNames.check(
                        name.startsWith(DataSetNames.PREFIX) ? name.substring(DataSetNames.PREFIX.length()) : name);
            } catch (JobDefinitionException e) {
                throw new CommandException(ExitCode.USAGE, String.valueOf(e.getMessage()), e);
            }
        }
    }

    /** The options that {@code put} shares with {@code jangada run}. */
    static final class PutOptions {
        @Mixin
        private PathOptions paths = new PathOptions();

        @Mixin
        private TokenOptions tokens = new TokenOptions();

        @Mixin
        private JobOptions priority = new JobOptions(JobOption.PRIORITY);
    }

    private VersionLog open(Target target) throws StorageException {
        return target.warehouse.find(terminal, target.cluster).versions(target.name());
    }

    private void read(Target target, WarehouseOption.Reader reader) throws StorageException {
        target.warehouse.read(terminal, target.cluster, Optional.of(target.name()), reader);
    }

    @Command(
            name = "put",
            description = "Run a job that adds objects to a data set. Each file becomes one object,"
                    + " keyed by its path. With --key-column, each line becomes one object. Existing keys"
                    + " get the new values.")
    int put(
            @Mixin Target target,
            @Parameters(
                            index = "1..*",
                            arity = "1..*",
                            paramLabel = "INPUT",
                            description = "files, directories or quoted glob patterns")
                    List<String> inputs,
            @Option(
                            names = "--key-column",
                            paramLabel = "N",
                            description = "the tab-separated column to use as the key, counting from 1;"
                                    + " the other columns form the value")
                    @Nullable
                    Integer key,
            @Option(names = "--overwrite", description = "replace the entire data set") boolean overwrite,
            @Option(
                            names = "--reduce-tasks",
                            paramLabel = "N",
                            description = "number of parts, which limits how many tasks can read them in parallel")
                    @Nullable
                    Integer reducers,
            @Mixin PutOptions options,
            @Mixin OutputOption form)
            throws Exception {
        Job job = Job.builtIn("put").output(DataSetNames.PREFIX + target.name());
        try {
            for (String input : inputs) {
                job = job.input(input);
            }
        } catch (IllegalArgumentException e) {
            throw new CommandException(ExitCode.USAGE, String.valueOf(e.getMessage()), e);
        }
        if (key != null) {
            job = job.arg("key", String.valueOf(JobCommandLine.atLeastOne("--key-column", key)));
        }
        if (reducers != null) {
            job = job.reducers(JobCommandLine.atLeastOne("--reduce-tasks", reducers));
        }
        return new RunCommand(terminal, target.cluster, target.warehouse, form, options.tokens)
                .run(options.priority.apply(options.paths.apply(overwrite ? job.overwrite() : job.append())));
    }

    @Command(
            name = "get",
            description = "Print the value of one key. With several keys or none, print one"
                    + " tab-separated key and value per line. If a key is missing, print nothing and exit with 1.")
    void get(
            @Mixin Target target,
            @Parameters(
                            index = "1..*",
                            arity = "0..*",
                            paramLabel = "KEY",
                            description = "a key, written as this command prints it (default: all keys)")
                    @Nullable
                    List<String> keys,
            @Option(names = "--keys-only", description = "print keys only") boolean keysOnly,
            @Mixin OutputOption form)
            throws StorageException {
        read(
                target,
                warehouse -> new ObjectPrinter(
                                warehouse.versions(target.name()).snapshot(), terminal.out(), keysOnly, form.json())
                        .print(keys == null ? List.of() : keys));
    }

    @Command(name = "list", description = "List the data sets in the warehouse.")
    void list(@Mixin WarehouseOption option, @Mixin ClusterOptions cluster, @Mixin OutputOption form)
            throws StorageException {
        option.read(terminal, cluster, Optional.empty(), warehouse -> printList(warehouse, form));
    }

    private void printList(Warehouse warehouse, OutputOption form) throws StorageException {
        SortedMap<String, Version> all = warehouse.list();
        if (all.isEmpty() && !form.json()) {
            terminal.printMessage("there are no data sets in " + warehouse);
        } else {
            new DataReport(terminal.out(), form.json()).list(all);
        }
    }

    @Command(name = "describe", description = "Show the types, version and sorted runs of a data set.")
    void describe(@Mixin Target target, @Mixin OutputOption form) throws StorageException {
        read(target, warehouse -> {
            VersionLog log = warehouse.versions(target.name());
            new DataReport(terminal.out(), form.json())
                    .describe(log, log.snapshot().version());
        });
    }

    @Command(
            name = "remove",
            description = "Delete a data set. Jobs that are still reading it fail. On a cluster, the"
                    + " workers delete it, and you must be its owner or an operator.")
    int remove(@Mixin Target target, @Mixin TokenOptions tokens, @Mixin PriorityOption priority)
            throws StorageException {
        String name = "the data set '" + target.name() + "'";
        boolean hasCluster = target.cluster.masters(terminal).isPresent();
        tokens.check(hasCluster);
        if (hasCluster) {
            OutputTarget dataSet = JobRequests.dataSet(
                    target.warehouse.find(terminal, target.cluster).location(), target.name(), WriteMode.REPLACE);
            return RemovalJob.run(terminal, target.cluster, tokens, dataSet, name, priority);
        }
        new Maintenance(open(target)).remove();
        terminal.printMessage("removed " + name);
        return ExitCode.SUCCEEDED;
    }

    @Command(
            name = "verify",
            description = "Verify the checksums of a data set. If files are damaged or missing, list"
                    + " them and exit with 1.")
    void verify(@Mixin Target target) throws StorageException {
        Snapshot snapshot = open(target).snapshot();
        List<String> damages = snapshot.verify();
        damages.forEach(terminal.out()::println);
        if (!damages.isEmpty()) {
            throw StorageException.permanent(
                    "the data set '" + snapshot.name() + "' is damaged: restore these files, or save it again");
        }
        terminal.out().println(snapshot.name() + " is intact: " + DataReport.summary(snapshot.version()));
    }

    @Command(
            name = "compact",
            description = "Merge the sorted runs of a data set into one, and delete obsolete and"
                    + " abandoned files. Runs in this process.")
    void compact(
            @Mixin Target target,
            @Option(
                            names = "--older-than",
                            paramLabel = "TIME",
                            description = "delete only files older than this; jobs that started earlier and"
                                    + " still use the data set fail (default: 24h)")
                    @Nullable
                    Duration keep)
            throws StorageException {
        VersionLog log = open(target);
        new Maintenance(log).compact(keep == null ? Maintenance.GRACE : keep);
        terminal.out().println(log.name() + ": " + DataReport.summary(log.latest()));
    }
}
