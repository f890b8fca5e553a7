package dev.jangada.api.plan;

import dev.jangada.api.Arguments;
import dev.jangada.api.JobDefinition;
import dev.jangada.api.JobDefinitionException;
import dev.jangada.api.plan.Schedule.Compute;
import dev.jangada.api.plan.Schedule.EndOfRound;
import dev.jangada.api.plan.Schedule.Entry;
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
    public static final long MOST_HELD = 32L << 20;

    private final DataNodes nodes;
    private final List<Ending> ends;
    private final List<String> outputNames;
    private final List<JobValue<?>> values;
    private final JobTraits traits;
    private final Schedule schedule;
    private final List<Entry> entries;
    private final ResultLifetimes lifetimes;
    private final int shape;
    private int unsettled;
    /** What functions look at while they run. */
    private StepResults results = StepResults.NONE;

    JobGraph(DataNodes nodes, List<Ending> ends, List<String> outputNames, List<JobValue<?>> values, JobTraits traits) {
        this.nodes = nodes;
        this.ends = List.copyOf(ends);
        this.outputNames = outputNames;
        this.values = List.copyOf(values);
        this.traits = traits;
        this.schedule = Schedule.of(
                nodes,
                ends.stream().map(Ending::data).toList(),
                values.stream().flatMap(value -> value.source().stream()).toList());
        this.entries = schedule.entries();
        this.lifetimes = new ResultLifetimes(nodes, schedule, this.ends, this.values);
        this.shape = Shape.of(nodes, schedule, ends, values);
        checkSteps();
    }

    /**
     * Runs a definition and checks what it describes.
     *
     * @throws JobDefinitionException when it is incomplete, contradictory, given an argument that it does not know, or fails
     */
    public static JobGraph of(JobDefinition definition, Arguments arguments) {
        return Definitions.run(definition, arguments);
    }

    /**
     * Makes an instance of a definition class, with clear errors, and runs it. Meanwhile the thread's context class loader is
     * that of the class: by it {@code ServiceLoader} and many libraries look for what is in the job's jars.
     */
    public static JobGraph of(Class<?> definitionClass, Arguments arguments) {
        return Definitions.run(definitionClass, arguments);
    }

    /** Cuts each step once, so that what is wrong with one is known before the first begins. */
    private void checkSteps() {
        SortedMap<Integer, String> made = new TreeMap<>();
        nodes.all().forEach(node -> made.put(nodes.number(node), ""));
        for (int i = 0; i <= entries.size(); i++) {
            if (i == entries.size() ? !schedule.isWrittenBefore() : entries.get(i) instanceof Compute) {
                cut(i, made, Map.of());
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
    public Call call(Node node) {
        return nodes.call(node);
    }

    /** What functions can ask for, in the order in which it was defined. */
    public List<JobValue<?>> values() {
        return values;
    }

    /** All that is written; more than one have names. */
    public List<Ending> ends() {
        return ends;
    }

    /** The names of outputs that the definition says; functions may give others. */
    public List<String> outputNames() {
        return outputNames;
    }

    /** The types of what is written, if there is one output; absent when it is discarded. */
    public Optional<Written> written() {
        return ends.get(0).written();
    }

    /** How it is written. */
    public OutputFormat output() {
        return ends.get(0).format();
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
        return new JobGraph(nodes, List.of(TableEnding.of(nodes, ends.get(0), values)), outputNames, values, traits);
    }

    /**
     * The types of what is in a data set.
     *
     * @throws JobDefinitionException when there are none
     */
    public Written typesOf(Node node) {
        return nodes.types(node);
    }

    /** Returns how the result of a node is stored at a position. */
    Written resultTypes(Node node, Position at) {
        return schedule.locations().resultTypes(node, at.made());
    }

    /** Whether the job has an output. */
    public boolean writes() {
        return output() != OutputFormat.DISCARD;
    }

    /** Whether the job groups nothing, and keeps nothing for later. */
    public boolean isMapOnly() {
        return entries.isEmpty();
    }

    /** Whether the first step is the last. */
    public boolean isOneStep() {
        return isMapOnly() || (entries.size() == 1 && schedule.isWrittenBefore());
    }

    /** Whether some records come from no input. */
    public boolean generates() {
        return nodes.all().stream()
                .anyMatch(node -> node instanceof Node.Read read && read.source() instanceof SourceKind.Generated);
    }

    /** The names of the inputs that the job reads. */
    public InputNames inputNames() {
        return InputNames.of(nodes.all().stream()
                .filter(Node.Read.class::isInstance)
                .map(Node.Read.class::cast)
                .map(read -> new Branch(read.source(), read.inputs(), List.of(), Optional.empty()))
                .toList());
    }

    /** How many loops have ended with their last round, though no condition held that would have ended them. */
    public int unsettled() {
        return unsettled;
    }

    /** A number that is the same for each graph of a definition, as far as that describes the same job each time; never 0. */
    public int shape() {
        return shape;
    }

    /**
     * Checks that the definition has described the same job before.
     *
     * @param before the {@link #shape} that the graph had then; 0 if that is not known
     * @throws JobDefinitionException when it has not
     */
    public void checkShape(int before) {
        if (before != 0 && before != shape) {
            throw new JobDefinitionException(
                    "the define method described another job when it was called again: it is called"
                            + " for each task, so it must depend on its arguments alone, and not on time, chance or files");
        }
    }

    /** The plan of the first step. */
    public JobPlan first() {
        return plan(Position.START, "");
    }

    /**
     * Finds the next thing to compute: ends rounds, or begins others.
     *
     * @param from where the step before has left off
     * @param counted what was counted there
     * @param results what earlier steps have left, for conditions that ask for it
     */
    public Position resolve(Position from, Map<String, Long> counted, StepResults results) {
        SortedMap<String, Long> counts = new TreeMap<>(from.counts());
        for (JobValue<?> value : values) {
            if (value instanceof JobValue.JobCounter counter && counted.containsKey(counter.name())) {
                counts.merge(counter.name(), counted.get(counter.name()), Math::addExact);
            }
        }
        Position at = from.withCounts(counts);
        while (at.next() < entries.size() && entries.get(at.next()) instanceof EndOfRound round) {
            bind(at, results);
            at = isLast(round.node(), at) ? afterLoop(round, at) : nextRound(round, at);
        }
        return withHeld(isBeforeLoop(at) ? at.withCounts(new TreeMap<>()) : at, results);
    }

    /**
     * Finds the next thing to compute as {@link #resolve} does, as if each loop ended with its first round: for those who only look.
     *
     * @param results tells how much earlier steps leave
     */
    public Position look(Position from, StepResults results) {
        Position at = from;
        while (at.next() < entries.size() && entries.get(at.next()) instanceof EndOfRound round) {
            at = afterLoop(round, at);
        }
        return withHeld(at, results);
    }

    /** Says which data set the tasks of a join hold, if that is what comes next and it is small. */
    private Position withHeld(Position at, StepResults results) {
        if (at.next() == entries.size()) {
            return at;
        }
        Node join = entries.get(at.next()).node();
        String step = schedule.small(join)
                .map(second -> at.made().get(StepCutter.key(nodes, second, at.made())))
                .orElse(null);
        if (step == null || results.bytes(step, MOST_HELD) > MOST_HELD) {
            return at;
        }
        SortedMap<Integer, String> made = new TreeMap<>(at.made());
        made.put(StepCutter.heldBy(nodes, join), step);
        return at.moved(at.next(), at.round(), made, at.written()).withCounts(at.counts());
    }

    /** The step whose result each task holds at a position, if that is a join for which they do. */
    public Optional<String> held(Position at) {
        return at.next() == entries.size()
                ? Optional.empty()
                : Optional.ofNullable(at.made()
                        .get(StepCutter.heldBy(nodes, entries.get(at.next()).node())));
    }

    /** Whether the step at a position only prepares what tasks of a join can hold, for which it has to be small. */
    public boolean isForHolding(Position at) {
        return at.next() < entries.size() && schedule.isForHolding(entries.get(at.next()));
    }

    /** The position behind a step that is not worth while; it has to be {@link #resolve resolved}. */
    public Position without(Position at) {
        return at.moved(at.next() + 1, at.round(), at.made(), at.written()).withCounts(at.counts());
    }

    private boolean isBeforeLoop(Position at) {
        return at.round() == 0
                && entries.stream().anyMatch(entry -> entry instanceof EndOfRound loop && loop.first() == at.next());
    }

    private boolean isLast(Node.Loop loop, Position at) {
        if (isEnough(loop, at)) {
            return true;
        } else if (at.round() + 1 < loop.most()) {
            return false;
        }
        unsettled += loop.conditions().isEmpty() ? 0 : 1;
        return true;
    }

    private boolean isEnough(Node.Loop loop, Position at) {
        try {
            return isEnough(loop);
        } catch (Throwable e) {
            throw Throwables.inDefinition("the condition that ends the loop failed after round " + (at.round() + 1), e);
        }
    }

    /**
     * Whether a condition of a loop holds. The graph has to be bound to the end of a round of that loop.
     *
     * @throws Exception what a condition throws
     */
    public boolean isEnough(Node.Loop loop) throws Exception {
        return JobValue.anyHolds(loop.conditions(), values);
    }

    private Position nextRound(EndOfRound round, Position at) {
        SortedMap<Integer, String> made = withoutBody(round.node(), at);
        made.put(nodes.number(round.node().input()), result(round.node().end(), at));
        return at.moved(round.first(), at.round() + 1, made, withRound(round.node(), at));
    }

    private Position afterLoop(EndOfRound round, Position at) {
        SortedMap<Integer, String> made = withoutBody(round.node(), at);
        made.put(nodes.number(round.node()), result(round.node().end(), at));
        return at.moved(at.next() + 1, 0, made, withRound(round.node(), at));
    }

    /** Returns the results that outlast a round. Those of the body are dropped, so that no later step can read a stale one. */
    private SortedMap<Integer, String> withoutBody(Node.Loop loop, Position at) {
        SortedMap<Integer, String> made = new TreeMap<>(at.made());
        made.subMap(nodes.number(loop.input()), nodes.number(loop)).clear();
        return made;
    }

    /** What has to be written of a round that has just ended. */
    private SortedMap<Integer, List<String>> withRound(Node.Loop loop, Position at) {
        SortedMap<Integer, List<String>> written = new TreeMap<>(at.written());
        for (int end : lifetimes.endsOf(loop)) {
            List<String> steps = new ArrayList<>(written.getOrDefault(end, List.of()));
            steps.add(result(ends.get(end).data(), at));
            written.put(end, steps);
        }
        return written;
    }

    private String result(Node node, Position at) {
        return Objects.requireNonNull(madeBy(node, at), () -> "no step has made node " + nodes.number(node));
    }

    /** The id of the step that has made a node; null if none has. */
    @Nullable
    String madeBy(Node node, Position at) {
        return at.made().get(StepCutter.key(nodes, node, at.made()));
    }

    /** Lets functions ask for shared values in a step at a position that was {@link #resolve resolved}. */
    public void bind(Position position, StepResults results) {
        this.results = results;
        bind(new StepOrigin(this, position, schedule.loopAt(position.next()), results));
    }

    /** Lets functions ask for shared values. */
    public void bind(JobValue.Origin origin) {
        values.forEach(value -> value.bind(origin));
    }

    /**
     * The plan of the step at a position that was {@link #resolve resolved}.
     *
     * @param step the id of the step
     */
    public JobPlan plan(Position at, String step) {
        checkShape(at.shape());
        StepCutter.Cut cut = cut(at.next(), at.made(), at.written());
        boolean isLast = cut.sink() instanceof Sink.Parts || cut.sink() instanceof Sink.SeveralOutputs;
        return new JobPlan(
                this,
                cut.branches(),
                shuffle(at),
                cut.merged(),
                cut.after(),
                cut.sink(),
                isLast ? Optional.empty() : Optional.of(next(at, step)),
                label(at.next()));
    }

    /** How many steps follow one at a position; empty if that depends on a loop, or on what turns out to be small. */
    public OptionalInt stepsAfter(Position at) {
        if (at.next() == entries.size()) {
            return OptionalInt.of(0);
        }
        List<Entry> after = entries.subList(at.next() + 1, entries.size());
        return after.stream().anyMatch(entry -> entry instanceof EndOfRound || schedule.isForHolding(entry))
                ? OptionalInt.empty()
                : OptionalInt.of(after.size() + (schedule.isWrittenBefore() ? 0 : 1));
    }

    private StepLabel label(int index) {
        Optional<StepLabel.Loop> loop = entries.stream()
                .skip(index)
                .filter(entry -> entry instanceof EndOfRound round && round.first() <= index)
                .map(entry -> new StepLabel.Loop(
                        nodes.call(entry.node()), ((EndOfRound) entry).node().most()))
                .findFirst();
        Call call = index < entries.size()
                ? nodes.call(entries.get(index).node())
                : ends.get(0).call();
        return new StepLabel(call, loop);
    }

    private Optional<Shuffle> shuffle(Position at) {
        return at.next() == entries.size()
                ? Optional.empty()
                : schedule.grouping(entries.get(at.next()).node())
                        .filter(grouping -> !at.made().containsKey(StepCutter.heldBy(nodes, grouping)))
                        .map(grouping -> new Shuffle(grouping.stage(), grouping.reduction()));
    }

    private StepCutter.Cut cut(int index, SortedMap<Integer, String> made, Map<Integer, List<String>> written) {
        StepCutter cutter = new StepCutter(nodes, schedule, made, () -> results);
        return index < entries.size()
                ? cutter.compute((Compute) entries.get(index), ends.get(0))
                : cutter.last(ends, written);
    }

    private NextStep next(Position at, String step) {
        Compute done = (Compute) entries.get(at.next());
        Node left = done.way().grouping().isPresent()
                ? done.node()
                : done.way().end().orElseThrow();
        SortedMap<Integer, String> made = new TreeMap<>(at.made());
        made.put(nodes.number(left), step);
        int next = at.next() + 1;
        made.keySet().retainAll(lifetimes.needed(next, made));
        Set<String> keeps = new LinkedHashSet<>(made.values());
        keeps.remove(step);
        at.written().values().forEach(keeps::addAll);
        Position after = at.moved(next, at.round(), made, at.written()).withCounts(at.counts());
        return new NextStep(after, new ArrayList<>(keeps));
    }
}
