package dev.jangada.planner.join;

import dev.jangada.planner.graph.StepResults.BuildTable;
import dev.jangada.planner.transform.Pair;
import dev.jangada.planner.transform.StageClasses;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Looks up each pair of the probe side in a hash table of the build side. The table is loaded for the first pair. A
 * template for {@link StageClasses}.
 *
 * <p>Immutable pairs are looked up in batches, so that their cache misses overlap. The results keep their order.
 */
final class BroadcastJoin implements BatchingOperator {
    /** A batch ends once its strings have this many characters. */
    private static final int MAX_BATCH_CHARS = 1 << 16;

    private final JoinMatcher matcher;
    private final JoinSide buildSide;
    private final int neededValues;
    private final Supplier<BuildTable> loader;
    private final @Nullable TextLength textLength;
    private final Pair[] pairs = new Pair[BuildTable.MAX_KEYS];
    private final long[] inputs = new long[BuildTable.MAX_KEYS];
    private @Nullable BuildTable table;
    private InputTracker tracker = new InputTracker();
    private boolean isBatching;
    private int count;
    private long chars;

    BroadcastJoin(
            JoinMatcher matcher,
            JoinSide buildSide,
            int neededValues,
            Supplier<BuildTable> loader,
            Optional<TextLength> textLength) {
        this.matcher = matcher;
        this.buildSide = buildSide;
        this.neededValues = neededValues;
        this.loader = loader;
        this.textLength = textLength.orElse(null);
    }

    @Override
    public void enableBatches(InputTracker input) {
        tracker = input;
        isBatching = textLength != null;
    }

    @Override
    public void accept(Object record) throws Exception {
        if (isBatching && textLength != null && textLength != TextLength.ZERO) {
            chars += textLength.of(record);
        }
        pairs[count] = (Pair) record;
        inputs[count] = tracker.current();
        if (++count == pairs.length || !isBatching || chars > MAX_BATCH_CHARS) {
            drain();
        }
    }

    @Override
    public void drain() throws Exception {
        int size = count;
        count = 0;
        chars = 0;
        tracker.check();
        if (size == 0) {
            return;
        }
        long current = tracker.current();
        try {
            joinAll(lookUp(size), size);
        } catch (Throwable e) {
            if (isBatching) {
                tracker.fail(e);
            }
            throw e;
        }
        tracker.moveTo(current);
    }

    private BuildTable lookUp(int size) {
        if (table == null) {
            table = loader.get();
        }
        for (int i = 0; i < size; i++) {
            tracker.moveTo(inputs[i]);
            table.setKey(i, pairs[i].key());
        }
        table.lookUp(size);
        return table;
    }

    @SuppressWarnings("NullAway") // The pairs are cleared, so that a large one is not kept alive.
    private void joinAll(BuildTable found, int size) throws Exception {
        for (int i = 0; i < size; i++) {
            Pair pair = pairs[i];
            pairs[i] = null;
            tracker.moveTo(inputs[i]);
            List<Object> build = found.values(i, neededValues);
            if (buildSide == JoinSide.RIGHT) {
                matcher.match(pair.key(), pair.value(), build);
            } else {
                for (int k = 0; k < build.size(); k++) {
                    matcher.emit(pair.key(), build.get(k), pair.value());
                }
            }
        }
    }
}
