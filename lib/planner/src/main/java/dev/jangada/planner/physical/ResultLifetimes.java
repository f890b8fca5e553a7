package dev.jangada.planner.physical;

import dev.jangada.planner.graph.BroadcastValue;
import dev.jangada.planner.graph.Node;
import dev.jangada.planner.graph.NodeTable;
import dev.jangada.planner.graph.SinkNode;
import dev.jangada.planner.join.Join;
import dev.jangada.planner.join.JoinSide;
import dev.jangada.planner.physical.PhysicalPlan.Compute;
import dev.jangada.planner.physical.PhysicalPlan.EndOfIteration;
import dev.jangada.planner.physical.PhysicalPlan.ShuffleSide;
import java.util.Collections;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.IntStream;

/** Determines which step results are still needed, so that workers can delete the others. */
public final class ResultLifetimes {
    private final NodeTable nodes;
    private final PhysicalPlan plan;
    private final List<SinkNode> sinks;
    private final List<BroadcastValue<?>> values;

    public ResultLifetimes(NodeTable nodes, PhysicalPlan plan, List<SinkNode> sinks, List<BroadcastValue<?>> values) {
        this.nodes = nodes;
        this.plan = plan;
        this.sinks = sinks;
        this.values = values;
    }

    /** Returns the indexes of the sinks in the body of a loop. */
    public List<Integer> sinksOf(Node.Loop loop) {
        return IntStream.range(0, sinks.size())
                .filter(end -> plan.loopOf(sinks.get(end).input())
                        .filter(found -> nodes.number(found) == nodes.number(loop))
                        .isPresent())
                .boxed()
                .toList();
    }

    /**
     * Returns the cursor's keys of the results that are read from entry {@code next} on, including by later iterations.
     */
    public Set<Integer> needed(int next, SortedMap<Integer, String> producers) {
        Set<Integer> needed = new HashSet<>();
        for (int i = next; i <= plan.entries().size(); i++) {
            for (Node node : read(i, producers, needed)) {
                needed.add(StepCompiler.resultKey(nodes, node, producers));
            }
        }
        for (int i = next; i < plan.entries().size(); i++) {
            if (plan.entries().get(i) instanceof EndOfIteration loop && loop.first() <= next) {
                int begin = nodes.number(loop.node().input());
                for (int inLoop = loop.first(); inLoop <= i; inLoop++) {
                    read(inLoop, producers, new HashSet<>()).stream()
                            .map(nodes::number)
                            .filter(number -> number < begin)
                            .forEach(needed::add);
                    if (plan.entries().get(inLoop) instanceof ShuffleSide sort
                            && sort.phase() == ShuffleSide.Phase.LOOP_INVARIANT) {
                        needed.add(JoinState.sideKey(nodes, sort.node(), sort.side()));
                    }
                }
            }
        }
        return needed;
    }

    /** Returns the strategies of the joins that still have to run from entry {@code next} on, in this iteration. */
    public SortedMap<Integer, JoinChoice> pendingJoins(
            int next, SortedMap<Integer, String> producers, SortedMap<Integer, JoinChoice> choices) {
        Set<Integer> sides = new HashSet<>();
        for (int i = next; i < plan.entries().size() && !choices.isEmpty(); i++) {
            read(i, producers, sides);
        }
        SortedMap<Integer, JoinChoice> pending = new TreeMap<>(choices);
        pending.keySet()
                .removeIf(join ->
                        !sides.contains(JoinState.sideKey(nodes, nodes.all().get(join), JoinSide.LEFT)));
        return pending;
    }

    /**
     * Returns the nodes whose results an entry may read. The index after the last entry stands for the output step.
     *
     * @param sides receives the keys of the sides of joins that the entry may read
     */
    private Set<Node> read(int index, SortedMap<Integer, String> producers, Set<Integer> sides) {
        Set<Node> read = Collections.newSetFromMap(new IdentityHashMap<>());
        int order = index < plan.entries().size() ? plan.entries().get(index).order() : Integer.MAX_VALUE;
        int loop = plan.loopAt(index);
        for (BroadcastValue<?> value : values) {
            if (value.definedBefore() <= order && value.isVisibleIn(loop)) {
                value.source().ifPresent(read::add);
            }
        }
        if (index == plan.entries().size()) {
            if (!plan.lastEntryWritesOutput()) {
                sinks.stream()
                        .map(SinkNode::input)
                        .filter(data -> plan.loopOf(data).isEmpty())
                        .forEach(data -> read.addAll(plan.origins(data)));
            }
        } else if (plan.entries().get(index) instanceof EndOfIteration iterationEnd) {
            read.add(iterationEnd.node().result());
            sinksOf(iterationEnd.node()).forEach(end -> read.add(sinks.get(end).input()));
        } else if (plan.entries().get(index) instanceof Compute compute) {
            addInputs(compute.node(), producers, read, sides); // They include all that the sides of a join read.
        }
        return read;
    }

    /** Adds the origins of a node's inputs. A join that has no result yet may run in the same tasks as the node. */
    private void addInputs(Node node, SortedMap<Integer, String> producers, Set<Node> read, Set<Integer> sides) {
        for (JoinSide side : JoinSide.values()) {
            sides.add(JoinState.sideKey(nodes, node, side));
        }
        for (int window = 0; window < LimitWindow.COUNT && plan.readsInWindows(node); window++) {
            sides.add(LimitPlanner.resultKey(nodes, node, window));
        }
        plan.reduceSideJoin(node).ifPresent(join -> read.add(join.storedSide()));
        for (Node input : node.inputs()) {
            for (Node origin : plan.origins(input)) {
                boolean mayBeFused = plan.writesShuffleOutput(origin)
                        && plan.grouping(origin).flatMap(Join::valueJoin).isPresent()
                        && !producers.containsKey(nodes.number(origin));
                if (read.add(origin) && mayBeFused) {
                    addInputs(origin, producers, read, sides);
                }
            }
        }
    }
}
