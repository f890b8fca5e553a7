package dev.jangada.planner;

import dev.jangada.api.Arguments;
import dev.jangada.api.JobDefinition;
import dev.jangada.api.error.JobDefinitionException;
import dev.jangada.api.internal.ElementTypes;
import dev.jangada.planner.graph.BroadcastValue;
import dev.jangada.planner.graph.CallSite;
import dev.jangada.planner.graph.Destination;
import dev.jangada.planner.graph.InputNames;
import dev.jangada.planner.graph.JobTraits;
import dev.jangada.planner.graph.Node;
import dev.jangada.planner.graph.NodeTable;
import dev.jangada.planner.graph.OutputSpec;
import dev.jangada.planner.graph.SinkNode;
import dev.jangada.planner.graph.SourceKind;
import dev.jangada.planner.graph.StepResults;
import dev.jangada.planner.graph.TableSink;
import dev.jangada.planner.physical.GraphFingerprint;
import dev.jangada.planner.physical.NextStep;
import dev.jangada.planner.physical.PhysicalPlan;
import dev.jangada.planner.physical.PhysicalPlan.Compute;
import dev.jangada.planner.physical.PhysicalPlan.EndOfIteration;
import dev.jangada.planner.physical.PhysicalPlan.Entry;
import dev.jangada.planner.physical.PlanCursor;
import dev.jangada.planner.physical.ResultLifetimes;
import dev.jangada.planner.physical.StepCompiler;
import dev.jangada.planner.physical.StepLabel;
import dev.jangada.planner.physical.StepSink;
import dev.jangada.planner.shuffle.Shuffle;
import dev.jangada.planner.transform.Throwables;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Describes a whole job: a graph of data sets, from which the plan of each step is cut. The same definition gives the same graph
 * each time. Owned by one attempt, since the functions in it are the user's.
 */
public final class JobGraph {
    /** The most bytes of a data set that each task of a join holds, so that the other one need not be sorted. */
    public static final long MAX_BROADCAST_JOIN_BYTES = 32L << 20;

    private final NodeTable nodes;
    private final List<SinkNode> sinks;
    private final List<String> outputNames;
    private final List<BroadcastValue<?>> broadcastValues;
    private final JobTraits traits;
    private final PhysicalPlan physicalPlan;
    private final List<Entry> entries;
    private final ResultLifetimes lifetimes;
    private final int fingerprint;
    private int unconvergedLoops;
    /** What functions look at while they run. */
    private StepResults results = StepResults.NONE;

    JobGraph(
            NodeTable nodes,
            List<SinkNode> sinks,
            List<String> outputNames,
            List<BroadcastValue<?>> broadcastValues,
            JobTraits traits) {
        this.nodes = nodes;
        this.sinks = List.copyOf(sinks);
        this.outputNames = outputNames;
        this.broadcastValues = List.copyOf(broadcastValues);
        this.traits = traits;
        this.physicalPlan = PhysicalPlan.of(
                nodes,
                sinks.stream().map(SinkNode::input).toList(),
                broadcastValues.stream()
                        .flatMap(value -> value.source().stream())
                        .toList());
        this.entries = physicalPlan.entries();
        this.lifetimes = new ResultLifetimes(nodes, physicalPlan, this.sinks, this.broadcastValues);
        this.fingerprint = GraphFingerprint.of(nodes, physicalPlan, sinks, broadcastValues);
        checkSteps();
    }

    /**
     * Runs a definition and checks what it describes.
     *
     * @throws JobDefinitionException when it is incomplete, contradictory, given an argument that it does not know, or fails
     */
    public static JobGraph of(JobDefinition definition, Arguments arguments) {
        return DefinitionRunner.run(definition, arguments);
    }

    /**
     * Makes an instance of a definition class, with clear errors, and runs it. Meanwhile the thread's context class loader is
     * that of the class: by it {@code ServiceLoader} and many libraries look for what is in the job's jars.
     */
    public static JobGraph of(Class<?> definitionClass, Arguments arguments) {
        return DefinitionRunner.run(definitionClass, arguments);
    }

    /** Cuts each step once, so that what is wrong with one is known before the first begins. */
    private void checkSteps() {
        SortedMap<Integer, String> made = new TreeMap<>();
        nodes.all().forEach(node -> made.put(nodes.number(node), ""));
        for (int i = 0; i <= entries.size(); i++) {
            if (i == entries.size() ? !physicalPlan.lastEntryWritesOutput() : entries.get(i) instanceof Compute) {
                compile(i, made, Map.of());
            }
        }
    }

    /** All data sets, in the order in which they were defined. */
    public List<Node> nodes() {
        return Collections.unmodifiableList(nodes.all());
    }

    /** The place of a data set among {@link #nodes()}. */
    public int number(Node node) {
        return nodes.number(node);
    }

