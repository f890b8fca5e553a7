package dev.jangada.planner.physical;

import dev.jangada.api.function.PairFlatMapFunction;
import dev.jangada.api.internal.ElementTypes;
import dev.jangada.formats.TextWriteFormat;
import dev.jangada.planner.graph.CoPartitioning;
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
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.function.Supplier;

/** Cuts the plan of one step out of the graph of a job. */
public final class StepCompiler {
    private final NodeTable nodes;
    private final PhysicalPlan plan;
    private final SortedMap<Integer, String> producers;
    private final Supplier<StepResults> results;
    private final List<MapBranch> branches = new ArrayList<>();
    private final List<String> mergedSteps = new ArrayList<>();

    /**
     * Holds what a step reads and does, as far as it follows from the graph.
     *
     * @param branches what its maps do
     * @param mergedSteps the steps whose pairs its reduces merge beside those of the maps
     * @param reduceTransforms what the results of the reduction pass
     * @param sink where that ends
     */
    public record CompiledStep(
            List<MapBranch> branches, List<String> mergedSteps, List<Transform> reduceTransforms, StepSink sink) {}

    /**
     * Cuts steps of a job.
     *
     * @param producers the ids of the steps that have left something, by the numbers of its nodes
     * @param results finds what that is when functions run
     */
    public StepCompiler(
            NodeTable nodes, PhysicalPlan plan, SortedMap<Integer, String> producers, Supplier<StepResults> results) {
        this.nodes = nodes;
        this.plan = plan;
        this.producers = producers;
        this.results = results;
    }

    /** Under which number it is known which step has left what each task of a join holds. */
    public static int broadcastKey(NodeTable nodes, Node join) {
        return -1 - nodes.number(join);
    }

    /**
     * The last step, if it only writes what is there.
     *
     * @param rounds what the rounds of loops have left for each output
     */
    public CompiledStep outputStep(List<SinkNode> ends, Map<Integer, List<String>> rounds) {
        List<ElementTypes> written = new ArrayList<>();
        for (int i = 0; i < ends.size(); i++) {
            SinkNode end = ends.get(i);
            List<Transform> naming = end.naming().stream().toList();
            if (plan.loopOf(end.input()).isPresent()) {
                for (String step : rounds.getOrDefault(i, List.of())) {
                    SourceKind result = new SourceKind.StepResult(step, types(end.input()));
                    branches.add(branch(result, List.of(), naming, Optional.empty()));
                }
            } else {
                add(end.input(), naming, Optional.empty());
            }
            if (end.types().isPresent()) {
                written.addAll(Collections.nCopies(
                        branches.size() - written.size(), end.types().get()));
            }
        }
        SinkNode first = ends.get(0);
        StepSink sink = ends.size() == 1 && plan.loopOf(first.input()).isEmpty()
                ? new StepSink.Parts(first.types(), first.output())
                : new StepSink.MultipleOutputs(written);
        return new CompiledStep(branches, mergedSteps, List.of(), sink);
    }

