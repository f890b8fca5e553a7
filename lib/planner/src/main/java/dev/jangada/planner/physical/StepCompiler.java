package dev.jangada.planner.physical;

import dev.jangada.api.function.PairFlatMapFunction;
import dev.jangada.common.type.ElementTypes;
import dev.jangada.formats.TextWriteFormat;
import dev.jangada.planner.graph.Destination;
import dev.jangada.planner.graph.Node;
import dev.jangada.planner.graph.NodeTable;
import dev.jangada.planner.graph.OutputSpec;
import dev.jangada.planner.graph.ShuffledSide;
import dev.jangada.planner.graph.SinkNode;
import dev.jangada.planner.graph.SourceKind;
import dev.jangada.planner.graph.StepResults;
import dev.jangada.planner.join.CoPartitioning;
import dev.jangada.planner.join.Join;
import dev.jangada.planner.join.JoinFilter;
import dev.jangada.planner.join.JoinSide;
import dev.jangada.planner.join.ReduceSideJoin;
import dev.jangada.planner.physical.PhysicalPlan.Compute;
import dev.jangada.planner.physical.PhysicalPlan.OperatorChain;
import dev.jangada.planner.physical.PhysicalPlan.ShuffleSide;
import dev.jangada.planner.physical.PhysicalPlan.ShuffleTarget;
import dev.jangada.planner.shuffle.Partitioning;
import dev.jangada.planner.shuffle.Reduction;
import dev.jangada.planner.transform.Pair;
import dev.jangada.planner.transform.Transform;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.function.Supplier;

/**
 * Compiles one entry of the physical plan into the branches, transforms and sink of a step. An instance is used once.
 */
public final class StepCompiler {
    private final NodeTable nodes;
    private final PhysicalPlan plan;
    private final SortedMap<Integer, String> producers;
    private final JoinState joins;
    private final Optional<StagedStep> staged;
    private final Supplier<StepResults> results;
    private final List<MapBranch> branches = new ArrayList<>();
    private final List<String> mergedSteps = new ArrayList<>();
    private final List<List<Integer>> branchOperators = new ArrayList<>();
    /** The operators that follow the node that is being compiled, in the same task. */
    private final Deque<Integer> downstream = new ArrayDeque<>();

    private List<Integer> reduceOperators = List.of();
    private final List<Integer> shuffleOperators = new ArrayList<>();
    private final List<JoinUse> joinUses = new ArrayList<>();

    /**
     * The parts of a step that follow from the graph.
     *
     * @param branches the branches of the map phase
     * @param mergedSteps the earlier steps whose shuffle output the reduce tasks merge with the map outputs
     * @param reduceTransforms the transforms that follow the reduction
     * @param sink the destination of the step's records
     * @param probeSide the inputs that several reduce tasks can divide
     * @param storedSide the result that the reduce tasks join with their own
     */
    public record CompiledStep(
            List<MapBranch> branches,
            List<String> mergedSteps,
            List<Transform> reduceTransforms,
            StepSink sink,
            ProbeSide probeSide,
            Optional<StoredSide> storedSide) {

        CompiledStep(
                List<MapBranch> branches, List<String> mergedSteps, List<Transform> reduceTransforms, StepSink sink) {
            this(branches, mergedSteps, reduceTransforms, sink, ProbeSide.NONE, Optional.empty());
        }
    }

    /**
     * Creates a compiler for one step.
     *
     * @param cursor the available results, and the strategies of joins
     * @param results supplies the results of earlier steps at run time
     */
    public StepCompiler(NodeTable nodes, PhysicalPlan plan, PlanCursor cursor, Supplier<StepResults> results) {
        this.nodes = nodes;
        this.plan = plan;
        this.producers = cursor.results();
        this.joins = new JoinState(nodes, plan, cursor);
        this.staged = StagedStep.at(nodes, plan, cursor);
        this.results = results;
    }

    /** Returns the stage that the step runs, if it belongs to a staged operator. */
    public Optional<StagedStep> staged() {
        return staged;
    }

