package dev.jangada.master.grpc.service;

import dev.jangada.common.Causes;
import dev.jangada.master.grpc.peer.PeerCalls;
import dev.jangada.master.replication.Leadership;
import dev.jangada.master.replication.Leadership.MasterAddress;
import dev.jangada.master.replication.MasterGroup;
import dev.jangada.master.replication.ReplicatedCore;
import dev.jangada.protocol.Errors;
import dev.jangada.protocol.v1.ErrorCode;
import dev.jangada.protocol.v1.MasterInfo;
import io.grpc.StatusRuntimeException;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Carries out operators' requests to add or remove masters. It runs one change at a time, and refuses a change that
 * would leave the group without a responsive majority, and a replacement that would make it smaller.
 *
 * <p>Requests are idempotent: repeating one reports its progress or its completion. Guarded by this object's lock.
 */
public final class MembershipChanges {
    private static final Logger LOG = LoggerFactory.getLogger(MembershipChanges.class);

    private static final Duration PROBE_TIMEOUT = Duration.ofMillis(2_500);

    private final ReplicatedCore core;
    private final MasterGroup group;
    private final PeerCalls peers;
    private final Runnable whenChanged;
    private @Nullable RunningChange running;
    private volatile String lastRemoved = "";

    /** The replacement whose new master this leader has added in its latest change, if any. */
    private @Nullable Replacement halfDone;

    /**
     * Creates the handler for membership changes.
     *
     * @param whenChanged called on a Ratis thread after each successful change; must not block
     */
    public MembershipChanges(ReplicatedCore core, MasterGroup group, PeerCalls peers, Runnable whenChanged) {
        this.core = core;
        this.group = group;
        this.peers = peers;
        this.whenChanged = whenChanged;
    }

    /**
     * The progress of a membership change.
     *
     * @param done whether the change is complete
     * @param state a description for the operator
     */
    record Progress(boolean done, String state) {}

    private record Replacement(String old, String added) {}

    private record RunningChange(String name, CompletableFuture<Void> change) {}

    /**
     * Starts adding a master, or reports the progress of adding it. Must be called on the leader.
     *
     * @param replaces the id of the master that it replaces, or empty. That master is removed first if it has the id or
     *     an address of the new one. Otherwise the caller removes it afterwards.
     */
    CompletableFuture<Progress> add(MasterAddress added, String replaces) {
        Leadership here = core.leadership();
        RunningChange current = unsettled();
        if (current != null && current.name().equals("add " + added.id())) {
            return progressOf(current, added, here);
        }
        if (current != null && current.name().equals("remove " + replaces)) {
            return makeRoom(replaces);
        }
        // An earlier request of this replacement may have removed the old master already, perhaps on another leader.
        boolean isRepeated = find(here, added.id()).isPresent()
                || replaces.equals(lastRemoved)
                || group.hasMet(replaces, added.apiAddress());
        if (!replaces.isEmpty() && find(here, replaces).isEmpty() && !isRepeated) {
            return refused("there is no master " + replaces + " to replace: the masters are "
                    + String.join(", ", ids(here)) + "; to add " + added.id() + " to them, use 'jangada masters add'");
        }
        for (MasterAddress master : here.masters()) {
            if (collide(master, added) && !master.equals(added) && !master.id().equals(replaces)) {
                return collision(master, added);
            }
        }
        // Without this check, a mistyped id would cost a healthy master:
        //  1. An operator replaces m3 with m2, which has always been a member.
        //  2. The addition is reported as complete, so the client removes m3.
        if (!replaces.equals(added.id())
                && find(here, replaces).isPresent()
                && here.masters().contains(added)
                && !isHalfDone(new Replacement(replaces, added.id()))) {
            int left = here.masters().size() - 1;
            return refused("master " + added.id() + " is a member already, so replacing " + replaces
                    + " with it would leave " + left + (left == 1 ? " master" : " masters")
                    + ": name a new master, which runs with --join on an empty directory. If an interrupted"
                    + " replacement has added " + added.id() + ", finish it with 'jangada masters remove " + replaces
                    + "'");
        }
        return peers.describe(added, PROBE_TIMEOUT)
                .handle((self, failure) -> failure == null
                        ? checkCandidate(added, self, core.knownFormats().own())
                        : rethrowRefusal(failure))
                .thenCompose(memberId -> admit(added, memberId, replaces));
    }

