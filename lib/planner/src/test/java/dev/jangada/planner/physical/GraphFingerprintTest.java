package dev.jangada.planner.physical;

import static org.assertj.core.api.Assertions.assertThat;

import dev.jangada.api.Arguments;
import dev.jangada.api.Broadcast;
import dev.jangada.api.FixedLength;
import dev.jangada.api.JobBuilder;
import dev.jangada.api.JobDefinition;
import dev.jangada.api.KeyedDataSet;
import dev.jangada.api.Text;
import dev.jangada.api.text.Utf8;
import dev.jangada.planner.JobGraph;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Checks that the fingerprint is stable across releases and distinguishes graphs with different structures. */
class GraphFingerprintTest {

    private static int fingerprint(JobDefinition definition) {
        return JobGraph.of(definition, Arguments.none()).fingerprint();
    }

    private static KeyedDataSet<String, Long> load(JobBuilder job, String... keys) {
        return job.load("counts", String.class, Long.class, List.of(keys));
    }

    private static void everyKindOfNode(JobBuilder job) {
        job.counter("seen");
        job.writeOnceStore();
        Broadcast<Map<String, Long>> known = load(job, "a", "b").broadcastMap();
        job.read(Text.utf8(), "text")
                .map(Utf8::toString)
                .union(job.generate(2).flatMap(n -> List.of("n" + n)))
                .filter(word -> known.get().containsKey(word))
                .countByValue()
                .iterate(
                        3,
                        (counts, loop) ->
                                counts.partitionBy((word, partitions) -> 0).reduce(Long::sum))
                .values()
                .orderBy(by -> by.desc(n -> n))
                .limit(5)
                .orderBy(by -> by.asc(n -> n))
                .writeText();
    }

    /**
     * If this value changes, multi-step jobs that are running during the upgrade fail. Mention that in the changelog.
     */
    @Test
    void fingerprintIsStable() {
        assertThat(fingerprint(GraphFingerprintTest::everyKindOfNode)).isEqualTo(-18741112);
    }

    @Test
    void functionsAreNotPartOfTheFingerprint() {
        assertThat(fingerprint(job -> job.read(Text.utf8()).filter(line -> true).writeText()))
                .isEqualTo(fingerprint(
                        job -> job.read(Text.utf8()).filter(line -> false).writeText()));
    }

    @Test
    void structuralDifferencesChangeTheFingerprint() {
        Stream<JobDefinition> definitions = Stream.of(
                job -> job.read(Text.utf8()).writeText(),
                job -> job.read(Text.utf8()).write(FixedLength.output()),
                job -> job.read(Text.utf8()).discard(),
                job -> job.read(Text.utf8()).writeText("named"),
                job -> job.read(Text.utf8(), "named").writeText(),
                job -> job.read(Text.numberedUtf8()).writeText(),
                job -> job.read(FixedLength.of(4)).writeText(),
                job -> job.read(FixedLength.of(5)).writeText(),
                job -> job.generate(1).writeText(),
                job -> job.generate(2).writeText(),
                job -> job.generate(1).filter(n -> true).writeText(),
                job -> job.generate(1).map(n -> n).writeText(),
                job -> job.generate(1)
                        .iterate(2, (all, loop) -> all.map(n -> n))
                        .writeText(),
                job -> job.generate(1)
                        .iterate(3, (all, loop) -> all.map(n -> n))
                        .writeText(),
                job -> load(job, "a").writeText(),
                job -> load(job, "b").writeText(),
                job -> load(job, "a").sum().writeText(),
                job -> load(job, "a").max().writeText(),
                job -> load(job, "a").partitionByRange().max().writeText());
        assertThat(definitions.map(GraphFingerprintTest::fingerprint)).doesNotHaveDuplicates();
    }
}