    /** Returns the joins that the compiled step performs, in the order of their definition. */
    public List<JoinUse> joins() {
        return joinUses.stream()
                .sorted(Comparator.comparingInt(use -> nodes.number(use.join())))
                .toList();
    }

    /** Returns the operators of the step that was compiled. */
    public StepOperators operators() {
        return new StepOperators(branchOperators, reduceOperators, shuffleOperators);
    }

    /**
     * Compiles the final map-only step, which writes the outputs.
     *
     * @param loopOutputs the steps whose results each sink inside a loop writes, by sink index
     */
    public CompiledStep outputStep(List<SinkNode> sinks, Map<Integer, List<String>> loopOutputs) {
        List<StepSink.Parts> written = new ArrayList<>();
        for (int i = 0; i < sinks.size(); i++) {
            SinkNode end = sinks.get(i);
            downstream.clear();
            downstream.push(nodes.all().size() + i);
            List<Transform> naming = end.naming().stream().toList();
            if (plan.loopOf(end.input()).isPresent()) {
                for (String step : loopOutputs.getOrDefault(i, List.of())) {
                    SourceKind result = new SourceKind.StepResult(step, types(end.input()));
                    addBranch(branch(result, List.of(), naming, Optional.empty()));
                }
            } else {
                add(end.input(), naming, Optional.empty());
            }
            written.addAll(Collections.nCopies(
                    branches.size() - written.size(), new StepSink.Parts(end.types(), end.output())));
        }
        SinkNode first = sinks.get(0);
        StepSink sink = sinks.size() == 1 && plan.loopOf(first.input()).isEmpty()
                ? new StepSink.Parts(first.types(), first.output())
                : new StepSink.MultipleOutputs(written);
        return new CompiledStep(branches, mergedSteps, List.of(), sink);
    }

    /** Compiles the step that computes an entry. */
    public CompiledStep compute(Compute entry, SinkNode end) {
        Optional<Node.Grouping> grouped = plan.grouping(entry.node());
        if (staged.isPresent()) {
            return stage(staged.get(), entry, end);
        } else if (grouped.isEmpty()) {
            addWithin(entry.node(), List.of(), Optional.empty());
            StepSink sink =
                    new StepSink.Materialized(types(entry.node()), plan.cached().contains(entry.node()));
            return new CompiledStep(branches, mergedSteps, List.of(), sink);
        }
        Node.Grouping grouping = grouped.get();
        OperatorChain chain = entry.chain();
        List<Transform> after = new ArrayList<>(chain.transforms());
        if (chain.end().isEmpty()) {
            end.naming().ifPresent(after::add);
        }
        if (joins.broadcastSide(grouping).isPresent()) {
            downstream.addAll(operators(grouping, chain));
            addBroadcastJoin(grouping, after, Optional.empty());
            StepSink sink = chain.end()
                    .<StepSink>map(node -> new StepSink.Materialized(types(node)))
                    .orElseGet(() -> new StepSink.Parts(end.types(), end.output()));
            return new CompiledStep(branches, mergedSteps, List.of(), sink);
        }
        reduceOperators = operators(grouping, chain);
        addShuffle(grouping);
        ProbeSide probeSide = addInputs(grouping);
        Optional<StoredSide> stored = plan.reduceSideJoin(grouping).map(this::storedSide);
        StepSink sink;
        if (chain.target().isPresent()) {
            ShuffleTarget target = chain.target().get();
            after.addAll(filter(target.grouping(), target.side()));
            sink = joins.broadcastSide(target.grouping()).isPresent()
                    ? new StepSink.Materialized(
                            nodes.types(target.side().of(target.grouping()).pairs()))
                    : shuffleOutput(target);
        } else if (chain.end().isPresent()) {
            sink = new StepSink.Materialized(types(chain.end().get()));
        } else {
            OutputSpec direct = directOutput(after, end.output());
            if (!direct.isUserDefined() && (!direct.equals(end.output()) || after.equals(List.of(Pair.VALUES)))) {
                after.clear();
            }
            Reduction reduction = stored.<Reduction>map(StoredSide::reduction).orElse(grouping.reduction());
            if (after.isEmpty()) {
                Reduction.ByFunction reduce = reduction.asFunction(grouping.spec());
                reduce.keyType().type();
                reduce.valueType().type();
            }
            sink = new StepSink.Parts(end.types(), direct);
        }
        return new CompiledStep(branches, mergedSteps, after, sink, probeSide, stored);
    }

