package dev.jangada.testing;

import dev.jangada.api.function.Collector;
import dev.jangada.api.function.Emitter;
import dev.jangada.api.internal.ElementTypes;
import dev.jangada.api.internal.SchemaCodec;
import dev.jangada.api.text.Utf8;
import dev.jangada.planner.graph.Node;
import dev.jangada.planner.graph.SinkNode;
import dev.jangada.planner.graph.SourceKind;
import dev.jangada.planner.shuffle.Aggregator;
import dev.jangada.planner.shuffle.Reduction;
import dev.jangada.planner.shuffle.ShuffleSpec;
import dev.jangada.planner.transform.Transform;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BiFunction;
import org.jspecify.annotations.Nullable;

/**
 * Gives the graph of a program its meaning, once: a method for each kind of node puts its elements into a stage, one after the other.
 * So a record passes all functions up to the next grouping before its view ends, as in a task. What several others are made of is
 * computed once and kept, encoded.
 */
final class Interpreter {
    private final ProgramGraph program;
    private final InputReader inputs;
    private final Variation variation;
    private final SortedMap<String, Long> counters = new TreeMap<>();
    private final List<OutputRecord> written = new ArrayList<>();
    private final MaterializedResults materialized;
    private LocalTask attempt;

    private Interpreter(ProgramGraph program, InputReader inputs, Variation variation) {
        this.program = program;
        this.inputs = inputs;
        this.variation = variation;
        this.materialized = new MaterializedResults(program.graph(), counters);
        this.attempt = new LocalTask(program, counters, materialized);
    }

    /**
     * Holds what a run has given.
     *
     * @param records the records of the output
     * @param counters what was counted
     */
    record Outcome(List<OutputRecord> records, SortedMap<String, Long> counters) {}

    /** Runs a program. */
    static Outcome run(ProgramGraph program, InputReader inputs, Variation variation) {
        Interpreter interpreter = new Interpreter(program, inputs, variation);
        interpreter.computeBroadcasts(ProgramGraph.NO_LOOP);
        interpreter.write(ProgramGraph.NO_LOOP);
        interpreter.attempt.end();
        return new Outcome(interpreter.written, interpreter.counters);
    }

    /** Writes what is made in the body of a loop, or in none. */
    private void write(int loop) {
        for (int end : program.sinksIn(loop)) {
            SinkNode ending = program.graph().sinks().get(end);
            OutputLines output = new OutputLines(ending, written);
            each(ending.input(), element -> {
                Optional<Transform> naming = attempt.naming(end);
                if (naming.isPresent()) {
                    int caller = materialized.setCaller(Integer.MAX_VALUE);
                    apply(naming.get(), element, output::write);
                    materialized.setCaller(caller);
                } else {
                    output.write(element);
                }
            });
        }
    }

    /** Computes what functions ask for before it is needed, as a cluster does. */
    private void computeBroadcasts(int loop) {
        program.broadcastSources(loop).forEach(this::all);
    }

    /** Puts the elements of a data set into a stage. */
    private void each(Node node, Stage out) {
        boolean isLoop = node instanceof Node.IterationInput || node instanceof Node.Loop;
        if (isLoop || (program.isMaterialized(node) && !(node instanceof Node.Read))) {
            decoded(all(node), program.graph().typesOf(node), Interpreter::failedAt, out);
        } else {
            compute(node, out);
        }
    }

    private void compute(Node node, Stage out) {
        if (node instanceof Node.Read read && read.source() instanceof SourceKind.Stored stored) {
            load(stored, out);
        } else if (node instanceof Node.Read read) {
            read(read, out);
        } else if (node instanceof Node.Transformed step) {
            int number = program.graph().number(step);
            each(step.input(), element -> {
                int caller = materialized.setCaller(number);
                try {
                    apply(attempt.own(step).transform(), element, out);
                } finally {
                    materialized.setCaller(caller);
                }
            });
        } else if (node instanceof Node.Union union) {
            each(variation.order() ? union.second() : union.first(), out);
            each(variation.order() ? union.first() : union.second(), out);
        } else if (node instanceof Node.Grouping grouping) {
            int caller = materialized.setCaller(program.graph().number(grouping));
            group(grouping, out);
            materialized.setCaller(caller);
        } else {
            throw new IllegalStateException("LocalRun doesn't know yet what this means: "
                    + node.getClass().getSimpleName());
        }
    }

