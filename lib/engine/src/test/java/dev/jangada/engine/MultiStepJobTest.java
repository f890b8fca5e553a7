package dev.jangada.engine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.jangada.api.Broadcast;
import dev.jangada.api.Counter;
import dev.jangada.api.DataSet;
import dev.jangada.api.JobBuilder;
import dev.jangada.api.JobDefinition;
import dev.jangada.api.KeyedDataSet;
import dev.jangada.api.Text;
import dev.jangada.api.Tsv;
import dev.jangada.api.text.Utf8;
import dev.jangada.engine.task.Counters;
import dev.jangada.storage.memory.InMemoryStorage;
import dev.jangada.testing.LocalRun;
import dev.jangada.testsupport.Slow;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Checks jobs with several steps against plain Java on lists, with several partition counts. */
class MultiStepJobTest {
    private static final String TEXT = "a b c a\nb a\nd d d d\nc\ne e\n";

    @TempDir
    private Path work;

    private int steps;
    private Counters counters = Counters.NONE;

    record Hits(String word, long count) {}

    record Edge(String from, String to) {}

    private List<String> run(JobDefinition job, int reducers, Map<String, String> files) throws Exception {
        InMemoryStorage storage = new InMemoryStorage();
        files.forEach(storage::with);
        LocalJob local = new LocalJob(job, storage, work)
                .reducers(reducers)
                .splitBytes(6)
                .streamed(3);
        if (files.size() > 1) {
            files.keySet().forEach(name -> local.input(name, name));
        }
        counters = local.run();
        steps = local.steps();
        return storage.output().lines().toList();
    }

    private List<String> run(JobDefinition job, int reducers) throws Exception {
        return run(job, reducers, Map.of("text", TEXT));
    }

    @Test
    @Slow
    void broadcastOfMoreThan64MiBIsRejected() {
        JobDefinition job = all -> {
            Broadcast<List<byte[]>> large = all.generate(1)
                    .flatMap(one -> Collections.nCopies(65, new byte[1 << 20]))
                    .broadcastList();
            all.read(Text.utf8()).map(line -> large.get().size()).writeText();
        };

        assertThatThrownBy(() -> run(job, 1)).hasMessageContainingAll("more than 64 MiB", "use a join instead");
    }

    @Test
    void joinOfKeysOfTwoTypesIsRefused() {
        JobDefinition job = all -> all.read(Text.utf8())
                .<Object>keyBy(Utf8::toString)
                .join(all.read(Text.utf8()).<Object>keyBy(Utf8::length))
                .map((one, other) -> one)
                .writeText();

        assertThatThrownBy(() -> run(job, 1))
                .hasMessageContaining("both sides of a join need the same key type, but the left side has STRING");
    }

    @Test
    void definitionThatChangesFromCallToCallIsRefused() {
        AtomicInteger calls = new AtomicInteger();

        assertThatThrownBy(
                        LocalRun.of(job -> job.generate(calls.incrementAndGet()).writeText())::run)
                .hasMessageContaining("built a different job");
    }

