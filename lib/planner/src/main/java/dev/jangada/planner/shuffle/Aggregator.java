package dev.jangada.planner.shuffle;

/** A built-in commutative and associative aggregate of {@code long} values. It serves as both combiner and reducer. */
public enum Aggregator {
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
}