    /** Goes on to another task, whose functions know nothing of those before. */
    private void begin() {
        attempt.end();
        attempt = new LocalTask(program, counters, materialized);
    }

    private void read(Node.Read read, Stage out) {
        List<InputRecord> records = inputs.records(read);
        for (int i = 0; i < records.size(); i++) {
            if (variation.beginsTask(i, records.size())) {
                begin();
            }
            InputRecord record = records.get(i);
            attempt.moveTo(record.place());
            try (InputRecord.View view = record.open(variation.poisonByte())) {
                attempt.call(out, view.value(), () -> "the map function failed at " + record.place());
            }
        }
    }

    /** Reads a named data set. The key of an object is the name of its file. */
    private void load(SourceKind.Stored stored, Stage out) {
        SchemaCodec keys = SchemaCodec.of(stored.types().keyType().orElseThrow());
        List<MaterializedResults.Element> objects = new ArrayList<>();
        for (LocalShuffle.EncodedPair object : inputs.objects().of(stored)) {
            objects.add(new MaterializedResults.Element(
                    object, new InputLocation(keys.render(object.key()).toString(), 0, 0)));
        }
        if (variation.order()) {
            Collections.reverse(objects);
        }
        String dataSet = " of the data set '" + stored.name() + "'";
        decoded(objects, stored.types(), (object, number) -> "a function failed at record " + number + dataSet, out);
    }

    private static String failedAt(MaterializedResults.Element element, int number) {
        return element.place() == null
                ? "a function failed at record " + number + " of a data set that is used twice"
                : "the map function failed at " + element.place();
    }

    /** All elements of a data set, computed if that has not happened yet. */
    private List<MaterializedResults.Element> all(Node node) {
        List<MaterializedResults.Element> known = materialized.get(node);
        if (known != null) {
            return known;
        }
        List<MaterializedResults.Element> all;
        if (node instanceof Node.Loop loop) {
            all = runLoop(loop);
        } else {
            List<MaterializedResults.Element> elements = new ArrayList<>();
            ElementTypes types = program.graph().typesOf(node);
            compute(
                    node,
                    element -> elements.add(new MaterializedResults.Element(
                            MaterializedResults.encode(types, element), attempt.location())));
            all = elements;
        }
        materialized.put(node, all);
        return all;
    }

    private List<MaterializedResults.Element> runLoop(Node.Loop loop) {
        // What was defined before the loop is computed before it, so that it is not counted in the first round.
        program.usedBy(loop).forEach(this::all);
        List<MaterializedResults.Element> now = all(loop.input().start());
        int caller = materialized.setCaller(Integer.MAX_VALUE);
        LocalTask allRounds = new LocalTask(program, counters, materialized);
        boolean goesOn = true;
        for (int done = 0; goesOn; done++) {
            begin();
            materialized.begin(done, loop, program);
            materialized.put(loop.input(), now);
            computeBroadcasts(program.graph().number(loop));
            now = all(loop.result());
            write(program.graph().number(loop));
            begin();
            goesOn = !shouldStop(loop, done + 1, allRounds) && done + 1 < loop.maxIterations();
        }
        materialized.end(loop, program);
        materialized.setCaller(caller);
        return now;
    }

    /** Tests new conditions, as a cluster does. Conditions that have seen all earlier rounds must give the same answer. */
    private boolean shouldStop(Node.Loop loop, int round, LocalTask allRounds) {
        boolean isEnough = attempt.shouldStop(loop, round);
        if (program.graph().deterministic() && allRounds.shouldStop(loop, round) != isEnough) {
            throw new LocalRunException("the condition that ends "
                    + program.graph().callSite(loop)
                    + " keeps state: after round " + round + " its answer depends on whether it was asked before. A job"
                    + " creates the condition again for each round, so it remembers nothing: compare the old and the new"
                    + " values in the body, and give until(...) a counter or a fold of the differences");
        }
        return isEnough;
    }

