package dev.jangada.planner.physical;

import dev.jangada.planner.graph.Node;
import dev.jangada.planner.graph.NodeTable;
import dev.jangada.planner.graph.SourceKind;
import dev.jangada.usercode.CallSite;
import java.util.ArrayList;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;

/**
 * Finds the nodes whose results a cache can hold. These are the nodes on which the job has called {@code cache}, and
 * the materialized nodes before them, if they come from files or from {@code generate} without a shuffle. Not modified
 * after {@link #addEarlier}.
 */
public final class CachedNodes {
    private final NodeTable nodes;

    /** The versions that the user has given for each node, or an empty string. */
    private final IdentityHashMap<Node, String> versions = new IdentityHashMap<>();

    private final List<CallSite> ignored = new ArrayList<>();

    CachedNodes(NodeTable nodes, Predicate<Node> isInLoop) {
        this.nodes = nodes;
        Set<Node> perRecord = Collections.newSetFromMap(new IdentityHashMap<>());
        for (Node node : nodes.cached().isEmpty() ? List.<Node>of() : nodes.all()) {
            // A staged operator reads the stored blocks itself, and would not understand the units.
            boolean feedsStages = nodes.consumers(node).stream().anyMatch(Node.Staged.class::isInstance);
            if (isPerRecord(node) && perRecord.containsAll(node.inputs()) && !feedsStages && !isInLoop.test(node)) {
                perRecord.add(node);
            }
            NodeTable.CacheCall call = nodes.cached().get(node);
            if (call != null && perRecord.contains(node)) {
                versions.put(node, call.version());
            } else if (call != null) {
                ignored.add(call.site());
            }
        }
    }

    private static boolean isPerRecord(Node node) {
        return node instanceof Node.Read read
                ? read.source() instanceof SourceKind.Files || read.source() instanceof SourceKind.Generated
                : node instanceof Node.Transformed || node instanceof Node.Union;
    }

    /** Adds the materialized nodes that lead to a cached one. Their work would otherwise be repeated by every job. */
    void addEarlier(Predicate<Node> isMaterialized) {
        IdentityHashMap<Node, String> inherited = new IdentityHashMap<>();
        for (int i = nodes.all().size() - 1; i >= 0 && !versions.isEmpty(); i--) {
            Node node = nodes.all().get(i);
            String version = versions.getOrDefault(node, inherited.get(node));
            if (version != null) {
                if (isMaterialized.test(node)) {
                    versions.put(node, version);
                }
                node.inputs().forEach(input -> inherited.merge(input, version, (a, b) -> a.equals(b) ? a : a + b));
            }
        }
    }

    Set<Node> all() {
        return versions.keySet();
    }

    /** Returns whether the result of a node consists of units, each of which a cache can hold. */
    public boolean contains(Node node) {
        return versions.containsKey(node);
    }

    /** Returns the version that the user has given for a node, or an empty string. */
    public String version(Node node) {
        return versions.getOrDefault(node, "");
    }

    /** Returns the calls of {@code cache} that have no effect. */
    public List<CallSite> ignored() {
        return ignored;
    }
}
