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
final class BroadcastJoin implements Probing {
    /** A batch ends once its strings have this many characters. */
    private static final int MAX_BATCH_CHARS = 1 << 16;

    private final ValueJoin join;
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
            ValueJoin join,
            JoinMatcher matcher,
            JoinSide buildSide,
            Supplier<BuildTable> loader,
            Optional<TextLength> textLength) {
        this.matcher = matcher;
        this.buildSide = buildSide;
        this.join = join;
        this.neededValues = join.kind().usesRightValues() ? Integer.MAX_VALUE : 1;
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

    @Override
    public BuildTable table() {
        if (table == null) {
            table = loader.get();
        }
        return table;
    }

    @Override
    public boolean ignoresUnmatched() {
        return join.kind().ignoresUnmatched(buildSide.other());
    }

    @Override
    public boolean ignoresMatched() {
        return join.kind() == ValueJoin.Kind.ANTI;
    }

    @Override
    public Optional<Object> function() {
        return join.kind().usesRightValues() ? Optional.of(join.function()) : Optional.empty();
    }

    @Override
    public int parameter() {
        return buildSide == JoinSide.RIGHT ? 0 : 1;
    }

    private BuildTable lookUp(int size) {
        BuildTable found = table();
        for (int i = 0; i < size; i++) {
            tracker.moveTo(inputs[i]);
            found.keyType().encode(pairs[i].key(), found.key(i));
        }
        found.lookUp(size);
        return found;
    }

    @SuppressWarnings("NullAway") // The pairs are cleared, so that a large one is not kept alive.
    private void joinAll(BuildTable found, int size) throws Exception {
        for (int i = 0; i < size; i++) {
            Pair pair = pairs[i];
            pairs[i] = null;
            tracker.moveTo(inputs[i]);
            join(pair.key(), pair.value(), found.match(i));
        }
    }

    @Override
    public void join(Object key, Object value, int match) throws Exception {
        List<Object> build = table().values(match, neededValues);
        if (buildSide == JoinSide.RIGHT) {
            matcher.match(key, value, build);
        } else {
            for (int k = 0; k < build.size(); k++) {
                matcher.emit(key, build.get(k), value);
            }
        }
    }
}
