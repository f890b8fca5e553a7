package dev.jangada.api.plan;

import dev.jangada.api.MapFunction;
import dev.jangada.api.plan.Schedule.Compute;
import dev.jangada.api.plan.Schedule.Way;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.function.Supplier;

/** Cuts the plan of one step out of the graph of a job. */
final class StepCutter {
    /** Pairs that travel as they are. */
    static final MapFunction<Object, Object, Object> AS_THEY_ARE = (element, out) -> {
        Pair pair = (Pair) element;
        out.emit(pair.key(), pair.value());
    };

    private final DataNodes nodes;
    private final Schedule schedule;
    private final SortedMap<Integer, String> made;
    private final Supplier<StepResults> results;
    private final List<Branch> branches = new ArrayList<>();
    private final List<String> merged = new ArrayList<>();

    /**
     * Holds what a step reads and does, as far as it follows from the graph.
     *
     * @param branches what its maps do
     * @param merged the steps whose pairs its reduces merge beside those of the maps
     * @param after what the results of the reduction pass
     * @param sink where that ends
     */
    record Cut(List<Branch> branches, List<String> merged, List<RecordStep> after, Sink sink) {}

    /**
     * Cuts steps of a job.
     *
     * @param made the ids of the steps that have left something, by the numbers of its nodes
     * @param results finds what that is when functions run
     */
    StepCutter(DataNodes nodes, Schedule schedule, SortedMap<Integer, String> made, Supplier<StepResults> results) {
        this.nodes = nodes;
        this.schedule = schedule;
        this.made = made;
        this.results = results;
    }

    /** Under which number it is known which step has left what each task of a join holds. */
    static int heldBy(DataNodes nodes, Node join) {
        return -1 - nodes.number(join);
    }

    /**
     * The last step, if it only writes what is there.
     *
     * @param rounds what the rounds of loops have left for each output
     */
    Cut last(List<Ending> ends, Map<Integer, List<String>> rounds) {
        List<Written> written = new ArrayList<>();
        for (int i = 0; i < ends.size(); i++) {
            Ending end = ends.get(i);
            List<RecordStep> naming = end.naming().stream().toList();
            if (schedule.loopOf(end.data()).isPresent()) {
                for (String step : rounds.getOrDefault(i, List.of())) {
                    SourceKind result = new SourceKind.Result(step, types(end.data()));
                    branches.add(branch(result, List.of(), naming, Optional.empty()));
                }
            } else {
                add(end.data(), naming, Optional.empty());
            }
            if (end.written().isPresent()) {
                written.addAll(Collections.nCopies(
                        branches.size() - written.size(), end.written().get()));
            }
        }
        Ending first = ends.get(0);
        Sink sink = ends.size() == 1 && schedule.loopOf(first.data()).isEmpty()
                ? new Sink.Parts(first.written(), first.format())
                : new Sink.SeveralOutputs(written);
        return new Cut(branches, merged, List.of(), sink);
    }

    /** The step that computes an entry of the schedule. */
    Cut compute(Compute entry, Ending end) {
        Optional<Node.Grouping> grouped = schedule.grouping(entry.node());
        if (grouped.isEmpty()) {
            addWithin(entry.node(), List.of(), Optional.empty());
            return new Cut(branches, merged, List.of(), new Sink.ForMaps(types(entry.node())));
        }
        Node.Grouping grouping = grouped.get();
        Way way = entry.way();
        String held = made.get(heldBy(nodes, grouping));
        if (held != null) {
            return holding(grouping, held, way);
        }
        for (Node.Side side : grouping.sides()) {
            add(side.pairs(), List.of(), Optional.of(side.function()));
        }
        List<RecordStep> after = way.steps();
        Sink sink;
        if (way.grouping().isPresent()) {
            sink = forGrouping(way.grouping().get());
        } else if (way.end().isPresent()) {
            sink = new Sink.ForMaps(types(way.end().get()));
        } else {
            List<RecordStep> all = new ArrayList<>(after);
            end.naming().ifPresent(all::add);
            after = all;
            OutputFormat direct = direct(after, end.format());
            if (direct != end.format() || after.equals(List.of(Pair.VALUES))) {
                after = List.of();
            }
            if (after.isEmpty() && grouping.reduction() instanceof Reduction.ByFunction reduce) {
                reduce.keyType().type();
                reduce.valueType().type();
            }
            sink = new Sink.Parts(end.written(), direct);
        }
        return new Cut(branches, merged, after, sink);
    }

    private static Sink forGrouping(Schedule.ToGrouping next) {
        Node.Grouping grouping = next.grouping();
        return new Sink.ForGrouping(new Shuffle(grouping.stage(), grouping.reduction()), next.function());
    }

