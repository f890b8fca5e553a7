package dev.jangada.api.plan;

import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Tells graphs apart by what they consist of, so that a definition is noticed that describes another job when it is called again. It sees
 * no functions: these are other objects each time.
 */
final class Shape {
    private Shape() {}

    /** A number for the nodes, outputs and shared values of a graph; never 0. */
    static int of(DataNodes nodes, Schedule schedule, List<Ending> ends, List<JobValue<?>> values) {
        StringBuilder text = new StringBuilder();
        for (Node node : nodes.all()) {
            text.append(node.getClass().getSimpleName())
                    .append(node.madeOf().stream().map(nodes::number).toList())
                    .append(details(node))
                    .append(storage(node, schedule))
                    .append('\n');
        }
        Set<Integer> written = new HashSet<>();
        for (Ending end : ends) {
            text.append(written.add(nodes.number(end.data())) ? "" : "again ");
            text.append(end.format()).append(nodes.number(end.data())).append('\n');
        }
        text.append(values.stream()
                .map(value -> value.getClass().getSimpleName() + value.definedBefore())
                .collect(Collectors.joining("\n")));
        int hash = text.toString().hashCode();
        return hash == 0 ? 1 : hash;
    }

    /** Earlier versions stored no locations, and did not keep what is written twice. Their workers must not share such a job. */
    private static String storage(Node node, Schedule schedule) {
        return schedule.isKept(node)
                        && schedule.locations().resultTypes(node, Map.of()).hasLocations()
                ? " located"
                : "";
    }

    private static String details(Node node) {
        if (node instanceof Node.Read read) {
            return read.source() + " " + read.inputs();
        } else if (node instanceof Node.Step step) {
            return step.step().getClass().getSimpleName();
        } else if (node instanceof Node.Grouping grouping) {
            MapStage stage = grouping.stage();
            return stage.keyType().name() + " " + stage.valueType().name() + " "
                    + stage.partitioning().getClass().getSimpleName()
                    + grouping.reduction().getClass().getSimpleName();
        } else if (node instanceof Node.Loop loop) {
            return loop.most() + " " + loop.conditions().size();
        }
        return "";
    }
}
