package dev.jangada.planner.check;

import dev.jangada.api.annotation.Check;
import dev.jangada.planner.graph.Node;
import dev.jangada.planner.graph.NodeTable;
import dev.jangada.planner.graph.SinkNode;
import dev.jangada.usercode.CallSite;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Refuses the last sort before an output if nothing uses its order, as in {@code orderBy(...).distinct()}. Thread-safe.
 */
public final class LostOrder {
    private static final Pattern SORTS = Pattern.compile("orderBy|sortByKey");

    /** The operators whose results do not depend on the order of their input, and do not keep it. */
    private static final Pattern UNORDERED =
            Pattern.compile("distinct|repartition|count(ByValue)?|union|join|.*Join|sum|min|max|average");

    private LostOrder() {}

    /** Checks all outputs of a job. */
    public static void check(NodeTable nodes, List<SinkNode> sinks) {
        // For each node on the way to an output, the later call that discards its order, if there is one.
        IdentityHashMap<Node, @Nullable CallSite> losses = new IdentityHashMap<>();
        sinks.forEach(sink -> losses.put(sink.input(), null));
        for (int i = nodes.all().size() - 1; i >= 0; i--) {
            if (losses.containsKey(nodes.all().get(i))) {
                check(nodes, nodes.all().get(i), losses);
            }
        }
    }

    private static void check(NodeTable nodes, Node node, IdentityHashMap<Node, @Nullable CallSite> losses) {
        CallSite loss = losses.get(node);
        CallSite call = nodes.callSite(node);
        boolean sorts = SORTS.matcher(call.method()).matches();
        boolean discards = UNORDERED.matcher(call.method()).matches();
        if (sorts
                && node instanceof Node.Grouping
                && loss != null
                && !loss.equals(call)
                && call.hasCheck(Check.LOST_ORDER)) {
            throw call.refusal(
                    Check.LOST_ORDER,
                    call + " has no effect, because " + loss + " does not keep the order:"
                            + " sort once, with all sort keys, after the other operators");
        } else if (call.method().equals("sortByKey")
                || (loss != null && loss.method().equals("orderBy") && !sorts && (discards || !keepsOrder(node)))) {
            return; // Whatever happens before this node, the output is sorted.
        }
        CallSite next = discards || (sorts && loss == null) ? call : sorts || keepsOrder(node) ? loss : null;
        for (Node input : node.inputs()) {
            if (nodes.consumers(input).size() == 1 && !losses.containsKey(input)) {
                losses.put(input, next);
            }
        }
    }

    private static boolean keepsOrder(Node node) {
        return node instanceof Node.Transformed step && step.transform().keepsLocation();
    }
}
