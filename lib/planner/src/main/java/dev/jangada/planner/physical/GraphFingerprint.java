package dev.jangada.planner.physical;

import dev.jangada.planner.graph.BroadcastValue;
import dev.jangada.planner.graph.Node;
import dev.jangada.planner.graph.NodeTable;
import dev.jangada.planner.graph.SinkNode;
import dev.jangada.planner.join.Join;
import dev.jangada.planner.join.JoinSide;
import java.util.List;
import java.util.Map;

/**
 * Hashes the structure of a job graph, to detect a definition that builds a different graph when it is called again.
 * User functions cannot be compared and are not included.
 *
 * <p>A running job stores its fingerprint, and workers of different releases must compute the same value for it. The
 * hash therefore uses only explicit ids, never class names or {@code toString()}. Changing an id fails the multi-step
 * jobs that are running during the upgrade.
 */
public final class GraphFingerprint {

    private GraphFingerprint() {}

    /** Returns the fingerprint of a graph. It is never 0, which stands for an unknown fingerprint. */
    public static int of(NodeTable nodes, PhysicalPlan plan, List<SinkNode> sinks, List<BroadcastValue<?>> values) {
        StringBuilder text = new StringBuilder();
        for (Node node : nodes.all()) {
            text.append(node.id());
            node.inputs().forEach(input -> text.append(' ').append(nodes.number(input)));
            text.append(storage(node, plan)).append('\n');
        }
        for (SinkNode sink : sinks) {
            text.append("sink " + sink.output().id() + " " + nodes.number(sink.input()) + "\n");
        }
        for (BroadcastValue<?> value : values) {
            text.append("value " + value.id() + " " + value.definedBefore() + "\n");
        }
        for (Node.Grouping join : plan.adaptiveJoins()) {
            // The strategy in a cursor is valid only for this kind of join.
            String kind = Join.valueJoin(join).orElseThrow().kind().id();
            text.append("join " + kind + " " + plan.mayBroadcast(join, JoinSide.RIGHT) + "\n");
        }
        int hash = text.toString().hashCode(); // The Java API specifies this hash function.
        return hash == 0 ? 1 : hash;
    }

    /** Describes how a node's result is stored, because all workers of a job must agree on that too. */
    private static String storage(Node node, PhysicalPlan plan) {
        if (!plan.isMaterialized(node)) {
            return "";
        }
        return plan.locations().resultTypes(node, Map.of()).hasLocations() ? " located" : " materialized";
    }
}
