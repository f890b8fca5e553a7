package dev.jangada.master.ratis.faults;

import static org.assertj.core.api.Assertions.assertThat;

import dev.jangada.common.DaemonThreads;
import dev.jangada.core.command.Command;
import dev.jangada.core.command.Reply;
import dev.jangada.core.journal.EventKind;
import dev.jangada.core.journal.Observation;
import dev.jangada.master.codec.LogEntryCodec;
import dev.jangada.master.ratis.RatisNode;
import dev.jangada.master.ratis.TestGroup;
import dev.jangada.master.replication.AppliedBatch;
import dev.jangada.master.replication.Leadership.MasterAddress;
import dev.jangada.master.replication.StateDigest;
import dev.jangada.master.text.JournalText;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Collectors;

/**
 * Proposes numbered entries to every master that claims to lead, and checks what the replicas make of them. Each entry
 * adds an event to the journal, which is part of the state. Thread-safe.
 */
final class History implements AutoCloseable {
    private static final long INTERVAL_MILLIS = 40;

    /** Enough for a deposed leader's log to reach beyond the next leader's snapshot. */
    private static final int MAX_IN_FLIGHT = 80;

    private final TestGroup group;
    private final ScheduledExecutorService threads =
            Executors.newScheduledThreadPool(8, DaemonThreads.named("history"));
    private final AtomicLong proposed = new AtomicLong();
    private final Set<String> acknowledged = ConcurrentHashMap.newKeySet();
    private final Map<Long, Long> hashByIndex = new ConcurrentHashMap<>();
    private final Map<Long, String> textBySequence = new ConcurrentHashMap<>();
    private final Queue<String> violations = new ConcurrentLinkedQueue<>();
    private volatile boolean isProposing = true;

    History(TestGroup group) {
        this.group = group;
        // Each master has its own task, because a paused one blocks its caller.
        for (MasterAddress master : group.masters) {
            Semaphore inFlight = new Semaphore(MAX_IN_FLIGHT);
            var unused = threads.scheduleWithFixedDelay(
                    () -> visit(master.id(), inFlight), 0, INTERVAL_MILLIS, TimeUnit.MILLISECONDS);
        }
    }

    private void visit(String id, Semaphore inFlight) {
        RatisNode node = group.running().get(id);
        if (node == null) {
            return;
        }
        try {
            compare(id, node);
            if (isProposing && node.leadership().leaderReady() && inFlight.tryAcquire()) {
                var unused = propose(node).whenComplete((applied, failure) -> inFlight.release());
            }
        } catch (RuntimeException e) {
            if (group.running().get(id) == node && node.leadership().alive()) {
                violations.add(id + " failed: " + e);
            }
        }
    }

    /** Proposes the next entry, and records it if it is acknowledged. */
    CompletableFuture<AppliedBatch> propose(RatisNode leader) {
        String text = "entry " + proposed.incrementAndGet();
        Command command = new Command.RecordEvent(new Observation.ProblemBegan(EventKind.OPERATION, "", text));
        return leader.propose(leader.leadership().term(), LogEntryCodec.batch(List.of(command)))
                .thenApply(applied -> {
                    if (!(applied.decisions().get(0).reply() instanceof Reply.Refused)) {
                        acknowledged.add(text);
                    }
                    return applied;
                });
    }

    private void compare(String id, RatisNode node) {
        StateDigest digest = node.stateDigest();
        Long other = hashByIndex.putIfAbsent(digest.index(), digest.hash());
        if (other != null && other != digest.hash()) {
            violations.add("the state of " + id + " at index " + digest.index() + " differs from an earlier one there");
        }
        journal(node).forEach((sequence, text) -> {
            String before = textBySequence.putIfAbsent(sequence, text);
            if (before != null && !before.equals(text)) {
                violations.add(id + " has applied " + text + " in place of " + before);
            }
        });
    }

    private static Map<Long, String> journal(RatisNode node) {
        return node.read(state -> state.journal().entries().entrySet().stream()
                .collect(Collectors.toMap(
                        Map.Entry::getKey,
                        entry -> JournalText.of(entry.getValue().event()))));
    }

    void stopProposing() {
        isProposing = false;
    }

    int acknowledgedEntries() {
        return acknowledged.size();
    }

    /** Fails if two replicas have differed so far. */
    void assertNoViolation() {
        assertThat(violations.stream().distinct().limit(5)).isEmpty();
    }

    /**
     * Fails unless the state of a leader has every acknowledged entry, apart from those that have left its journal
     * since.
     */
    void assertKeptBy(RatisNode leader) {
        compare(leader.leadership().self(), leader);
        assertNoViolation();
        long last = leader.read(state -> state.journal().lastSequence());
        Set<String> lost = new TreeSet<>(acknowledged);
        textBySequence.forEach((sequence, text) -> {
            if (sequence <= last) {
                lost.remove(text);
            }
        });
        assertThat(lost).as("acknowledged entries that are lost").isEmpty();
    }

    @Override
    public void close() {
        threads.shutdown();
    }
}
