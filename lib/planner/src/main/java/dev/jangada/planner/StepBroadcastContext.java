package dev.jangada.planner;

import dev.jangada.api.WriteOnceStore;
import dev.jangada.planner.graph.BroadcastValue;
import dev.jangada.planner.graph.Node;
import dev.jangada.planner.graph.StepResults;
import dev.jangada.planner.physical.PlanCursor;
import java.util.List;

/** Supplies broadcast variables to the functions of one step, from the cursor and the results of earlier steps. */
final class StepBroadcastContext implements BroadcastValue.Context {
    private final JobGraph graph;
    private final PlanCursor cursor;

    /** The id of the loop that contains the step, or {@link BroadcastValue#NO_LOOP}. */
    private final int loop;

    private final StepResults results;

    StepBroadcastContext(JobGraph graph, PlanCursor cursor, int loop, StepResults results) {
        this.graph = graph;
        this.cursor = cursor;
        this.loop = loop;
        this.results = results;
    }

    @Override
    public boolean isVisible(BroadcastValue<?> value) {
        return value.isVisibleIn(loop);
    }

    @Override
    public int completedIterations() {
        return cursor.iteration();
    }

    @Override
    public long counterValue(String counter) {
        return cursor.counters().getOrDefault(counter, 0L);
    }

    @Override
    public List<Object> elements(Node node) {
        String step = graph.producingStep(node, cursor);
        if (step == null) {
            throw BroadcastValue.notAvailable();
        }
        return results.read(step, graph.resultTypes(node, cursor));
    }

    @Override
    public WriteOnceStore writeOnceStore() {
        return results.writeOnceStore();
    }
}