    /** Returns the call of the program that defined a data set. */
    public CallSite callSite(Node node) {
        return nodes.callSite(node);
    }

    /** What functions can ask for, in the order in which it was defined. */
    public List<BroadcastValue<?>> broadcastValues() {
        return broadcastValues;
    }

    /** All that is written; more than one have names. */
    public List<SinkNode> sinks() {
        return sinks;
    }

    /** The names of outputs that the definition says; functions may give others. */
    public List<String> outputNames() {
        return outputNames;
    }

    /** The types of what is written, if there is one output; absent when it is discarded. */
    public Optional<ElementTypes> outputTypes() {
        return sinks.get(0).types();
    }

    /** How it is written. */
    public OutputSpec output() {
        return sinks.get(0).output();
    }

    /** Whether the functions give the same when they run again. */
    public boolean deterministic() {
        return traits.deterministic();
    }

    /** What the definition says about the job as a whole. */
    public JobTraits traits() {
        return traits;
    }

    /**
     * The same job with a named data set as its output; this graph is of no use afterwards.
     *
     * @throws JobDefinitionException when what it writes can't be one
     */
    public JobGraph intoDataSet() {
        return new JobGraph(
                nodes,
                List.of(TableSink.of(nodes, sinks.get(0), broadcastValues)),
                outputNames,
                broadcastValues,
                traits);
    }

    /**
     * The types of what is in a data set.
     *
     * @throws JobDefinitionException when there are none
     */
    public ElementTypes typesOf(Node node) {
        return nodes.types(node);
    }

    /** Returns how the result of a node is stored at a position. */
    ElementTypes resultTypes(Node node, PlanCursor cursor) {
        return physicalPlan.locations().resultTypes(node, cursor.results());
    }

    /** Whether the job has an output. */
    public boolean writes() {
        return output().destination() != Destination.NONE;
    }

    /** Whether the job groups nothing, and keeps nothing for later. */
    public boolean isMapOnly() {
        return entries.isEmpty();
    }

    /** Whether the first step is the last. */
    public boolean isOneStep() {
        return isMapOnly() || (entries.size() == 1 && physicalPlan.lastEntryWritesOutput());
    }

    /** Whether some records come from no input. */
    public boolean generates() {
        return nodes.all().stream()
                .anyMatch(node -> node instanceof Node.Read read && read.source() instanceof SourceKind.Generated);
    }

    /** The names of the inputs that the job reads. */
    public InputNames inputNames() {
        return InputNames.of(nodes.all());
    }

    /** How many loops have ended with their last round, though no condition held that would have ended them. */
    public int unconvergedLoops() {
        return unconvergedLoops;
    }

    /** A number that is the same for each graph of a definition, as far as that describes the same job each time; never 0. */
    public int fingerprint() {
        return fingerprint;
    }

    /**
     * Checks that the definition has described the same job before.
     *
     * @param before the {@link #fingerprint} that the graph had then; 0 if that is not known
     * @throws JobDefinitionException when it has not
     */
    public void checkFingerprint(int before) {
        if (before != 0 && before != fingerprint) {
            throw new JobDefinitionException(
                    "the define method built a different job when it was called again: it runs for each"
+ " task, so it must depend only on its arguments, not on time, random numbers or files");
        }
    }

    /** The plan of the first step. */
    public PhysicalStep firstStep() {
        return step(PlanCursor.START, "");
    }

    /**
     * Finds the next thing to compute: ends rounds, or begins others.
     *
     * @param from where the step before has left off
     * @param counted what was counted there
     * @param results what earlier steps have left, for conditions that ask for it
     */
    public PlanCursor resolve(PlanCursor from, Map<String, Long> counted, StepResults results) {
        SortedMap<String, Long> counts = new TreeMap<>(from.counters());
        for (BroadcastValue<?> value : broadcastValues) {
            if (value instanceof BroadcastValue.JobCounter counter && counted.containsKey(counter.name())) {
                counts.merge(counter.name(), counted.get(counter.name()), Math::addExact);
            }
        }
        PlanCursor cursor = from.withCounters(counts);
        while (cursor.entry() < entries.size() && entries.get(cursor.entry()) instanceof EndOfIteration round) {
            bind(cursor, results);
            cursor = isLastIteration(round.node(), cursor) ? afterLoop(round, cursor) : nextIteration(round, cursor);
        }
        return withBroadcastJoin(isBeforeLoop(cursor) ? cursor.withCounters(new TreeMap<>()) : cursor, results);
    }

