package dev.jangada.planner.graph;

import dev.jangada.api.error.JobDefinitionException;
import dev.jangada.planner.shuffle.Partitioning;
import dev.jangada.planner.transform.Sampler;
import dev.jangada.planner.transform.Transform;
import dev.jangada.usercode.CallSite;
import java.util.ArrayDeque;
import java.util.Collections;
import java.util.Deque;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;

/** Looks at the nodes from which a node is computed, to find what identifies its records and what orders them. */
public final class Lineage {
    /** The operators that promise no order of their results, not even among those of one key. */
    private static final Pattern UNORDERED = Pattern.compile(
            "distinct|repartition|count(ByValue)?|aggregate|reduce|sum|min|max|average|first|mapGroups|join|.*Join");

    private Lineage() {}

    /** Returns whether the job is certain to have given the records of a node no order at all. */
    public static boolean hasNoOrder(NodeTable nodes, Node node) {
        Node origin = node;
        while (origin instanceof Node.Transformed step
                && (step.transform().emitsAtMostOne() || step.transform() instanceof Transform.Sample)) {
            origin = step.input();
        }
        // A full join may end with a union, which adds the records whose keys are missing.
        if (origin instanceof Node.Union union
                && !nodes.callSite(union).method().equals("union")) {
            return hasNoOrder(nodes, union.first());
        }
        return origin instanceof Node.Grouping grouping
                && (grouping.spec().partitioning() instanceof Partitioning.ByHash
                        || grouping.spec().partitioning() instanceof Partitioning.RoundRobin)
                && UNORDERED.matcher(nodes.callSite(grouping).method()).matches();
    }

    /** Returns the number of samples among a node and its ancestors. */
    public static int samples(Node node) {
        Set<Node> seen = Collections.newSetFromMap(new IdentityHashMap<>());
        int samples = 0;
        for (Deque<Node> open = new ArrayDeque<>(List.of(node)); !open.isEmpty(); ) {
            Node next = open.remove();
            if (seen.add(next)) {
                samples +=
                        next instanceof Node.Transformed step && step.transform() instanceof Transform.Sample ? 1 : 0;
                open.addAll(next.inputs());
            }
        }
        return samples;
    }

    /**
     * Returns what identifies the records of a node in every run.
     *
     * @throws JobDefinitionException if only their content does, and the shuffle that this needs would undo a sort
     */
    public static Sampler.Identity identity(Node node) {
        boolean hasLocation = true;
        Node origin = node;
        while (origin instanceof Node.Transformed step) {
            hasLocation &= step.transform().keepsLocation();
            origin = step.input();
        }
        if (origin instanceof Node.Read read && hasLocation && read.source() instanceof SourceKind.Files) {
            return Sampler.Identity.FILE_LOCATION;
        } else if (origin instanceof Node.Read read && hasLocation && read.source() instanceof SourceKind.Generated) {
            return Sampler.Identity.TASK;
        } else if (origin instanceof Node.Grouping all
                && all.spec().partitioning() instanceof Partitioning.SinglePartition) {
            return Sampler.Identity.NONE;
        } else if (origin instanceof Node.Staged) {
            throw new JobDefinitionException(CallSite.current()
                    + " would lose any order of the query before it: take the sample before or in the query");
        } else if (origin instanceof Node.Grouping sort && sort.spec().partitioning() instanceof Partitioning.ByRange) {
            throw new JobDefinitionException(CallSite.current()
                    + " would lose the order of the sort before it: take the sample before you sort");
        }
        return Sampler.Identity.CONTENT;
    }
}
