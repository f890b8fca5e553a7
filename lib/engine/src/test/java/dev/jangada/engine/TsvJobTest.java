package dev.jangada.engine;

import static dev.jangada.api.type.Type.LONG;
import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import dev.jangada.api.JobDefinition;
import dev.jangada.api.Text;
import dev.jangada.api.Tsv;
import dev.jangada.api.error.JobDefinitionException;
import dev.jangada.api.text.Utf8;
import dev.jangada.api.type.Type;
import dev.jangada.engine.sink.PartName;
import dev.jangada.engine.task.Counter;
import dev.jangada.engine.task.Counters;
import dev.jangada.engine.task.UserCodeException;
import dev.jangada.storage.memory.InMemoryStorage;
import java.io.ByteArrayOutputStream;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.zip.GZIPOutputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests {@code Tsv} with files that jobs have written and with files from other programs. */
class TsvJobTest {

    @TempDir
    private Path work;

    enum Kind {
        PAGE,
        IMAGE
    }

    record Resource(String path, Kind kind) {}

    record Visit(Resource resource, Instant time, Optional<Double> seconds, List<String> tags) {}

    record Count(Resource resource, long visits) {}

    record Seen(String user, long time) {}

    record Remark(long number, String text) {}

    private static final String LINES = """
            /b.png\tIMAGE\t2026-12-22T13:00:00Z\t0.5\tnew\t\told
            /a\tPAGE\t1970-01-01T00:00:00.000001Z\t\t
            /b.png\tIMAGE\t2026-12-22T13:00:01Z\t1.0E-5\tnew
            """;

    private final InMemoryStorage storage = new InMemoryStorage().with("in", LINES);

    private String run(JobDefinition job) throws Exception {
        storage.parts().clear();
        new LocalJob(job, storage, work).run();
        return storage.output();
    }

    @Test
    void writtenRecordsAreReadBackUnchanged() throws Exception {
        assertThat(run(job -> job.read(Tsv.of(Visit.class)).writeText())).isEqualTo(LINES);

        String counts = run(job -> job.read(Tsv.of(Visit.class))
                .filter(visit -> !visit.tags().isEmpty() || visit.seconds().isEmpty())
                .flatMapToPairs(Type.of(Resource.class), LONG, (visit, out) -> out.emit(visit.resource(), 1))
                .sum()
                .writeText());
        assertThat(counts).isEqualTo("/a\tPAGE\t1\n/b.png\tIMAGE\t2\n");

        storage.with("in", counts);
        List<Count> kept = new ArrayList<>();
        run(job -> job.read(Tsv.of(Count.class)).filter(kept::add).discard());
        assertThat(kept)
                .containsExactly(
                        new Count(new Resource("/a", Kind.PAGE), 1), new Count(new Resource("/b.png", Kind.IMAGE), 2));
    }

    @Test
    void linesOfOtherProgramsAreRead() throws Exception {
        storage.with("in", "\ufeffzo\u00eb\t+5\r\n\t-0\r\nbob\t7");
        List<Seen> kept = new ArrayList<>();
        run(job -> job.read(Tsv.of(Seen.class)).filter(kept::add).discard());
        assertThat(kept).containsExactly(new Seen("zo\u00eb", 5), new Seen("", 0), new Seen("bob", 7));
    }

    @Test
    void aKeyThatBeginsLikeAByteOrderMarkStaysAnotherKeyInTheNextJob() throws Exception {
        storage.with("in", "a \ufeffa \ufeff \ufeffa\n");
        String counts = run(
                job -> job.read(Text.utf8()).flatMap(Utf8::words).countByValue().writeText());
        assertThat(counts.getBytes(ISO_8859_1)).asString(UTF_8).isEqualTo("a\t1\n\ufeff\t1\n\ufeffa\t2\n");

        for (String lines : List.of(counts, counts.substring(counts.indexOf('\n') + 1))) {
            InMemoryStorage next = new InMemoryStorage().with(PartName.ofReduce(0), lines.getBytes(ISO_8859_1));
            new LocalJob(job -> job.read(Tsv.of(Seen.class)).writeText(), next, work.resolve("next" + lines.length()))
                    .splitBytes(3)
                    .run();
            assertThat(next.output()).isEqualTo(lines);
        }
    }

    @Test
    void aPartThatBeginsLikeAnotherFormatIsRefusedAndNotDecoded() {
        for (String lines : List.of("\u00ff\u00feab\ncd\n", "P*M\u0018\u0006\0\0\0ab\ncd\n")) {
            for (String part : List.of("part-m-00000", "part-r-00000.4f1c-job-7")) {
                InMemoryStorage next = new InMemoryStorage().with(part, lines.getBytes(ISO_8859_1));
                Path own = work.resolve(part + lines.length());
                assertThatThrownBy(() ->
                                new LocalJob(job -> job.read(Text.utf8()).writeText(), next, own).run())
                        .hasMessageContaining(part + " is named like a part of a job's output, but starts like");
            }
        }
    }

    @Test
    void aCompressedPartWithAnExtensionIsDecompressed() throws Exception {
        ByteArrayOutputStream compressed = new ByteArrayOutputStream();
        try (GZIPOutputStream out = new GZIPOutputStream(compressed)) {
            out.write("a\n".getBytes(UTF_8));
        }
        InMemoryStorage next = new InMemoryStorage().with("part-r-00000.gz", compressed.toByteArray());
        new LocalJob(job -> job.read(Text.utf8()).writeText(), next, work).run();
        assertThat(next.output()).isEqualTo("a\n");
    }

    @Test
    void aRecordThatWouldLoseItsLastCharacterIsRefused() throws Exception {
        storage.with("in", "a\r\n");
        JobDefinition last = job -> job.read(Text.utf8())
                .map(line -> new Remark(1, line.toString()))
                .writeText();
        assertThatThrownBy(() -> run(last)).hasMessageContaining("'1\\ta\\r' ends with a CR");

        assertThat(run(job -> job.read(Text.utf8())
                        .flatMapToPairs(
                                Type.of(Remark.class), LONG, (line, out) -> out.emit(new Remark(1, line.toString()), 1))
                        .sum()
                        .writeText()))
                .isEqualTo("1\ta\r\t1\n");
    }

    @Test
    void aMalformedLineIsNamedAndMayBeSkipped() throws Exception {
        storage.with("in", "zoe\t5\nbob\tabc\nana\neve\t7\n");
        JobDefinition job = define -> define.read(Tsv.of(Seen.class)).writeText();

        UserCodeException failure = catchThrowableOfType(UserCodeException.class, () -> run(job));

        assertThat(failure)
                .hasMessage(
                        "the map function failed at file in, byte offset 6: column 2 (time) of a Seen is not a whole"
                                + " number: 'abc'")
                .hasCauseInstanceOf(JobDefinitionException.class);
        assertThat(failure.position()).hasValue(1);
        assertThat(catchThrowableOfType(
                        UserCodeException.class,
                        () -> new LocalJob(job, storage, work).skip(1).run()))
                .hasMessageContaining("byte offset 14: the line has 1 column, and a Seen has 2,");
        Counters counters = new LocalJob(job, storage, work).skip(1, 2).run();
        assertThat(counters.get(Counter.RECORDS_SKIPPED)).isEqualTo(2);
        assertThat(storage.output()).isEqualTo("zoe\t5\neve\t7\n");
    }
}
