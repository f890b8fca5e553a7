package dev.jangada.planner;

import static dev.jangada.api.type.Type.LONG;
import static dev.jangada.api.type.Type.TEXT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import dev.jangada.api.Arguments;
import dev.jangada.api.Broadcast;
import dev.jangada.api.DataSet;
import dev.jangada.api.FixedLength;
import dev.jangada.api.JobBuilder;
import dev.jangada.api.JobDefinition;
import dev.jangada.api.KeyedDataSet;
import dev.jangada.api.Text;
import dev.jangada.api.Tsv;
import dev.jangada.api.WholeFiles;
import dev.jangada.api.error.JobDefinitionException;
import dev.jangada.api.text.ByteSink;
import dev.jangada.api.text.Utf8;
import dev.jangada.api.type.Type;
import dev.jangada.formats.TextFormat;
import dev.jangada.planner.aggregate.Aggregation;
import dev.jangada.planner.graph.OutputOptions;
import dev.jangada.planner.graph.OutputSpec;
import dev.jangada.planner.graph.SourceKind;
import dev.jangada.planner.physical.MapBranch;
import dev.jangada.planner.physical.StepSink;
import dev.jangada.planner.shuffle.Partitioning;
import dev.jangada.planner.shuffle.Reduction;
import dev.jangada.planner.shuffle.Shuffle;
import dev.jangada.planner.shuffle.ShuffleSpec;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class PhysicalStepTest {

    /** The example from the documentation. It is public, like a user's class. */
    public static final class WordCount implements JobDefinition {
        @Override
        public void define(JobBuilder job) {
            job.read(Text.utf8())
                    .flatMapToPairs(TEXT, LONG, (line, out) -> {
                        for (Utf8 word : line.words()) {
                            out.emit(word, 1);
                        }
                    })
                    .sum()
                    .writeText();
        }
    }

    private static void assertRefused(JobDefinition definition, String message) {
        assertThatExceptionOfType(JobDefinitionException.class)
                .isThrownBy(() -> PhysicalStep.of(definition, Arguments.none()))
                .withMessageContaining(message);
    }

    private static KeyedDataSet<Utf8, Utf8> texts(JobBuilder job) {
        return job.read(Text.utf8()).flatMapToPairs(TEXT, TEXT, (line, out) -> out.emit(line, line));
    }

    @Test
    void nonRepeatableDefinitionIsDetected() {
        int before = JobGraph.of(new WordCount(), Arguments.none()).fingerprint();
        JobGraph.of(new WordCount(), Arguments.none()).checkFingerprint(before);
        boolean[] isEven = {false};
        JobDefinition varying = job -> {
            isEven[0] = !isEven[0];
            (isEven[0] ? job.read(Text.utf8()).filter(line -> true) : job.read(Text.utf8())).writeText();
        };
        int first = JobGraph.of(varying, Arguments.none()).fingerprint();
        JobGraph second = JobGraph.of(varying, Arguments.none());
        assertThatExceptionOfType(JobDefinitionException.class)
                .isThrownBy(() -> second.checkFingerprint(first))
                .withMessageContaining("must depend only on its arguments");
    }

    @Test
    void wordCountIsFullyDescribed() {
        PhysicalStep plan = JobGraph.of(WordCount.class, Arguments.none(), OutputOptions.NONE)
                .firstStep();
        MapBranch branch = plan.branches().get(0);
        assertThat(branch.source()).isEqualTo(new SourceKind.Files(TextFormat.LINES));
        assertThat(branch.transforms()).as("what would slow it down").isEmpty();
        assertThat(plan.reduceTransforms()).isEmpty();
        assertThat(plan.isMapOnly()).isFalse();
        assertThat(plan.shuffle().map(Shuffle::reduction)).containsInstanceOf(Reduction.Aggregate.class);
        ShuffleSpec stage = plan.shuffleSpec().orElseThrow();
        assertThat((Object) stage.keyType()).isSameAs(TEXT);
        assertThat(((Aggregation) stage.valueType()).takesLongs()).isTrue();
        assertThat(stage.partitioning()).isEqualTo(new Partitioning.ByHash());
        assertThat(plan.parts(0).map(StepSink.Parts::output).orElseGet(plan.graph()::output))
                .isEqualTo(OutputSpec.TEXT);
        assertThat(plan.deterministic()).isTrue();
    }

    @Test
    void aGeneratedMapOnlyJobIsDescribed() {
        PhysicalStep plan = PhysicalStep.of(
                job -> job.nonDeterministic().generate(3).filter(n -> n > 1).discard(), Arguments.none());
        assertThat(plan.isMapOnly()).isTrue();
        assertThat(plan.graph().inputNames().readsUnnamed()).isFalse();
        assertThat(plan.deterministic()).isFalse();
        assertThat(plan.branches().get(0).transforms()).hasSize(1);
        assertThat(plan.parts(0).map(StepSink.Parts::output).orElseGet(plan.graph()::output))
                .isEqualTo(OutputSpec.NONE);
    }

    @Test
    void incompleteDefinitionsAreRefused() {
        assertRefused(job -> {}, "reads nothing");
        assertRefused(JobBuilder::readText, "has no output");
        assertRefused(job -> texts(job).sortWithinPartitions(), "has no output");
        assertRefused(job -> job.read(WholeFiles.documents()).writeText(), "documents cannot be written");
        assertRefused(job -> job.generate(0).discard(), "1 to 1000000 tasks");
        assertRefused(job -> job.read(FixedLength.of(0)).write(FixedLength.output()), "length of a record");
    }

    @Test
    void contradictoryDefinitionsAreRefused() {
        assertRefused(
                job -> {
                    job.read(Text.utf8(), "forgotten");
                    job.read(Text.utf8()).writeText();
                },
                "creates a data set that it never uses");
        assertRefused(
                job -> {
                    DataSet<Utf8> lines = job.read(Text.utf8());
                    lines.filter(line -> true);
                    lines.writeText();
                },
                "creates a data set that it never uses");
        assertRefused(
                job -> {
                    DataSet<Utf8> lines = job.read(Text.utf8());
                    lines.writeText();
                    lines.discard();
                },
                "one output");
        assertRefused(job -> texts(job).sum().writeText(), "sum() needs numbers, not TEXT");
        assertRefused(job -> texts(job).partitionByRange().partitionBy((key, n) -> 0), "one partitioning");
        assertRefused(job -> texts(job).combine((k, v, o) -> {}).combine((k, v, o) -> {}), "one combiner");
        assertRefused(job -> texts(job).combine((k, v, o) -> {}).count(), "remove combine(...)");
        assertRefused(job -> texts(job).combine((k, v, o) -> {}).writeText(), "call reduceGroups(...) after it");
    }

    record Tagged(String user, List<String> tags) {}

    record Counts(Map<String, Long> counts) {}

    private static <K, V> KeyedDataSet<K, V> pairs(JobBuilder job, Class<K> key, Class<V> value) {
        return job.read(Text.utf8()).flatMapToPairs(Type.of(key), Type.of(value), (line, out) -> {});
    }

    @Test
    void recordsWithoutTextAreNotWritten() {
        String map = "a Counts has no text form: its component counts is a Map";
        assertRefused(job -> job.read(Tsv.of(Counts.class)).discard(), map);
        assertRefused(
                job -> job.read(Text.utf8())
                        .flatMap(Type.of(Counts.class), (line, out) -> {})
                        .writeText(),
                map);
        assertRefused(job -> pairs(job, Counts.class, Long.class).sum().writeText(), map);
        assertRefused(
                job -> pairs(job, Long.class, Counts.class)
                        .sortWithinPartitions()
                        .values()
                        .writeText(),
                map);
        assertRefused(
                job -> pairs(job, Long.class, Long.class)
                        .reduceGroups(Type.of(Counts.class), LONG, (key, values, out) -> {})
                        .keys()
                        .writeText(),
                map);
        assertRefused(
                job -> pairs(job, Tagged.class, Long.class).sum().writeText(),
                "its component tags is a List, which must end the line, but here the value follows the key");
        Type<Tagged> tagged = Type.of(Tagged.class);
        assertRefused(
                job -> job.read(Text.utf8())
                        .flatMapToPairs(tagged, tagged, (line, out) -> {})
                        .sortWithinPartitions()
                        .writeText(),
                "the value follows the key");
        PhysicalStep.of(
                job -> job.read(Text.utf8()).flatMap(tagged, (line, out) -> {}).writeText(), Arguments.none());
        PhysicalStep.of(job -> pairs(job, Tagged.class, Long.class).sum().keys().writeText(), Arguments.none());
        PhysicalStep.of(
                job -> pairs(job, Long.class, Tagged.class)
                        .sortWithinPartitions()
                        .writeText(),
                Arguments.none());
        PhysicalStep.of(
                job -> pairs(job, Counts.class, Counts.class).count().values().writeText(), Arguments.none());
        PhysicalStep.of(
                job -> pairs(job, Counts.class, Counts.class)
                        .sortWithinPartitions()
                        .discard(),
                Arguments.none());
    }

    @Test
    void orderIndependentOperatorsRejectSortedBy() {
        assertRefused(
                job -> texts(job).sortValuesBy(text -> text).count(), "count() does not depend on the order of values");
        assertRefused(job -> texts(job).sortValuesBy(text -> text).top(3), "remove sortValuesBy(...)");
        assertRefused(
                job -> texts(job).sortValuesBy(text -> text).sortValuesBy(Utf8::length),
                "values can have only one order");
        assertRefused(
                job -> texts(job).sortValuesBy(text -> text).join(texts(job)).map((a, b) -> a),
                "a join does its own grouping");
    }

    @Test
    void invalidLoopsAreRejected() {
        assertRefused(job -> job.read(Text.utf8()).iterate(0, (lines, round) -> lines), "at least one iteration");
        assertRefused(
                job -> job.read(Text.utf8()).iterate(9, (lines, round) -> lines),
                "returns its input or an earlier data set");
        assertRefused(
                job -> job.read(Text.utf8())
                        .iterate(9, (lines, round) -> lines.iterate(9, (all, inner) -> all.filter(line -> true))),
                "nested loops are not supported");
        assertRefused(
                job -> {
                    Broadcast<Long> lines =
                            job.read(Text.utf8()).map(line -> 1L).broadcastReduce(0L, Long::sum);
                    job.read(Text.utf8())
                            .filter(line -> lines.get() > line.length())
                            .writeText();
                    lines.get();
                },
                "read it inside a function");
    }

    /** A missing type in a later step is reported before the first step starts. */
    @Test
    void laterStepsAreCheckedToo() {
        assertRefused(
                job -> job.read(Text.utf8())
                        .countByValue()
                        .map((line, n) -> new Thread())
                        .distinct()
                        .writeText(),
                "cannot store a java.lang.Thread");
    }

    @Test
    void onlyGroupedOrWrittenRecordsNeedAType() {
        assertRefused(
                job -> job.read(Text.utf8())
                        .map(line -> new Thread(line.toString()))
                        .writeText(),
                "job.type(Thread.class, ");
        assertRefused(
                job -> job.read(Text.utf8()).map(line -> new Thread()).distinct(),
                " creates records that are grouped or written");
        PhysicalStep plan = PhysicalStep.of(
                job -> job.read(Text.utf8())
                        .keyBy(line -> new Thread(line.toString()))
                        .map((thread, line) -> thread.getPriority())
                        .writeText(),
                Arguments.none());
        assertThat(plan.parts(0).orElseThrow().types().orElseThrow().valueType().name())
                .isEqualTo("INT");
    }

    @Test
    void keysOfAJoinHaveOneType() {
        Type<Utf8> other = new Type<>() {
            @Override
            public String name() {
                return "FOLDED";
            }

            @Override
            public void encode(Utf8 value, ByteSink out) {
                TEXT.encode(value, out);
            }

            @Override
            public Decoder<Utf8> decoder() {
                return TEXT.decoder();
            }

            @Override
            public void render(byte[] bytes, int offset, int length, ByteSink out) {
                TEXT.render(bytes, offset, length, out);
            }
        };
        assertRefused(
                job -> texts(job)
                        .join(job.read(Text.utf8()).flatMapToPairs(other, TEXT, (line, out) -> out.emit(line, line)))
                        .map((a, b) -> a),
                "the left side has TEXT and the right side has FOLDED");
    }

    @Test
    void failuresOfDefineNameTheClass() {
        assertRefused(
                job -> {
                    throw new IllegalStateException("boom");
                },
                "IllegalStateException: boom");
    }

    @Test
    void unknownArgumentsAreRefusedWithTheKnownOnes() {
        JobDefinition definition = job -> {
            job.arguments().string("pattern", "x");
            job.read(Text.utf8()).writeText();
        };
        assertThatExceptionOfType(JobDefinitionException.class)
                .isThrownBy(() -> PhysicalStep.of(definition, Arguments.of(Map.of("patern", "y"))))
                .withMessage("unknown job argument 'patern': the job takes 'pattern'");
    }

    @Test
    void classesThatAreNotJobsAreRejected() {
        assertThatExceptionOfType(JobDefinitionException.class)
                .isThrownBy(() -> JobGraph.of(String.class, Arguments.none(), OutputOptions.NONE)
                        .firstStep())
                .withMessageContaining("does not implement JobDefinition");
        assertThatExceptionOfType(JobDefinitionException.class)
                .isThrownBy(() -> JobGraph.of(GraphBuilder.class, Arguments.none(), OutputOptions.NONE)
                        .firstStep())
                .withMessageContaining("does not implement JobDefinition");
        assertThatExceptionOfType(JobDefinitionException.class)
                .isThrownBy(() -> JobGraph.of(NoDefaultConstructor.class, Arguments.none(), OutputOptions.NONE)
                        .firstStep())
                .withMessageContaining("constructor without parameters");
    }

    /** Has no constructor that the planner can call. */
    record NoDefaultConstructor(int n) implements JobDefinition {
        @Override
        public void define(JobBuilder job) {}
    }
}
