package dev.jangada.planner.physical;

import dev.jangada.api.function.PairFlatMapFunction;
import dev.jangada.planner.graph.BroadcastValue;
import dev.jangada.planner.graph.CoPartitioning;
import dev.jangada.planner.graph.Join;
import dev.jangada.planner.graph.Node;
import dev.jangada.planner.graph.NodeTable;
import dev.jangada.planner.shuffle.Partitioning;
import dev.jangada.planner.transform.Transform;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * The order in which a job computes its nodes, as a list of entries.
 *
 * <p>Each shuffle and each materialized node has an entry. The transforms between them are fused into the adjacent
 * steps. Entries are sorted by the last node that they execute, so every broadcast variable is computed before the
 * functions that were defined after it. Not modified after construction.
 */
public final class PhysicalPlan {
    private final NodeTable nodes;
    /** A job with several sinks writes them in an extra final step. */
    private final boolean hasOneOutput;
    /** Nodes that are materialized once and read by all consumers. */
    private final Set<Node> materialized = Collections.newSetFromMap(new IdentityHashMap<>());

    private final List<Entry> entries = new ArrayList<>();
    /** Joins of co-partitioned inputs. They run in map tasks and have no shuffle. */
    private final Set<Node> mergeJoins;
    /** Maps each join that may run as a broadcast join to its build side. */
    private final IdentityHashMap<Node, Node> broadcastSide = new IdentityHashMap<>();

    private final LocationAnalysis locations;

    /** An entry of the plan. It runs as at most one step each time the cursor reaches it. */
    public sealed interface Entry {
        /** Returns the node number by which this entry is sorted. */
        int order();

        Node node();
    }

    /**
     * An entry that computes a node in one step.
     *
     * @param node the grouping or materialized node
     * @param order the number of the last node that the step executes
     * @param chain the operators that are fused after the node
     */
    public record Compute(Node node, int order, OperatorChain chain) implements Entry {}

    /**
     * The end of a loop body, where the stop conditions are tested. It runs no step.
     *
     * @param node the loop
     * @param order the node number of the loop
     * @param first the index of the first entry of the loop body
     */
    public record EndOfIteration(Node.Loop node, int order, int first) implements Entry {}

    /**
     * The operators between a node and the end of its step.
     *
     * @param transforms the fused transforms, in order
     * @param end the last node that the step produces, or empty if the step writes the job's output
     * @param target the later grouping for which the step partitions and sorts its output, if there is one
     */
    public record OperatorChain(List<Transform> transforms, Optional<Node> end, Optional<ShuffleTarget> target) {
        static OperatorChain endingAt(Node node) {
            return new OperatorChain(List.of(), Optional.of(node), Optional.empty());
        }
    }

    /** A later grouping, and the function that emits the pairs for its shuffle. */
    record ShuffleTarget(Node.Grouping grouping, PairFlatMapFunction<Object, Object, Object> function) {}

    private PhysicalPlan(NodeTable nodes, boolean hasOneOutput) {
        this.nodes = nodes;
        this.hasOneOutput = hasOneOutput;
        this.mergeJoins = CoPartitioning.joins(nodes);
        this.locations = new LocationAnalysis(nodes);
    }

    /**
     * Plans a job.
     *
     * @param sinkInputs the inputs of the job's sinks
     * @param broadcastSources the nodes that are collected into broadcast variables
     */
    public static PhysicalPlan of(NodeTable nodes, List<Node> sinkInputs, Iterable<Node> broadcastSources) {
        PhysicalPlan plan = new PhysicalPlan(nodes, sinkInputs.size() == 1);
        broadcastSources.forEach(plan.materialized::add);
        Set<Node> seen = Collections.newSetFromMap(new IdentityHashMap<>());
        for (Node node : sinkInputs) {
            boolean isWrittenTwice = !seen.add(node) && !node.isReadByEachConsumer();
            if (isWrittenTwice
                    || !nodes.consumers(node).isEmpty()
                    || plan.loopOf(node).isPresent()) {
                plan.materialized.add(node);
            }
        }
        plan.findMaterialized();
        plan.addEntries();
        plan.findBroadcastJoins();
        plan.order();
        return plan;
    }

    public List<Entry> entries() {
        return entries;
    }

    public LocationAnalysis locations() {
        return locations;
    }