    /** A join whose maps hold the second data set: nothing is grouped for it. */
    private Cut holding(Node.Grouping grouping, String held, Way way) {
        Written types = types(schedule.small(grouping).orElseThrow());
        List<RecordStep> steps = new ArrayList<>();
        steps.add(Join.oneByOne(grouping).orElseThrow().step(() -> results.get().hold(held, types)));
        steps.addAll(way.steps());
        add(grouping.sides().get(0).pairs(), steps, Optional.empty());
        return new Cut(branches, merged, List.of(), forGrouping(way.grouping().orElseThrow()));
    }

    /** Keys or values alone are written as they come out of the reduce, without making objects of them. */
    private static OutputFormat direct(List<RecordStep> after, OutputFormat format) {
        if (format != OutputFormat.TEXT) {
            return format;
        } else if (after.equals(List.of(Pair.KEYS))) {
            return OutputFormat.KEYS;
        }
        return after.equals(List.of(Pair.VALUES)) ? OutputFormat.VALUES : format;
    }

    /** Adds the branches that lead to a node, and go on with steps and a function. */
    private void add(Node node, List<RecordStep> steps, Optional<MapFunction<Object, Object, Object>> function) {
        // What was computed for holding and turned out too large for it must not be computed again.
        boolean isComputed = schedule.isForHolding(node) && made.containsKey(nodes.number(node));
        if ((!schedule.isOrigin(node) && !isComputed) || (node instanceof Node.Read && !schedule.isKept(node))) {
            addWithin(node, steps, function);
        } else if (schedule.isSortedFor(node)) {
            merged.add(step(node));
        } else {
            branches.add(branch(result(node), List.of(), steps, function));
        }
    }

    private SourceKind.Result result(Node node) {
        return new SourceKind.Result(step(node), types(node));
    }

    private Written types(Node node) {
        return schedule.locations().resultTypes(node, made);
    }

    private void addWithin(Node node, List<RecordStep> steps, Optional<MapFunction<Object, Object, Object>> function) {
        if (node instanceof Node.Step step) {
            List<RecordStep> longer = new ArrayList<>(List.of(step.step()));
            longer.addAll(steps);
            add(step.before(), longer, function);
        } else if (node instanceof Node.Union union) {
            add(union.first(), steps, function);
            add(union.second(), steps, function);
        } else if (node instanceof Node.Grouping join && schedule.grouping(join).isEmpty()) {
            List<RecordStep> longer = new ArrayList<>(List.of(Join.ofGroups(join)));
            longer.addAll(steps);
            List<String> inputs = CoPartitioned.stored(join)
                    .map(both -> List.of(both.passing().input(), both.held().input()))
                    .orElse(List.of());
            branches.add(branch(together(join), inputs, longer, function));
        } else if (node instanceof Node.Read read) {
            branches.add(branch(read.source(), read.inputs(), steps, function));
        } else {
            throw new IllegalStateException("made in a step of its own: " + node.getClass());
        }
    }

    /** Both data sets of a join that moves nothing. */
    private SourceKind together(Node.Grouping join) {
        return CoPartitioned.stored(join)
                .<SourceKind>map(stored -> stored)
                .orElseGet(() -> new SourceKind.Joined(
                        result(join.madeOf().get(0)), result(join.madeOf().get(1))));
    }

    /** Which step has left what a node made. */
    private String step(Node node) {
        return Optional.ofNullable(made.get(key(nodes, node, made)))
                .orElseThrow(() -> new IllegalStateException("no step has made node " + nodes.number(node)));
    }

    /** By which number the result of a node is known: a loop begins with what it was given. */
    static int key(DataNodes nodes, Node node, Map<Integer, String> made) {
        boolean isFirstRound = node instanceof Node.RoundInput && !made.containsKey(nodes.number(node));
        return isFirstRound ? key(nodes, ((Node.RoundInput) node).start(), made) : nodes.number(node);
    }

    /** A classic map function before the shuffle emits right into it. */
    private static Branch branch(
            SourceKind source,
            List<String> inputs,
            List<RecordStep> steps,
            Optional<MapFunction<Object, Object, Object>> function) {
        int last = steps.size() - 1;
        if (function.isPresent()
                && function.get() == AS_THEY_ARE
                && last >= 0
                && steps.get(last) instanceof RecordStep.ToPairs pairs) {
            return new Branch(source, inputs, steps.subList(0, last), Optional.of(pairs.function()));
        }
        return new Branch(source, inputs, steps, function);
    }
}
