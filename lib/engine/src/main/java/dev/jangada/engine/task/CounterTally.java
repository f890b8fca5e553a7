package dev.jangada.engine.task;

import dev.jangada.common.InputNote;
import dev.jangada.planner.JobGraph;
import dev.jangada.planner.graph.CounterNames;
import dev.jangada.planner.graph.CountingScope;
import java.io.IOException;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/** The mutable counters of a running task. Owned by the task's thread. */
public final class CounterTally implements InputNote.Sink {

    private final Map<Counter, Long> counts = new EnumMap<>(Counter.class);
    private final Map<String, long[]> user = new HashMap<>();
    private final Set<InputNote> notes = new HashSet<>();

    /** Adds to a built-in counter. This is too slow to call for every record; add totals instead. */
    public void add(Counter counter, long n) {
        counts.merge(counter, n, Long::sum);
    }

    @Override
    public void add(InputNote note) {
        if (notes.size() < InputNote.MAX_NOTES) {
            notes.add(note);
        }
    }

    /** Adds the built-in counters and the notes of a reader. */
    public void addAll(Counters counters) {
        for (Counter counter : Counter.values()) {
            add(counter, counters.get(counter));
        }
        InputNote.in(counters.builtIn()).forEach(this::add);
    }

    /**
     * Adds to a user counter.
     *
     * @throws IllegalArgumentException if the name is invalid, there are too many counters, or the sum overflows
     */
    public void addUser(String name, long n) {
        long[] count = user.get(name);
        if (count == null) {
            count = define(name);
        }
        long sum = count[0] + n;
        if (((count[0] ^ sum) & (n ^ sum)) < 0) {
            throw new IllegalArgumentException("counter '" + name + "' is " + count[0] + " and cannot take " + n
                    + " more: it would overflow a long");
        }
        count[0] = sum;
    }

    private long[] define(String name) {
        CounterNames.rejectionReason(name, user.size()).ifPresent(reason -> {
            throw new IllegalArgumentException(reason);
        });
        long[] count = new long[1];
        user.put(name, count);
        return count;
    }

    /** The part of a task that calls user functions. */
    @FunctionalInterface
    public interface Work<R> {
        /** Runs the work in the calling thread. */
        R run() throws IOException, TaskException;
    }

    /**
     * Runs work while the counters from {@code job.counter(name)} add to this tally.
     *
     * @throws JobContractException if an addition was rejected, even if user code caught the exception
     */
    public <R> R counting(JobGraph graph, Work<R> work) throws IOException, TaskException {
        try (CountingScope scope = CountingScope.open(graph.broadcastValues(), this::addUser)) {
            R result;
            try {
                result = work.run();
            } catch (UserCodeException e) {
                check(scope); // A counter failure is not caused by a record, so no record may be skipped for it.
                throw e;
            }
            check(scope);
            return result;
        }
    }

    private static void check(CountingScope scope) throws JobContractException {
        Optional<String> failure = scope.failure();
        if (failure.isPresent()) {
            throw new JobContractException(failure.get());
        }
    }

    /** Returns a copy of the current values. */
    public Counters snapshot() {
        SortedMap<String, Long> builtIn = new TreeMap<>();
        counts.forEach((counter, count) -> {
            if (count != 0) {
                builtIn.put(counter.label(), count);
            }
        });
        notes.forEach(note -> builtIn.put(note.counter(), 1L));
        SortedMap<String, Long> named = new TreeMap<>();
        user.forEach((name, count) -> named.put(name, count[0]));
        return new Counters(builtIn, named);
    }
}