    /**
     * Finds the next thing to compute as {@link #resolve} does, as if each loop ended with its first round: for those who only look.
     *
     * @param results tells how much earlier steps leave
     */
    public PlanCursor resolveForPreview(PlanCursor from, StepResults results) {
        PlanCursor cursor = from;
        while (cursor.entry() < entries.size() && entries.get(cursor.entry()) instanceof EndOfIteration round) {
            cursor = afterLoop(round, cursor);
        }
        return withBroadcastJoin(cursor, results);
    }

    /** Says which data set the tasks of a join hold, if that is what comes next and it is small. */
    private PlanCursor withBroadcastJoin(PlanCursor cursor, StepResults results) {
        if (cursor.entry() == entries.size()) {
            return cursor;
        }
        Node join = entries.get(cursor.entry()).node();
        String step = physicalPlan
                .broadcastSide(join)
                .map(second -> cursor.results().get(StepCompiler.resultKey(nodes, second, cursor.results())))
                .orElse(null);
        if (step == null || results.bytes(step, MAX_BROADCAST_JOIN_BYTES) > MAX_BROADCAST_JOIN_BYTES) {
            return cursor;
        }
        SortedMap<Integer, String> made = new TreeMap<>(cursor.results());
        made.put(StepCompiler.broadcastKey(nodes, join), step);
        return cursor.movedTo(cursor.entry(), cursor.iteration(), made, cursor.loopOutputs())
                .withCounters(cursor.counters());
    }

    /** The step whose result each task holds at a position, if that is a join for which they do. */
    public Optional<String> broadcastStep(PlanCursor cursor) {
        return cursor.entry() == entries.size()
                ? Optional.empty()
                : Optional.ofNullable(cursor.results()
                        .get(StepCompiler.broadcastKey(
                                nodes, entries.get(cursor.entry()).node())));
    }

    /** Whether the step at a position only prepares what tasks of a join can hold, for which it has to be small. */
    public boolean preparesBroadcastJoin(PlanCursor cursor) {
        return cursor.entry() < entries.size() && physicalPlan.preparesBroadcastJoin(entries.get(cursor.entry()));
    }

    /** The position behind a step that is not worth while; it has to be {@link #resolve resolved}. */
    public PlanCursor skip(PlanCursor cursor) {
        return cursor.movedTo(cursor.entry() + 1, cursor.iteration(), cursor.results(), cursor.loopOutputs())
                .withCounters(cursor.counters());
    }

    private boolean isBeforeLoop(PlanCursor cursor) {
        return cursor.iteration() == 0
                && entries.stream()
                        .anyMatch(entry -> entry instanceof EndOfIteration loop && loop.first() == cursor.entry());
    }

    private boolean isLastIteration(Node.Loop loop, PlanCursor cursor) {
        if (shouldStop(loop, cursor)) {
            return true;
        } else if (cursor.iteration() + 1 < loop.maxIterations()) {
            return false;
        }
        unconvergedLoops += loop.conditions().isEmpty() ? 0 : 1;
        return true;
    }

    private boolean shouldStop(Node.Loop loop, PlanCursor cursor) {
        try {
            return shouldStop(loop);
        } catch (Throwable e) {
            throw Throwables.inDefinition(
                    "the stop condition of the loop failed after iteration " + (cursor.iteration() + 1), e);
        }
    }

    /**
     * Whether a condition of a loop holds. The graph has to be bound to the end of a round of that loop.
     *
     * @throws Exception what a condition throws
     */
    public boolean shouldStop(Node.Loop loop) throws Exception {
        return BroadcastValue.anyHolds(loop.conditions(), broadcastValues);
    }

    private PlanCursor nextIteration(EndOfIteration round, PlanCursor cursor) {
        SortedMap<Integer, String> made = withoutBody(round.node(), cursor);
        made.put(nodes.number(round.node().input()), result(round.node().result(), cursor));
        return cursor.movedTo(round.first(), cursor.iteration() + 1, made, withIterationOutputs(round.node(), cursor));
    }

    private PlanCursor afterLoop(EndOfIteration round, PlanCursor cursor) {
        SortedMap<Integer, String> made = withoutBody(round.node(), cursor);
        made.put(nodes.number(round.node()), result(round.node().result(), cursor));
        return cursor.movedTo(cursor.entry() + 1, 0, made, withIterationOutputs(round.node(), cursor));
    }

    /** Returns the results that outlast a round. Those of the body are dropped, so that no later step can read a stale one. */
    private SortedMap<Integer, String> withoutBody(Node.Loop loop, PlanCursor cursor) {
        SortedMap<Integer, String> made = new TreeMap<>(cursor.results());
        made.subMap(nodes.number(loop.input()), nodes.number(loop)).clear();
        return made;
    }

