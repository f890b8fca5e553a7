package dev.jangada.api.plan;

import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.Optional;
import java.util.Set;

/**
 * Finds joins for which nothing has to move, since both data sets lie in partitions of the same keys already, each sorted by them: the
 * partitions are merged where they are read.
 */
final class CoPartitioned {
    private final DataNodes nodes;
    /** What each round begins with in loops that do not keep their partitions. */
    private final Set<Node> changed = identitySet();

    private Set<Node> found = identitySet();

    private CoPartitioned(DataNodes nodes) {
        this.nodes = nodes;
    }

    private static Set<Node> identitySet() {
        return Collections.newSetFromMap(new IdentityHashMap<>());
    }

    /** The joins of a job. */
    static Set<Node> joins(DataNodes nodes) {
        CoPartitioned all = new CoPartitioned(nodes);
        do {
            all.find();
        } while (all.hasChanging());
        Set<Node> joins = identitySet();
        for (Node node : nodes.all()) {
            if (node instanceof Node.Grouping grouping
                    && (all.isJoin(grouping) || stored(grouping).isPresent())) {
                joins.add(node);
            }
        }
        return joins;
    }

    /** What a node reads, if it is a join of two whole named data sets. */
    static Optional<SourceKind.StoredJoin> stored(Node node) {
        if (node instanceof Node.Grouping join
                && Join.is(join)
                && join.madeOf().get(0) instanceof Node.Read first
                && first.source() instanceof SourceKind.Stored passing
                && join.madeOf().get(1) instanceof Node.Read second
                && second.source() instanceof SourceKind.Stored held
                && passing.keys().isEmpty()
                && held.keys().isEmpty()) {
            return Optional.of(new SourceKind.StoredJoin(passing, held));
        }
        return Optional.empty();
    }

    /** Finds what lies in partitions of its keys if loops leave it so. What a node is made of comes before it. */
    private void find() {
        found = identitySet();
        for (Node node : nodes.all()) {
            if (isByKey(node)) {
                found.add(node);
            }
        }
    }

    /** Whether there are more loops after all that do not. */
    private boolean hasChanging() {
        int before = changed.size();
        for (Node node : nodes.all()) {
            if (node instanceof Node.Loop loop && !found.contains(loop.end())) {
                changed.add(loop.input());
            }
        }
        return changed.size() > before;
    }

    private boolean isByKey(Node node) {
        if (node instanceof Node.Step step) {
            return found.contains(step.before()) && keepsKeys(step.step());
        } else if (node instanceof Node.RoundInput input) {
            return found.contains(input.start()) && !changed.contains(input);
        } else if (node instanceof Node.Loop loop) {
            return found.contains(loop.end());
        }
        return node instanceof Node.Grouping grouping && (isJoin(grouping) || isPlain(grouping));
    }

    private boolean isJoin(Node.Grouping grouping) {
        return Join.is(grouping) && grouping.sides().stream().allMatch(side -> found.contains(side.pairs()));
    }

    static boolean isPlain(Node.Grouping grouping) {
        return grouping.stage().partitioning() instanceof Partitioning.ByHash
                && grouping.stage().grouping().isEmpty()
                && grouping.reduction().keepsKeys();
    }

    static boolean keepsKeys(RecordStep step) {
        return step instanceof RecordStep.Filter
                || (step instanceof RecordStep.Map map && (Object) map.function() instanceof Pair.ValueMapper);
    }
}
