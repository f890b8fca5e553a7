package dev.jangada.console.graph;

import dev.jangada.master.text.Phrases;
import dev.jangada.protocol.v1.EdgeKind;
import dev.jangada.protocol.v1.GraphEdge;
import dev.jangada.protocol.v1.GraphLoop;
import dev.jangada.protocol.v1.GraphNode;
import dev.jangada.protocol.v1.JobGraphResponse;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** The texts in the picture of a job. All formats share them. */
final class GraphText {
    private GraphText() {}

    /** A line of text in a box. {@code style} is its class in the style sheet. */
    record Line(String style, String text) {}

    /** Returns the first lines of a node's box, which do not change while the job runs. */
    static List<Line> names(GraphNode node) {
        List<Line> lines = new ArrayList<>(List.of(new Line("title", title(node))));
        if (!node.getSubtitle().isEmpty()) {
            lines.add(new Line("line", node.getSubtitle()));
        }
        joins(node).forEach(join -> lines.add(new Line("join", join)));
        return lines;
    }

    /** Returns the lines of a node's box. A measurement that is still to come has an empty line. */
    static List<Line> lines(GraphNode node, JobGraphResponse graph) {
        List<Line> lines = new ArrayList<>(names(node));
        if (!node.getState().isEmpty()) {
            lines.add(new Line("status", status(node)));
        }
        graph.getEdgesList().stream()
                .filter(edge -> edge.getFrom().equals(node.getId()) && edge.getKind() != EdgeKind.GENERATED)
                .max(Comparator.comparingLong(GraphEdge::getRecords).thenComparingLong(GraphEdge::getBytes))
                .map(edge ->
                        String.join(" · ", lines(edge.toBuilder().clearKind().build())))
                .filter(data -> !data.isEmpty() || !node.getState().isEmpty())
                .ifPresent(data -> lines.add(new Line("line", data)));
        return lines;
    }

    static String title(GraphNode node) {
        return (node.getPosition() > 0 ? node.getPosition() + ". " : "") + node.getTitle();
    }

    /** Returns the strategies of a step's joins, such as {@code broadcast join × 2}. */
    static List<String> joins(GraphNode node) {
        Map<String, Integer> counts = new LinkedHashMap<>();
        node.getStep().getJoinsList().forEach(join -> counts.merge(join.getStrategy(), 1, Integer::sum));
        return counts.entrySet().stream()
                .limit(3)
                .map(each -> each.getKey() + (each.getValue() > 1 ? " × " + each.getValue() : ""))
                .toList();
    }

    /** Returns the state and the measurements of a step. */
    private static String status(GraphNode node) {
        String time = Phrases.duration(node.getActiveMillis());
        return switch (node.getState()) {
            case "UPCOMING" -> "not begun";
            case "RUNNING" -> time + " · " + (int) (100 * node.getProgress()) + " %";
            case "FAILED" -> "failed after " + time;
            case "STOPPED" -> "stopped after " + time;
            // A time with minutes leaves no room for the shuffle in the box.
            default ->
                node.getShuffleBytes() > 0 && !time.contains("min")
                        ? time + " · shuffle " + Phrases.bytes(node.getShuffleBytes())
                        : time;
        };
    }

    static List<String> lines(GraphEdge edge) {
        List<String> lines = new ArrayList<>();
        if (edge.getKind() == EdgeKind.BROADCAST || edge.getKind() == EdgeKind.VARIABLE) {
            lines.add(edge.getKind() == EdgeKind.BROADCAST ? "broadcast" : "variable");
        }
        if (edge.hasRecords()) {
            lines.add(Phrases.rounded(edge.getRecords()) + (edge.getRecords() == 1 ? " record" : " records"));
        }
        if (edge.hasBytes()) {
            lines.add(Phrases.bytes(edge.getBytes()));
        }
        return lines;
    }

    static String title(GraphLoop loop) {
        return loop.getLoop().getLine().isEmpty()
                ? "loop"
                : "loop · " + loop.getLoop().getLine();
    }

    static String iterations(GraphLoop loop) {
        int limit = loop.getLoop().getMaxIterations();
        String atMost = loop.getLoop().getMayConverge() ? "at most " : "";
        if (loop.getIteration() == 0) {
            return atMost + Phrases.count(limit, "iteration");
        } else if (loop.getEnded()) {
            return (loop.getIteration() < limit ? "converged: " : "") + Phrases.count(loop.getIteration(), "iteration");
        }
        return "iteration " + loop.getIteration() + " of " + atMost + limit;
    }
}