    /** Returns the id of the loop that contains the entry at an index, or {@link BroadcastValue#NO_LOOP}. */
    public int loopAt(int index) {
        for (int i = index; i < entries.size(); i++) {
            if (entries.get(i) instanceof EndOfIteration end && end.first() <= index) {
                return nodes.number(end.node().input());
            }
        }
        return BroadcastValue.NO_LOOP;
    }

    private void findMaterialized() {
        for (Node node : nodes.all()) {
            if (node instanceof Node.IterationInput input) {
                materialized.add(input.start());
            } else if (node instanceof Node.Loop loop) {
                materialized.add(loop.result());
            }
            List<Node> consumers = nodes.consumers(node);
            if (!node.isReadByEachConsumer()
                    && (consumers.size() > 1
                            || consumers.stream().anyMatch(consumer -> isUsedInLaterLoop(node, consumer)))) {
                materialized.add(node);
            }
            if (mergeJoins.contains(node) && CoPartitioning.storedJoin(node).isEmpty()) {
                materialized.addAll(node.inputs());
            }
        }
        materialized.removeIf(node -> node instanceof Node.IterationInput || node instanceof Node.Loop);
    }

    /** Returns whether the consumer is in the body of a loop that begins after the node. */
    private boolean isUsedInLaterLoop(Node node, Node consumer) {
        return nodes.all().stream()
                .filter(Node.Loop.class::isInstance)
                .map(Node.Loop.class::cast)
                .anyMatch(loop -> nodes.number(node) < nodes.number(loop.input())
                        && nodes.number(consumer) > nodes.number(loop.input())
                        && nodes.number(consumer) < nodes.number(loop));
    }

    /** Returns the loop in whose body a node was defined. */
    Optional<Node.Loop> loopOf(Node node) {
        int number = nodes.number(node);
        return nodes.all().stream()
                .filter(Node.Loop.class::isInstance)
                .map(Node.Loop.class::cast)
                .filter(loop -> number > nodes.number(loop.input()) && number < nodes.number(loop))
                .findFirst();
    }

    private void addEntries() {
        Set<Node> chainEnds = Collections.newSetFromMap(new IdentityHashMap<>());
        for (Node node : nodes.all()) {
            if (grouping(node).isPresent()) {
                OperatorChain chain = chainFrom(node);
                chain.end().filter(end -> end != node).ifPresent(chainEnds::add);
                entries.add(new Compute(node, order(chain), chain));
            }
        }
        for (Node node : nodes.all()) {
            if (materialized.contains(node) && grouping(node).isEmpty() && !chainEnds.contains(node)) {
                entries.add(new Compute(node, nodes.number(node), OperatorChain.endingAt(node)));
            } else if (node instanceof Node.Loop loop) {
                entries.add(new EndOfIteration(loop, nodes.number(loop), 0));
            }
        }
    }

    /**
     * Finds candidates for broadcast joins. Their output is unsorted, so only a join that feeds another grouping
     * qualifies.
     */
    private void findBroadcastJoins() {
        for (Entry entry : List.copyOf(entries)) {
            if (entry.node() instanceof Node.Grouping join
                    && ((Compute) entry).chain().target().isPresent()
                    && Join.perValueMatcher(join).isPresent()
                    && origins(join.sides().get(0).pairs()).stream().noneMatch(this::writesShuffleOutput)) {
                Node buildSide = join.sides().get(1).pairs();
                if (!isOrigin(buildSide) && origins(buildSide).stream().allMatch(this::isReadFromSource)) {
                    broadcastSide.put(join, buildSide);
                    entries.add(new Compute(buildSide, nodes.number(buildSide), OperatorChain.endingAt(buildSide)));
                } else if (isOrigin(buildSide) && !writesShuffleOutput(buildSide)) {
                    broadcastSide.put(join, buildSide);
                }
            }
        }
    }

    /** Returns whether a node's records come directly from a source, whose size the split planner can measure. */
    private boolean isReadFromSource(Node node) {
        return node.isReadByEachConsumer() || (node instanceof Node.Read && !isMaterialized(node));
    }

    private List<Node> origins(Node node) {
        return isOrigin(node)
                ? List.of(node)
                : node.inputs().stream()
                        .flatMap(source -> origins(source).stream())
                        .toList();
    }

    /** Returns the build side of a join that may run as a broadcast join. */
    public Optional<Node> broadcastSide(Node join) {
        return Optional.ofNullable(broadcastSide.get(join));
    }

