package dev.jangada.tables;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.jangada.api.Arguments;
import dev.jangada.api.JobDefinition;
import dev.jangada.api.format.ReadFormat;
import dev.jangada.api.type.Type;
import dev.jangada.engine.SequentialJob;
import dev.jangada.engine.source.InputPattern;
import dev.jangada.engine.source.SplitRequest;
import dev.jangada.engine.task.CancellationCheck;
import dev.jangada.engine.task.Counter;
import dev.jangada.engine.task.Counters;
import dev.jangada.engine.task.ProgressSink;
import dev.jangada.engine.task.TaskEnvironment;
import dev.jangada.engine.task.UserCodeException;
import dev.jangada.planner.JobGraph;
import dev.jangada.storage.ReadableFile;
import dev.jangada.storage.memory.InMemoryStorage;
import dev.jangada.testing.LocalRun;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDate;
import java.util.List;
import java.util.Optional;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs the engine on tables, whose records it takes from batches of column vectors. */
class BatchesTest {
    private static final int ROWS = 3_000;

    record Sale(long id, String shop, int units, double price, Optional<LocalDate> day, boolean isNew, float weight) {}

    /** A reading of the same files that refuses some rows. */
    record Checked(long id, String shop) {
        Checked {
            if (id % 1_000 == 700) {
                throw new IllegalArgumentException("refused " + id);
            }
        }
    }

    @TempDir
    private Path work;

    private final InMemoryStorage storage = new InMemoryStorage();

    private static Sale sale(long id) {
        return new Sale(
                id,
                id % 11 == 0 ? "\u00e9\ud83d\ude00 \"" + id : "shop" + id % 7,
                (int) (50 - id % 100),
                id % 13 == 0 ? Double.NaN : id / -8.0,
                id % 3 == 0 ? Optional.empty() : Optional.of(LocalDate.ofEpochDay(id)),
                id % 2 == 0,
                id / 3f);
    }

    private Counters run(JobDefinition definition, InMemoryStorage files) throws Exception {
        TaskEnvironment environment = new TaskEnvironment(
                Files.createTempDirectory(work, "job"),
                16 << 20,
                files,
                files.area(),
                ProgressSink.NONE,
                CancellationCheck.NEVER);
        SplitRequest request = new SplitRequest(List.of(new InputPattern("*", "*")), 1, 0, 1);
        return new SequentialJob(environment, request, segments -> segments)
                .run(() -> JobGraph.of(definition, Arguments.none()))
                .counters();
    }

    private <T> ReadFormat<T> written(String format, Class<T> record) throws Exception {
        InMemoryStorage first = new InMemoryStorage();
        run(
                job -> job.generate(1)
                        .flatMap(task -> LongStream.range(0, ROWS)
                                .mapToObj(BatchesTest::sale)
                                .toList())
                        .returns(Type.record(Sale.class))
                        .write(format.equals("csv") ? Csv.output() : Parquet.output()),
                first);
        storage.with("sales." + format, first.parts().values().iterator().next());
        return format.equals("csv") ? Csv.of(record) : Parquet.of(record);
    }

    @ParameterizedTest
    @ValueSource(strings = {"csv", "parquet"})
    void batchesGiveTheRecordsThatWereWritten(String format) throws Exception {
        ReadFormat<Sale> table = written(format, Sale.class);
        Counters counters = run(job -> job.read(table).map(Sale::toString).writeText(), storage);
        assertThat(new String(storage.parts().values().iterator().next(), StandardCharsets.UTF_8)
                        .lines()
                        .toList())
                .isEqualTo(LongStream.range(0, ROWS)
                        .mapToObj(id -> sale(id).toString())
                        .toList());
        assertThat(counters.get(Counter.MAP_INPUT_RECORDS)).isEqualTo(ROWS);
        // The first record of a buffer is read on its own, and so is a row of CSV with an escaped quote, or one of
        // the last 20, which may be a footer.
        long simpleRows = format.equals("csv") ? (ROWS - 20) - (ROWS - 20) / 11 : ROWS;
        assertThat(counters.get(Counter.MAP_BATCHED_RECORDS)).isBetween(simpleRows - 5, simpleRows);
    }

    @ParameterizedTest
    @ValueSource(strings = {"csv", "parquet"})
    void aFunctionSeesTheSameLocationsAsWithoutBatches(String format) throws Exception {
        ReadFormat<Sale> table = written(format, Sale.class);
        JobDefinition offsets = job -> job.read(table)
                .flatMap(
                        Type.LONG,
                        (sale, out) ->
                                out.emit(sale.id() % 5 == 0 ? out.context().offset() : -1))
                .writeText();
        run(offsets, storage);
        assertThat(storage.output().lines().toList())
                .isEqualTo(LocalRun.of(offsets)
                        .file("sales." + format, content(format))
                        .run()
                        .output());
    }

    private byte[] content(String format) throws Exception {
        try (ReadableFile file = storage.open("sales." + format)) {
            byte[] bytes = new byte[(int) file.length()];
            file.read(0, bytes, 0, bytes.length);
            return bytes;
        }
    }

    @Test
    void aFailureInABatchNamesItsRow() throws Exception {
        ReadFormat<Sale> table = written("parquet", Sale.class);
        assertThatThrownBy(() -> run(
                        job -> job.read(table)
                                .map(sale -> 1 / (sale.id() - 1_500))
                                .writeText(),
                        storage))
                .hasMessageContaining("row 1501")
                .isInstanceOfSatisfying(
                        UserCodeException.class, // With the columns that the function does not read.
                        failure -> assertThat(failure.recordText())
                                .isEqualTo(sale(1_500).toString()));
    }

    @ParameterizedTest
    @ValueSource(strings = {"csv", "parquet"})
    void aRowThatTheConstructorRefusesFailsTheJob(String format) throws Exception {
        ReadFormat<Checked> table = written(format, Checked.class);
        assertThatThrownBy(() -> run(job -> job.read(table).map(Checked::id).writeText(), storage))
                .hasMessageContaining("refused 700");
    }

    @Test
    void aMalformedStringInAVectorFailsTheJob() {
        JobDefinition writes = job -> job.generate(1)
                .flatMap(task -> LongStream.range(0, 600)
                        .mapToObj(id -> new Checked(id, id == 599 ? "\ud83d" : "a"))
                        .toList())
                .returns(Type.record(Checked.class))
                .write(Parquet.output());
        assertThatThrownBy(() -> run(writes, storage)).hasMessageContainingAll("shop", "unpaired surrogate");
    }
}
