package dev.jangada.planner.physical;

import dev.jangada.api.function.PairFlatMapFunction;
import dev.jangada.planner.graph.BroadcastValue;
import dev.jangada.planner.graph.Node;
import dev.jangada.planner.graph.NodeTable;
import dev.jangada.planner.graph.SourceKind;
import dev.jangada.planner.join.CoPartitioning;
import dev.jangada.planner.join.Join;
import dev.jangada.planner.join.JoinSide;
import dev.jangada.planner.join.ReduceSideJoin;
import dev.jangada.planner.join.ValueJoin;
import dev.jangada.planner.shuffle.Partitioning;
import dev.jangada.planner.shuffle.Reduction;
import dev.jangada.planner.shuffle.Shuffle;
import dev.jangada.planner.shuffle.ShuffleSpec;
import dev.jangada.planner.transform.Transform;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Objects;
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
    private final CoPartitioning partitioning;
    /** Joins of co-partitioned inputs. They have no shuffle. */
    private final Set<Node> mergeJoins;
    /** The merge joins that run in reduce tasks, by the grouping of those tasks. */
    private final IdentityHashMap<Node, ReduceSideJoin> reduceSideJoins = new IdentityHashMap<>();
    /** The entry that computes each grouping that has a shuffle, and each reduce-side join. */
    private final IdentityHashMap<Node, Compute> groupings = new IdentityHashMap<>();

    /** The joins whose strategy is chosen at run time, in definition order. */
    private final List<Node.Grouping> adaptiveJoins = new ArrayList<>();

    /**
     * The nodes whose order can show in an output, a broadcast variable or a user's operator, without passing another
     * grouping, a loop, or an operator that promises no order.
     */
    private final Set<Node> ordered = Collections.newSetFromMap(new IdentityHashMap<>());

    private final CachedNodes cached;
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
     * An optional entry that shuffles one side of a join in a map-only step, so that the side can be measured.
     *
     * @param node the join
     * @param order the node number of the join
     */
    public record ShuffleSide(Node.Grouping node, int order, JoinSide side, Phase phase) implements Entry {
        /** The points at which a side can be shuffled. A feeder is a grouping whose reduce tasks write a side. */
        public enum Phase {
            BEFORE_FEEDERS,
            AFTER_FEEDERS,
            /** Shuffles a side once for all iterations of a loop. */
            LOOP_INVARIANT
        }
    }

    /**
     * An optional entry that reads a part of the input of a {@code limit} in a map-only step.
     *
     * @param node the grouping of the limit
     * @param order the node number of that grouping
     */
    public record ReadWindow(Node.Grouping node, int order, LimitWindow window) implements Entry {}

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
     * @param target the later grouping for which the step partitions its output, if there is one
     */
    public record OperatorChain(List<Transform> transforms, Optional<Node> end, Optional<ShuffleTarget> target) {
        static OperatorChain endingAt(Node node) {
            return new OperatorChain(List.of(), Optional.of(node), Optional.empty());
        }
    }

    /** A later grouping, and the function that emits the pairs for its shuffle. */
    public record ShuffleTarget(Node.Grouping grouping, PairFlatMapFunction<Object, Object, Object> function) {
        /** Returns the side that the function emits, if the grouping is a join. */
        public JoinSide side() {
            return Join.isProbeSide(function) ? JoinSide.LEFT : JoinSide.RIGHT;
        }
    }

    private PhysicalPlan(NodeTable nodes, boolean hasOneOutput) {
        this.nodes = nodes;
        this.hasOneOutput = hasOneOutput;
        this.partitioning = CoPartitioning.of(nodes);
        this.mergeJoins = partitioning.joins();
        this.cached = new CachedNodes(nodes, node -> loopOf(node).isPresent());
        this.locations = new LocationAnalysis(nodes, cached);
    }

    /**
     * Plans a job.
     *
     * @param sinkInputs the inputs of the job's sinks
     * @param broadcastSources the nodes that are collected into broadcast variables
     */
    public static PhysicalPlan of(NodeTable nodes, List<Node> sinkInputs, Iterable<Node> broadcastSources) {
        PhysicalPlan plan = new PhysicalPlan(nodes, sinkInputs.size() == 1);
        plan.materialized.addAll(nodes.materialized());
        plan.materialized.addAll(plan.cached.all());
        broadcastSources.forEach(plan.materialized::add);
        broadcastSources.forEach(plan.ordered::add);
        plan.ordered.addAll(sinkInputs);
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
        plan.cached.addEarlier(plan.materialized::contains);
        plan.addEntries();
        plan.findOrdered();
        plan.addSideEntries();
        plan.addWindowEntries();
        plan.order();
        return plan;
    }

    public List<Entry> entries() {
        return entries;
    }

    public LocationAnalysis locations() {
        return locations;
    }

    public CachedNodes cached() {
        return cached;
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
        }
        for (Node node : nodes.all()) {
            if (mergeJoins.contains(node) && CoPartitioning.storedJoin(node).isEmpty()) {
                Optional<ReduceSideJoin> join = ReduceSideJoin.of((Node.Grouping) node, materialized::contains);
                join.ifPresent(found -> reduceSideJoins.put(found.grouping(), found));
                materialized.addAll(
                        join.map(found -> List.of(found.storedSide())).orElse(node.inputs()));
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
    public Optional<Node.Loop> loopOf(Node node) {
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
                Node last = reduceSideJoin(node).<Node>map(ReduceSideJoin::join).orElse(node);
                OperatorChain chain = chainFrom(last);
                chain.end().filter(end -> end != node).ifPresent(chainEnds::add);
                Compute entry = new Compute(node, order(chain), chain);
                entries.add(entry);
                groupings.put(node, entry);
                groupings.put(last, entry);
            } else if (node instanceof Node.Staged) {
                // The last stage may write the job's output. Functions get their own tasks, whose memory is not that of
                // a stage.
                OperatorChain toOutput = chainFrom(node);
                OperatorChain chain =
                        toOutput.end().isEmpty() && toOutput.transforms().isEmpty()
                                ? toOutput
                                : OperatorChain.endingAt(node);
                chainEnds.add(node);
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

    private void findOrdered() {
        for (int i = nodes.all().size() - 1; i >= 0; i--) {
            Node node = nodes.all().get(i);
            if (nodes.promisesNoOrder(node)) {
                ordered.remove(node);
            } else if (showsOrderOfInputs(node)) {
                ordered.addAll(node.inputs());
            }
        }
    }

    private boolean showsOrderOfInputs(Node node) {
        if (node instanceof Node.Transformed step) {
            return ordered.contains(node) || step.transform() instanceof Transform.UserDefined;
        }
        return node instanceof Node.Staged || (node instanceof Node.Union && ordered.contains(node));
    }

    /** Returns the shuffle of a grouping. It sorts only if the API promises an order. */
    public Shuffle shuffle(Node.Grouping grouping) {
        ShuffleSpec spec = grouping.spec();
        Node result = reduceSideJoin(grouping).<Node>map(ReduceSideJoin::join).orElse(grouping);
        boolean isSorted = ordered.contains(result)
                || spec.partitioning() instanceof Partitioning.ByRange
                || spec.partitioning() instanceof Partitioning.ByFunction;
        Shuffle.Method method;
        if (grouping.reduction() instanceof Reduction.Aggregate || Join.isJoin(grouping)) {
            boolean hasOneKey = spec.partitioning() instanceof Partitioning.SinglePartition;
            method = isSorted && !hasOneKey ? Shuffle.Method.SORT_IN_REDUCE : Shuffle.Method.HASH;
        } else {
            method = isSorted || !mapsGroups(grouping) ? Shuffle.Method.MERGE : Shuffle.Method.HASH;
        }
        return new Shuffle(spec, grouping.reduction(), method);
    }

    /** Returns whether a grouping calls a function for each key that is promised no order of the keys. */
    private static boolean mapsGroups(Node.Grouping grouping) {
        return grouping.reduction() instanceof Reduction.ByFunction
                && grouping.spec().combiner().isEmpty()
                && CoPartitioning.isHashPartitioned(grouping);
    }

    /**
     * Returns whether a map task must sort the pairs of a node, which it reads or joins without a shuffle. The pairs of
     * a loop are thereby sorted once, instead of in each iteration.
     */
    public boolean isSortedByReader(Node node) {
        return ordered.contains(node)
                && (mergeJoins.contains(node) || (node instanceof Node.Loop && partitioning.isPartitioned(node)));
    }

    /** Returns whether the pairs of a node are hash-partitioned by their keys. */
    boolean isPartitioned(Node node) {
        return partitioning.isPartitioned(node);
    }

    private void addSideEntries() {
        for (Node node : nodes.all()) {
            Node.Grouping join = grouping(node).orElse(null);
            if (join == null || Join.valueJoin(join).isEmpty()) {
                continue;
            }
            adaptiveJoins.add(join);
            for (JoinSide side : JoinSide.values()) {
                if (!feeders(side.other().of(join).pairs()).isEmpty()) {
                    entries.add(new ShuffleSide(join, nodes.number(join), side, ShuffleSide.Phase.BEFORE_FEEDERS));
                }
                entries.add(new ShuffleSide(join, nodes.number(join), side, ShuffleSide.Phase.AFTER_FEEDERS));
                if (isLoopInvariant(join, side)) {
                    entries.add(new ShuffleSide(join, nodes.number(join), side, ShuffleSide.Phase.LOOP_INVARIANT));
                }
            }
        }
    }

    private void addWindowEntries() {
        for (Node node : nodes.all()) {
            for (int window = 0; window < LimitWindow.COUNT && readsInWindows(node); window++) {
                entries.add(new ReadWindow((Node.Grouping) node, nodes.number(node), new LimitWindow(window)));
            }
        }
    }

    /** Returns whether a node is a limit whose records come from the files of one source, without a shuffle. */
    boolean readsInWindows(Node node) {
        if (nodes.limit(node).isEmpty() || loopOf(node).isPresent()) {
            return false;
        }
        Node source = node.inputs().get(0);
        while (source instanceof Node.Transformed step && !materialized.contains(source)) {
            source = step.input();
        }
        return source instanceof Node.Read read
                && read.source() instanceof SourceKind.Files
                && !materialized.contains(read);
    }

    /** Returns the joins whose strategy is chosen at run time. */
    List<Node.Grouping> adaptiveJoins() {
        return adaptiveJoins;
    }

    /** Returns the adaptive joins whose inputs exist at an entry, and which have not run. Earlier joins come first. */
    List<Node.Grouping> openJoins(int index) {
        int order = index < entries.size() ? entries.get(index).order() : Integer.MAX_VALUE;
        Set<Entry> remaining = Collections.newSetFromMap(new IdentityHashMap<>());
        remaining.addAll(entries.subList(index, entries.size()));
        return adaptiveJoins.stream()
                .filter(join -> nodes.number(join) <= order && remaining.contains(compute(join)))
                .toList();
    }

    /** Returns whether a join may broadcast a side. Its results are then not sorted. */
    public boolean mayBroadcast(Node.Grouping join, JoinSide side) {
        ValueJoin kind = Join.valueJoin(join).orElseThrow();
        return kind.kind().canBroadcast(side) && !(kind.isSorted() && ordered.contains(join));
    }

    /** Returns whether a join is in a loop, and a side of it was defined before that loop. */
    public boolean isLoopInvariant(Node.Grouping join, JoinSide side) {
        return isUsedInLaterLoop(side.of(join).pairs(), join);
    }

    /** Returns the join that the reduce tasks of a grouping perform on their results. */
    public Optional<ReduceSideJoin> reduceSideJoin(Node grouping) {
        return Optional.ofNullable(reduceSideJoins.get(grouping));
    }

    /** Returns the entry that computes a grouping. */
    Compute compute(Node grouping) {
        return Objects.requireNonNull(groupings.get(grouping));
    }

    /** Returns the nodes at which the chains of operators that compute a node start. */
    public List<Node> origins(Node node) {
        return isOrigin(node)
                ? List.of(node)
                : node.inputs().stream()
                        .flatMap(source -> origins(source).stream())
                        .toList();
    }

    /** Returns the groupings whose tasks compute some of the given pairs, and write them for the next grouping. */
    List<Compute> feeders(Node pairs) {
        return origins(pairs).stream()
                .filter(this::writesShuffleOutput)
                .map(this::compute)
                .toList();
    }

    /** Orders the entries that belong to one join. The right side precedes the left, because it should be smaller. */
    private int rank(Entry entry) {
        if (entry instanceof ReadWindow) {
            return -1;
        } else if (entry instanceof ShuffleSide sort) {
            int side = sort.side() == JoinSide.RIGHT ? 0 : 1;
            return side
                    + switch (sort.phase()) {
                        case BEFORE_FEEDERS -> 0;
                        case AFTER_FEEDERS -> 4;
                        case LOOP_INVARIANT -> 6;
                    };
        }
        Optional<ShuffleTarget> target =
                entry instanceof Compute compute ? compute.chain().target() : Optional.empty();
        if (target.isPresent() && Join.valueJoin(target.get().grouping()).isPresent()) {
            return target.get().side() == JoinSide.RIGHT ? 2 : 3;
        }
        return 8;
    }

    private void order() {
        entries.sort(Comparator.comparingInt(Entry::order)
                .thenComparingInt(this::rank)
                .thenComparingInt(entry -> nodes.number(entry.node())));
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
     * Writes the pairs directly as shuffle output of the next grouping, unless its key ranges must be sampled first, or
     * its keys hold the index of a map task.
     */
    private static OperatorChain chainToGrouping(Node from, List<Transform> transforms, Node last, Node.Grouping next) {
        Partitioning partitioning = next.spec().partitioning();
        if (partitioning instanceof Partitioning.ByRange || partitioning instanceof Partitioning.RoundRobin) {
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
    public boolean isOrigin(Node node) {
        return materialized.contains(node)
                || node instanceof Node.Read
                || node instanceof Node.Staged
                || groupings.containsKey(node)
                || node instanceof Node.IterationInput
                || node instanceof Node.Loop;
    }

    /** Returns whether the step of a node writes its result as shuffle output for a later grouping. */
    public boolean writesShuffleOutput(Node node) {
        return groupings.containsKey(node) && compute(node).chain().target().isPresent();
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