    private CompiledStep stage(StagedStep step, Compute entry, SinkNode end) {
        OperatorChain chain = step.stage().isLast() ? entry.chain() : OperatorChain.endingAt(entry.node());
        List<Transform> after = new ArrayList<>();
        StepSink sink;
        if (chain.end().isEmpty()) {
            end.naming().ifPresent(after::add);
            sink = new StepSink.Parts(end.types(), end.output());
        } else {
            sink = step.stage().isLast()
                    ? new StepSink.Materialized(types(entry.node()))
                    : new StepSink.Blocks(step.stage().partitions());
        }
        downstream.addAll(operators(entry.node(), chain));
        addBranch(step.branch(after));
        return new CompiledStep(branches, mergedSteps, List.of(), sink);
    }

    private StoredSide storedSide(ReduceSideJoin join) {
        joinUses.add(new JoinUse(join.join(), nodes.callSite(join.join()), JoinUse.Fixed.MERGE));
        return new StoredSide(result(join.storedSide()), join.side().other(), join.reduction(nodes));
    }

    /** Adds the branches and the merged steps from which the reduce tasks of a grouping get their pairs. */
    private ProbeSide addInputs(Node.Grouping grouping) {
        if (plan.readsInWindows(grouping)) {
            mergedSteps.addAll(LimitPlanner.steps(nodes, grouping, producers));
            return ProbeSide.NONE;
        } else if (Join.valueJoin(grouping).isEmpty()) {
            if (Join.isJoin(grouping)) {
                joinUses.add(new JoinUse(grouping, nodes.callSite(grouping), JoinUse.Fixed.WHOLE_GROUPS));
            }
            for (Node.GroupingInput input : grouping.sides()) {
                add(input.pairs(), List.of(), Optional.of(input.function()));
                mergedSteps.addAll(joins.feederSteps(input.pairs()));
            }
            return ProbeSide.NONE;
        }
        joinUses.add(new JoinUse(grouping, nodes.callSite(grouping), joins.choice(grouping), List.of()));
        addShuffledSide(grouping, JoinSide.LEFT);
        ProbeSide probeSide = new ProbeSide(branches.size(), mergedSteps.size());
        addShuffledSide(grouping, JoinSide.RIGHT);
        return probeSide;
    }

    private void addShuffledSide(Node.Grouping join, JoinSide side) {
        if (joins.sideStep(join, side).isEmpty()) {
            add(
                    side.of(join).pairs(),
                    filter(join, side),
                    Optional.of(side.of(join).function()));
        }
        mergedSteps.addAll(joins.shuffled(join, side).steps());
    }

    /** Returns the Bloom filter for a side of a join, or no transform if it has none. */
    private List<Transform> filter(Node.Grouping join, JoinSide side) {
        return joins.choice(join).filter(choice -> choice.filters(side)).stream()
                .<Transform>map(choice -> {
                    ShuffledSide keys = joins.shuffled(join, side.other());
                    return new Transform.Filter(new JoinFilter(
                            keys.types().keyType().orElseThrow(),
                            () -> results.get().keyFilter(keys, choice.bytes())));
                })
                .toList();
    }

    /** Compiles the map-only step that shuffles a side of a join. */
    public CompiledStep shuffle(ShuffleSide entry) {
        return shuffle(entry.node(), entry.side().of(entry.node()));
    }

    /** Compiles the map-only step that reads a window of the input of a limit. */
    public CompiledStep window(PhysicalPlan.ReadWindow entry) {
        return shuffle(entry.node(), entry.node().sides().get(0));
    }

