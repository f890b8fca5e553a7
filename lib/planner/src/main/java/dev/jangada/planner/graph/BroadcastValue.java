package dev.jangada.planner.graph;

import dev.jangada.api.Broadcast;
import dev.jangada.api.Counter;
import dev.jangada.api.WriteOnceStore;
import dev.jangada.api.error.JobDefinitionException;
import dev.jangada.api.internal.text.PrintableText;
import dev.jangada.planner.transform.Throwables;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * A value that the functions of a job can read: a collected data set, an iteration number, a counter or the write-once
 * store.
 *
 * <p>An instance belongs to the graph of one attempt and is owned by that attempt's thread. It must be
 * {@linkplain #bind bound} to a context before a function reads it.
 *
 * @param <T> the type of the value
 */
public abstract sealed class BroadcastValue<T> implements Broadcast<T> {
    /** The loop id of everything that is defined outside all loops. */
    public static final int NO_LOOP = -1;

    private final int definedBefore;
    /** Null until the value is bound. */
    private @Nullable Context context;

    private int loop = NO_LOOP;
    private boolean wasRead;
    /** True while the stop conditions of a loop are being tested. */
    private boolean isTestingConditions;

    private BroadcastValue(int definedBefore) {
        this.definedBefore = definedBefore;
    }

    /** Returns a stable id of the kind of value, for the graph fingerprint. */
    public abstract String id();

    /**
     * Returns the number of nodes that were defined before this value. Only the functions of later nodes may read it.
     */
    public int definedBefore() {
        return definedBefore;
    }

    /**
     * Returns the id of the loop to which this value is local, or {@link #NO_LOOP}. The id of a loop is the number of
     * its {@link Node.IterationInput}.
     */
    public int loop() {
        return loop;
    }

    /**
     * Records the loop in which this value was defined. Counters and the write-once store always belong to the whole
     * job.
     */
    public void definedIn(int body) {
        loop = this instanceof JobCounter || this instanceof JobStore ? NO_LOOP : body;
    }

    /** Returns whether this value is in scope in the loop with the given id, which may be {@link #NO_LOOP}. */
    public boolean isVisibleIn(int body) {
        return loop == NO_LOOP || loop == body;
    }

    /**
     * Returns whether any stop condition holds. During the call, nothing can be added to the counters among
     * {@code values}.
     */
    public static boolean anyHolds(List<Node.StopCondition> conditions, List<BroadcastValue<?>> values)
            throws Exception {
        values.forEach(value -> value.isTestingConditions = true);
        try {
            for (Node.StopCondition until : conditions) {
                if (until.condition().test(until.value().get())) {
                    return true;
                }
            }
            return false;
        } finally {
            values.forEach(value -> value.isTestingConditions = false);
        }
    }

    boolean isTestingConditions() {
        return isTestingConditions;
    }

    /** Throws if the running function may not read this value. */
    void checkVisible() {
        if (!context().isVisible(this)) {
            throw notAvailable();
        }
    }

    /** Returns the node that this value is collected from, if there is one. */
    public Optional<Node> source() {
        return Optional.empty();
    }

    /** Returns the exception for a function that reads a value outside its scope. */
    public static IllegalStateException notAvailable() {
        return new IllegalStateException("the broadcast variable is not available here: only functions"
                + " that are defined after it can read it, and a variable from the"
                + " body of iterate(...) exists only in that body");
    }

    /** The run-time state from which broadcast variables are read. */
    public interface Context {
        /** Returns whether the running function may read a value. */
        boolean isVisible(BroadcastValue<?> value);

        /** Returns the number of completed iterations of the current loop. */
        int completedIterations();

        /** Returns the amount that was added to a counter during the current iteration. */
        long counterValue(String counter);

        /** Returns all records or pairs of a materialized node. */
        List<Object> elements(Node node);

        /** Returns the store that all tasks of the job share. */
        WriteOnceStore writeOnceStore();
    }

    /** Sets the context from which this value is read. */
    public void bind(Context newContext) {
        context = newContext;
        wasRead = false;
    }

    /** Returns whether a function has used this value since it was bound. */
    public boolean wasRead() {
        return wasRead;
    }

    Context context() {
        wasRead = true;
        if (context == null) {
            throw new IllegalStateException(
                    "a broadcast variable has no value while the job is" + " being defined: read it inside a function");
        }
        return context;
    }

    /** The number of the current iteration, starting at 1. */
    public static final class IterationNumber extends BroadcastValue<Integer> {
        public IterationNumber(int definedBefore) {
            super(definedBefore);
        }

        @Override
        public Integer get() {
            checkVisible();
            return context().completedIterations() + 1;
        }

        @Override
        public String id() {
            return "iteration-number";
        }
    }

    /** The job's write-once store. It enforces the size limit and delegates to the context. */
    public static final class JobStore extends BroadcastValue<WriteOnceStore> implements WriteOnceStore {
        public JobStore(int definedBefore) {
            super(definedBefore);
        }

        @Override
        public WriteOnceStore get() {
            return this;
        }

        @Override
        public Optional<byte[]> read(String name) {
            return context().writeOnceStore().read(name);
        }

        @Override
        public byte[] create(String name, byte[] content) {
            if (content.length > MAX_BYTES) {
                throw new JobDefinitionException("the write-once entry " + PrintableText.quoted(name)
                        + " has more than " + (MAX_BYTES >> 20) + " MiB: split it into several entries");
            }
            return context().writeOnceStore().create(name, content);
        }

        @Override
        public String id() {
            return "write-once-store";
        }
    }

    /** A user counter. Functions add to it, and only stop conditions can read it. */
    public static final class JobCounter extends BroadcastValue<Long> implements Counter {
        private final String name;
        private volatile @Nullable CountingScope taskScope;

        public JobCounter(String name, int definedBefore) {
            super(definedBefore);
            this.name = name;
        }

        public String name() {
            return name;
        }

        @Override
        public void add(long n) {
            if (isTestingConditions()) {
                throw new IllegalStateException(
                        "a condition cannot add to counter '" + name + "': count in a function of the loop's body");
            }
            CountingScope.add(name, n, taskScope);
        }

        /** Sets the scope of the task that currently runs this counter's graph. */
        void reportFailuresTo(CountingScope scope) {
            taskScope = scope;
        }

        @Override
        public Long get() {
            return context().counterValue(name);
        }

        @Override
        public String id() {
            return "counter";
        }
    }

    /** A value built from all elements of a data set. It is loaded on first use and cached until the next binding. */
    public static final class Collected<T> extends BroadcastValue<T> {
        private final Node source;
        private final Factory<T> factory;
        private @Nullable T value;

        /** Builds the value from the collected records or pairs. */
        @FunctionalInterface
        public interface Factory<T> {
            T make(List<Object> all) throws Exception;
        }

        public Collected(Node source, Factory<T> factory, NodeTable defined) {
            super(defined.all().size());
            this.source = source;
            this.factory = factory;
        }

        @Override
        public Optional<Node> source() {
            return Optional.of(source);
        }

        @Override
        public void bind(Context newContext) {
            super.bind(newContext);
            value = null;
        }

        @Override
        public T get() {
            checkVisible();
            if (value == null) {
                List<Object> all = context().elements(source);
                try {
                    value = factory.make(all);
                } catch (RuntimeException e) {
                    throw e;
                } catch (Exception e) {
                    throw Throwables.inDefinition("the broadcast variable could not be built", e);
                }
            }
            return value;
        }

        @Override
        public String id() {
            return "collected";
        }
    }
}
