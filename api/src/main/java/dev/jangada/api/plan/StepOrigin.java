package dev.jangada.api.plan;

import dev.jangada.api.Notes;
import java.util.List;

/**
 * Supplies shared values to the functions of a step.
 *
 * @param loop the loop that the step is in, as {@link JobValue#loop} names it
 */
record StepOrigin(JobGraph graph, Position position, int loop, StepResults results) implements JobValue.Origin {
    @Override
    public boolean isVisible(JobValue<?> value) {
        return value.isVisibleIn(loop);
    }

    @Override
    public int round() {
        return position.round();
    }

    @Override
    public long counted(String counter) {
        return position.counts().getOrDefault(counter, 0L);
    }

    @Override
    public List<Object> all(Node node) {
        String step = graph.madeBy(node, position);
        if (step == null) {
            throw JobValue.notThere();
        }
        return results.read(step, graph.resultTypes(node, position));
    }

    @Override
    public Notes notes() {
        return results.notes();
    }
}
