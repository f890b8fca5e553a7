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
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code jangada masters}. */
@Command(
        name = "masters",
        addMethodSubcommands = false,
        description = "Look at the masters, choose who leads, and change who they are. Without a verb: list.",
        footerHeading = "%nExamples:%n",
        footer = {
            "  jangada masters list",
            "  jangada masters transfer m2",
            "  jangada masters replace m3 m4=10.0.0.4:7201/10.0.0.4:7101/10.0.0.4:7301",
            "  jangada masters recover --directory /var/lib/jangada/m1"
        })
public final class MastersCommand {
    private final Terminal terminal;

    public MastersCommand(Terminal terminal) {
        this.terminal = terminal;
    }

    @Command(name = "list", description = "List the masters as the first one sees them that answers; needs no leader.")
    void list(@Mixin ClusterOptions options, @Mixin OutputOption form) {
        try (MasterClient client = options.client(terminal)) {
            ListMastersResponse response = client.masterList();
            form.print(terminal, response, () -> {
                show(StatusDecoder.masters(response));
                formats(response.getMastersList()).ifPresent(terminal.out()::println);
            });
        }
    }

    /** What an upgrade waits for, in a line; empty if it waits for nothing. */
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
        boolean areSilent = masters.stream()
                .filter(master -> older.contains(master.getId()))
                .allMatch(master -> master.getRole().equals("UNREACHABLE"));
        return Optional.of((areSilent
                        ? "the version of " + String.join(", ", older) + " is not known yet"
                        : "the upgrade is not finished: " + String.join(", ", older)
                                + " of an older version or not heard")
                + "; until then the rules of the older version hold");
    }

    private void show(MastersStatus status) {
        Table table = new Table("MASTER", "ROLE", "TERM#", "APPLIED#", "COMMITTED#", "API", "HTTP", "STATE HASH");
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

    @Command(name = "transfer", description = "Hand leadership to another master, with no interruption of jobs.")
    void transfer(
            @Parameters(
                            paramLabel = "MASTER",
                            arity = "0..1",
                            defaultValue = "",
                            description = "its id; any if left out")
                    String to,
            @Mixin ClusterOptions options,
            @Mixin OutputOption form) {
        try (MasterClient client = options.client(terminal)) {
            String leader = client.transferLeadership(to);
            form.print(
                    terminal,
                    TransferLeadershipResponse.newBuilder().setLeaderId(leader).build(),
                    () -> terminal.out().println(leader + " leads now"));
        }
    }

    @Command(name = "add", description = "Add a master that was started with --join; jobs go on meanwhile.")
    void add(
            @Parameters(paramLabel = "ID=RAFT/API[/HTTP]", description = "its id and addresses, each HOST:PORT")
                    String master,
            @Mixin ClusterOptions options) {
        try (MasterClient client = options.client(terminal)) {
            new MembershipChange(client, terminal).add(MembershipChange.newMaster(master));
        }
    }

    @Command(
            name = "remove",
            description = "Remove a master, whether it runs or not; if it runs, it ends. Refused when the others that"
                    + " answer would be no majority.")
    void remove(
            @Parameters(paramLabel = "MASTER", description = "its id") String master, @Mixin ClusterOptions options) {
        try (MasterClient client = options.client(terminal)) {
            new MembershipChange(client, terminal).remove(master);
        }
    }

    @Command(
            name = "recover",
            description =
                    "On a machine with a master that is left when the majority is lost for good, and while no master"
                            + " runs: make it the only one of its cluster. What it does not hold is lost. Others can be added"
                            + " afterwards.")
    void recover(
            @Option(
                            names = "--directory",
                            paramLabel = "DIR",
                            required = true,
                            description = "of the master that is left")
                    Path directory,
            @Option(names = "--accept-data-loss", description = "do it; without this, only say what would be done")
                    boolean accepted) {
        new MasterRecoveryCommand(terminal).run(directory, accepted);
    }

    @Command(
            name = "replace",
            description = "Add a master that was started with --join, and then remove the one in whose place it is."
                    + " Interrupted, it can be repeated.")
    void replace(
            @Parameters(paramLabel = "OLD", description = "id of the master that leaves") String old,
            @Parameters(paramLabel = "ID=RAFT/API[/HTTP]", description = "the new one, each address HOST:PORT")
                    String master,
            @Mixin ClusterOptions options) {
        try (MasterClient client = options.client(terminal)) {
            new MembershipChange(client, terminal).replace(old, MembershipChange.newMaster(master));
        }
    }
}
