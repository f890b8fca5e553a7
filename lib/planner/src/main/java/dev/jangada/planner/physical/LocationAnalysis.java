package dev.jangada.planner.physical;

import dev.jangada.api.internal.ElementTypes;
import dev.jangada.planner.graph.Node;
import dev.jangada.planner.graph.NodeTable;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Decides which intermediate results store the input location of each record.
 *
 * <p>A record has the location of the input record that it was made from, until it is grouped or joined. A result stores locations
 * if its records reach another function before that. The function may ask for the location, and if it fails, the message names it.
 */
public final class LocationAnalysis {
    private final NodeTable nodes;
    /** The last node of each loop's body, by the input of its rounds. */
    private final IdentityHashMap<Node, Node> iterationResults = new IdentityHashMap<>();
    /** The nodes whose records may have a location. */
    private final Set<Node> located;
    /** The nodes whose records reach a function before they are grouped or joined. */
    private final Set<Node> needed;

    LocationAnalysis(NodeTable nodes) {
        this.nodes = nodes;
        for (Node node : nodes.all()) {
            if (node instanceof Node.Loop loop) {
                iterationResults.put(loop.input(), loop.result());
            }
        }
        IdentityHashMap<Node, List<Node>> upstream = new IdentityHashMap<>();
        IdentityHashMap<Node, List<Node>> downstream = new IdentityHashMap<>();
        for (Node node : nodes.all()) {
            upstream.put(node, sources(node));
            for (Node source : sources(node)) {
                downstream.computeIfAbsent(source, absent -> new ArrayList<>()).add(node);
            }
        }
        this.located = reachable(
                nodes.all().stream().filter(Node.Read.class::isInstance).toList(), downstream);
        this.needed = reachable(
                nodes.all().stream()
                        .filter(Node.Transformed.class::isInstance)
                        .flatMap(node -> node.inputs().stream())
                        .toList(),
                upstream);
    }

    /** Returns the nodes from which the records of a node take their locations. */
    private List<Node> sources(Node node) {
        if (node instanceof Node.IterationInput input) {
            return List.of(input.start(), iterationResults.getOrDefault(input, input.start()));
        }
        boolean dropsLocations = node instanceof Node.Grouping
                || (node instanceof Node.Transformed transformed
                        && !transformed.transform().keepsLocation());
        return dropsLocations ? List.of() : node.inputs();
    }

    private static Set<Node> reachable(List<Node> from, IdentityHashMap<Node, List<Node>> edges) {
        Set<Node> reached = Collections.newSetFromMap(new IdentityHashMap<>());
        for (Deque<Node> open = new ArrayDeque<>(from); !open.isEmpty(); ) {
            Node node = open.remove();
            if (reached.add(node)) {
                open.addAll(edges.getOrDefault(node, List.of()));
            }
        }
        return reached;
    }

    /**
     * Returns how the result of a node is stored between steps.
     *
     * @param made the steps that have left results, by node number; this tells the first round of a loop from the others
     */
    public ElementTypes resultTypes(Node node, Map<Integer, String> made) {
        Node producer = node;
        while (producer instanceof Node.IterationInput || producer instanceof Node.Loop) {
            boolean isLaterRound = producer instanceof Node.IterationInput && made.containsKey(nodes.number(producer));
            producer = sources(producer).get(isLaterRound ? 1 : 0);
        }
        ElementTypes types = nodes.types(node);
        return new ElementTypes(
                types.keyType(), types.valueType(), located.contains(producer) && needed.contains(producer));
    }
}
