package dev.jangada.cli.admin;

import dev.jangada.cli.options.ClusterOptions;
import dev.jangada.cli.options.OutputOption;
import dev.jangada.cli.render.Format;
import dev.jangada.cli.render.Table;
import dev.jangada.cli.terminal.Terminal;
import dev.jangada.client.MastersStatus;
import dev.jangada.client.internal.rpc.MasterClient;
import dev.jangada.client.internal.rpc.StatusDecoder;
import dev.jangada.protocol.v1.ListMastersResponse;
import dev.jangada.protocol.v1.MasterInfo;
import dev.jangada.protocol.v1.TransferLeadershipResponse;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Implements {@code jangada masters}, which inspects and changes the Raft group. */
@Command(
        name = "masters",
        addMethodSubcommands = false,
        description = "List the masters, transfer leadership, change the membership, and take or restore backups."
                + " The default subcommand is list.",
        footerHeading = "%nExamples:%n",
        footer = {
            "  jangada masters list",
            "  jangada masters transfer m2",
            "  jangada masters replace m3 m4=10.0.0.4:7201/10.0.0.4:7101/10.0.0.4:7301",
            "  jangada masters backup masters.zip",
            "  jangada masters recover --directory /var/lib/jangada/m1"
        })
public final class MastersCommand {
    private final Terminal terminal;

    public MastersCommand(Terminal terminal) {
        this.terminal = terminal;
    }

    @Command(
            name = "list",
            description = "List the masters, as reported by the first one that responds. Works without a leader.")
    void list(
            @Option(names = "--hashes", description = "also show a hash of each master's state, to compare them")
                    boolean withHashes,
            @Mixin ClusterOptions options,
            @Mixin OutputOption form) {
        try (MasterClient client = options.client(terminal)) {
            ListMastersResponse response = client.masterList(withHashes);
            form.print(terminal, response, () -> {
                show(StatusDecoder.masters(response), withHashes);
                formats(response.getMastersList()).ifPresent(terminal.out()::println);
            });
        }
    }

    /** Returns a line that names the masters that block a log format upgrade, or empty if there are none. */
    private static Optional<String> formats(List<MasterInfo> masters) {
        int agreed =
                masters.stream().mapToInt(MasterInfo::getAgreedFormat).max().orElse(0);
        int latest = masters.stream().mapToInt(MasterInfo::getKnownFormat).max().orElse(0);
        List<String> older = masters.stream()
                .filter(master -> master.getKnownFormat() < latest)
                .map(MasterInfo::getId)
                .toList();
        if (agreed == latest || older.isEmpty()) {
            return Optional.empty();
        }
        boolean areUnreachable = masters.stream()
                .filter(master -> older.contains(master.getId()))
                .allMatch(master -> master.getRole().equals("UNREACHABLE"));
        return Optional.of((areUnreachable
                        ? "the version of " + String.join(", ", older) + " is not known yet"
                        : "the upgrade is not finished: " + String.join(", ", older) + " outdated or unreachable")
                + "; the cluster keeps the behavior of the older version until all masters confirm the new one");
    }

    private void show(MastersStatus status, boolean withHashes) {
        Table table = new Table(
                "MASTER", "ROLE", "TERM#", "APPLIED#", "COMMITTED#", "API", "HTTP", withHashes ? "STATE HASH" : "");
        status.masters()
                .forEach(master -> table.row(
                        master.id(),
                        master.role(),
                        master.term(),
                        master.appliedIndex(),
                        master.commitIndex(),
                        master.apiAddress(),
                        master.httpAddress(),
                        master.stateHash()));
        table.print(terminal.out());
        status.lastFailover()
                .ifPresent(failover -> terminal.out()
                        .println("last failover: " + Format.dateTime(failover.at()) + ", "
                                + (failover.previousLeader().isEmpty() ? "?" : failover.previousLeader()) + " -> "
                                + failover.leader() + " in term " + failover.term() + ", no leader for "
                                + (failover.outage().isZero()
                                        ? "an unknown time (the master had just started)"
                                        : failover.outage().toMillis() + " ms")
                                + failover.firstAssignment()
                                        .map(time -> ", next task assigned " + time.toMillis() + " ms after that")
                                        .orElse("")));
    }

