package dev.jangada.planner.join;

import dev.jangada.api.function.FilterFunction;
import dev.jangada.api.text.ByteSink;
import dev.jangada.api.type.Type;
import dev.jangada.planner.graph.StepResults.KeyFilter;
import dev.jangada.planner.transform.Pair;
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

    private final Type<Object> keyType;
    private final Supplier<KeyFilter> loader;
    private final ByteSink encoded = new ByteSink(64);
    private @Nullable KeyFilter keys;
    private int tested;
    private int dropped;
    private int resting;

    /** Creates a filter that loads the test for keys when it sees its first pair. */
    public JoinFilter(Type<Object> keyType, Supplier<KeyFilter> loader) {
        this.keyType = keyType;
        this.loader = loader;
    }

    @Override
    public boolean test(Object pair) {
        encoded.clear();
        if (resting == 0) {
            keyType.encode(((Pair) pair).key(), encoded);
        }
        return test(encoded.bytes(), 0, encoded.length());
    }

    /** Tests the encoded key of the next pair. */
    public boolean test(byte[] key, int offset, int length) {
        if (resting > 0) {
            resting--;
            return true;
        }
        if (keys == null) {
            keys = loader.get();
        }
        boolean passes = keys.mayOccur(key, offset, length);
        dropped += passes ? 0 : 1;
        if (++tested == TRIAL) {
            resting = dropped * MIN_DROP_RATIO < TRIAL ? REST : 0;
            tested = 0;
            dropped = 0;
        }
        return passes;
    }
}