    /** Takes the next step for a new master. {@code memberId} is empty if it does not answer. */
    private CompletableFuture<Progress> admit(MasterAddress added, Optional<String> memberId, String replaces) {
        Leadership here = core.leadership();
        List<MasterAddress> masters = here.masters();
        // Only the member id tells a listed master from a successor that has the same id and addresses.
        if (masters.contains(added)
                && memberId.map(group::hasMember).orElse(added.id().equals(here.self()))) {
            return done("master " + added.id() + " is a member");
        }
        if (memberId.isEmpty()) {
            return CompletableFuture.completedFuture(new Progress(
                    false,
                    "no master answers at " + added.apiAddress() + " yet: start " + added.id() + " there"
                            + (masters.contains(added) && replaces.isEmpty()
                                    ? ""
                                    : ", with --join on an empty directory")));
        }
        for (MasterAddress master : masters) {
            if (collide(master, added)) {
                // Removing the member that has just answered would lose a healthy disk.
                boolean isSuccessor = master.id().equals(replaces) && !group.hasMember(memberId.get());
                return isSuccessor ? makeRoom(replaces) : collision(master, added);
            }
        }
        return begin(
                        "add " + added.id(),
                        new Replacement(replaces, added.id()),
                        () -> group.addMaster(added, memberId.get()))
                .thenApply(begun -> new Progress(false, "master " + added.id() + " is catching up"));
    }

    private synchronized boolean isHalfDone(Replacement replacement) {
        return replacement.equals(halfDone);
    }

    /** Returns the change that is running or has failed, or null. A change that has succeeded shows in the group. */
    private synchronized @Nullable RunningChange unsettled() {
        RunningChange current = running;
        boolean hasSucceeded = current != null
                && current.change().isDone()
                && !current.change().isCompletedExceptionally();
        return hasSucceeded ? null : current;
    }

    private CompletableFuture<Progress> makeRoom(String replaced) {
        return remove(replaced).thenApply(removal -> new Progress(false, removal.state()));
    }

    private static boolean collide(MasterAddress master, MasterAddress added) {
        return master.id().equals(added.id())
                || !Collections.disjoint(
                        List.of(master.raftAddress(), master.apiAddress()),
                        List.of(added.raftAddress(), added.apiAddress()));
    }

    private static CompletableFuture<Progress> collision(MasterAddress master, MasterAddress added) {
        return refused((master.id().equals(added.id())
                        ? "master " + master.id() + " already exists, at " + master.raftAddress()
                        : "master " + master.id() + " already uses an address of " + added.id())
                + ": if the new master takes its place, start it with --join on an empty directory and use"
                + " 'jangada masters replace " + master.id() + " ...'; otherwise give it another id and other ports");
    }

    /**
     * Checks that a master can be added, and returns its member id. It must support this leader's newest log format,
     * even if the log does not use that format yet, so that a format upgrade cannot overtake it while it joins.
     */
    private static Optional<String> checkCandidate(MasterAddress added, MasterInfo self, int format) {
        if (!self.getId().equals(added.id())) {
            throw Errors.exception(
                    ErrorCode.INVALID,
                    "the master at " + added.apiAddress() + " is " + self.getId() + ", not " + added.id()
                            + ": check the addresses");
        }
        if (self.getKnownFormat() < format) {
            throw Errors.exception(
                    ErrorCode.WRONG_STATE,
                    "master " + added.id() + " is too old a version (it does not know log format " + format
                            + "): run the same version as the cluster's leader");
        }
        return Optional.of(self.getMemberId());
    }

    private static Optional<String> rethrowRefusal(Throwable failure) {
        if (Causes.unwrap(failure) instanceof StatusRuntimeException status
                && Errors.detailOf(status).isPresent()) {
            throw status;
        }
        return Optional.empty();
    }

    private CompletableFuture<Progress> progressOf(RunningChange current, MasterAddress added, Leadership here) {
        if (current.change().isDone()) {
            return settled(current, "master " + added.id() + " is a member");
        }
        return peers.describe(added, PROBE_TIMEOUT).handle((self, failure) -> {
            String how = failure != null
                    ? ", but does not answer at the moment"
                    : ": it has applied " + Math.max(0, self.getAppliedIndex()) + " of " + here.appliedIndex()
                            + " log entries";
            return new Progress(false, "master " + added.id() + " is catching up" + how);
        });
    }