    @Command(name = "transfer", description = "Transfer leadership to another master without interrupting jobs.")
    void transfer(
            @Parameters(
                            paramLabel = "MASTER",
                            arity = "0..1",
                            defaultValue = "",
                            description = "id of the new leader (default: any other master)")
                    String to,
            @Mixin ClusterOptions options,
            @Mixin OutputOption form) {
        try (MasterClient client = options.client(terminal)) {
            String leader = client.transferLeadership(to);
            form.print(
                    terminal,
                    TransferLeadershipResponse.newBuilder().setLeaderId(leader).build(),
                    () -> terminal.out().println(leader + " is now the leader"));
        }
    }

    @Command(name = "add", description = "Add a master that was started with --join. Jobs keep running.")
    void add(
            @Parameters(
                            paramLabel = "ID=RAFT/API[/HTTP]",
                            description = "id and addresses of the new master, each address HOST:PORT")
                    String master,
            @Mixin ClusterOptions options) {
        try (MasterClient client = options.client(terminal)) {
            new MembershipChange(client, terminal).add(MembershipChange.newMaster(master));
        }
    }

    @Command(
            name = "remove",
            description = "Remove a master. If it is running, it exits. The request is refused if the remaining"
                    + " reachable masters would not form a majority.")
    void remove(
            @Parameters(paramLabel = "MASTER", description = "id of the master") String master,
            @Mixin ClusterOptions options) {
        try (MasterClient client = options.client(terminal)) {
            new MembershipChange(client, terminal).remove(master);
        }
    }

    @Command(
            name = "recover",
            description = "Recover from the permanent loss of a majority of masters. Stop all masters,"
                    + " then run this on a surviving one. It becomes the only master, and log"
                    + " entries that it lacks are lost. You can then add new masters.")
    void recover(
            @Option(
                            names = "--directory",
                            paramLabel = "DIR",
                            required = true,
                            description = "directory of the surviving master")
                    Path directory,
            @Option(
                            names = "--accept-data-loss",
                            description = "perform the recovery; without this option, only describe it")
                    boolean accepted) {
        new Recovery(terminal).recover(directory, accepted);
    }

    @Command(name = "backup", description = "Write a backup of the masters to a file. The cluster keeps running.")
    void backup(
            @Parameters(paramLabel = "FILE", description = "the file to write or replace") Path file,
            @Mixin ClusterOptions options) {
        try (MasterClient client = options.client(terminal)) {
            new Recovery(terminal).backUp(client, file);
        }
    }

    @Command(name = "check-backup", description = "Check that a backup is complete, and list its unfinished jobs.")
    void checkBackup(@Parameters(paramLabel = "FILE", description = "the backup") Path file) {
        new Recovery(terminal).check(file);
    }

    @Command(
            name = "restore",
            description = "Create the directory of a single master from a backup, after all masters have lost their"
                    + " disks. Unfinished jobs come back paused.")
    void restore(
            @Parameters(paramLabel = "FILE", description = "the backup") Path file,
            @Parameters(
                            paramLabel = "ID=RAFT/API[/HTTP]",
                            description = "id and addresses of the master, each address HOST:PORT")
                    String master,
            @Option(
                            names = "--directory",
                            paramLabel = "DIR",
                            required = true,
                            description = "a new or empty directory")
                    Path directory,
            @Option(names = "--cluster-id", paramLabel = "ID", description = "refuse a backup of any other cluster")
                    @Nullable
                    String clusterId) {
        new Recovery(terminal).restore(file, directory, MembershipChange.newMaster(master), clusterId);
    }

    @Command(
            name = "replace",
            description =
                    "Replace a master with one that was started with --join. The new master may have the id and the"
                            + " addresses of the old one."
                            + " Safe to repeat if interrupted.")
    void replace(
            @Parameters(paramLabel = "OLD", description = "id of the master to remove") String old,
            @Parameters(
                            paramLabel = "ID=RAFT/API[/HTTP]",
                            description = "id and addresses of the new master, each address HOST:PORT")
                    String master,
            @Mixin ClusterOptions options) {
        try (MasterClient client = options.client(terminal)) {
            new MembershipChange(client, terminal).replace(old, MembershipChange.newMaster(master));
        }
    }
}