    private CompiledStep shuffle(Node.Grouping grouping, Node.GroupingInput side) {
        add(side.pairs(), List.of(), Optional.empty());
        return new CompiledStep(
                branches, mergedSteps, List.of(), shuffleOutput(new ShuffleTarget(grouping, side.function())));
    }

    /** Returns the branches of map tasks that would compute the given pairs. */
    List<MapBranch> branches(Node pairs) {
        add(pairs, List.of(), Optional.empty());
        return branches;
    }

    /** Returns the numbers of a grouping and of the operators that are fused after it. */
    private List<Integer> operators(Node grouping, OperatorChain chain) {
        List<Integer> operators = new ArrayList<>(List.of(nodes.number(grouping)));
        Node node = grouping;
        for (ReduceSideJoin join : plan.reduceSideJoin(grouping).stream().toList()) {
            join.between().forEach(step -> operators.add(nodes.number(step)));
            operators.add(nodes.number(join.join()));
            node = join.join();
        }
        for (int end = operators.size() + chain.transforms().size(); operators.size() < end; ) {
            node = nodes.consumers(node).get(0);
            if (node instanceof Node.Transformed) {
                operators.add(nodes.number(node));
            }
        }
        if (chain.end().isEmpty()) {
            operators.add(nodes.all().size());
        }
        return operators;
    }

    private void addBranch(MapBranch branch) {
        branches.add(branch);
        branchOperators.add(List.copyOf(downstream));
    }

    /** Records that the step writes the input of a grouping, which may run functions of that grouping. */
    private void addShuffle(Node.Grouping grouping) {
        if (grouping.spec().combiner().isPresent()
                || grouping.spec().partitioning() instanceof Partitioning.ByFunction) {
            shuffleOperators.add(nodes.number(grouping));
        }
    }

    private StepSink shuffleOutput(ShuffleTarget next) {
        Node.Grouping grouping = next.grouping();
        addShuffle(grouping);
        return new StepSink.ShuffleOutput(joins.shuffle(grouping), next.function());
    }

    /** Adds the branches that stream the probe side of a broadcast join past its build side. */
    private void addBroadcastJoin(
            Node.Grouping join,
            List<Transform> transforms,
            Optional<PairFlatMapFunction<Object, Object, Object>> function) {
        JoinChoice choice = joins.choice(join).orElseThrow();
        ShuffledSide build = joins.shuffled(join, choice.side());
        joinUses.add(new JoinUse(join, nodes.callSite(join), Optional.of(choice), build.steps()));
        Node probe = choice.side().other().of(join).pairs();
        List<Transform> longer = new ArrayList<>();
        longer.add(Join.valueJoin(join)
                .orElseThrow()
                .broadcast(
                        choice.side(), nodes.types(probe), () -> results.get().buildTable(build, choice.bytes())));
        longer.addAll(transforms);
        add(probe, longer, function);
        for (String step : joins.feederSteps(probe)) {
            addBranch(branch(new SourceKind.StepResult(step, nodes.types(probe)), List.of(), longer, function));
        }
    }

    /** Lets the reduce task write only keys or only values directly from their bytes, without decoding them. */
    private static OutputSpec directOutput(List<Transform> after, OutputSpec output) {
        if (output.destination() != Destination.DIRECTORY || output.format() != TextWriteFormat.LINES) {
            return output;
        } else if (after.equals(List.of(Pair.KEYS))) {
            return output.with(TextWriteFormat.KEYS);
        }
        return after.equals(List.of(Pair.VALUES)) ? output.with(TextWriteFormat.VALUES) : output;
    }