    /** Puts kept elements into a stage; {@code failed} begins the message for a failure at an element with a number. */
    private void decoded(
            List<MaterializedResults.Element> all,
            ElementTypes types,
            BiFunction<MaterializedResults.Element, Integer, String> failed,
            Stage out) {
        for (int i = 0; i < all.size(); i++) {
            if (variation.beginsTask(i, all.size())) {
                begin();
            }
            int number = i + 1;
            attempt.moveTo(all.get(i).place());
            attempt.call(
                    encoded -> out.accept(MaterializedResults.decode(types, (LocalShuffle.EncodedPair) encoded)),
                    all.get(i).encoded(),
                    () -> failed.apply(all.get(number - 1), number));
        }
    }

    private void apply(Transform step, Object element, Stage out) throws Exception {
        if (step instanceof Transform.Filter filter) {
            if (filter.condition().test(element)) {
                out.accept(element);
            }
        } else if (step instanceof Transform.Map map) {
            out.accept(present(map.function().map(element)));
        } else if (step instanceof Transform.FlatMap flatMap) {
            flatMap.function().map(element, attempt.output(out));
        } else {
            Transform.ToPairs toPairs = (Transform.ToPairs) step;
            toPairs.function().map(element, toPairs.emitter(attempt.output(out)));
        }
    }

    private static Object present(@Nullable Object result) {
        if (result == null) {
            throw new IllegalArgumentException(
                    "a function returned null: leave the record out with filter or flatMap instead");
        }
        return result;
    }

    private void group(Node.Grouping grouping, Stage out) {
        boolean counts = grouping.reduction() instanceof Reduction.Aggregate aggregate
                && aggregate.aggregator() == Aggregator.COUNT;
        LocalShuffle shuffle = new LocalShuffle(grouping.spec(), counts);
        for (int i = 0; i < grouping.sides().size(); i++) {
            int side = i;
            each(
                    grouping.sides().get(i).pairs(),
                    pair -> attempt.own(grouping).sides().get(side).function().map(pair, shuffle.emitter(attempt)));
        }
        if (variation.combining() && grouping.spec().combiner().isPresent()) {
            begin();
            shuffle.combine(attempt.own(grouping).spec().combiner().orElseThrow(), attempt);
        }
        begin();
        var partitions =
                shuffle.partitions(variation, attempt.own(grouping).spec().partitioning());
        for (List<List<LocalShuffle.EncodedPair>> partition : partitions) {
            if (variation.tasks()) {
                begin();
            }
            reduce(grouping, shuffle, partition, out);
        }
    }

    /** Calls the reduction for each key of a partition, in key order. */
    private void reduce(
            Node.Grouping grouping, LocalShuffle shuffle, List<List<LocalShuffle.EncodedPair>> partition, Stage out) {
        ShuffleSpec stage = grouping.spec();
        Reduction.ByFunction reduction = attempt.own(grouping).reduction().asFunction(stage);
        Collector<Object> output = attempt.output(out);
        Emitter<Object, Object> emitter = reduction.emitter(output);
        Object[] before = {partition}; // which equals no key
        for (List<LocalShuffle.EncodedPair> group : partition) {
            Utf8 encoded = group.get(0).key();
            attempt.call(
                    bytes -> {
                        Object key = LocalShuffle.decode(stage.keyType(), encoded);
                        checkDiffers(key, before[0]);
                        before[0] = key;
                        try (GroupValues values = new GroupValues(group, stage.valueType(), attempt)) {
                            reduction.function().reduce(key, values, emitter);
                        }
                    },
                    encoded,
                    () -> stage.reduceFailurePrefix() + " " + stage.describeGroup(shuffle.quoted(encoded)));
        }
    }

    private static void checkDiffers(Object key, Object before) {
        if (key.equals(before)) {
            throw new IllegalArgumentException(
                    "it equals the key before it, and is another one by its encoding: a type must encode equal values alike,"
                            + " and equals() must take keys for equal only if all that is encoded is");
        }
    }
}
