package dev.jangada.planner.shuffle;

import dev.jangada.api.text.ByteSink;

/** A built-in commutative and associative aggregate of {@code long} values. It serves as both combiner and reducer. */
public enum Aggregator implements FixedAggregate {
    /** The sum. Merging throws {@link ArithmeticException} on overflow. */
    SUM {
        @Override
        public long merge(long a, long b) {
            return Math.addExact(a, b);
        }
    },
    /** The minimum. */
    MIN {
        @Override
        public long merge(long a, long b) {
            return Math.min(a, b);
        }
    },
    /** The maximum. */
    MAX {
        @Override
        public long merge(long a, long b) {
            return Math.max(a, b);
        }
    },
    /** The number of pairs. Each pair is emitted as 1, and partial counts are added. */
    COUNT {
        @Override
        public long merge(long a, long b) {
            return a + b;
        }
    };

    /** Merges two values or partial results. */
    public abstract long merge(long a, long b);

    @Override
    public int valueLength() {
        return 1;
    }

    @Override
    public int stateLength() {
        return 1;
    }

    @Override
    public void begin(long[] states, int at, long[] values, int from) {
        states[at] = values[from];
    }

    @Override
    public boolean add(long[] states, int at, long[] values, int from) {
        states[at] = merge(states[at], values[from]);
        return true;
    }

    @Override
    public void encode(long[] states, int at, ByteSink out) {
        out.writeLong(states[at] ^ Long.MIN_VALUE);
    }
}
