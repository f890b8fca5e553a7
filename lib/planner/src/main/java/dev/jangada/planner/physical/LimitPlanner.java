package dev.jangada.planner.physical;

import dev.jangada.api.error.JobDefinitionException;
import dev.jangada.planner.graph.Node;
import dev.jangada.planner.graph.NodeTable;
import dev.jangada.planner.graph.StepResults;
import dev.jangada.planner.physical.JoinPlanner.InputSizes;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.IntStream;

/**
 * Decides how much of its input a {@code limit} reads. Each {@link LimitWindow} is a step of its own, which runs only
 * if the earlier ones have found too few records. The progress is kept among the counters of the cursor.
 */
public final class LimitPlanner {
    /** No user counter can have this prefix. */
    private static final String FOUND = "jangada.limit.records";

    private static final String INPUT_BYTES = "jangada.limit.bytes";

    private LimitPlanner() {}

    /** Returns the key of a window's result in a cursor. It is below the keys of the sides of joins. */
    public static int resultKey(NodeTable nodes, Node limit, int window) {
        return -((window + 1) << 24) - nodes.number(limit);
    }

    /** Returns the steps that have read the windows of a limit, in input order. */
    static List<String> steps(NodeTable nodes, Node limit, Map<Integer, String> producers) {
        return IntStream.range(0, LimitWindow.COUNT)
                .mapToObj(window -> producers.get(resultKey(nodes, limit, window)))
                .filter(Objects::nonNull)
                .toList();
    }

    /** Adds the records that the step of a window has found. */
    public static void addFound(SortedMap<String, Long> counters, long records) {
        counters.merge(FOUND, records, Math::addExact);
    }

    /**
     * Returns the cursor with which the step of a window runs, or empty if that window is not needed.
     *
     * @throws JobDefinitionException if the input has changed since the first window
     */
    public static Optional<PlanCursor> enter(
            NodeTable nodes, PhysicalPlan plan, PhysicalPlan.ReadWindow entry, PlanCursor cursor, InputSizes inputs) {
        SortedMap<String, Long> counters = new TreeMap<>(cursor.counters());
        boolean isFirst = entry.window().number() == 0;
        if (!isFirst
                && (counters.getOrDefault(FOUND, Long.MAX_VALUE)
                                >= nodes.limit(entry.node()).orElseThrow()
                        || counters.getOrDefault(INPUT_BYTES, 0L)
                                <= entry.window().start())) {
            return Optional.empty();
        }
        StepCompiler compiler = new StepCompiler(nodes, plan, cursor, () -> StepResults.NONE);
        long bytes =
                inputs.bytes(compiler.branches(entry.node().inputs().get(0)).get(0));
        if (isFirst) {
            counters.remove(FOUND);
            counters.put(INPUT_BYTES, bytes);
        } else if (bytes != counters.getOrDefault(INPUT_BYTES, 0L)) {
            // A new file would shift the windows, and some records would be read twice.
            throw new JobDefinitionException("the input of " + nodes.callSite(entry.node())
                    + " has changed while the job was reading it: run the job again");
        }
        return Optional.of(cursor.withCounters(counters));
    }
}