    private static DataSet<Hits> hits(JobBuilder job) {
        return job.read(Text.utf8()).flatMap(Utf8::words).countByValue().map((word, n) -> new Hits(word.toString(), n));
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 3})
    void groupsTwice(int reducers) throws Exception {
        assertThat(run(
                        job -> hits(job)
                                .orderBy(by -> by.desc(Hits::count))
                                .limit(2)
                                .writeText(),
                        reducers))
                .containsExactly("d\t4", "a\t3");
        assertThat(steps).isEqualTo(2);
        assertThat(run(job -> hits(job).keyBy(Hits::count).count().writeText(), reducers))
                .containsExactlyInAnyOrder("2\t3", "3\t1", "4\t1");
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 3})
    void sortsGroupedRecordsAcrossParts(int reducers) throws Exception {
        assertThat(run(job -> hits(job).orderBy(by -> by.asc(Hits::word)).writeText(), reducers))
                .containsExactly("a\t3", "b\t2", "c\t2", "d\t4", "e\t2");
        assertThat(steps).isEqualTo(2);
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 3})
    void joinsGroupedRecordsWithInputsAndWithThemselves(int reducers) throws Exception {
        JobDefinition job = all -> {
            KeyedDataSet<String, Hits> hits = hits(all).keyBy(Hits::word);
            KeyedDataSet<String, Long> same = hits.mapValues(Hits::count);
            KeyedDataSet<String, String> lines = all.read(Text.utf8())
                    .flatMap(Utf8::words)
                    .map(Utf8::toString)
                    .keyBy(word -> word);
            lines.join(hits)
                    .map((word, n) -> n.count())
                    .join(same)
                    .map(Long::sum)
                    .writeText();
        };
        List<String> expected = new ArrayList<>();
        Map<String, Integer> counts = new TreeMap<>();
        Arrays.stream(TEXT.split("\\s+")).forEach(word -> counts.merge(word, 1, Integer::sum));
        counts.forEach((word, n) -> {
            for (int i = 0; i < n; i++) {
                expected.add(word + "\t" + 2 * n);
            }
        });
        assertThat(run(job, reducers)).containsExactlyInAnyOrderElementsOf(expected);
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 3})
    void joinsCoPartitionedDataSetsWithoutAShuffle(int reducers) throws Exception {
        Function<JobBuilder, KeyedDataSet<String, Long>> counts = all -> all.read(Text.utf8())
                .flatMap(Utf8::words)
                .map(Utf8::toString)
                .keyBy(word -> word)
                .count();
        assertThat(run(
                        job -> counts.apply(job)
                                .filter((word, n) -> n > 2)
                                .leftJoin(counts.apply(job).filter((word, n) -> n < 4))
                                .map((n, other) -> n + "/" + other)
                                .writeText(),
                        reducers))
                .containsExactlyInAnyOrder("a\t3/Optional[3]", "d\t4/Optional.empty");
        assertThat(steps).as("one for each count; the second also joins").isEqualTo(2);
        assertThat(run(
                        job -> counts.apply(job)
                                .filter((word, n) -> n > 2)
                                .cogroup(counts.apply(job)
                                        .filter((word, n) -> n < 4)
                                        .mapValues(n -> -n))
                                .map((mine, others) -> {
                                    List<Long> all = new ArrayList<>(others);
                                    mine.forEach(all::add);
                                    return all.toString();
                                })
                                .writeText(),
                        reducers))
                .containsExactlyInAnyOrder("a\t[-3, 3]", "b\t[-2]", "c\t[-2]", "d\t[4]", "e\t[-2]");
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 3})
    void functionsReadBroadcastValues(int reducers) throws Exception {
        JobDefinition job = all -> {
            DataSet<Hits> hits = hits(all);
            Broadcast<Long> words = hits.map(Hits::count).broadcastReduce(0L, Long::sum);
            hits.map(hit -> hit.word() + " " + hit.count() + "/" + words.get()).writeText();
        };
        assertThat(run(job, reducers)).containsExactlyInAnyOrder("a 3/13", "b 2/13", "c 2/13", "d 4/13", "e 2/13");
        JobDefinition early = all -> {
            List<Broadcast<Long>> leaked = new ArrayList<>();
            DataSet<Hits> hits = hits(all).filter(hit -> leaked.get(0).get() > 0);
            leaked.add(hits.map(Hits::count).broadcastReduce(0L, Long::sum));
            hits.writeText();
        };
        assertThatThrownBy(() -> run(early, reducers))
                .hasStackTraceContaining("the broadcast variable is not available here");
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 3})
    void loopsUntilNothingChanges(int reducers) throws Exception {
        // Label each node with the smallest name that reaches it, by propagating names along the edges.
        JobDefinition job = all -> {
            Counter changed = all.counter("changed");
            KeyedDataSet<String, Edge> edges = all.read(Tsv.of(Edge.class)).keyBy(Edge::from);
            KeyedDataSet<String, String> names = edges.flatMap((from, edge) -> List.of(edge.from(), edge.to()))
                    .distinct()
                    .keyBy(name -> name);
            names.iterate(50, (least, round) -> {
                        round.until(changed, n -> n == 0);
                        KeyedDataSet<String, String> spread = edges.join(least)
                                .map((edge, name) -> new Edge(edge.to(), name))
                                .values()
                                .keyBy(Edge::from)
                                .mapValues(Edge::to);
                        return least.leftJoin(spread.reduce((a, b) -> a.compareTo(b) < 0 ? a : b))
                                .map((old, now) -> {
                                    String next = now.filter(name -> name.compareTo(old) < 0)
                                            .orElse(old);
                                    if (!next.equals(old)) {
                                        changed.add(1);
                                    }
                                    return next;
                                });
                    })
                    .writeText();
        };
        String edges = "z\ty\ny\tx\nx\tz\nb\tc\nc\td\nd\te\ne\tf\na\tx\n";
        assertThat(run(job, reducers, Map.of("edges", edges)))
                .containsExactlyInAnyOrder("a\ta", "b\tb", "c\tb", "d\tb", "e\tb", "f\tb", "x\ta", "y\ta", "z\ta");
        assertThat(steps)
                .as("five rounds of three steps, and those around them")
                .isBetween(15, 22);
    }

    @Test
    void loopsEndAtTheirBound() throws Exception {
        JobDefinition job = all -> all.read(Text.utf8())
                .flatMap(Utf8::words)
                .map(Utf8::toString)
                .distinct()
                .iterate(
                        3,
                        (words, round) ->
                                words.map(word -> word + round.number().get()))
                .writeText();
        assertThat(run(job, 2)).containsExactlyInAnyOrder("a123", "b123", "c123", "d123", "e123");
    }

    @Test
    void keysWithVeryManyValuesAreNamed() throws Exception {
        JobDefinition job = all -> all.read(Text.utf8())
                .flatMap(Utf8::words)
                .keyBy(Utf8::toString)
                .mapGroups((word, same) -> {
                    long count = 0;
                    for (Utf8 each : same) {
                        count += each.length();
                    }
                    return count;
                })
                .writeText();
        ByteArrayOutputStream log = new ByteArrayOutputStream();
        PrintStream before = System.err;
        System.setErr(new PrintStream(log, true, StandardCharsets.UTF_8));
        try {
            String text = "x x x x x x x x x x\n".repeat(110_000) + "y y\n";
            new LocalJob(job, new InMemoryStorage().with("text", text), work).run();
        } finally {
            System.setErr(before);
        }
        assertThat(log.toString(StandardCharsets.UTF_8))
                .isEqualToIgnoringNewLines(
                        "jangada: the key 'x' has 1,000,000 values and more, and one task gets them all");
    }

    @Test
    void eachIterationCanWriteADataSetFromBeforeTheLoop() throws Exception {
        JobDefinition job = all -> {
            DataSet<Integer> lengths = all.read(Text.utf8()).map(Utf8::length);
            lengths.iterate(3, (now, round) -> {
                        lengths.writeText("before");
                        now.writeText("begin");
                        return now.map(n -> n + 1);
                    })
                    .writeText("end");
        };
        InMemoryStorage storage = new InMemoryStorage().with("text", "a\nbb\n");
        new LocalJob(job, storage, work).run();
        assertThat(outputs(storage))
                .isEqualTo(Map.of(
                        "before", List.of("1", "1", "1", "2", "2", "2"),
                        "begin", List.of("1", "2", "2", "3", "3", "4"),
                        "end", List.of("4", "5")));
    }

    @Test
    void emptyOutputsAreCreated() throws Exception {
        JobDefinition job = all -> {
            DataSet<Utf8> lines = all.read(Text.utf8());
            lines.filter(line -> line.length() > 9).writeText("long");
            lines.filter(line -> line.length() <= 9).writeText("short");
        };
        InMemoryStorage storage = new InMemoryStorage().with("text", "a\nbb\n");
        new LocalJob(job, storage, work).run();
        assertThat(outputs(storage)).isEqualTo(Map.of("long", List.of(), "short", List.of("a", "bb")));
    }

    @Test
    void unconvergedLoopIsCounted() throws Exception {
        for (int enough = 3; enough <= 5; enough++) {
            long longest = enough;
            JobDefinition job = all -> all.read(Text.utf8())
                    .flatMap(Utf8::words)
                    .map(Utf8::toString)
                    .distinct()
                    .iterate(3, (words, round) -> {
                        DataSet<String> longer = words.map(word -> word + "+");
                        round.allowUnconverged()
                                .until(
                                        longer.map(word -> (long) word.length()).broadcastReduce(0L, Math::max),
                                        n -> n >= longest);
                        return longer;
                    })
                    .writeText();
            run(job, 2);
            assertThat(counters.get(dev.jangada.engine.task.Counter.LOOPS_UNCONVERGED))
                    .isEqualTo(enough <= 4 ? 0 : 1);
        }
    }

    /** Computes reachability in a graph, and also writes the nodes that each iteration finds. */
    @ParameterizedTest
    @ValueSource(ints = {1, 3})
    void severalOutputsAppearTogether(int reducers) throws Exception {
        JobDefinition job = all -> {
            Counter found = all.counter("found");
            KeyedDataSet<String, Edge> edges = all.read(Tsv.of(Edge.class)).keyBy(Edge::from);
            edges.keys().distinct().writeText("sources");
            KeyedDataSet<String, Boolean> begin =
                    all.of(List.of("a")).keyBy(name -> name).mapValues(name -> false);
            begin.iterate(9, (seen, round) -> {
                        round.until(found, n -> n == 0);
                        KeyedDataSet<String, Boolean> fresh = seen.filter((name, isOld) -> !isOld);
                        DataSet<String> next = edges.join(fresh)
                                .map((edge, isOld) -> edge.to())
                                .values()
                                .map(name -> {
                                    found.add(1);
                                    return name;
                                });
                        next.writeText("steps");
                        return seen.mapValues(isOld -> true)
                                .union(next.keyBy(name -> name).mapValues(name -> false))
                                .reduce(Boolean::logicalOr);
                    })
                    .keys()
                    .writeText("reached");
        };
        InMemoryStorage storage = new InMemoryStorage().with("edges", "a\tb\nb\tc\nb\td\nx\ty\nd\te\n");
        new LocalJob(job, storage, work).reducers(reducers).run();
        assertThat(outputs(storage))
                .isEqualTo(Map.of(
                        "sources", List.of("a", "b", "d", "x"),
                        "steps", List.of("b", "c", "d", "e"),
                        "reached", List.of("a", "b", "c", "d", "e")));
    }

    /** Returns the sorted lines of each output. */
    private static Map<String, List<String>> outputs(InMemoryStorage storage) {
        Map<String, List<String>> outputs = new TreeMap<>();
        storage.parts()
                .forEach((name, bytes) -> outputs.computeIfAbsent(
                                name.substring(0, name.indexOf('/')), none -> new ArrayList<>())
                        .addAll(new String(bytes, StandardCharsets.UTF_8)
                                .lines()
                                .toList()));
        outputs.values().forEach(Collections::sort);
        return outputs;
    }
}
