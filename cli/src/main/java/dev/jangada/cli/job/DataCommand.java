package dev.jangada.cli.job;

import dev.jangada.api.error.JobDefinitionException;
import dev.jangada.api.internal.DataSetNames;
import dev.jangada.cli.options.ClusterOptions;
import dev.jangada.cli.options.OutputOption;
import dev.jangada.cli.options.WarehouseOption;
import dev.jangada.cli.render.DataReport;
import dev.jangada.cli.render.ObjectPrinter;
import dev.jangada.cli.terminal.CommandException;
import dev.jangada.cli.terminal.ExitCode;
import dev.jangada.cli.terminal.Terminal;
import dev.jangada.client.Job;
import dev.jangada.client.address.MasterAddresses;
import dev.jangada.data.DataSetAddress;
import dev.jangada.data.Maintenance;
import dev.jangada.data.Snapshot;
import dev.jangada.data.Version;
import dev.jangada.data.VersionLog;
import dev.jangada.data.Warehouse;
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

/** {@code jangada data}. */
@Command(
        name = "data",
        addMethodSubcommands = false,
        description = "Keep named data sets: objects by their keys, which jobs read and write as data:NAME.",
        footerHeading = "%nExamples:%n",
        footer = {
            "  jangada data put ncdc readings.tsv --key 1",
            "  jangada run maxtemp data:ncdc --output data:hottest",
            "  jangada data get hottest 1950"
        })
public final class DataCommand {
    private final Terminal terminal;

    public DataCommand(Terminal terminal) {
        this.terminal = terminal;
    }

    /** Holds the options that name a data set. */
    static final class Target {
        @Parameters(index = "0", paramLabel = "NAME", description = "the data set")
        private String name = "";

        @Mixin
        private WarehouseOption home = new WarehouseOption();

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

    private VersionLog open(Target target) throws StorageException {
        return target.home.find(terminal, target.cluster.masters(terminal)).versions(target.name());
    }

    private void read(Target target, WarehouseOption.Reader reader) throws StorageException {
        target.home.read(terminal, target.cluster.masters(terminal), Optional.of(target.name()), reader);
    }

    @Command(
            name = "put",
            description =
                    "Add objects to a data set, by a job: each file as one, with its path as the key, or with --key each line. Keys that the data set has get the new values.")
    int put(
            @Mixin Target target,
            @Parameters(
                            index = "1..*",
                            arity = "1..*",
                            paramLabel = "INPUT",
                            description = "files, directories, or globs in quotes")
                    List<String> inputs,
            @Option(
                            names = "--key",
                            paramLabel = "COLUMN",
                            description =
                                    "which column of a line is its key, from 1; tabs separate columns, and the others are the value")
                    @Nullable
                    Integer key,
            @Option(names = "--overwrite", description = "replace all objects that the data set has") boolean overwrite,
            @Option(
                            names = "--reducers",
                            paramLabel = "N",
                            description = "number of parts, and so of tasks that can read them at once")
                    @Nullable
                    Integer reducers,
            @Mixin PathOptions paths,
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
            job = job.arg("key", String.valueOf(JobCommandLine.atLeastOne("--key", key)));
        }
        if (reducers != null) {
            job = job.reducers(JobCommandLine.atLeastOne("--reducers", reducers));
        }
        return new RunCommand(terminal, target.cluster, target.home, form)
                .run(paths.apply(overwrite ? job.overwrite() : job.append()));
    }

    @Command(
            name = "get",
            description =
                    "Print the value of one key; for several keys, or without any for all, lines of key, tab and value. Exits with 1 and prints nothing if a key is not there.")
    void get(
            @Mixin Target target,
            @Parameters(index = "1..*", arity = "0..*", paramLabel = "KEY", description = "as lines show it") @Nullable
                    List<String> keys,
            @Option(names = "--keys", description = "print keys only") boolean keysOnly,
            @Mixin OutputOption form)
            throws StorageException {
        read(
                target,
                home -> new ObjectPrinter(
                                home.versions(target.name()).snapshot(), terminal.out(), keysOnly, form.json())
                        .print(keys == null ? List.of() : keys));
    }

    @Command(name = "ls", description = "List the data sets of the home.")
    void list(@Mixin WarehouseOption option, @Mixin ClusterOptions cluster, @Mixin OutputOption form)
            throws StorageException {
        option.read(terminal, cluster.masters(terminal), Optional.empty(), home -> printList(home, form));
    }

    private void printList(Warehouse home, OutputOption form) throws StorageException {
        SortedMap<String, Version> all = home.list();
        if (all.isEmpty() && !form.json()) {
            terminal.printMessage("there are no data sets in " + home);
        } else {
            new DataReport(terminal.out(), form.json()).list(all);
        }
    }

    @Command(name = "describe", description = "Show the types, the version and the runs of a data set.")
    void describe(@Mixin Target target, @Mixin OutputOption form) throws StorageException {
        read(target, home -> {
            VersionLog log = home.versions(target.name());
            new DataReport(terminal.out(), form.json())
                    .describe(log, log.snapshot().version());
        });
    }

    @Command(
            name = "rm",
            description =
                    "Remove a data set and delete its objects; jobs that still read them fail. If a cluster is named, its workers do it, and only for the owner or an operator.")
    int remove(@Mixin Target target) throws StorageException {
        String name = "the data set '" + target.name() + "'";
        Optional<MasterAddresses> masters = target.cluster.masters(terminal);
        if (masters.isPresent()) {
            DataSetAddress address =
                    new DataSetAddress(target.home.find(terminal, masters).location(), target.name(), false);
            return RemovalJob.run(terminal, masters.get(), target.cluster.verbose(), address.toString(), name);
        }
        new Maintenance(open(target)).remove();
        terminal.printMessage("removed " + name);
        return ExitCode.SUCCEEDED;
    }

    @Command(
            name = "verify",
            description =
                    "Read all of a data set and compare it with its checksums; exits with 1 and names the files if some are damaged or missing.")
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
            description =
                    "Merge the runs of a data set into one, in this process, and delete what was replaced, or left by writers that died.")
    void compact(
            @Mixin Target target,
            @Option(
                            names = "--keep",
                            paramLabel = "TIME",
                            description =
                                    "delete nothing younger: jobs that began before that and still read or write the data set fail (default: 24h)")
                    @Nullable
                    Duration keep)
            throws StorageException {
        VersionLog log = open(target);
        new Maintenance(log).compact(keep == null ? Maintenance.GRACE : keep);
        terminal.out().println(log.name() + ": " + DataReport.summary(log.latest()));
    }
}
