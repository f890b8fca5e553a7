package dev.jangada.planner.join;

import dev.jangada.planner.graph.Node;
import dev.jangada.planner.graph.NodeTable;
import dev.jangada.planner.graph.SourceKind;
import dev.jangada.planner.shuffle.Partitioning;
import dev.jangada.planner.transform.Transform;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.Optional;
import java.util.Set;

/**
 * Finds the joins that need no shuffle.
 *
 * <p>If both inputs of a join are already hash-partitioned by key, a map task can join the matching
 * partitions directly. A grouping that preserves its keys produces such a result. Filters, {@code mapValues} and merge
 * joins keep the property.
 */
public final class CoPartitioning {
    private final NodeTable nodes;
    /** The iteration inputs of loops whose body does not preserve the partitioning. */
    private final Set<Node> unstableInputs = identitySet();

    private Set<Node> partitioned = identitySet();

    private CoPartitioning(NodeTable nodes) {
        this.nodes = nodes;
    }

    private static Set<Node> identitySet() {
        return Collections.newSetFromMap(new IdentityHashMap<>());
    }

    /** Analyzes the nodes of a job. */
    public static CoPartitioning of(NodeTable nodes) {
        CoPartitioning all = new CoPartitioning(nodes);
        do {
            all.find();
        } while (all.markUnstableLoops());
        return all;
    }

    /** Returns whether the pairs of a node are hash-partitioned by their keys. */
    public boolean isPartitioned(Node node) {
        return partitioned.contains(node);
    }

    /** Returns the joins that can run as merge joins. */
    public Set<Node> joins() {
        Set<Node> joins = identitySet();
        for (Node node : nodes.all()) {
            if (node instanceof Node.Grouping grouping
                    && (isMergeJoin(grouping) || storedJoin(grouping).isPresent())) {
                joins.add(node);
            }
        }
        return joins;
    }

    /** Returns the combined source if the node joins two complete named data sets. */
    public static Optional<SourceKind.StoredJoin> storedJoin(Node node) {
        if (node instanceof Node.Grouping join
                && Join.isJoin(join)
                && join.inputs().get(0) instanceof Node.Read first
                && first.source() instanceof SourceKind.Stored probe
                && join.inputs().get(1) instanceof Node.Read second
                && second.source() instanceof SourceKind.Stored build
                && probe.keys().isEmpty()
                && build.keys().isEmpty()) {
            return Optional.of(new SourceKind.StoredJoin(probe, build));
        }
        return Optional.empty();
    }

    /**
     * Finds the co-partitioned nodes, assuming that loops not yet marked unstable preserve the partitioning. One pass
     * is enough because the inputs of a node precede it.
     */
    private void find() {
        partitioned = identitySet();
        for (Node node : nodes.all()) {
            if (isPartitionedByKey(node)) {
                partitioned.add(node);
            }
        }
    }

    /**
     * Marks the loops that break that assumption. Returns whether it marked a new one, so that the analysis must be
     * repeated.
     */
    private boolean markUnstableLoops() {
        int before = unstableInputs.size();
        for (Node node : nodes.all()) {
            if (node instanceof Node.Loop loop && !partitioned.contains(loop.result())) {
                unstableInputs.add(loop.input());
            }
        }
        return unstableInputs.size() > before;
    }

    private boolean isPartitionedByKey(Node node) {
        if (node instanceof Node.Transformed step) {
            return partitioned.contains(step.input()) && preservesKeys(step.transform());
        } else if (node instanceof Node.IterationInput input) {
            return partitioned.contains(input.start()) && !unstableInputs.contains(input);
        } else if (node instanceof Node.Loop loop) {
            return partitioned.contains(loop.result());
        }
        return node instanceof Node.Grouping grouping && (isMergeJoin(grouping) || isHashPartitioned(grouping));
    }

    private boolean isMergeJoin(Node.Grouping grouping) {
        return Join.isJoin(grouping) && grouping.sides().stream().allMatch(side -> partitioned.contains(side.pairs()));
    }

    /** Returns whether the result of a grouping is hash-partitioned by its keys. */
    public static boolean isHashPartitioned(Node.Grouping grouping) {
        return grouping.spec().partitioning() instanceof Partitioning.ByHash
                && grouping.spec().secondarySort().isEmpty()
                && !Join.isJoin(grouping) // It may be broadcast, or a hot key may be divided among tasks.
                && grouping.reduction().preservesKeys();
    }

    /** Returns whether a transform keeps the keys of pairs, and their order. */
    public static boolean preservesKeys(Transform step) {
        return step instanceof Transform.Filter || step instanceof Transform.MapValues;
    }
}
