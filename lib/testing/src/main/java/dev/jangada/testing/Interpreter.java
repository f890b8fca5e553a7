package dev.jangada.testing;

import dev.jangada.api.function.Collector;
import dev.jangada.api.function.Emitter;
import dev.jangada.api.function.Operator;
import dev.jangada.api.text.Utf8;
import dev.jangada.common.type.ElementTypes;
import dev.jangada.common.type.SchemaCodec;
import dev.jangada.planner.graph.Node;
import dev.jangada.planner.graph.SinkNode;
import dev.jangada.planner.graph.SourceKind;
import dev.jangada.planner.shuffle.Partitioning.RoundRobin;
import dev.jangada.planner.shuffle.Reduction;
import dev.jangada.planner.shuffle.ShuffleSpec;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.ObjIntConsumer;
import java.util.stream.IntStream;

/**
 * Executes a job graph once, in memory. For each data set it builds a {@link LocalPipeline} backwards to the data
 * set's source, and then pushes the source's records through it, one simulated task at a time. As on a cluster, a
 * record therefore passes all operators up to the next grouping before its view expires. A data set with several
 * consumers is computed once and stored in encoded form.
 */
final class Interpreter {
    private final ProgramGraph program;
    private final InputReader inputs;
    private final Variation variation;
    private final SortedMap<String, Long> counters = new TreeMap<>();
    private final List<OutputRecord> written = new ArrayList<>();
    private final MaterializedResults materialized;
    private LocalTask attempt;
    private final WrittenOutputs outputs = new WrittenOutputs();

    private Interpreter(ProgramGraph program, InputReader inputs, Variation variation) {
        this.program = program;
        this.inputs = inputs;
        this.variation = variation;
        this.materialized = new MaterializedResults(program.graph(), counters);
        this.attempt = new LocalTask(program, counters, materialized);
    }

    /**
     * The result of one run.
     *
     * @param records the output records
     * @param counters the totals of the user's counters
     * @param outputs the written objects, and the files of user-defined formats
     */
    record Outcome(List<OutputRecord> records, SortedMap<String, Long> counters, WrittenOutputs outputs) {}

    /** Runs the job with one variation. */
    static Outcome run(ProgramGraph program, InputReader inputs, Variation variation) {
        Interpreter interpreter = new Interpreter(program, inputs, variation);
        interpreter.computeBroadcasts(ProgramGraph.NO_LOOP);
        interpreter.write(ProgramGraph.NO_LOOP);
        interpreter.attempt.end();
        return new Outcome(interpreter.written, interpreter.counters, interpreter.outputs);
    }

    /** Runs the checks and writes the outputs that are defined in the body of a loop, or outside all loops. */
    private void write(int loop) {
        program.checksIn(loop).forEach(this::all);
        for (int end : program.sinksIn(loop)) {
            SinkNode ending = program.graph().sinks().get(end);
            OutputWriter output = new OutputWriter(attempt.sink(end), written, outputs);
            LocalPipeline sink = LocalPipeline.into(output::write);
            try {
                each(
                        ending.input(),
                        ending.naming().isPresent()
                                ? sink.prepend(
                                        Integer.MAX_VALUE,
                                        task -> task.naming(end).orElseThrow())
                                : sink);
            } catch (RuntimeException | Error e) {
                output.abort(e);
                throw e;
            }
            output.finish();
        }
    }

    /** Computes broadcast variables before any function reads them, as a cluster does. */
    private void computeBroadcasts(int loop) {
        program.broadcastSources(loop).forEach(this::all);
    }

    /** Passes the elements of a data set through a pipeline. */
    private void each(Node node, LocalPipeline out) {
        boolean isLoop = node instanceof Node.IterationInput || node instanceof Node.Loop;
        if (isLoop || (program.isMaterialized(node) && !node.isReadByEachConsumer())) {
            decoded(all(node), program.graph().typesOf(node), Interpreter::failedAt, out);
        } else {
            compute(node, out);
        }
    }

    private void compute(Node node, LocalPipeline out) {
        if (node instanceof Node.Read read && read.source() instanceof SourceKind.Stored stored) {
            load(stored, out);
        } else if (node instanceof Node.Read read) {
            read(read, out);
        } else if (node instanceof Node.Transformed step) {
            each(
                    step.input(),
                    out.prepend(
                            program.graph().number(step), task -> task.own(step).transform()));
        } else if (node instanceof Node.Staged staged) {
            runStages(staged, out);
        } else if (node instanceof Node.Union union) {
            each(variation.order() ? union.second() : union.first(), out);
            each(variation.order() ? union.first() : union.second(), out);
        } else if (node instanceof Node.Grouping all && all.spec().partitioning() instanceof RoundRobin turns) {
            repartition(all, turns, out);
        } else if (node instanceof Node.Grouping grouping) {
            int caller = materialized.setCaller(program.graph().number(grouping));
            group(grouping, out);
            materialized.setCaller(caller);
        } else {
            throw new IllegalStateException(
                    "LocalRun does not support the node type " + node.getClass().getSimpleName());
        }
    }

