package dev.jangada.planner.join;

import dev.jangada.api.function.FilterFunction;
import dev.jangada.planner.transform.Pair;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Drops pairs whose key is certainly absent from the other side of a shuffle join. It stops testing if it drops too few
 * pairs to pay for itself. Owned by the task's thread.
 */
public final class JoinFilter implements FilterFunction<Object> {
    /** The filter is judged after this many pairs. If it fails, it rests for {@link #REST} pairs. */
    private static final int TRIAL = 1 << 12;

    private static final int REST = 1 << 16;

    /** At least one of this many pairs must be dropped. A test costs about a tenth of shuffling a pair. */
    private static final int MIN_DROP_RATIO = 10;

    private final Supplier<Predicate<Object>> loader;
    private @Nullable Predicate<Object> mayOccur;
    private int tested;
    private int dropped;
    private int resting;

    /** Creates a filter that loads the test for keys when it sees its first pair. */
    public JoinFilter(Supplier<Predicate<Object>> loader) {
        this.loader = loader;
    }

    @Override
    public boolean test(Object pair) {
        if (resting > 0) {
            resting--;
            return true;
        }
        if (mayOccur == null) {
            mayOccur = loader.get();
        }
        boolean passes = mayOccur.test(((Pair) pair).key());
        dropped += passes ? 0 : 1;
        if (++tested == TRIAL) {
            resting = dropped * MIN_DROP_RATIO < TRIAL ? REST : 0;
            tested = 0;
            dropped = 0;
        }
        return passes;
    }
}
