package dev.jangada.api.plan;

import dev.jangada.api.Counter;
import dev.jangada.api.JobDefinitionException;
import dev.jangada.api.Notes;
import dev.jangada.api.PrintableText;
import dev.jangada.api.Shared;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * A value that functions can ask for. It belongs to the graph of one attempt, which is told before it begins where the job is.
 * Used by the attempt's thread.
 *
 * @param <T> what it is
 */
public abstract sealed class JobValue<T> implements Shared<T> {
    /** Stands for the part of a job that is outside all loops. */
    public static final int NO_LOOP = -1;

    /** How many nodes the graph had when it was defined: functions in those that follow may ask for it. */
    private final int definedBefore;
    /** What to read it from. */
    private @Nullable Origin origin;

    private int loop = NO_LOOP;
    /** Whether the conditions of a loop are being tested. */
    private boolean isRoundOver;

    private JobValue(int definedBefore) {
        this.definedBefore = definedBefore;
    }

    /** How many data sets were defined before it. */
    public int definedBefore() {
        return definedBefore;
    }

    /** Returns the loop outside whose body the value does not exist: the number of its {@link Node.RoundInput}, or {@link #NO_LOOP}. */
    public int loop() {
        return loop;
    }

    /** Notes in which loop it was defined. Counters and notes belong to the whole job wherever they are defined. */
    void definedIn(int body) {
        loop = this instanceof JobCounter || this instanceof JobNotes ? NO_LOOP : body;
    }

    /** Whether it exists in the body of a loop, or outside all loops if that is {@link #NO_LOOP}. */
    public boolean isVisibleIn(int body) {
        return loop == NO_LOOP || loop == body;
    }

    /** Tests the conditions of a loop. Meanwhile all counters among the values tell what was counted in the round. */
    static boolean anyHolds(List<Node.Until> conditions, List<JobValue<?>> values) throws Exception {
        values.forEach(value -> value.isRoundOver = true);
        try {
            for (Node.Until until : conditions) {
                if (until.enough().test(until.value().get())) {
                    return true;
                }
            }
            return false;
        } finally {
            values.forEach(value -> value.isRoundOver = false);
        }
    }

    boolean isRoundOver() {
        return isRoundOver;
    }

    /** Throws unless the function that is running may ask for this value. */
    void checkVisible() {
        if (!origin().isVisible(this)) {
            throw notThere();
        }
    }

    /** The data set that it is made of, if there is one. */
    public Optional<Node> source() {
        return Optional.empty();
    }

    /** What a function is told that asks too early or too late. */
    public static IllegalStateException notThere() {
        return new IllegalStateException("a shared value is not there yet, or not any more: only functions"
                + " defined after it, and in the same body of rounds(...), can ask for it");
    }

    /** Says where the job is, and reads what it has computed. */
    public interface Origin {
        /** Whether the function that is running may ask for a value. */
        boolean isVisible(JobValue<?> value);

        /** How many rounds of the present loop are done. */
        int round();

        /** What was counted in the present round. */
        long counted(String counter);

        /** All records or pairs that a node has made. */
        List<Object> all(Node node);

        /** The notes that all tasks of the job see. */
        Notes notes();
    }

    /** Lets functions ask for it from now on. */
    void bind(Origin where) {
        origin = where;
    }

    Origin origin() {
        if (origin == null) {
            throw new IllegalStateException(
                    "a shared value has none while the job is defined: ask for it in a function");
        }
        return origin;
    }

    /** The number of the present round. */
    static final class RoundNumber extends JobValue<Integer> {
        RoundNumber(int definedBefore) {
            super(definedBefore);
        }

        @Override
        public Integer get() {
            checkVisible();
            return origin().round() + 1;
        }
    }

    /** The notes that all tasks of the job see. */
    static final class JobNotes extends JobValue<Notes> implements Notes {
        JobNotes(int definedBefore) {
            super(definedBefore);
        }

        @Override
        public Notes get() {
            return this;
        }

        @Override
        public Optional<byte[]> read(String name) {
            return origin().notes().read(name);
        }

        @Override
        public byte[] create(String name, byte[] content) {
            if (content.length > MOST_BYTES) {
                throw new JobDefinitionException("the note " + PrintableText.quoted(name) + " has more than "
                        + (MOST_BYTES >> 20) + " MiB: divide it into several");
            }
            return origin().notes().create(name, content);
        }
    }

    /** Counts what user code adds. */
    static final class JobCounter extends JobValue<Long> implements Counter {
        private final String name;
        private volatile @Nullable CountingScope home;

        JobCounter(String name, int definedBefore) {
            super(definedBefore);
            this.name = name;
        }

        String name() {
            return name;
        }

        @Override
        public void add(long n) {
            if (isRoundOver()) {
                throw new IllegalStateException(
                        "a condition cannot add to counter '" + name + "': count in a function of the loop's body");
            }
            CountingScope.add(name, n, home);
        }

        /** Names the scope of the task that this counter's graph runs now. */
        void reportFailuresTo(CountingScope scope) {
            home = scope;
        }

        @Override
        public Long get() {
            if (isRoundOver()) {
                return origin().counted(name);
            }
            throw new IllegalStateException("the value of counter '" + name
                    + "' is not known while functions count: only until(...) may ask for it");
        }
    }

    /** Makes a value of all that a data set has. */
    static final class Collected<T> extends JobValue<T> {
        private final Node source;
        private final Making<T> making;
        private @Nullable T value;

        /** Makes a value of records or pairs. */
        @FunctionalInterface
        interface Making<T> {
            T make(List<Object> all) throws Exception;
        }

        Collected(Node source, Making<T> making, DataNodes defined) {
            super(defined.all().size());
            this.source = source;
            this.making = making;
        }

        @Override
        public Optional<Node> source() {
            return Optional.of(source);
        }

        @Override
        void bind(Origin where) {
            super.bind(where);
            value = null;
        }

        @Override
        public T get() {
            checkVisible();
            if (value == null) {
                List<Object> all = origin().all(source);
                try {
                    value = making.make(all);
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