    private void runStages(Node.Staged staged, LocalPipeline out) {
        List<List<Utf8>> dataSets = staged.inputs().stream()
                .map(input -> all(input).stream()
                        .map(element -> element.encoded().value())
                        .toList())
                .toList();
        ElementTypes types = program.graph().typesOf(staged);
        LocalStages stages = new LocalStages(
                program,
                staged,
                inputs,
                variation,
                counts -> new LocalTask(program, counts ? counters : new TreeMap<>(), materialized));
        List<MaterializedResults.Element> records = stages.run(dataSets).stream()
                .map(record -> new MaterializedResults.Element(record, null))
                .toList();
        decoded(
                records,
                types,
                (record, number) -> "a function failed at record " + number + " of "
                        + program.graph().callSite(staged),
                out);
    }

    /** Starts a new task, with new instances of all functions. */
    private void begin() {
        attempt.end();
        attempt = new LocalTask(program, counters, materialized);
    }

    /** Divides records among tasks, and lets {@code input} pass the record with a given index to an operator. */
    private void runTasks(int records, LocalPipeline out, ObjIntConsumer<Operator<Object, Object>> input) {
        int start = 0;
        for (int end = 1; end <= records; end++) {
            if (end == records || variation.beginsTask(end, records)) {
                int from = start;
                int to = end;
                runTask(out, first -> {
                    for (int i = from; i < to; i++) {
                        input.accept(first, i);
                    }
                });
                start = end;
            }
        }
        runEmptyTaskIf(records == 0 || variation.tasks(), out);
    }

    private void runTask(LocalPipeline out, Consumer<Operator<Object, Object>> input) {
        begin();
        out.run(attempt, materialized, input);
    }

    /** A cluster can run a task without records, which only a user-defined operator notices. */
    private void runEmptyTaskIf(boolean condition, LocalPipeline out) {
        if (condition && out.hasUserOperator(attempt)) {
            runTask(out, first -> {});
        }
    }

    private void read(Node.Read read, LocalPipeline out) {
        List<InputRecord> records = inputs.records(read);
        runTasks(records.size(), out, (first, i) -> {
            InputRecord record = records.get(i);
            attempt.moveTo(record.location());
            try (InputRecord.Lease lease = record.lease(variation.poisonByte())) {
                attempt.call(
                        unused -> first.accept(lease.record().get()),
                        lease,
                        () -> "the map function failed at " + record.location());
            }
        });
    }

