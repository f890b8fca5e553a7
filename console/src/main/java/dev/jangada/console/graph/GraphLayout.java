package dev.jangada.console.graph;

import dev.jangada.protocol.v1.GraphEdge;
import dev.jangada.protocol.v1.GraphLoop;
import dev.jangada.protocol.v1.GraphNode;
import dev.jangada.protocol.v1.JobGraphResponse;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.eclipse.elk.alg.layered.LayeredLayoutProvider;
import org.eclipse.elk.alg.layered.options.LayeredMetaDataProvider;
import org.eclipse.elk.alg.layered.options.LayeredOptions;
import org.eclipse.elk.alg.layered.options.NodePlacementStrategy;
import org.eclipse.elk.core.data.LayoutMetaDataService;
import org.eclipse.elk.core.math.ElkPadding;
import org.eclipse.elk.core.options.Direction;
import org.eclipse.elk.core.options.EdgeRouting;
import org.eclipse.elk.core.options.HierarchyHandling;
import org.eclipse.elk.core.util.BasicProgressMonitor;
import org.eclipse.elk.graph.ElkEdge;
import org.eclipse.elk.graph.ElkEdgeSection;
import org.eclipse.elk.graph.ElkNode;
import org.eclipse.elk.graph.util.ElkGraphUtil;

/**
 * The positions of a job's nodes, loops and edges, in pixels. Sizes do not depend on measurements, so the picture keeps
 * its shape while a job runs. Not modified after construction.
 */
final class GraphLayout {
    static final int LINE = 17;
    static final int PADDING = 9;

    private static final int STEP_WIDTH = 190;
    private static final int INPUT_WIDTH = 170;
    private static final int OUTPUT_WIDTH = 120;
    private static final int MAX_WIDTH = 270;
    private static final int LOOP_TITLE_WIDTH = 200;
    private static final int LOOP_PADDING = 14;

    static {
        LayoutMetaDataService.getInstance().registerLayoutMetaDataProviders(new LayeredMetaDataProvider());
    }

    private final ElkNode root = ElkGraphUtil.createGraph();
    private final Map<String, ElkNode> nodes = new HashMap<>();
    private final Map<Integer, ElkNode> loops = new HashMap<>();
    private final Map<GraphEdge, ElkEdge> edges = new HashMap<>();

    /** A rectangle or, with a size of 0, a point. */
    record Box(double x, double y, double width, double height) {}

    /** Lays a graph out from left to right, or from top to bottom if {@code isDownward}. */
    GraphLayout(JobGraphResponse graph, boolean isDownward) {
        configure(root, isDownward);
        root.setProperty(LayeredOptions.PADDING, new ElkPadding(4));
        for (GraphLoop loop : graph.getLoopsList()) {
            ElkNode box = configure(ElkGraphUtil.createNode(root), isDownward);
            // Edges enter a loop on one side and leave it on the opposite side. Its title is on a third side.
            ElkPadding padding = new ElkPadding(LOOP_PADDING);
            padding.left = isDownward ? LOOP_TITLE_WIDTH : LOOP_PADDING;
            padding.top = isDownward ? LOOP_PADDING : 2.0 * LINE + 2.0 * PADDING;
            box.setProperty(LayeredOptions.PADDING, padding);
            loops.put(loop.getLoop().getId(), box);
        }
        for (GraphNode node : graph.getNodesList()) {
            ElkNode box = ElkGraphUtil.createNode(
                    loops.getOrDefault(node.getStep().getLoop().getId(), root));
            int least = node.hasStep() ? STEP_WIDTH : node.getId().equals("output") ? OUTPUT_WIDTH : INPUT_WIDTH;
            double text =
                    GraphText.names(node).stream().mapToDouble(TextWidth::of).reduce(0, Math::max);
            box.setDimensions(
                    Math.max(least, Math.min(MAX_WIDTH, Math.ceil(text) + 2.0 * PADDING)),
                    GraphText.lines(node, graph).size() * LINE + 2.0 * PADDING);
            nodes.put(node.getId(), box);
        }
        for (GraphEdge edge : graph.getEdgesList()) {
            edges.put(edge, ElkGraphUtil.createSimpleEdge(nodes.get(edge.getFrom()), nodes.get(edge.getTo())));
        }
        synchronized (GraphLayout.class) { // The library does not document that layouts can run concurrently.
            new LayeredLayoutProvider().layout(root, new BasicProgressMonitor());
        }
    }

    private static ElkNode configure(ElkNode parent, boolean isDownward) {
        parent.setProperty(LayeredOptions.HIERARCHY_HANDLING, HierarchyHandling.INCLUDE_CHILDREN);
        parent.setProperty(LayeredOptions.DIRECTION, isDownward ? Direction.DOWN : Direction.RIGHT);
        parent.setProperty(LayeredOptions.EDGE_ROUTING, EdgeRouting.ORTHOGONAL);
        parent.setProperty(LayeredOptions.NODE_PLACEMENT_STRATEGY, NodePlacementStrategy.NETWORK_SIMPLEX);
        parent.setProperty(LayeredOptions.SPACING_NODE_NODE, 24.0);
        parent.setProperty(LayeredOptions.SPACING_NODE_NODE_BETWEEN_LAYERS, 28.0);
        parent.setProperty(LayeredOptions.SPACING_EDGE_NODE_BETWEEN_LAYERS, 14.0);
        return parent;
    }

    Box whole() {
        return new Box(0, 0, root.getWidth(), root.getHeight());
    }

    Box of(GraphNode node) {
        return absolute(Objects.requireNonNull(nodes.get(node.getId())));
    }

    Box of(GraphLoop loop) {
        return absolute(Objects.requireNonNull(loops.get(loop.getLoop().getId())));
    }

    private static Box absolute(ElkNode node) {
        Box parent = node.getParent() == null ? new Box(0, 0, 0, 0) : absolute(node.getParent());
        return new Box(parent.x() + node.getX(), parent.y() + node.getY(), node.getWidth(), node.getHeight());
    }

    /** Returns the corners of an edge, from its source to its target. */
    List<Box> points(GraphEdge edge) {
        ElkEdge line = Objects.requireNonNull(edges.get(edge));
        Box origin = absolute(line.getContainingNode());
        List<Box> points = new ArrayList<>();
        for (ElkEdgeSection section : line.getSections()) {
            points.add(new Box(origin.x() + section.getStartX(), origin.y() + section.getStartY(), 0, 0));
            section.getBendPoints()
                    .forEach(bend -> points.add(new Box(origin.x() + bend.getX(), origin.y() + bend.getY(), 0, 0)));
            points.add(new Box(origin.x() + section.getEndX(), origin.y() + section.getEndY(), 0, 0));
        }
        return points;
    }

    /** Returns the part of a loop's box that has its title. No edge crosses it. */
    Box titleOf(GraphLoop loop) {
        Box box = of(loop);
        boolean isDownward = root.getProperty(LayeredOptions.DIRECTION) == Direction.DOWN;
        return new Box(box.x(), box.y(), isDownward ? LOOP_TITLE_WIDTH : box.width(), 2.0 * LINE + PADDING);
    }
}