    /**
     * Adds the branches that read or compute a node and then apply the given transforms and function. It adds nothing
     * for a feeder, whose own tasks apply the transforms up to the next grouping.
     */
    private void add(
            Node node, List<Transform> transforms, Optional<PairFlatMapFunction<Object, Object, Object>> function) {
        if (!plan.isOrigin(node) || joins.isFused(node) || (node instanceof Node.Read && !plan.isMaterialized(node))) {
            addWithin(node, transforms, function);
        } else if (!plan.writesShuffleOutput(node)) {
            boolean isSorted = node instanceof Node.Loop && plan.isSortedByReader(node);
            SourceKind source = new SourceKind.StepResult(step(node), types(node), isSorted, plan.isPartitioned(node));
            addBranch(branch(source, List.of(), transforms, function));
        }
    }

    private SourceKind.StepResult result(Node node) {
        return new SourceKind.StepResult(step(node), types(node));
    }

    private ElementTypes types(Node node) {
        return plan.locations().resultTypes(node, producers);
    }

    private void addWithin(
            Node node, List<Transform> transforms, Optional<PairFlatMapFunction<Object, Object, Object>> function) {
        downstream.push(nodes.number(node));
        if (node instanceof Node.Transformed step) {
            List<Transform> longer = new ArrayList<>(List.of(step.transform()));
            longer.addAll(transforms);
            add(step.input(), longer, function);
        } else if (node instanceof Node.Union union) {
            int first = branches.size();
            add(union.first(), transforms, function);
            add(union.second(), transforms, function);
            branches.subList(first, branches.size()).replaceAll(MapBranch::united);
        } else if (node instanceof Node.Grouping join && joins.isFused(join)) {
            addBroadcastJoin(join, transforms, function);
        } else if (node instanceof Node.Grouping join && plan.grouping(join).isEmpty()) {
            joinUses.add(new JoinUse(join, nodes.callSite(join), JoinUse.Fixed.MERGE));
            List<Transform> longer = new ArrayList<>(List.of(Join.mergeJoinTransform(join)));
            longer.addAll(transforms);
            List<String> inputs = CoPartitioning.storedJoin(join)
                    .map(both -> List.of(both.probe().input(), both.build().input()))
                    .orElse(List.of());
            addBranch(branch(mergeJoinSource(join), inputs, longer, function));
        } else if (node instanceof Node.Read read) {
            addBranch(branch(read.source(), read.inputNames(), transforms, function));
        } else {
            throw new IllegalStateException("the node needs its own step: " + node.getClass());
        }
        downstream.pop();
    }

    /** Returns the source that reads both inputs of a merge join. */
    private SourceKind mergeJoinSource(Node.Grouping join) {
        return CoPartitioning.storedJoin(join)
                .<SourceKind>map(stored -> stored)
                .orElseGet(() -> new SourceKind.MergeJoin(
                        result(join.inputs().get(0)), result(join.inputs().get(1)), plan.isSortedByReader(join)));
    }

    /** Returns the id of the step that produced a node. */
    private String step(Node node) {
        return Optional.ofNullable(producers.get(resultKey(nodes, node, producers)))
                .orElseThrow(() -> new IllegalStateException("no step has produced node " + nodes.number(node)));
    }

    /**
     * Returns the key of a node's result in a cursor. In the first iteration, a loop's input resolves to its start
     * node.
     */
    public static int resultKey(NodeTable nodes, Node node, Map<Integer, String> producers) {
        boolean isFirstIteration = node instanceof Node.IterationInput && !producers.containsKey(nodes.number(node));
        return isFirstIteration
                ? resultKey(nodes, ((Node.IterationInput) node).start(), producers)
                : nodes.number(node);
    }

    /**
     * Creates a branch. A final pair-producing transform emits directly into the shuffle, which avoids {@link Pair}
     * objects.
     */
    private static MapBranch branch(
            SourceKind source,
            List<String> inputs,
            List<Transform> transforms,
            Optional<PairFlatMapFunction<Object, Object, Object>> function) {
        int last = transforms.size() - 1;
        if (function.isPresent()
                && function.get() == Pair.EMIT
                && last >= 0
                && transforms.get(last) instanceof Transform.ToPairs pairs) {
            return new MapBranch(source, inputs, transforms.subList(0, last), Optional.of(pairs.function()));
        }
        return new MapBranch(source, inputs, transforms, function);
    }
}
