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
 * A value that functions can ask for. It belongs to the graph of one attempt, which is told before it begins where the job is.
 * Used by the attempt's thread.
 *
 * @param <T> what it is
 */
public abstract sealed class BroadcastValue<T> implements Broadcast<T> {
    /** Stands for the part of a job that is outside all loops. */
    public static final int NO_LOOP = -1;

    /** How many nodes the graph had when it was defined: functions in those that follow may ask for it. */
    private final int definedBefore;
    /** What to read it from. */
    private @Nullable Context context;

    private int loop = NO_LOOP;
    /** Whether the conditions of a loop are being tested. */
    private boolean isTestingConditions;

    private BroadcastValue(int definedBefore) {
        this.definedBefore = definedBefore;
    }

    /** How many data sets were defined before it. */
    public int definedBefore() {
        return definedBefore;
    }

    /** Returns the loop outside whose body the value does not exist: the number of its {@link Node.IterationInput}, or {@link #NO_LOOP}. */
    public int loop() {
        return loop;
    }

    /** Notes in which loop it was defined. Counters and notes belong to the whole job wherever they are defined. */
    public void definedIn(int body) {
        loop = this instanceof JobCounter || this instanceof JobStore ? NO_LOOP : body;
    }

    /** Whether it exists in the body of a loop, or outside all loops if that is {@link #NO_LOOP}. */
    public boolean isVisibleIn(int body) {
        return loop == NO_LOOP || loop == body;
    }

    /** Tests the conditions of a loop. Meanwhile all counters among the values tell what was counted in the round. */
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

    /** Throws unless the function that is running may ask for this value. */
    void checkVisible() {
        if (!context().isVisible(this)) {
            throw notAvailable();
        }
    }

    /** The data set that it is made of, if there is one. */
    public Optional<Node> source() {
        return Optional.empty();
    }

    /** What a function is told that asks too early or too late. */
    public static IllegalStateException notAvailable() {
        return new IllegalStateException("a shared value is not there yet, or not any more: only functions"
                + " defined after it, and in the same body of rounds(...), can ask for it");
    }

    /** Says where the job is, and reads what it has computed. */
    public interface Context {
        /** Whether the function that is running may ask for a value. */
        boolean isVisible(BroadcastValue<?> value);

        /** How many rounds of the present loop are done. */
        int completedIterations();

        /** What was counted in the present round. */
        long counterValue(String counter);

        /** All records or pairs that a node has made. */
        List<Object> elements(Node node);

        /** The notes that all tasks of the job see. */
        WriteOnceStore writeOnceStore();
    }

    /** Lets functions ask for it from now on. */
    public void bind(Context where) {
        context = where;
    }

    Context context() {
        if (context == null) {
            throw new IllegalStateException(
                    "a shared value has none while the job is defined: ask for it in a function");
        }
        return context;
    }

    /** The number of the present round. */
    public static final class IterationNumber extends BroadcastValue<Integer> {
        public IterationNumber(int definedBefore) {
            super(definedBefore);
        }

        @Override
        public Integer get() {
            checkVisible();
            return context().completedIterations() + 1;
        }
    }

    /** The notes that all tasks of the job see. */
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
                throw new JobDefinitionException("the note " + PrintableText.quoted(name) + " has more than "
                        + (MAX_BYTES >> 20) + " MiB: divide it into several");
            }
            return context().writeOnceStore().create(name, content);
        }
    }

    /** Counts what user code adds. */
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

        /** Names the scope of the task that this counter's graph runs now. */
        void reportFailuresTo(CountingScope scope) {
            taskScope = scope;
        }

        @Override
        public Long get() {
            if (isTestingConditions()) {
                return context().counterValue(name);
            }
            throw new IllegalStateException("the value of counter '" + name
                    + "' is not known while functions count: only until(...) may ask for it");
        }
    }

    /** Makes a value of all that a data set has. */
    public static final class Collected<T> extends BroadcastValue<T> {
        private final Node source;
        private final Factory<T> factory;
        private @Nullable T value;

        /** Makes a value of records or pairs. */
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
        public void bind(Context where) {
            super.bind(where);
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
                    throw Throwables.inDefinition("what is shared can't be made", e);
                }
            }
            return value;
        }
    }
}
