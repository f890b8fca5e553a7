package dev.jangada.planner.physical;

import dev.jangada.api.function.PairFlatMapFunction;
import dev.jangada.api.internal.ElementTypes;
import dev.jangada.formats.TextWriteFormat;
import dev.jangada.planner.graph.CoPartitioning;
import dev.jangada.planner.graph.Destination;
import dev.jangada.planner.graph.Join;
import dev.jangada.planner.graph.Node;
import dev.jangada.planner.graph.NodeTable;
import dev.jangada.planner.graph.OutputSpec;
import dev.jangada.planner.graph.SinkNode;
import dev.jangada.planner.graph.SourceKind;
import dev.jangada.planner.graph.StepResults;
import dev.jangada.planner.physical.PhysicalPlan.Compute;
import dev.jangada.planner.physical.PhysicalPlan.OperatorChain;
import dev.jangada.planner.shuffle.Reduction;
import dev.jangada.planner.shuffle.Shuffle;
import dev.jangada.planner.transform.Pair;
import dev.jangada.planner.transform.Transform;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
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
    private final Supplier<StepResults> results;
    private final List<MapBranch> branches = new ArrayList<>();
    private final List<String> mergedSteps = new ArrayList<>();
    private final List<List<Integer>> branchOperators = new ArrayList<>();
    /** The operators that follow the node that is being compiled, in the same task. */
    private final Deque<Integer> downstream = new ArrayDeque<>();

    private List<Integer> reduceOperators = List.of();

    /**
     * The parts of a step that follow from the graph.
     *
     * @param branches the branches of the map phase
     * @param mergedSteps the earlier steps whose shuffle output the reduce tasks merge with the map outputs
     * @param reduceTransforms the transforms that follow the reduction
     * @param sink the destination of the step's records
     * @param probeSide the inputs that several reduce tasks can divide
     */
    public record CompiledStep(
            List<MapBranch> branches,
            List<String> mergedSteps,
            List<Transform> reduceTransforms,
            StepSink sink,
            ProbeSide probeSide) {

        CompiledStep(
                List<MapBranch> branches, List<String> mergedSteps, List<Transform> reduceTransforms, StepSink sink) {
            this(branches, mergedSteps, reduceTransforms, sink, ProbeSide.NONE);
        }
    }

    /**
     * Creates a compiler for one step.
     *
     * @param producers the producing step of each available result, by node number
     * @param results supplies the results of earlier steps at run time
     */
    public StepCompiler(
            NodeTable nodes, PhysicalPlan plan, SortedMap<Integer, String> producers, Supplier<StepResults> results) {
        this.nodes = nodes;
        this.plan = plan;
        this.producers = producers;
        this.results = results;
    }

    /**
     * Returns the key under which a cursor stores the build step of a broadcast join. It is negative, unlike node
     * numbers.
     */
    public static int broadcastKey(NodeTable nodes, Node join) {
        return -1 - nodes.number(join);
    }

    /** Returns the operators of the step that was compiled. */
    public StepOperators operators() {
        return new StepOperators(branchOperators, reduceOperators);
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
        if (grouped.isEmpty()) {
            addWithin(entry.node(), List.of(), Optional.empty());
            return new CompiledStep(branches, mergedSteps, List.of(), new StepSink.Materialized(types(entry.node())));
        }
        Node.Grouping grouping = grouped.get();
        OperatorChain chain = entry.chain();
        String buildStep = producers.get(broadcastKey(nodes, grouping));
        if (buildStep != null) {
            downstream.addAll(operators(grouping, chain));
            return broadcastJoin(grouping, buildStep, chain);
        }
        reduceOperators = operators(grouping, chain);
        ProbeSide probeSide = ProbeSide.NONE;
        for (Node.GroupingInput side : grouping.sides()) {
            add(side.pairs(), List.of(), Optional.of(side.function()));
            if (Join.isProbeSide(side.function())
                    && Join.perValueMatcher(grouping).isPresent()) {
                probeSide = new ProbeSide(branches.size(), mergedSteps.size());
            }
        }
        List<Transform> after = chain.transforms();
        StepSink sink;
        if (chain.target().isPresent()) {
            sink = shuffleOutput(chain.target().get());
        } else if (chain.end().isPresent()) {
            sink = new StepSink.Materialized(types(chain.end().get()));
        } else {
            List<Transform> all = new ArrayList<>(after);
            end.naming().ifPresent(all::add);
            after = all;
            OutputSpec direct = directOutput(after, end.output());
            if (!direct.isUserDefined() && (!direct.equals(end.output()) || after.equals(List.of(Pair.VALUES)))) {
                after = List.of();
            }
            if (after.isEmpty() && grouping.reduction() instanceof Reduction.ByFunction reduce) {
                reduce.keyType().type();
                reduce.valueType().type();
            }
            sink = new StepSink.Parts(end.types(), direct);
        }
        return new CompiledStep(branches, mergedSteps, after, sink, probeSide);
    }

    /** Returns the numbers of a grouping and of the operators that are fused after it. */
    private List<Integer> operators(Node grouping, OperatorChain chain) {
        List<Integer> operators = new ArrayList<>(List.of(nodes.number(grouping)));
        for (Node node = grouping; operators.size() <= chain.transforms().size(); ) {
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

    private static StepSink shuffleOutput(PhysicalPlan.ShuffleTarget next) {
        Node.Grouping grouping = next.grouping();
        return new StepSink.ShuffleOutput(new Shuffle(grouping.spec(), grouping.reduction()), next.function());
    }

    /** Compiles a join as a map-only step that looks up each probe record in the build side. */
    private CompiledStep broadcastJoin(Node.Grouping grouping, String buildStep, OperatorChain chain) {
        ElementTypes types = types(plan.broadcastSide(grouping).orElseThrow());
        List<Transform> transforms = new ArrayList<>();
        transforms.add(Join.perValueMatcher(grouping)
                .orElseThrow()
                .broadcastJoinTransform(() -> results.get().buildTable(buildStep, types)));
        transforms.addAll(chain.transforms());
        add(grouping.sides().get(0).pairs(), transforms, Optional.empty());
        return new CompiledStep(
                branches, mergedSteps, List.of(), shuffleOutput(chain.target().orElseThrow()));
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

    /** Adds the branches that read or compute a node and then apply the given transforms and function. */
    private void add(
            Node node, List<Transform> transforms, Optional<PairFlatMapFunction<Object, Object, Object>> function) {
        // A build side that was materialized but is too large to broadcast must not be computed again.
        boolean isComputed = plan.preparesBroadcastJoin(node) && producers.containsKey(nodes.number(node));
        if ((!plan.isOrigin(node) && !isComputed) || (node instanceof Node.Read && !plan.isMaterialized(node))) {
            addWithin(node, transforms, function);
        } else if (plan.writesShuffleOutput(node)) {
            mergedSteps.add(step(node));
        } else {
            addBranch(branch(result(node), List.of(), transforms, function));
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
            add(union.first(), transforms, function);
            add(union.second(), transforms, function);
        } else if (node instanceof Node.Grouping join && plan.grouping(join).isEmpty()) {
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
                        result(join.inputs().get(0)), result(join.inputs().get(1))));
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