    /** The step that computes an entry of the schedule. */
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
            return broadcastJoin(grouping, buildStep, chain);
        }
        for (Node.GroupingInput side : grouping.sides()) {
            add(side.pairs(), List.of(), Optional.of(side.function()));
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
        return new CompiledStep(branches, mergedSteps, after, sink);
    }

    private static StepSink shuffleOutput(PhysicalPlan.ShuffleTarget next) {
        Node.Grouping grouping = next.grouping();
        return new StepSink.ShuffleOutput(new Shuffle(grouping.spec(), grouping.reduction()), next.function());
    }

    /** A join whose maps hold the second data set: nothing is grouped for it. */
    private CompiledStep broadcastJoin(Node.Grouping grouping, String buildStep, OperatorChain chain) {
        ElementTypes types = types(plan.broadcastSide(grouping).orElseThrow());
        List<Transform> steps = new ArrayList<>();
        steps.add(Join.perValueMatcher(grouping)
                .orElseThrow()
                .broadcastJoinTransform(() -> results.get().buildTable(buildStep, types)));
        steps.addAll(chain.transforms());
        add(grouping.sides().get(0).pairs(), steps, Optional.empty());
        return new CompiledStep(
                branches, mergedSteps, List.of(), shuffleOutput(chain.target().orElseThrow()));
    }

    /** Keys or values alone are written as they come out of the reduce, without making objects of them. */
    private static OutputSpec directOutput(List<Transform> after, OutputSpec output) {
        if (!output.equals(OutputSpec.TEXT)) {
            return output;
        } else if (after.equals(List.of(Pair.KEYS))) {
            return OutputSpec.directory(TextWriteFormat.KEYS);
        }
        return after.equals(List.of(Pair.VALUES)) ? OutputSpec.directory(TextWriteFormat.VALUES) : output;
    }

    /** Adds the branches that lead to a node, and go on with steps and a function. */
    private void add(Node node, List<Transform> steps, Optional<PairFlatMapFunction<Object, Object, Object>> function) {
        // What was computed for holding and turned out too large for it must not be computed again.
        boolean isComputed = plan.preparesBroadcastJoin(node) && producers.containsKey(nodes.number(node));
        if ((!plan.isOrigin(node) && !isComputed) || (node instanceof Node.Read && !plan.isMaterialized(node))) {
            addWithin(node, steps, function);
        } else if (plan.writesShuffleOutput(node)) {
            mergedSteps.add(step(node));
        } else {
            branches.add(branch(result(node), List.of(), steps, function));
        }
    }

    private SourceKind.StepResult result(Node node) {
        return new SourceKind.StepResult(step(node), types(node));
    }

    private ElementTypes types(Node node) {
        return plan.locations().resultTypes(node, producers);
    }

    private void addWithin(
            Node node, List<Transform> steps, Optional<PairFlatMapFunction<Object, Object, Object>> function) {
        if (node instanceof Node.Transformed step) {
            List<Transform> longer = new ArrayList<>(List.of(step.transform()));
            longer.addAll(steps);
            add(step.input(), longer, function);
        } else if (node instanceof Node.Union union) {
            add(union.first(), steps, function);
            add(union.second(), steps, function);
        } else if (node instanceof Node.Grouping join && plan.grouping(join).isEmpty()) {
            List<Transform> longer = new ArrayList<>(List.of(Join.mergeJoinTransform(join)));
            longer.addAll(steps);
            List<String> inputs = CoPartitioning.storedJoin(join)
                    .map(both -> List.of(both.probe().input(), both.build().input()))
                    .orElse(List.of());
            branches.add(branch(mergeJoinSource(join), inputs, longer, function));
        } else if (node instanceof Node.Read read) {
            branches.add(branch(read.source(), read.inputNames(), steps, function));
        } else {
            throw new IllegalStateException("the node needs its own step: " + node.getClass());
        }
    }

    /** Both data sets of a join that moves nothing. */
    private SourceKind mergeJoinSource(Node.Grouping join) {
        return CoPartitioning.storedJoin(join)
                .<SourceKind>map(stored -> stored)
                .orElseGet(() -> new SourceKind.MergeJoin(
                        result(join.inputs().get(0)), result(join.inputs().get(1))));
    }

    /** Which step has left what a node made. */
    private String step(Node node) {
        return Optional.ofNullable(producers.get(resultKey(nodes, node, producers)))
                .orElseThrow(() -> new IllegalStateException("no step has produced node " + nodes.number(node)));
    }

    /** By which number the result of a node is known: a loop begins with what it was given. */
    public static int resultKey(NodeTable nodes, Node node, Map<Integer, String> producers) {
        boolean isFirstRound = node instanceof Node.IterationInput && !producers.containsKey(nodes.number(node));
        return isFirstRound ? resultKey(nodes, ((Node.IterationInput) node).start(), producers) : nodes.number(node);
    }

    /** A classic map function before the shuffle emits right into it. */
    private static MapBranch branch(
            SourceKind source,
            List<String> inputs,
            List<Transform> steps,
            Optional<PairFlatMapFunction<Object, Object, Object>> function) {
        int last = steps.size() - 1;
        if (function.isPresent()
                && function.get() == Pair.EMIT
                && last >= 0
                && steps.get(last) instanceof Transform.ToPairs pairs) {
            return new MapBranch(source, inputs, steps.subList(0, last), Optional.of(pairs.function()));
        }
        return new MapBranch(source, inputs, steps, function);
    }
}