    /** What has to be written of a round that has just ended. */
    private SortedMap<Integer, List<String>> withIterationOutputs(Node.Loop loop, PlanCursor cursor) {
        SortedMap<Integer, List<String>> written = new TreeMap<>(cursor.loopOutputs());
        for (int end : lifetimes.sinksOf(loop)) {
            List<String> steps = new ArrayList<>(written.getOrDefault(end, List.of()));
            steps.add(result(sinks.get(end).input(), cursor));
            written.put(end, steps);
        }
        return written;
    }

    private String result(Node node, PlanCursor cursor) {
        return Objects.requireNonNull(producingStep(node, cursor), () -> "no step has produced node " + nodes.number(node));
    }

    /** The id of the step that has made a node; null if none has. */
    @Nullable
    String producingStep(Node node, PlanCursor cursor) {
        return cursor.results().get(StepCompiler.resultKey(nodes, node, cursor.results()));
    }

    /** Lets functions ask for shared values in a step at a position that was {@link #resolve resolved}. */
    public void bind(PlanCursor position, StepResults results) {
        this.results = results;
        bind(new StepBroadcastContext(this, position, physicalPlan.loopAt(position.entry()), results));
    }

    /** Lets functions ask for shared values. */
    public void bind(BroadcastValue.Context origin) {
        broadcastValues.forEach(value -> value.bind(origin));
    }

    /**
     * The plan of the step at a position that was {@link #resolve resolved}.
     *
     * @param step the id of the step
     */
    public PhysicalStep step(PlanCursor cursor, String step) {
        checkFingerprint(cursor.fingerprint());
        StepCompiler.CompiledStep cut = compile(cursor.entry(), cursor.results(), cursor.loopOutputs());
        boolean isLast = cut.sink() instanceof StepSink.Parts || cut.sink() instanceof StepSink.MultipleOutputs;
        return new PhysicalStep(
                this,
                cut.branches(),
                shuffle(cursor),
                cut.mergedSteps(),
                cut.reduceTransforms(),
                cut.sink(),
                isLast ? Optional.empty() : Optional.of(next(cursor, step)),
                label(cursor.entry()));
    }

    /** How many steps follow one at a position; empty if that depends on a loop, or on what turns out to be small. */
    public OptionalInt stepsAfter(PlanCursor cursor) {
        if (cursor.entry() == entries.size()) {
            return OptionalInt.of(0);
        }
        List<Entry> after = entries.subList(cursor.entry() + 1, entries.size());
        return after.stream()
                        .anyMatch(entry -> entry instanceof EndOfIteration || physicalPlan.preparesBroadcastJoin(entry))
                ? OptionalInt.empty()
                : OptionalInt.of(after.size() + (physicalPlan.lastEntryWritesOutput() ? 0 : 1));
    }

    private StepLabel label(int index) {
        Optional<StepLabel.Loop> loop = entries.stream()
                .skip(index)
                .filter(entry -> entry instanceof EndOfIteration round && round.first() <= index)
                .map(entry -> new StepLabel.Loop(
                        nodes.callSite(entry.node()),
                        ((EndOfIteration) entry).node().maxIterations()))
                .findFirst();
        CallSite call = index < entries.size()
                ? nodes.callSite(entries.get(index).node())
                : sinks.get(0).callSite();
        return new StepLabel(call, loop);
    }

    private Optional<Shuffle> shuffle(PlanCursor cursor) {
        return cursor.entry() == entries.size()
                ? Optional.empty()
                : physicalPlan
                        .grouping(entries.get(cursor.entry()).node())
                        .filter(grouping -> !cursor.results().containsKey(StepCompiler.broadcastKey(nodes, grouping)))
                        .map(grouping -> new Shuffle(grouping.spec(), grouping.reduction()));
    }

    private StepCompiler.CompiledStep compile(
            int index, SortedMap<Integer, String> made, Map<Integer, List<String>> written) {
        StepCompiler compiler = new StepCompiler(nodes, physicalPlan, made, () -> results);
        return index < entries.size()
                ? compiler.compute((Compute) entries.get(index), sinks.get(0))
                : compiler.outputStep(sinks, written);
    }

    private NextStep next(PlanCursor cursor, String step) {
        Compute done = (Compute) entries.get(cursor.entry());
        Node left = done.chain().target().isPresent()
                ? done.node()
                : done.chain().end().orElseThrow();
        SortedMap<Integer, String> made = new TreeMap<>(cursor.results());
        made.put(nodes.number(left), step);
        int next = cursor.entry() + 1;
        made.keySet().retainAll(lifetimes.needed(next, made));
        Set<String> keeps = new LinkedHashSet<>(made.values());
        keeps.remove(step);
        cursor.loopOutputs().values().forEach(keeps::addAll);
        PlanCursor after = cursor.movedTo(next, cursor.iteration(), made, cursor.loopOutputs())
                .withCounters(cursor.counters());
        return new NextStep(after, new ArrayList<>(keeps));
    }
}
