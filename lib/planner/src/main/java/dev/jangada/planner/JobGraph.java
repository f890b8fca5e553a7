package dev.jangada.planner;

import dev.jangada.api.Arguments;
import dev.jangada.api.JobDefinition;
import dev.jangada.api.Resources;
import dev.jangada.api.error.JobDefinitionException;
import dev.jangada.api.function.Operator;
import dev.jangada.api.staged.StagedOperator;
import dev.jangada.common.TableWrite;
import dev.jangada.common.type.ElementTypes;
import dev.jangada.planner.check.StateCheck;
import dev.jangada.planner.graph.BroadcastValue;
import dev.jangada.planner.graph.Destination;
import dev.jangada.planner.graph.InputNames;
import dev.jangada.planner.graph.JobTraits;
import dev.jangada.planner.graph.Node;
import dev.jangada.planner.graph.NodeTable;
import dev.jangada.planner.graph.OutputOptions;
import dev.jangada.planner.graph.OutputSpec;
import dev.jangada.planner.graph.SinkNode;
import dev.jangada.planner.graph.SourceKind;
import dev.jangada.planner.graph.StepResults;
import dev.jangada.planner.join.Join;
import dev.jangada.planner.physical.GraphFingerprint;
import dev.jangada.planner.physical.JoinChoice;
import dev.jangada.planner.physical.JoinLimits;
import dev.jangada.planner.physical.JoinPlanner;
import dev.jangada.planner.physical.JoinPlanner.InputSizes;
import dev.jangada.planner.physical.JoinState;
import dev.jangada.planner.physical.LimitPlanner;
import dev.jangada.planner.physical.NextStep;
import dev.jangada.planner.physical.PhysicalPlan;
import dev.jangada.planner.physical.PhysicalPlan.Compute;
import dev.jangada.planner.physical.PhysicalPlan.EndOfIteration;
import dev.jangada.planner.physical.PhysicalPlan.Entry;
import dev.jangada.planner.physical.PhysicalPlan.ReadWindow;
import dev.jangada.planner.physical.PhysicalPlan.ShuffleSide;
import dev.jangada.planner.physical.PlanCursor;
import dev.jangada.planner.physical.ResultLifetimes;
import dev.jangada.planner.physical.StagedStep;
import dev.jangada.planner.physical.StepCompiler;
import dev.jangada.planner.physical.StepLabel;
import dev.jangada.planner.physical.StepName;
import dev.jangada.planner.physical.StepOperators;
import dev.jangada.planner.physical.StepSink;
import dev.jangada.planner.physical.TableSink;
import dev.jangada.planner.shuffle.Partitioning;
import dev.jangada.planner.shuffle.Shuffle;
import dev.jangada.planner.transform.Requirement;
import dev.jangada.planner.transform.Throwables;
import dev.jangada.planner.transform.Transform;
import dev.jangada.usercode.CallSite;
import dev.jangada.usercode.check.CodeChecks;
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
import java.util.function.BiFunction;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The validated graph of a job, together with its physical plan. Steps are compiled from it one at a time.
 *
 * <p>A graph is never serialized. Each process builds its own by calling {@code define}, so a definition must produce
 * the same graph every time. Not thread-safe: the graph holds user functions and is owned by one attempt at a time. A
 * {@link GraphPool} may pass it on to another.
 */
public final class JobGraph {
    /** The label of the engine's counter. */
    private static final String MAP_OUTPUT_RECORDS = "map.output.records";

    private final NodeTable nodes;
    private final List<SinkNode> sinks;

    private final List<BroadcastValue<?>> broadcastValues;
    private final JobTraits traits;
    private final PhysicalPlan physicalPlan;
    private final List<Entry> entries;
    private final ResultLifetimes lifetimes;
    private final int fingerprint;
    private int unconvergedLoops;
    private boolean hasGuessedFilters;
    private JoinLimits joinLimits = JoinLimits.DEFAULT;
    /** The results of earlier steps, as set by {@link #bind}. Broadcast joins read their build side from here. */
    private StepResults results = StepResults.NONE;