    /** Returns whether an entry exists only to materialize the build side of a possible broadcast join. */
    public boolean preparesBroadcastJoin(Entry entry) {
        return preparesBroadcastJoin(entry.node());
    }

    /** Returns whether a node is a build side that is materialized only if its input is small enough to broadcast. */
    boolean preparesBroadcastJoin(Node node) {
        return !isOrigin(node) && broadcastSide.containsValue(node);
    }

    private void order() {
        entries.sort(Comparator.comparingInt(Entry::order).thenComparingInt(entry -> nodes.number(entry.node())));
        for (int i = 0; i < entries.size(); i++) {
            if (entries.get(i) instanceof EndOfIteration end) {
                entries.set(
                        i,
                        new EndOfIteration(
                                end.node(), end.order(), firstAfter(end.node().input())));
            }
        }
    }

    private int firstAfter(Node.IterationInput input) {
        int first = 0;
        while (entries.get(first).order() < nodes.number(input)) {
            first++;
        }
        return first;
    }

    private int order(OperatorChain chain) {
        if (chain.target().isPresent()) {
            return nodes.number(chain.target().get().grouping());
        }
        return chain.end().map(nodes::number).orElse(Integer.MAX_VALUE);
    }

    /** Follows the consumers of a grouping and collects the transforms that its reduce tasks can run. */
    private OperatorChain chainFrom(Node grouping) {
        List<Transform> transforms = new ArrayList<>();
        Node node = grouping;
        boolean hasNoUnion = true;
        while (!materialized.contains(node)) {
            List<Node> consumers = nodes.consumers(node);
            if (consumers.isEmpty()) {
                return hasNoUnion && hasOneOutput
                        ? new OperatorChain(transforms, Optional.empty(), Optional.empty())
                        : OperatorChain.endingAt(grouping);
            }
            Node consumer = consumers.get(0);
            if (consumer instanceof Node.Transformed step) {
                transforms.add(step.transform());
            } else if (consumer instanceof Node.Union) {
                hasNoUnion = false;
            } else {
                return consumer instanceof Node.Grouping next
                        ? chainToGrouping(grouping, transforms, node, next)
                        : OperatorChain.endingAt(grouping);
            }
            node = consumer;
        }
        return hasNoUnion
                ? new OperatorChain(transforms, Optional.of(node), Optional.empty())
                : OperatorChain.endingAt(grouping);
    }

    /**
     * Writes the pairs directly as shuffle output of the next grouping, unless its key ranges must be sampled first.
     */
    private static OperatorChain chainToGrouping(Node from, List<Transform> transforms, Node last, Node.Grouping next) {
        if (next.spec().partitioning() instanceof Partitioning.ByRange) {
            return OperatorChain.endingAt(from);
        }
        PairFlatMapFunction<Object, Object, Object> function = next.sides().stream()
                .filter(side -> side.pairs() == last)
                .findFirst()
                .orElseThrow()
                .function();
        return new OperatorChain(transforms, Optional.of(from), Optional.of(new ShuffleTarget(next, function)));
    }

    /** Returns the node as a grouping if it needs a shuffle. The result is empty for a merge join. */
    public Optional<Node.Grouping> grouping(Node node) {
        return node instanceof Node.Grouping grouping && !mergeJoins.contains(node)
                ? Optional.of(grouping)
                : Optional.empty();
    }

    /** Returns whether a chain of fused operators starts at this node: it is a source or the result of a step. */
    boolean isOrigin(Node node) {
        return materialized.contains(node)
                || node instanceof Node.Read
                || grouping(node).isPresent()
                || node instanceof Node.IterationInput
                || node instanceof Node.Loop;
    }

    /** Returns whether the step of a node writes its result as shuffle output for a later grouping. */
    boolean writesShuffleOutput(Node node) {
        return entries.stream()
                .anyMatch(entry -> entry.node() == node
                        && entry instanceof Compute compute
                        && compute.chain().target().isPresent());
    }

    public boolean isMaterialized(Node node) {
        return materialized.contains(node);
    }

    /** Returns whether the last entry writes the job's output, so that no extra output step is needed. */
    public boolean lastEntryWritesOutput() {
        return !entries.isEmpty()
                && entries.get(entries.size() - 1) instanceof Compute last
                && last.chain().end().isEmpty();
    }
}
