package dev.jangada.console.graph;

import dev.jangada.protocol.v1.EdgeKind;
import dev.jangada.protocol.v1.GraphEdge;
import dev.jangada.protocol.v1.GraphLoop;
import dev.jangada.protocol.v1.GraphNode;
import dev.jangada.protocol.v1.JobGraphResponse;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Writes the graph of a job as a Mermaid flowchart. */
public final class GraphMermaid {
    private GraphMermaid() {}

    /** Returns the source of the flowchart. */
    public static String of(JobGraphResponse graph) {
        List<String> ids = graph.getNodesList().stream().map(GraphNode::getId).toList();
        StringBuilder text = new StringBuilder("flowchart TD\n");
        graph.getNodesList().stream()
                .filter(node -> !node.getStep().hasLoop())
                .forEach(node -> text.append("  " + node(node, ids)));
        for (GraphLoop loop : graph.getLoopsList()) {
            int id = loop.getLoop().getId();
            text.append("  subgraph loop" + id + "["
                    + quoted(List.of(GraphText.title(loop) + " · " + GraphText.iterations(loop))) + "]\n");
            graph.getNodesList().stream()
                    .filter(node -> node.getStep().getLoop().getId() == id)
                    .forEach(node -> text.append("    " + node(node, ids)));
            text.append("  end\n");
        }
        for (GraphEdge edge : graph.getEdgesList()) {
            List<String> lines = GraphText.lines(edge);
            text.append("  n" + ids.indexOf(edge.getFrom()))
                    .append(
                            edge.getKind() == EdgeKind.BROADCAST || edge.getKind() == EdgeKind.VARIABLE
                                    ? " -.->"
                                    : " -->")
                    .append(lines.isEmpty() ? "" : "|" + quoted(lines) + "|")
                    .append(" n" + ids.indexOf(edge.getTo()) + "\n");
        }
        return text.toString();
    }

    private static String node(GraphNode node, List<String> ids) {
        List<String> lines = new ArrayList<>(List.of(GraphText.title(node), node.getSubtitle()));
        lines.addAll(GraphText.joins(node));
        lines.removeIf(String::isEmpty);
        return "n" + ids.indexOf(node.getId())
                + (node.hasStep() ? "[" + quoted(lines) + "]" : "([" + quoted(lines) + "])") + "\n";
    }

    /** Mermaid reads markup and Markdown in a label, so special characters become its entity codes. */
    private static String quoted(List<String> lines) {
        Pattern special = Pattern.compile("[\"#&<>`*|\\\\\\p{Cntrl}]");
        return lines.stream()
                .map(line -> special.matcher(line)
                        .replaceAll(found -> "#" + (int) found.group().charAt(0) + ";"))
                .collect(Collectors.joining("<br/>", "\"", "\""));
    }
}
