package dev.jangada.api.plan;

import dev.jangada.api.Notes;
import java.util.List;

/** Supplies shared values to the functions of a step. */
record StepOrigin(JobGraph graph, Position position, StepResults results) implements JobValue.Origin {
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
        return results.read(step, graph.typesOf(node));
    }

    @Override
    public Notes notes() {
        return results.notes();
    }
}
