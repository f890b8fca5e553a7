package dev.jangada.planner.physical;

import dev.jangada.planner.graph.BroadcastValue;
import dev.jangada.planner.graph.Node;
import dev.jangada.planner.graph.NodeTable;
import dev.jangada.planner.graph.SinkNode;
import dev.jangada.planner.physical.PhysicalPlan.EndOfIteration;
import java.util.Collections;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.stream.IntStream;

/** Determines which step results are still needed, so that workers can delete the others. */
public record ResultLifetimes(
        NodeTable nodes, PhysicalPlan plan, List<SinkNode> sinks, List<BroadcastValue<?>> values) {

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
     * Returns the numbers of the nodes whose results are read from entry {@code next} on, including by later
     * iterations.
     */
    public Set<Integer> needed(int next, SortedMap<Integer, String> producers) {
        Set<Integer> needed = new HashSet<>();
        for (int i = next; i <= plan.entries().size(); i++) {
            for (Node node : read(i)) {
                needed.add(StepCompiler.resultKey(nodes, node, producers));
            }
        }
        for (int i = next; i < plan.entries().size(); i++) {
            if (plan.entries().get(i) instanceof EndOfIteration loop && loop.first() <= next) {
                int begin = nodes.number(loop.node().input());
                for (int inLoop = loop.first(); inLoop <= i; inLoop++) {
                    read(inLoop).stream()
                            .map(nodes::number)
                            .filter(number -> number < begin)
                            .forEach(needed::add);
                }
            }
        }
        return needed;
    }

    /** Returns the nodes whose results an entry may read. The index after the last entry stands for the output step. */
    private Set<Node> read(int index) {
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
                        .forEach(data -> addOrigins(data, read));
            }
        } else if (plan.entries().get(index) instanceof EndOfIteration iterationEnd) {
            read.add(iterationEnd.node().result());
            sinksOf(iterationEnd.node()).forEach(end -> read.add(sinks.get(end).input()));
        } else {
            Node node = plan.entries().get(index).node();
            node.inputs().forEach(source -> addOrigins(source, read));
            plan.broadcastSide(node).ifPresent(read::add);
        }
        return read;
    }

    private void addOrigins(Node node, Set<Node> origins) {
        if (plan.isOrigin(node)) {
            origins.add(node);
        } else {
            node.inputs().forEach(source -> addOrigins(source, origins));
        }
    }
}
