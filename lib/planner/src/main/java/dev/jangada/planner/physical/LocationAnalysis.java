package dev.jangada.planner.physical;

import dev.jangada.common.type.ElementTypes;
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
 * <p>A record keeps the location of its input record until it is grouped or joined. A result stores locations only if
 * its records have them and reach another function. That function may read the location, and its failure message
 * includes it.
 */
public final class LocationAnalysis {
    private final NodeTable nodes;
    /** Maps the input of each loop body to its result. */
    private final IdentityHashMap<Node, Node> iterationResults = new IdentityHashMap<>();
    /** The nodes whose records may have a location. */
    private final Set<Node> located;
    /** The nodes whose records reach a function before they are grouped or joined. */
    private final Set<Node> needed;

    private final CachedNodes cached;

    LocationAnalysis(NodeTable nodes, CachedNodes cached) {
        this.cached = cached;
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

    /** Returns the nodes from which the records of a node inherit their locations. */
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
     * Returns the encoding of a node's result between steps.
     *
     * @param producers the producing step of each available result, by node number; it distinguishes the first
     *     iteration from later ones
     */
    public ElementTypes resultTypes(Node node, Map<Integer, String> producers) {
        Node producer = node;
        while (producer instanceof Node.IterationInput || producer instanceof Node.Loop) {
            boolean isLaterIteration =
                    producer instanceof Node.IterationInput && producers.containsKey(nodes.number(producer));
            producer = sources(producer).get(isLaterIteration ? 1 : 0);
        }
        ElementTypes types = nodes.types(node);
        // The form of a cached result must not depend on what follows it. Its locations also mark its units.
        boolean hasLocations = cached.contains(producer) || (located.contains(producer) && needed.contains(producer));
        return new ElementTypes(types.keyType(), types.valueType(), hasLocations);
    }
}