    JobGraph(NodeTable nodes, List<SinkNode> sinks, List<BroadcastValue<?>> broadcastValues, JobTraits traits) {
        this.nodes = nodes;
        this.sinks = List.copyOf(sinks);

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
     * Calls a job definition and validates the graph that it builds.
     *
     * @throws JobDefinitionException if the definition is incomplete or invalid, is given an unknown argument, or
     *     throws
     */
    public static JobGraph of(JobDefinition definition, Arguments arguments) {
        return DefinitionRunner.run(definition, arguments, OutputOptions.NONE);
    }

    /** Checks the bytecode of a job that is a lambda. Only a call reveals which of the lambdas in a class it is. */
    public void checkLambda() {
        nodes.definition().ifPresent(body -> CodeChecks.checkLambda(body.type(), body.method()));
    }

    /**
     * Instantiates a definition class and builds its graph, with the submitter's changes to its output. During the
     * call, the thread's context class loader is the loader of that class, so that {@code ServiceLoader} and other
     * libraries find the contents of the job's jars.
     *
     * @throws JobDefinitionException if the class cannot be instantiated or the definition is invalid
     */
    public static JobGraph of(Class<?> definitionClass, Arguments arguments, OutputOptions output) {
        return DefinitionRunner.run(definitionClass, arguments, output);
    }

    /** Compiles every step once, so that an error in a late step is reported before the job starts. */
    private void checkSteps() {
        SortedMap<Integer, String> producers = new TreeMap<>();
        nodes.all().forEach(node -> producers.put(nodes.number(node), ""));
        for (int i = 0; i <= entries.size(); i++) {
            if (i == entries.size() ? !physicalPlan.lastEntryWritesOutput() : entries.get(i) instanceof Compute) {
                PlanCursor cursor = PlanCursor.START.movedTo(i, 0, producers, new TreeMap<>());
                compile(compiler(cursor), cursor);
            }
        }
    }

    /** Changes the thresholds between the strategies of joins, for tests. */
    public JobGraph with(JoinLimits limits) {
        joinLimits = limits;
        return this;
    }

    /** Returns all nodes in definition order. */
    public List<Node> nodes() {
        return Collections.unmodifiableList(nodes.all());
    }

    /** Returns the index of a node in {@link #nodes()}. */
    public int number(Node node) {
        return nodes.number(node);
    }

    /** Returns the API call that created a node. */
    public CallSite callSite(Node node) {
        return nodes.callSite(node);
    }

    /** Returns the API call that created each operator. The sinks follow the nodes. */
    public List<CallSite> callSites() {
        return Stream.concat(
                        nodes.all().stream().map(nodes::callSite),
                        sinks.stream().map(SinkNode::callSite))
                .toList();
    }

    NodeTable nodeTable() {
        return nodes;
    }

    PhysicalPlan physicalPlan() {
        return physicalPlan;
    }

    ResultLifetimes lifetimes() {
        return lifetimes;
    }

    /** Returns the calls of {@code cache} that have no effect. */
    public List<CallSite> ignoredCaches() {
        return physicalPlan.cached().ignored();
    }

    /** Returns the stored records of a broadcast variable at a cursor, or empty if it has none there. */
    public Optional<SourceKind.StepResult> storedValue(BroadcastValue<?> value, PlanCursor cursor) {
        return value.source()
                .flatMap(node -> Optional.ofNullable(producingStep(node, cursor))
                        .map(step -> new SourceKind.StepResult(step, resultTypes(node, cursor))));
    }

    /** Returns the broadcast variables and counters in definition order. */
    public List<BroadcastValue<?>> broadcastValues() {
        return broadcastValues;
    }

    /** Returns the sinks. If there are several, each writes to named outputs. */
    public List<SinkNode> sinks() {
        return sinks;
    }

    /** Returns the nodes of the job's calls of {@code require}. Nothing reads them. */
    public List<Node> checks() {
        return nodes.all().stream()
                .filter(node -> node instanceof Node.Transformed step
                        && step.transform() instanceof Transform.Filter filter
                        && filter.condition() instanceof Requirement)
                .toList();
    }

    /** Returns the tables of which the job replaces some partitions. It has none if it writes a whole output. */
    public List<TableWrite> replacedTables() {
        return sinks.stream().flatMap(sink -> sink.replaced().stream()).toList();
    }

    /** Returns the constant output names of the definition. Functions can add other names at run time. */
    public List<String> outputNames() {
        return sinks.stream().flatMap(sink -> sink.name().stream()).toList();
    }

    /** Returns the element types of the first sink, or empty if the output is discarded. */
    public Optional<ElementTypes> outputTypes() {
        return sinks.get(0).types();
    }

    /** Returns how the first sink is written. */
    public OutputSpec output() {
        return sinks.get(0).output();
    }

    /** Returns whether the job's functions produce the same output when they run again. */
    public boolean deterministic() {
        return traits.deterministic();
    }

    /** Adds a {@link StateCheck} to the new operator of a transform. */
    public Operator<Object, Object> checked(Operator<Object, Object> operator, Transform transform) {
        return StateCheck.around(operator, transform, nodes);
    }

    /** Returns the options that the definition sets for the whole job. */
    public JobTraits traits() {
        return traits;
    }

    /**
     * Returns the same job with a named data set as its output. This graph must not be used afterwards.
     *
     * @throws JobDefinitionException if the job's output cannot be stored as a data set
     */
    public JobGraph intoDataSet() {
        return new JobGraph(
                nodes, List.of(TableSink.of(nodes, sinks.get(0), broadcastValues)), broadcastValues, traits);
    }

    /**
     * Returns the element types of a node.
     *
     * @throws JobDefinitionException if the elements have no supported type
     */
    public ElementTypes typesOf(Node node) {
        return nodes.types(node);
    }

    /** Returns the encoding of a node's materialized result, which can differ between iterations. */
    ElementTypes resultTypes(Node node, PlanCursor cursor) {
        return physicalPlan.locations().resultTypes(node, cursor.results());
    }

    /** Returns the signature of the sort key that a node computes, or an empty string. */
    public String sortKey(Node node) {
        return nodes.sortKey(node);
    }

    /** Returns whether the job writes an output. */
    public boolean writes() {
        return output().destination() != Destination.NONE;
    }

    /** Returns whether the job consists of a single step without a shuffle. */
    public boolean isMapOnly() {
        return entries.isEmpty();
    }

    /** Returns whether the job has exactly one step. */
    public boolean isOneStep() {
        return isMapOnly()
                || (entries.size() == 1
                        && physicalPlan.lastEntryWritesOutput()
                        && stagedOperators().isEmpty());
    }

    /** Returns whether the job has a loop. */
    public boolean iterates() {
        return nodes.all().stream().anyMatch(Node.Loop.class::isInstance);
    }

    /**
     * Returns whether the definition sets a number of tasks, with {@code generate}, {@code repartition} or a staged
     * operator.
     */
    public boolean setsTasks() {
        return nodes.all().stream()
                .anyMatch(node -> (node instanceof Node.Read read && read.source() instanceof SourceKind.Generated)
                        || node instanceof Node.Staged
                        || (node instanceof Node.Grouping grouping
                                && grouping.spec().partitioning() instanceof Partitioning.RoundRobin));
    }

    /** Returns the names of the inputs that the job reads. */
    public InputNames inputNames() {
        return InputNames.of(nodes.all());
    }

    /**
     * Returns how many loops {@link #resolve} has ended at their iteration limit although they have a stop condition.
     */
    public int unconvergedLoops() {
        return unconvergedLoops;
    }

    /** Returns whether {@link #resolve} has chosen the first side of a join by a guess about its filters. */
    boolean hasGuessedFilters() {
        return hasGuessedFilters;
    }

    /** Returns the {@linkplain GraphFingerprint fingerprint} of this graph. It is never 0. */
    public int fingerprint() {
        return fingerprint;
    }

    /**
     * Checks that an earlier call of the definition built the same graph.
     *
     * @param before the {@link #fingerprint} of the earlier graph, or 0 if it is unknown
     * @throws JobDefinitionException if the fingerprints differ
     */
    public void checkFingerprint(int before) {
        if (before != 0 && before != fingerprint) {
            throw new JobDefinitionException(
                    "the define method built a different job when it was called again: it runs for each"
                            + " task, so it must depend only on its arguments, not on time, random numbers or files");
        }
    }

    /** Compiles the first step, as it is for an empty input. */
    public PhysicalStep firstStep() {
        return step(resolveForPreview(PlanCursor.START, StepResults.NONE, branch -> 0), "");
    }

    /**
     * Advances a cursor to the next entry that runs as a step. At the end of an iteration, this method tests the stop
     * conditions and either repeats the loop or leaves it. It also chooses the strategies of joins.
     *
     * @param from the cursor after the previous step
     * @param counted the user counters of the previous step
     * @param results the results of earlier steps
     * @param inputs measures the sources that a side of a join is computed from
     */
    public PlanCursor resolve(PlanCursor from, Map<String, Long> counted, StepResults results, InputSizes inputs) {
        SortedMap<String, Long> counts = new TreeMap<>(from.counters());
        for (BroadcastValue<?> value : broadcastValues) {
            if (value instanceof BroadcastValue.JobCounter counter && counted.containsKey(counter.name())) {
                counts.merge(counter.name(), counted.get(counter.name()), Math::addExact);
            }
        }
        if (from.entry() > 0 && entries.get(from.entry() - 1) instanceof ReadWindow) {
            LimitPlanner.addFound(counts, counted.getOrDefault(MAP_OUTPUT_RECORDS, 0L));
        }
        return advance(from.withCounters(counts), results, inputs, (end, cursor) -> {
            bind(cursor, results);
            return isLastIteration(end.node(), cursor) ? afterLoop(end, cursor) : nextIteration(end, cursor);
        });
    }

    /**
     * Advances a cursor like {@link #resolve}, but leaves each loop after one iteration and calls no user code.
     *
     * @param results supplies the estimated sizes of earlier results
     */
    public PlanCursor resolveForPreview(PlanCursor from, StepResults results, InputSizes inputs) {
        return advance(from, results, inputs, this::afterLoop);
    }

    /** Chooses the strategies of joins, and passes the entries that need no step. */
    private PlanCursor advance(
            PlanCursor from,
            StepResults results,
            InputSizes inputs,
            BiFunction<EndOfIteration, PlanCursor, PlanCursor> atEndOfIteration) {
        JoinPlanner joins = new JoinPlanner(nodes, physicalPlan, results, inputs, joinLimits);
        PlanCursor cursor = from;
        while (cursor.entry() < entries.size()) {
            if (entries.get(cursor.entry()) instanceof EndOfIteration end) {
                cursor = atEndOfIteration.apply(end, cursor);
                continue;
            }
            cursor = joins.choose(isBeforeLoop(cursor) ? cursor.withCounters(new TreeMap<>()) : cursor);
            if (entries.get(cursor.entry()) instanceof ReadWindow window) {
                Optional<PlanCursor> reading = LimitPlanner.enter(nodes, physicalPlan, window, cursor, inputs);
                if (reading.isPresent()) {
                    cursor = reading.get();
                    break;
                }
            } else if (!joins.skips(cursor)) {
                break;
            }
            cursor = cursor.movedTo(cursor.entry() + 1, cursor.iteration(), cursor.results(), cursor.loopOutputs())
                    .withCounters(cursor.counters());
        }
        hasGuessedFilters |= joins.hasGuessedFilters();
        return cursor;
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
        limitFailure(loop).ifPresent(message -> {
            throw new JobDefinitionException(message);
        });
        unconvergedLoops += loop.conditions().isEmpty() ? 0 : 1;
        return true;
    }

    /** Returns why the job fails if a loop reaches its limit, or empty if that is a normal end. */
    public Optional<String> limitFailure(Node.Loop loop) {
        return loop.mustConverge()
                ? Optional.of("the loop of " + callSite(loop) + " has not converged after " + loop.maxIterations()
                        + " iterations: raise its limit, or accept such a result with allowUnconverged"
                        + " (allow_unconverged in Python)")
                : Optional.empty();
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
     * Returns whether any stop condition of a loop holds. The graph must be bound to the end of an iteration of that
     * loop.
     *
     * @throws Exception if a condition throws
     */
    public boolean shouldStop(Node.Loop loop) throws Exception {
        return BroadcastValue.anyHolds(loop.conditions(), broadcastValues);
    }

    private PlanCursor nextIteration(EndOfIteration end, PlanCursor cursor) {
        SortedMap<Integer, String> producers = withoutBody(end.node(), cursor);
        producers.put(nodes.number(end.node().input()), result(end.node().result(), cursor));
        return cursor.movedTo(end.first(), cursor.iteration() + 1, producers, withIterationOutputs(end.node(), cursor));
    }

    private PlanCursor afterLoop(EndOfIteration end, PlanCursor cursor) {
        SortedMap<Integer, String> producers = withoutBody(end.node(), cursor);
        producers.put(nodes.number(end.node()), result(end.node().result(), cursor));
        return cursor.movedTo(cursor.entry() + 1, 0, producers, withIterationOutputs(end.node(), cursor));
    }

    /**
     * Returns the cursor's results without the results of the loop body, so that no later step can read a stale one.
     */
    private SortedMap<Integer, String> withoutBody(Node.Loop loop, PlanCursor cursor) {
        SortedMap<Integer, String> producers = new TreeMap<>(cursor.results());
        producers.subMap(nodes.number(loop.input()), nodes.number(loop)).clear();
        return producers;
    }

    /** Returns the cursor's loop outputs, extended by the results that the finished iteration writes. */
    private SortedMap<Integer, List<String>> withIterationOutputs(Node.Loop loop, PlanCursor cursor) {
        SortedMap<Integer, List<String>> loopOutputs = new TreeMap<>(cursor.loopOutputs());
        for (int end : lifetimes.sinksOf(loop)) {
            List<String> steps = new ArrayList<>(loopOutputs.getOrDefault(end, List.of()));
            steps.add(result(sinks.get(end).input(), cursor));
            loopOutputs.put(end, steps);
        }
        return loopOutputs;
    }

    private String result(Node node, PlanCursor cursor) {
        return Objects.requireNonNull(
                producingStep(node, cursor), () -> "no step has produced node " + nodes.number(node));
    }

    /** Returns the id of the step that produced a node, or null if no step has. */
    @Nullable
    String producingStep(Node node, PlanCursor cursor) {
        return cursor.results().get(StepCompiler.resultKey(nodes, node, cursor.results()));
    }

    /**
     * Binds the broadcast variables to the step at a {@linkplain #resolve resolved} cursor, so that functions can read
     * them.
     */
    public void bind(PlanCursor cursor, StepResults results) {
        this.results = results;
        bind(new StepBroadcastContext(this, cursor, physicalPlan.loopAt(cursor.entry()), results));
    }

    /** Binds the broadcast variables to a context, so that functions can read them. */
    public void bind(BroadcastValue.Context context) {
        broadcastValues.forEach(value -> value.bind(context));
    }

    /**
     * Compiles the step at a {@linkplain #resolve resolved} cursor.
     *
     * @param step the id by which later steps refer to the result of this step
     */
    public PhysicalStep step(PlanCursor cursor, String step) {
        checkFingerprint(cursor.fingerprint());
        StepCompiler compiler = compiler(cursor);
        StepCompiler.CompiledStep compiled = compile(compiler, cursor);
        boolean isLast =
                compiled.sink() instanceof StepSink.Parts || compiled.sink() instanceof StepSink.MultipleOutputs;
        return new PhysicalStep(
                this,
                compiled.branches(),
                shuffle(cursor),
                compiled.mergedSteps(),
                compiled.probeSide(),
                compiled.storedSide(),
                compiled.reduceTransforms(),
                compiled.sink(),
                isLast ? Optional.empty() : Optional.of(next(cursor, step, compiler.staged())),
                label(cursor.entry(), compiler),
                compiler.staged(),
                cursor.entry() < entries.size() && entries.get(cursor.entry()) instanceof ReadWindow read
                        ? Optional.of(read.window())
                        : Optional.empty());
    }

    /** Returns the stage at a resolved cursor, if its entry is a staged operator. */
    public Optional<StagedStep> staged(PlanCursor cursor) {
        return StagedStep.at(nodes, physicalPlan, cursor);
    }

    /** Returns the operators that plan their own steps. */
    public List<StagedOperator> stagedOperators() {
        return nodes.all().stream()
                .flatMap(node -> node instanceof Node.Staged staged ? Stream.of(staged.operator()) : Stream.empty())
                .toList();
    }

    /** Returns the operators that the step at a {@linkplain #resolve resolved} cursor runs. */
    public StepOperators operators(PlanCursor cursor) {
        StepCompiler compiler = compiler(cursor);
        compile(compiler, cursor);
        return compiler.operators();
    }

    /** Returns the different resources that operators have declared. */
    public List<Resources> declaredResources() {
        return nodes.resources().values().stream().distinct().toList();
    }

    /** Returns the needs of the map tasks and of the reduce tasks of the step at a resolved cursor. */
    public List<Resources> needs(PlanCursor cursor) {
        StepOperators operators = operators(cursor);
        Resources ofMaps = staged(cursor)
                .map(step -> new Resources(new TreeMap<>(step.stage().needs()), 0))
                .orElseGet(() -> needs(operators.branches()));
        return List.of(ofMaps, needs(List.of(operators.reduce())));
    }

    /** Returns what a task needs that runs any one of the chains. The operators of a chain share only their GPUs. */
    private Resources needs(List<List<Integer>> chains) {
        SortedMap<String, Long> amounts = new TreeMap<>();
        int limit = 0;
        for (List<Integer> chain : chains) {
            Map<String, Long> sums = new TreeMap<>();
            for (int operator : chain) {
                Resources own = nodes.resources().getOrDefault(operator, Resources.NONE);
                own.amounts().forEach((name, n) -> sums.merge(name, n, name.equals("gpu") ? Math::max : Long::sum));
                limit = own.maxTasks() > 0 && (limit == 0 || own.maxTasks() < limit) ? own.maxTasks() : limit;
            }
            sums.forEach((name, sum) -> amounts.merge(name, sum, Math::max));
        }
        return new Resources(amounts, limit);
    }

    /** Returns the number of steps after the cursor's step, or empty if a loop or a join makes it unknown. */
    public OptionalInt stepsAfter(PlanCursor cursor) {
        if (cursor.entry() == entries.size()) {
            return OptionalInt.of(0);
        }
        List<Entry> after = entries.subList(cursor.entry() + 1, entries.size());
        return after.stream().anyMatch(this::mayBeSkippedOrRepeated)
                ? OptionalInt.empty()
                : OptionalInt.of(after.size()
                        + staged(cursor)
                                .map(step -> step.stage().outline().stagesLeft())
                                .orElse(0)
                        + (physicalPlan.lastEntryWritesOutput() ? 0 : 1));
    }

    private boolean mayBeSkippedOrRepeated(Entry entry) {
        return !(entry instanceof Compute compute)
                || compute.node() instanceof Node.Staged
                || (compute.node() instanceof Node.Grouping grouping
                        && compute.chain().target().isPresent()
                        && Join.valueJoin(grouping).isPresent());
    }

    private StepLabel label(int index, StepCompiler compiler) {
        Optional<StepLabel.Loop> loop = entries.stream()
                .skip(index)
                .filter(entry -> entry instanceof EndOfIteration end && end.first() <= index)
                .map(entry -> ((EndOfIteration) entry).node())
                .map(node -> new StepLabel.Loop(
                        nodes.callSite(node),
                        node.maxIterations(),
                        nodes.number(node),
                        !node.conditions().isEmpty()))
                .findFirst();
        StepName name = name(index, compiler.operators());
        return new StepLabel(
                compiler.staged()
                        .map(step -> name.ofStage(step.stage().outline().name()))
                        .orElse(name),
                compiler.joins(),
                loop);
    }

    private StepName name(int index, StepOperators operators) {
        if (index == entries.size()) {
            SinkNode sink = sinks.get(0);
            List<Node> written = sinks.size() == 1 ? List.of(sink.input()) : List.of();
            return new StepName(nodes, operators, sink.callSite(), written, false);
        }
        Node node = entries.get(index).node();
        if (entries.get(index) instanceof ReadWindow) {
            return new StepName(nodes, operators, callSite(node), StepName.inputsOf(node), true);
        }
        return entries.get(index) instanceof ShuffleSide sort
                ? new StepName(
                        nodes,
                        operators,
                        callSite(node),
                        List.of(sort.side().of(sort.node()).pairs()),
                        true)
                : new StepName(nodes, operators, callSite(node), StepName.inputsOf(node), false);
    }

    private Optional<Shuffle> shuffle(PlanCursor cursor) {
        if (cursor.entry() == entries.size() || !(entries.get(cursor.entry()) instanceof Compute compute)) {
            return Optional.empty();
        }
        JoinState joins = new JoinState(nodes, physicalPlan, cursor);
        return physicalPlan
                .grouping(compute.node())
                .filter(grouping -> joins.broadcastSide(grouping).isEmpty())
                .map(joins::shuffle);
    }

    private StepCompiler compiler(PlanCursor cursor) {
        return new StepCompiler(nodes, physicalPlan, cursor, () -> results);
    }

    private StepCompiler.CompiledStep compile(StepCompiler compiler, PlanCursor cursor) {
        if (cursor.entry() == entries.size()) {
            return compiler.outputStep(sinks, cursor.loopOutputs());
        }
        Entry entry = entries.get(cursor.entry());
        if (entry instanceof ReadWindow window) {
            return compiler.window(window);
        }
        return entry instanceof ShuffleSide sort
                ? compiler.shuffle(sort)
                : compiler.compute((Compute) entry, sinks.get(0));
    }

    /** Returns the key under which a cursor stores the result of an entry. */
    int resultKey(Entry entry) {
        if (entry instanceof ShuffleSide sort) {
            return JoinState.sideKey(nodes, sort.node(), sort.side());
        } else if (entry instanceof ReadWindow read) {
            return LimitPlanner.resultKey(nodes, read.node(), read.window().number());
        }
        return nodes.number(((Compute) entry).chain().end().orElseThrow());
    }

    private NextStep next(PlanCursor cursor, String step, Optional<StagedStep> staged) {
        SortedMap<Integer, String> producers = new TreeMap<>(cursor.results());
        SortedMap<Integer, JoinChoice> joins = cursor.joins();
        int next = cursor.entry();
        if (staged.isPresent() && !staged.get().stage().isLast()) {
            staged.get().finish(cursor.stages().stage(), step, producers);
        } else {
            producers.put(resultKey(entries.get(next++)), step);
            joins = lifetimes.pendingJoins(next, producers, joins);
            producers.keySet().retainAll(lifetimes.needed(next, producers));
        }
        Set<String> retained = new LinkedHashSet<>(producers.values());
        retained.remove(step);
        cursor.loopOutputs().values().forEach(retained::addAll);
        PlanCursor after = cursor.movedTo(next, cursor.iteration(), producers, cursor.loopOutputs())
                .withCounters(cursor.counters())
                .withJoins(joins)
                .withStages(
                        staged.map(each -> cursor.stages().after(each.stage())).orElse(cursor.stages()));
        return new NextStep(after, new ArrayList<>(retained));
    }
}
