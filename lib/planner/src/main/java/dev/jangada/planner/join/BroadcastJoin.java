package dev.jangada.planner.join;

import dev.jangada.api.function.Operator;
import dev.jangada.planner.graph.StepResults;
import dev.jangada.planner.transform.Pair;
import dev.jangada.planner.transform.StageClasses;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Looks up each pair of the probe side in a hash table of the build side. The table is loaded for the first pair. A
 * template for {@link StageClasses}.
 */
final class BroadcastJoin implements Operator<Object, Object> {
    private final JoinMatcher matcher;
    private final JoinSide buildSide;
    private final int neededValues;
    private final Supplier<StepResults.BuildTable> loader;
    private StepResults.@Nullable BuildTable table;

    BroadcastJoin(JoinMatcher matcher, JoinSide buildSide, int neededValues, Supplier<StepResults.BuildTable> loader) {
        this.matcher = matcher;
        this.buildSide = buildSide;
        this.neededValues = neededValues;
        this.loader = loader;
    }

    @Override
    public void accept(Object record) throws Exception {
        if (table == null) {
            table = loader.get();
        }
        Pair pair = (Pair) record;
        List<Object> build = table.lookup(pair.key(), neededValues);
        if (buildSide == JoinSide.RIGHT) {
            matcher.match(pair.key(), pair.value(), build);
        } else {
            for (int i = 0; i < build.size(); i++) {
                matcher.emit(pair.key(), build.get(i), pair.value());
            }
        }
    }
}
