package dev.jangada.simulator;

import dev.jangada.core.lifecycle.JobState;
import dev.jangada.simulator.VisitedStates.PathCount;
import dev.jangada.simulator.VisitedStates.StateKey;
import dev.jangada.simulator.check.SimCheck;
import dev.jangada.simulator.check.Violation;
import java.math.BigInteger;
import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.EnumMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Explores every reachable {@link Model} depth first, and checks that the job can still end from each one.
 *
 * <p>States with the same canonical form are merged. Visited states are stored as 128-bit hashes, so the
 * probability of a collision among n states is about n^2 / 2^129.
 */
final class ModelChecker {
    private static final int TELL_EVERY = 1_000_000;

    private final VisitedStates seen = new VisitedStates();
    private final Map<JobState, Integer> ends = new EnumMap<>(JobState.class);
    private final MessageDigest digest;
    private PathCount ways = PathCount.NONE;
    private long actions;

    private ModelChecker() {
        try {
            digest = MessageDigest.getInstance("SHA-256");
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("every Java has SHA-256", e);
        }
    }

    /** A state whose successors are being explored. */
    private static final class Visit {
        private final StateKey key;
        private final boolean isOver;
        private final List<? extends Model> next;
        private final List<StateKey> keys;
        private int at;

        private Visit(StateKey key, boolean isOver, List<? extends Model> next, List<StateKey> keys) {
            this.key = key;
            this.isOver = isOver;
            this.next = next;
            this.keys = keys;
        }
    }

    /** Explores all states that are reachable from {@code first}. Throws a {@link Violation} if a check fails. */
    static ModelChecker from(Model first) {
        ModelChecker search = new ModelChecker();
        search.visitAll(first);
        return search;
    }

    private void visitAll(Model first) {
        Deque<Visit> open = new ArrayDeque<>();
        StateKey start = key(first);
        seen.add(start);
        open.push(visit(first, start));
        while (!open.isEmpty()) {
            Visit visit = open.peek();
            if (visit.at == visit.next.size()) {
                finish(visit);
                open.pop();
                continue;
            }
            Model world = visit.next.get(visit.at);
            StateKey key = visit.keys.get(visit.at++);
            actions++;
            if (seen.add(key)) {
                open.push(visit(world, key));
            } else if (!key.equals(visit.key) && seen.ways(key).isNone()) {
                throw new IllegalStateException("the model has a cycle, so its paths cannot be counted");
            }
        }
        ways = seen.ways(start);
    }

    private StateKey key(Model world) {
        ByteBuffer hash = ByteBuffer.wrap(digest.digest(world.canonicalForm()));
        return new StateKey(hash.getLong(), hash.getLong());
    }

    private Visit visit(Model world, StateKey key) {
        if (world.jobState().isEnded()) {
            ends.merge(world.jobState(), 1, Integer::sum);
        }
        List<? extends Model> next = world.next();
        List<StateKey> keys = new ArrayList<>(next.size());
        next.forEach(follower -> keys.add(key(follower)));
        if (seen.size() % TELL_EVERY == 0) {
            System.out.printf("%,d states, %,d actions so far%n", seen.size(), actions);
        }
        return new Visit(key, world.jobState().isEnded(), next, keys);
    }

    private void finish(Visit visit) {
        PathCount sum = visit.isOver ? new PathCount(0, 1) : PathCount.NONE;
        Set<StateKey> counted = new HashSet<>();
        counted.add(visit.key);
        for (StateKey key : visit.keys) {
            if (counted.add(key)) {
                sum = sum.plus(seen.ways(key));
            }
        }
        SimCheck.EVERY_JOB_ENDS.require(!sum.isNone(), "the job can never end from a reachable state");
        seen.put(visit.key, sum);
    }

    /** Returns the number of distinct states. */
    long states() {
        return seen.size();
    }

    /** Returns the number of actions explored. */
    long actions() {
        return actions;
    }

    /** Returns the number of distinct paths from the initial state to a final state. */
    BigInteger interleavings() {
        return BigInteger.valueOf(ways.high()).shiftLeft(64).add(new BigInteger(Long.toUnsignedString(ways.low())));
    }

    /** Returns the number of final states for each outcome of the job. */
    Map<JobState, Integer> ends() {
        return ends;
    }

    @Override
    public String toString() {
        List<String> ended = new ArrayList<>();
        ends.forEach((state, count) -> ended.add(state + " " + count));
        return String.format(
                "%,d states, %,d actions, %,d interleavings, ended in %s", states(), actions, interleavings(), ended);
    }
}