    /** Reads a named data set. Functions see the key of an entry as its file name. */
    private void load(SourceKind.Stored stored, LocalPipeline out) {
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

    /** Returns all elements of a data set, and materializes it on first use. */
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
                    LocalPipeline.into(element -> elements.add(new MaterializedResults.Element(
                            MaterializedResults.encode(types, element), attempt.location()))));
            all = elements;
        }
        materialized.put(node, all);
        return all;
    }

    private List<MaterializedResults.Element> runLoop(Node.Loop loop) {
        // Compute earlier data sets first, so that their counts are not attributed to the first iteration.
        program.usedBy(loop).forEach(this::all);
        List<MaterializedResults.Element> now = all(loop.input().start());
        int caller = materialized.setCaller(Integer.MAX_VALUE);
        LocalTask allIterations = new LocalTask(program, counters, materialized);
        boolean continues = true;
        for (int done = 0; continues; done++) {
            begin();
            materialized.begin(done, loop, program);
            materialized.put(loop.input(), now);
            computeBroadcasts(program.graph().number(loop));
            now = all(loop.result());
            write(program.graph().number(loop));
            begin();
            continues = !shouldStop(loop, done + 1, allIterations);
            if (continues && done + 1 == loop.maxIterations()) {
                program.graph().limitFailure(loop).ifPresent(message -> {
                    throw new LocalRunException(message);
                });
                continues = false;
            }
        }
        materialized.end(loop, program);
        materialized.setCaller(caller);
        return now;
    }

    /** Tests fresh conditions, as a cluster does, and checks that conditions reused across iterations agree. */
    private boolean shouldStop(Node.Loop loop, int iteration, LocalTask allIterations) {
        boolean stops = attempt.shouldStop(loop, iteration);
        if (program.graph().deterministic() && allIterations.shouldStop(loop, iteration) != stops) {
            throw new LocalRunException("the stop condition of "
                    + program.graph().callSite(loop)
                    + " keeps state: after iteration " + iteration
                    + " its result depends on earlier calls. A cluster creates a new condition"
                    + " for each iteration, so compare the old and new values in the body, and"
                    + " pass until(...) a counter or a fold of the differences");
        }
        return stops;
    }

    /**
     * Decodes stored elements into a pipeline; {@code failed} starts the error message for an element and its number.
     */
    private void decoded(
            List<MaterializedResults.Element> all,
            ElementTypes types,
            BiFunction<MaterializedResults.Element, Integer, String> failed,
            LocalPipeline out) {
        runTasks(all.size(), out, (first, i) -> {
            attempt.moveTo(all.get(i).place());
            attempt.call(
                    encoded -> first.accept(MaterializedResults.decode(types, (LocalShuffle.EncodedPair) encoded)),
                    all.get(i).encoded(),
                    () -> failed.apply(all.get(i), i + 1));
        });
    }

    /** Runs the same number of tasks in every variation, as a cluster does. */
    private void repartition(Node.Grouping grouping, RoundRobin turns, LocalPipeline out) {
        LocalShuffle shuffle = new LocalShuffle(grouping);
        var keys = turns.keys(0);
        each(grouping.inputs().get(0), LocalPipeline.into(record -> keys.map(record, shuffle.emitter(attempt))));
        List<List<LocalShuffle.EncodedPair>> records = shuffle.groups();
        for (int i = 0; i < turns.partitions(); i++) {
            int task = variation.order() ? turns.partitions() - 1 - i : i;
            var partition = IntStream.iterate(task, at -> at < records.size(), at -> at + turns.partitions())
                    .mapToObj(records::get)
                    .toList();
            runTask(out, first -> reduce(grouping, shuffle, partition, first));
        }
    }

    private void group(Node.Grouping grouping, LocalPipeline out) {
        LocalShuffle shuffle = new LocalShuffle(grouping);
        for (int i = 0; i < grouping.sides().size(); i++) {
            int side = i;
            each(
                    grouping.sides().get(i).pairs(),
                    LocalPipeline.into(pair ->
                            attempt.own(grouping).sides().get(side).function().map(pair, shuffle.emitter(attempt))));
        }
        if (variation.combining() && grouping.spec().combiner().isPresent()) {
            begin();
            shuffle.combine(attempt.own(grouping).spec().combiner().orElseThrow(), attempt);
        }
        begin();
        var partitions =
                shuffle.partitions(variation, attempt.own(grouping).spec().partitioning());
        if (variation.tasks()) {
            partitions.forEach(partition -> runTask(out, first -> reduce(grouping, shuffle, partition, first)));
        } else {
            out.run(
                    attempt,
                    materialized,
                    first -> partitions.forEach(partition -> reduce(grouping, shuffle, partition, first)));
        }
        runEmptyTaskIf(variation.tasks(), out);
    }

    /** Calls the reduction for each key of a partition, in key order. */
    private void reduce(
            Node.Grouping grouping,
            LocalShuffle shuffle,
            List<List<LocalShuffle.EncodedPair>> partition,
            Operator<Object, Object> out) {
        ShuffleSpec stage = attempt.own(grouping).spec();
        Reduction.ByFunction reduction = attempt.own(grouping).reduction().asFunction(stage);
        Collector<Object> output = attempt.output(out);
        Emitter<Object, Object> emitter = reduction.emitter(output);
        Map<Object, Utf8> earlier = new HashMap<>();
        for (List<LocalShuffle.EncodedPair> group : partition) {
            Utf8 encoded = group.get(0).key();
            attempt.call(
                    bytes -> {
                        Object key = LocalShuffle.decode(stage.keyType(), encoded);
                        checkDiffers(LocalShuffle.decode(stage.keyType(), encoded), encoded, earlier);
                        try (GroupValues values = new GroupValues(group, stage.valueType(), attempt)) {
                            reduction.function().reduce(key, values, emitter);
                        }
                    },
                    encoded,
                    () -> stage.reduceFailurePrefix() + " " + stage.describeGroup(shuffle.quoted(encoded)));
        }
    }

    private static void checkDiffers(Object key, Utf8 encoded, Map<Object, Utf8> earlier) {
        if (key != null && earlier.put(key, encoded) != null) {
            throw new IllegalArgumentException(
                    "the key equals an earlier key but has a different encoding: equal keys must"
                            + " encode to the same bytes, so equals() must compare every encoded field");
        }
    }
}
