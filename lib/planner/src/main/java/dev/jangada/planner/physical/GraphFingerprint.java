package dev.jangada.planner.physical;

import dev.jangada.planner.graph.BroadcastValue;
import dev.jangada.planner.graph.Node;
import dev.jangada.planner.graph.NodeTable;
import dev.jangada.planner.graph.SinkNode;
import dev.jangada.planner.shuffle.ShuffleSpec;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Tells graphs apart by what they consist of, so that a definition is noticed that describes another job when it is called again. It sees
 * no functions: these are other objects each time.
 */
public final class GraphFingerprint {
    private GraphFingerprint() {}

    /** A number for the nodes, outputs and shared values of a graph; never 0. */
    public static int of(NodeTable nodes, PhysicalPlan schedule, List<SinkNode> ends, List<BroadcastValue<?>> values) {
        StringBuilder text = new StringBuilder();
        for (Node node : nodes.all()) {
            text.append(node.getClass().getSimpleName())
                    .append(node.inputs().stream().map(nodes::number).toList())
                    .append(details(node))
                    .append(storage(node, schedule))
                    .append('\n');
        }
        Set<Integer> written = new HashSet<>();
        for (SinkNode end : ends) {
            text.append(written.add(nodes.number(end.input())) ? "" : "again ");
            text.append(end.output()).append(nodes.number(end.input())).append('\n');
        }
        text.append(values.stream()
                .map(value -> value.getClass().getSimpleName() + value.definedBefore())
                .collect(Collectors.joining("\n")));
        int hash = text.toString().hashCode();
        return hash == 0 ? 1 : hash;
    }

    /** Earlier versions stored no locations, and did not keep what is written twice. Their workers must not share such a job. */
    private static String storage(Node node, PhysicalPlan schedule) {
        return schedule.isMaterialized(node)
                        && schedule.locations().resultTypes(node, Map.of()).hasLocations()
                ? " located"
                : "";
    }

    private static String details(Node node) {
        if (node instanceof Node.Read read) {
            return read.source() + " " + read.inputNames();
        } else if (node instanceof Node.Transformed step) {
            return step.transform().getClass().getSimpleName();
        } else if (node instanceof Node.Grouping grouping) {
            ShuffleSpec stage = grouping.spec();
            return stage.keyType().name() + " " + stage.valueType().name() + " "
                    + stage.partitioning().getClass().getSimpleName()
                    + grouping.reduction().getClass().getSimpleName();
        } else if (node instanceof Node.Loop loop) {
            return loop.maxIterations() + " " + loop.conditions().size();
        }
        return "";
    }
}
