package dev.jangada.cli.admin;

import dev.jangada.cli.cluster.ClusterLayout.MasterNode;
import dev.jangada.cli.server.RaftGroupSetting;
import dev.jangada.cli.terminal.CommandException;
import dev.jangada.cli.terminal.ExitCode;
import dev.jangada.cli.terminal.Terminal;
import dev.jangada.client.InterruptedCallException;
import dev.jangada.client.NoLeaderException;
import dev.jangada.client.internal.rpc.MasterClient;
import dev.jangada.protocol.v1.ChangeMastersResponse;
import dev.jangada.protocol.v1.MasterInfo;
import dev.jangada.protocol.v1.NewMaster;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/**
 * Changes the membership of the Raft group one master at a time and reports progress. Every step is idempotent, so an
 * interrupted command can be repeated.
 */
final class MembershipChange {
    private static final long POLL_MILLIS = 200;
    private static final Duration STALL_TIMEOUT = Duration.ofSeconds(30);

    private final MasterClient client;
    private final Terminal terminal;
    private boolean hasBegun;

    MembershipChange(MasterClient client, Terminal terminal) {
        this.client = client;
        this.terminal = terminal;
    }

    /** Parses {@code ID=RAFT/API[/HTTP]}, or throws a usage error. */
    static NewMaster newMaster(String text) {
        List<MasterNode> named;
        try {
            named = RaftGroupSetting.parse(text);
        } catch (IllegalArgumentException e) {
            throw new CommandException(ExitCode.USAGE, String.valueOf(e.getMessage()), e);
        }
        if (named.size() != 1) {
            throw CommandException.usage("specify exactly one master: masters are added one at a time");
        }
        MasterNode node = named.get(0);
        return NewMaster.newBuilder()
                .setId(node.id())
                .setRaftAddress(node.raft())
                .setApiAddress(node.api())
                .setHttpAddress(node.http())
                .build();
    }

    void add(NewMaster master) {
        follow(() -> client.addMaster(master, ""));
        showMasters();
    }

    void remove(String master) {
        follow(() -> client.removeMaster(master));
        showMasters();
    }

    void replace(String old, NewMaster master) {
        follow(() -> client.addMaster(master, old));
        if (!old.equals(master.getId())) {
            follow(() -> client.removeMaster(old));
        }
        showMasters();
    }

    private void follow(Supplier<ChangeMastersResponse> step) {
        String lastState = "";
        int unchangedPolls = 0; // Unlike a clock, this count stands still while the command is paused.
        while (true) {
            ChangeMastersResponse now = call(step);
            hasBegun = true;
            if (!now.getState().equals(lastState)) {
                lastState = now.getState();
                unchangedPolls = 0;
                terminal.printMessage(lastState);
            }
            if (now.getDone()) {
                return;
            }
            if (++unchangedPolls * POLL_MILLIS > STALL_TIMEOUT.toMillis()) {
                throw new CommandException(
                        ExitCode.TIMED_OUT,
                        "no progress for " + STALL_TIMEOUT.toSeconds() + " s (" + lastState
                                + "); it is safe to repeat this command");
            }
            try {
                TimeUnit.MILLISECONDS.sleep(POLL_MILLIS);
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                throw new InterruptedCallException("a membership change, which continues in the background");
            }
        }
    }

    /** Once a master has accepted the change, a missing leader leaves its outcome unknown. */
    private <T> T call(Supplier<T> call) {
        try {
            return call.get();
        } catch (NoLeaderException e) {
            throw hasBegun && !e.isOutcomeUnknown()
                    ? new NoLeaderException(e, "The change has begun. To see its state, run jangada masters list", null)
                    : e;
        }
    }

    private List<String> members() {
        return call(client::masterList).getMastersList().stream()
                .map(MasterInfo::getId)
                .toList();
    }

    private void showMasters() {
        terminal.out().println("the masters are " + String.join(", ", members()));
        terminal.out().flush();
    }
}
