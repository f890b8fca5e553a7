package dev.jangada.console.graph;

import com.google.errorprone.annotations.FormatMethod;
import dev.jangada.console.graph.GraphLayout.Box;
import dev.jangada.protocol.v1.GraphEdge;
import dev.jangada.protocol.v1.GraphLoop;
import dev.jangada.protocol.v1.GraphNode;
import dev.jangada.protocol.v1.JobGraphResponse;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.stream.Collectors;

/**
 * Draws the graph of a job as SVG. The style sheet {@code console/graph.css} gives it its colors. An instance is used
 * once.
 */
public final class GraphSvg {
    /** The width at which a graph is no longer drawn from left to right, unless the caller gives another. */
    public static final int DEFAULT_WIDTH = 1_240;

    /** A graph may be this much wider than asked for, because it is still legible when it is scaled down to fit. */
    private static final double MAX_EXCESS = 1.2;

    private final StringBuilder svg = new StringBuilder();
    private final GraphLayout layout;
    private final boolean isDownward;

    private GraphSvg(JobGraphResponse graph, int maxWidth) {
        GraphLayout across = new GraphLayout(graph, false);
        isDownward = across.whole().width() > maxWidth * MAX_EXCESS;
        layout = isDownward ? new GraphLayout(graph, true) : across;
    }

    /** Returns a complete SVG file, with its own style sheet. */
    public static String file(JobGraphResponse graph) {
        try (InputStream style = Objects.requireNonNull(GraphSvg.class.getResourceAsStream("/console/graph.css"))) {
            String css = new String(style.readAllBytes(), StandardCharsets.UTF_8);
            return new GraphSvg(graph, DEFAULT_WIDTH).draw(graph, "", "<style>\n" + css + "</style>\n");
        } catch (IOException e) {
            throw new UncheckedIOException("the style sheet of graphs cannot be read", e);
        }
    }

    /**
     * Returns the graph for the console, in which each step links to its page.
     *
     * @param maxWidth the available width in pixels
     */
    public static String inConsole(JobGraphResponse graph, String job, int maxWidth) {
        return new GraphSvg(graph, maxWidth).draw(graph, job, "");
    }

    private String draw(JobGraphResponse graph, String job, String style) {
        Box whole = layout.whole();
        add(
                "<svg xmlns='http://www.w3.org/2000/svg' class='graph' width='%.0f' height='%.0f' viewBox='0 0"
                        + " %.0f %.0f'>%n",
                whole.width(), whole.height(), whole.width(), whole.height());
        svg.append(style);
        if (job.isEmpty()) {
            rectangle("paper", whole, 0);
        }
        for (GraphLoop loop : graph.getLoopsList()) {
            rectangle("loop", layout.of(loop), 12);
            text("line", layout.titleOf(loop), 0, GraphText.title(loop));
            text("status", layout.titleOf(loop), 1, GraphText.iterations(loop));
        }
        graph.getEdgesList().forEach(this::edge);
        graph.getNodesList().forEach(node -> node(node, GraphText.lines(node, graph), job));
        return svg.append("</svg>\n").toString();
    }

    private void node(GraphNode node, List<GraphText.Line> lines, String job) {
        boolean isLink = node.getIterations() > 0 && !job.isEmpty();
        if (isLink) {
            add("<a href='#/jobs/%s/steps/%d'>", escaped(job), node.getStep().getEntry());
        }
        add(
                "<g class='%s %s%s%s'>",
                node.hasStep() ? "step" : "data",
                node.getState().toLowerCase(Locale.ROOT),
                node.getCritical() ? " critical" : "",
                node.getSlowest() ? " slowest" : "");
        List<String> details = new ArrayList<>(List.of(GraphText.title(node) + " " + node.getSubtitle()));
        details.addAll(node.getStep().getOperatorsList());
        node.getStep().getJoinsList().forEach(join -> details.add(join.getReason()));
        add("<title>%s</title>", details.stream().map(GraphSvg::escaped).collect(Collectors.joining("\n")));
        Box box = layout.of(node);
        rectangle("box", box, node.hasStep() ? 7 : 16);
        if (node.getState().equals("RUNNING")) {
            rectangle(
                    "progress",
                    new Box(box.x() + 6, box.y() + box.height() - 7, (box.width() - 12) * node.getProgress(), 3),
                    1);
        }
        for (int i = 0; i < lines.size(); i++) {
            text(lines.get(i).style(), box, i, lines.get(i).text());
        }
        svg.append(isLink ? "</g></a>\n" : "</g>\n");
    }

    private void edge(GraphEdge edge) {
        List<Box> points = layout.points(edge);
        if (points.size() < 2) {
            return;
        }
        add(
                "<g class='edge %s%s'><title>%s</title><path d='",
                edge.getKind().name().toLowerCase(Locale.ROOT),
                edge.getCritical() ? " critical" : "",
                String.join(", ", GraphText.lines(edge)));
        for (int i = 0; i < points.size(); i++) {
            add(
                    "%s%.1f %.1f",
                    i == 0 ? "M" : "L", points.get(i).x(), points.get(i).y());
        }
        Box end = points.get(points.size() - 1);
        add("'/><path class='arrow' d='M%.1f %.1f%sz'/>", end.x(), end.y(), isDownward ? "l-4.5 -8h9" : "l-8 -4.5v9");
        svg.append("</g>\n");
    }

    private void rectangle(String style, Box box, int radius) {
        add(
                "<rect class='%s' x='%.1f' y='%.1f' width='%.1f' height='%.1f' rx='%d'/>",
                style, box.x(), box.y(), box.width(), box.height(), radius);
    }

    private void text(String style, Box box, int line, String text) {
        String shown = TextWidth.fitted(new GraphText.Line(style, text), box.width() - 2 * GraphLayout.PADDING);
        add(
                "<text class='%s' x='%.1f' y='%.1f'>%s</text>",
                style,
                box.x() + GraphLayout.PADDING + 2,
                box.y() + GraphLayout.PADDING + 12 + line * GraphLayout.LINE,
                escaped(shown));
    }

    @FormatMethod
    private void add(String format, Object... values) {
        svg.append(String.format(Locale.ROOT, format, values));
    }

    /** Names come from users. XML cannot contain most control characters, even as references. */
    private static String escaped(String text) {
        return text.replaceAll("[\\p{Cntrl}\\x{FFFE}\\x{FFFF}]", " ")
                .replace("&", "&amp;")
                .replace("<", "&lt;")
                .replace(">", "&gt;")
                .replace("'", "&apos;");
    }
}