    /** Starts removing a master, or reports the progress of removing it. Must be called on the leader. */
    CompletableFuture<Progress> remove(String id) {
        Leadership here = core.leadership();
        String name = "remove " + id;
        synchronized (this) {
            RunningChange current = running;
            if (current != null && current.name().equals(name)) {
                return current.change().isDone()
                        ? settled(current, "master " + id + " is no longer a member")
                        : CompletableFuture.completedFuture(
                                new Progress(false, "the other masters are removing master " + id));
            }
        }
        if (find(here, id).isEmpty()) {
            return done("master " + id + " is not a member");
        }
        return responsiveMastersExcept(id).thenCompose(answering -> {
            int left = here.masters().size() - 1;
            if (left == 0) {
                return refused("master " + id + " is the only master: add another one first");
            }
            // Without this check, one command could stop the cluster:
            //  1. m3 is down, and an operator removes m2.
            //  2. The remaining group of m1 and m3 needs both for a majority.
            //  3. Nothing commits until m3 returns, not even a change that would add another master.
            if (answering.size() * 2 <= left) {
                return refused("of the " + left + " masters that would remain, only " + answering.size()
                        + " respond, which is not a majority: start or replace the others first");
            }
            return leave(here, id, name);
        });
    }

    private CompletableFuture<Progress> leave(Leadership here, String id, String name) {
        if (id.equals(here.self())) {
            return core.transferLeadership("")
                    .handle((leader, failure) -> new Progress(
                            false,
                            failure == null
                                    ? "master " + id + " has transferred leadership to " + leader
                                    : "master " + id + " is the leader, and no other master has taken over yet"));
        }
        lastRemoved = id;
        return begin(name, null, () -> group.removeMaster(id))
                .thenApply(begun -> new Progress(false, "the other masters are removing master " + id));
    }

    /**
     * Returns the responsive masters other than {@code id}. Each one is asked directly, because Raft still counts a
     * follower that has just died as responsive.
     */
    private CompletableFuture<List<String>> responsiveMastersExcept(String id) {
        Leadership here = core.leadership();
        List<String> heard = group.responding();
        List<CompletableFuture<Optional<String>>> answers = here.masters().stream()
                .filter(master -> !master.id().equals(id) && heard.contains(master.id()))
                .map(master -> master.id().equals(here.self())
                        ? CompletableFuture.completedFuture(Optional.of(master.id()))
                        : peers.describe(master, PROBE_TIMEOUT)
                                .handle((self, failure) -> failure == null && self.getAlive()
                                        ? Optional.of(master.id())
                                        : Optional.<String>empty()))
                .toList();
        return CompletableFuture.allOf(answers.toArray(CompletableFuture[]::new))
                .thenApply(done -> answers.stream()
                        .flatMap(answer -> answer.join().stream())
                        .toList());
    }

    private synchronized CompletableFuture<Void> begin(
            String name, @Nullable Replacement replacement, Supplier<CompletableFuture<Void>> change) {
        RunningChange current = running;
        if (current != null && !current.change().isDone()) {
            return current.name().equals(name)
                    ? CompletableFuture.completedFuture(null)
                    : refused("another membership change is in progress (" + current.name()
                            + "): wait until it finishes");
        }
        LOG.info("starting membership change: {}", name);
        CompletableFuture<Void> begun = change.get();
        running = new RunningChange(name, begun);
        halfDone = replacement;
        var unused = begun.whenComplete((done, failure) -> {
            if (failure == null) {
                LOG.info("membership change finished: {}; masters={}", name, ids(core.leadership()));
                whenChanged.run();
            } else {
                LOG.warn("membership change failed: {} reason={}", name, failure.toString());
            }
        });
        return CompletableFuture.completedFuture(null);
    }

    private synchronized CompletableFuture<Progress> settled(RunningChange over, String state) {
        running = null;
        return over.change().thenApply(done -> new Progress(true, state)).exceptionally(failure -> {
            throw Errors.exception(
                    ErrorCode.WRONG_STATE,
                    "could not " + over.name() + ": " + Causes.unwrap(failure).getMessage()
                            + "; it is safe to try again");
        });
    }

    private static CompletableFuture<Progress> done(String state) {
        return CompletableFuture.completedFuture(new Progress(true, state));
    }

    private static <T> CompletableFuture<T> refused(String why) {
        return CompletableFuture.failedFuture(Errors.exception(ErrorCode.WRONG_STATE, why));
    }

    private static Optional<MasterAddress> find(Leadership here, String id) {
        return here.masters().stream().filter(master -> master.id().equals(id)).findFirst();
    }

    private static List<String> ids(Leadership here) {
        return here.masters().stream().map(MasterAddress::id).toList();
    }
}
