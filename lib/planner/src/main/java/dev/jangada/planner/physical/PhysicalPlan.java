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
 * Orders what a job computes in steps of its own: each grouping, and what several others or a loop need. What is between them happens
 * in the step before. Each entry comes after all that was defined before its last function, so a function finds every shared
 * value that it can know of.
 */
public final class PhysicalPlan {
    private final NodeTable nodes;
    /** Several are written by a last step of their own. */
    private final boolean hasOneOutput;
    /** What is read as it is, by whom it concerns: it is computed once. */
    private final Set<Node> materialized = Collections.newSetFromMap(new IdentityHashMap<>());

    private final List<Entry> entries = new ArrayList<>();
    /** Joins that are computed where their data sets are read, for which nothing has to move. */
    private final Set<Node> mergeJoins;
    /** The second data sets of joins which each task can hold if they are small, by the join. */
    private final IdentityHashMap<Node, Node> broadcastSide = new IdentityHashMap<>();

    private final LocationAnalysis locations;

    /** One or no step. */
    public sealed interface Entry {
        /** Its place among all that was defined. */
        int order();

        Node node();
    }

    /**
     * Something to compute.
     *
     * @param node what
     * @param order the number of the last thing defined that is needed for it
     * @param chain what follows in the same step
     */
    public record Compute(Node node, int order, OperatorChain chain) implements Entry {}

    /**
     * The end of a round.
     *
     * @param node the loop
     * @param order the number of the loop
     * @param first the entry at which a round begins
     */
    public record EndOfIteration(Node.Loop node, int order, int first) implements Entry {}

    /**
     * Leads from a node to the place where its step ends.
     *
     * @param transforms functions on the way
     * @param end the last node that the step makes; the output of the job if empty
     * @param target the grouping that takes the pairs, if it is one, and the function that makes them
     */
    public record OperatorChain(List<Transform> transforms, Optional<Node> end, Optional<ShuffleTarget> target) {
        static OperatorChain endingAt(Node node) {
            return new OperatorChain(List.of(), Optional.of(node), Optional.empty());
        }
    }

    /** Names a grouping, and what makes pairs for it. */
    record ShuffleTarget(Node.Grouping grouping, PairFlatMapFunction<Object, Object, Object> function) {}

    private PhysicalPlan(NodeTable nodes, boolean hasOneOutput) {
        this.nodes = nodes;
        this.hasOneOutput = hasOneOutput;
        this.mergeJoins = CoPartitioning.joins(nodes);
        this.locations = new LocationAnalysis(nodes);
    }

    /**
     * The order for all nodes of a job.
     *
     * @param written what the job writes
     * @param shared what functions ask for
     */
    public static PhysicalPlan of(NodeTable nodes, List<Node> written, Iterable<Node> shared) {
        PhysicalPlan plan = new PhysicalPlan(nodes, written.size() == 1);
        shared.forEach(plan.materialized::add);
        Set<Node> seen = Collections.newSetFromMap(new IdentityHashMap<>());
        for (Node node : written) {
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

    /** Returns the loop that the entry with an index belongs to, as {@link BroadcastValue#loop} names it. */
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

    /** Whether a loop uses what was made before it. */
    private boolean isUsedInLaterLoop(Node node, Node consumer) {
        return nodes.all().stream()
                .filter(Node.Loop.class::isInstance)
                .map(Node.Loop.class::cast)
                .anyMatch(loop -> nodes.number(node) < nodes.number(loop.input())
                        && nodes.number(consumer) > nodes.number(loop.input())
                        && nodes.number(consumer) < nodes.number(loop));
    }

    /** The loop in whose body a node was defined. */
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

    /** Finds joins that need not bring pairs together: what they make goes on to another grouping, so its order does not matter. */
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

    /** The second data set of a join, if each task could hold it. */
    public Optional<Node> broadcastSide(Node join) {
        return Optional.ofNullable(broadcastSide.get(join));
    }

    /** Whether an entry is only there so that tasks can hold what it computes. */
    public boolean preparesBroadcastJoin(Entry entry) {
        return preparesBroadcastJoin(entry.node());
    }

    /** Whether a node is computed in a step of its own only if its input is small, so that tasks can hold it. */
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

    /** Follows what becomes of a grouping, as far as one step can do that. */
    private OperatorChain chainFrom(Node grouping) {
        List<Transform> steps = new ArrayList<>();
        Node node = grouping;
        boolean isAlone = true;
        while (!materialized.contains(node)) {
            List<Node> consumers = nodes.consumers(node);
            if (consumers.isEmpty()) {
                return isAlone && hasOneOutput
                        ? new OperatorChain(steps, Optional.empty(), Optional.empty())
                        : OperatorChain.endingAt(grouping);
            }
            Node consumer = consumers.get(0);
            if (consumer instanceof Node.Transformed step) {
                steps.add(step.transform());
            } else if (consumer instanceof Node.Union) {
                isAlone = false;
            } else {
                return consumer instanceof Node.Grouping next
                        ? chainToGrouping(grouping, steps, node, next)
                        : OperatorChain.endingAt(grouping);
            }
            node = consumer;
        }
        return isAlone
                ? new OperatorChain(steps, Optional.of(node), Optional.empty())
                : OperatorChain.endingAt(grouping);
    }

    /** Pairs for a grouping are sorted for it at once, unless their order has to be sampled first. */
    private static OperatorChain chainToGrouping(Node from, List<Transform> steps, Node last, Node.Grouping next) {
        if (next.spec().partitioning() instanceof Partitioning.ByRange) {
            return OperatorChain.endingAt(from);
        }
        PairFlatMapFunction<Object, Object, Object> function = next.sides().stream()
                .filter(side -> side.pairs() == last)
                .findFirst()
                .orElseThrow()
                .function();
        return new OperatorChain(steps, Optional.of(from), Optional.of(new ShuffleTarget(next, function)));
    }

    /** The grouping that a node is, if that takes a step. */
    public Optional<Node.Grouping> grouping(Node node) {
        return node instanceof Node.Grouping grouping && !mergeJoins.contains(node)
                ? Optional.of(grouping)
                : Optional.empty();
    }

    /** Whether a node is read as a whole, and not made again by each that uses it. */
    boolean isOrigin(Node node) {
        return materialized.contains(node)
                || node instanceof Node.Read
                || grouping(node).isPresent()
                || node instanceof Node.IterationInput
                || node instanceof Node.Loop;
    }

    /** Whether what a node makes is left as pairs that are sorted for a grouping. */
    boolean writesShuffleOutput(Node node) {
        return entries.stream()
                .anyMatch(entry -> entry.node() == node
                        && entry instanceof Compute compute
                        && compute.chain().target().isPresent());
    }

    /** Whether what a node makes is kept for others as it is. */
    boolean isMaterialized(Node node) {
        return materialized.contains(node);
    }

    /** Whether the last entry writes the output, so that no step follows it. */
    public boolean lastEntryWritesOutput() {
        return !entries.isEmpty()
                && entries.get(entries.size() - 1) instanceof Compute last
                && last.chain().end().isEmpty();
    }
}
