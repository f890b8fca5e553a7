package dev.jangada.engine;

import static dev.jangada.api.type.Type.DOUBLE;
import static dev.jangada.api.type.Type.LONG;
import static dev.jangada.api.type.Type.STRING;
import static dev.jangada.api.type.Type.TEXT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import dev.jangada.api.FixedLength;
import dev.jangada.api.JobDefinition;
import dev.jangada.api.Text;
import dev.jangada.api.function.Emitter;
import dev.jangada.api.text.Utf8;
import dev.jangada.engine.task.CancellationCheck;
import dev.jangada.engine.task.Counter;
import dev.jangada.engine.task.Counters;
import dev.jangada.engine.task.JobContractException;
import dev.jangada.engine.task.SkipMode;
import dev.jangada.engine.task.TaskCancelledException;
import dev.jangada.engine.task.TaskIoException;
import dev.jangada.engine.task.UserCodeException;
import dev.jangada.storage.memory.InMemoryStorage;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the interface between engine and user code, and the handling of its failures. */
class UserCodeTest {

    @TempDir
    private Path work;

    private final InMemoryStorage storage =
            new InMemoryStorage().with("logs/a.txt", "one\ntwo\nthree\n").with("logs/b.txt", "four\n");

    private Counters run(JobDefinition definition) throws Exception {
        return new LocalJob(definition, storage, work).run();
    }

    private void assertFails(JobDefinition definition, String message) {
        assertThatExceptionOfType(UserCodeException.class)
                .isThrownBy(() -> run(definition))
                .withMessageContaining(message);
        assertThat(storage.parts()).isEmpty();
    }

    private static void boom() throws IOException {
        throw new IOException("boom");
    }

    /** Raw types bypass the compiler's check, and erasure removes the cast. */
    @Test
    @SuppressWarnings({"unchecked", "rawtypes", "NullAway"})
    void emittedObjectsOfAnotherTypeAreNamed() {
        assertFails(
                job -> job.read(Text.utf8())
                        .flatMapToPairs(STRING, LONG, (line, out) -> ((Emitter) out).emit(line, (Object) 1L))
                        .sum()
                        .writeText(),
                "emit was given an object of class dev.jangada.api.text.Utf8 as a key, which the job declares"
                        + " to be STRING");
        assertFails(
                job -> job.read(Text.utf8())
                        .flatMapToPairs(TEXT, LONG, (line, out) -> ((Emitter) out).emit(line, "one"))
                        .sum()
                        .writeText(),
                "emit was given an object of class java.lang.String as a value, which the job declares to be LONG");
        assertFails(
                job -> job.read(Text.utf8())
                        .flatMapToPairs(STRING, STRING, (line, out) -> ((Emitter) out).emit((Object) null, "one"))
                        .sortWithinPartitions()
                        .writeText(),
                "emit was given null as a key, which the job declares to be STRING");
    }

    @Test
    void mapFailuresCarryFileAndOffset() {
        assertThatExceptionOfType(UserCodeException.class)
                .isThrownBy(() -> run(job -> job.read(Text.utf8())
                        .flatMapToPairs(TEXT, LONG, (line, out) -> {
                            if (line.startsWith("th")) {
                                boom();
                            }
                            out.emit(line, 1);
                        })
                        .sum()
                        .writeText()))
                .withMessage("the map function failed at file logs/a.txt, byte offset 8: java.io.IOException: boom")
                .withCauseInstanceOf(IOException.class);
        assertFails(
                job -> job.read(Text.numberedUtf8())
                        .filter(line -> line.byteAt(3) > 0)
                        .writeText(),
                "file logs/a.txt, byte offset 0, line 1: java.lang.IndexOutOfBounds");
        assertFails(
                job -> job.read(Text.utf8())
                        .flatMap(TEXT, (line, out) -> out.emit(line))
                        .flatMap(TEXT, (line, out) -> boom())
                        .discard(),
                "byte offset 0: java.io.IOException: boom");
        assertFails(job -> job.generate(3).filter(n -> 1 / (n - 1) < 9).discard(), "record 1 of the generated source");
    }

    private UserCodeException failureOf(JobDefinition definition) {
        return catchThrowableOfType(UserCodeException.class, () -> run(definition));
    }

    @Test
    void aTotalCountsOnlyTheRecordsOfTheInput() throws Exception {
        Counters counters = new LocalJob(job -> job.readText().count().writeText(), storage, work).run();

        assertThat(counters.get(Counter.MAP_INPUT_RECORDS)).isEqualTo(4);
    }

    @Test
    void failingMapRecordIsSkippedByItsNumber() throws Exception {
        JobDefinition picky = job -> job.read(Text.utf8())
                .flatMapToPairs(TEXT, LONG, (line, out) -> {
                    if (line.startsWith("th")) {
                        boom();
                    }
                    out.emit(line, 1);
                })
                .sum()
                .writeText();
        UserCodeException failure = failureOf(picky);
        assertThat(failure.position()).hasValue(2);
        assertThat(failure.where()).isEqualTo("file logs/a.txt, byte offset 8");

        Counters counters = new LocalJob(picky, storage, work).skip(2).run();

        assertThat(counters.get(Counter.RECORDS_SKIPPED)).isEqualTo(1);
        assertThat(counters.get(Counter.MAP_INPUT_RECORDS)).isEqualTo(4);
        assertThat(storage.output())
                .contains("four\t1\n", "one\t1\n", "two\t1\n")
                .doesNotContain("three");
    }

    @Test
    void failingReduceGroupIsSkippedByItsKey() throws Exception {
        JobDefinition picky = job -> job.read(Text.utf8())
                .flatMapToPairs(TEXT, LONG, (line, out) -> out.emit(line, 1))
                .reduceGroups(TEXT, LONG, (key, values, out) -> {
                    if (key.startsWith("three")) {
                        boom();
                    }
                    out.emit(key, 1);
                })
                .writeText();
        UserCodeException failure = failureOf(picky);
        assertThat(failure.where()).isEqualTo("key 'three'");
        byte[] key = "three".getBytes(StandardCharsets.UTF_8);
        assertThat(failure.position()).hasValue(SkipMode.hash(key, key.length));

        Counters counters = new LocalJob(picky, storage, work)
                .skip(failure.position().getAsLong())
                .run();

        assertThat(counters.get(Counter.RECORDS_SKIPPED)).isEqualTo(1);
        assertThat(counters.get(Counter.OUTPUT_RECORDS)).isEqualTo(3);
    }

    @Test
    void recordThatFailsInASampleOfKeysIsLeftToItsMapTask() throws Exception {
        JobDefinition sorted = job -> job.read(Text.utf8())
                .flatMapToPairs(TEXT, LONG, (line, out) -> {
                    if (line.startsWith("th")) {
                        boom();
                    }
                    out.emit(line, 1);
                })
                .sortByKey()
                .writeText();
        UserCodeException failure = catchThrowableOfType(
                UserCodeException.class,
                () -> new LocalJob(sorted, storage, work).reducers(2).run());
        assertThat(failure.position()).hasValue(2);
        new LocalJob(sorted, storage, work).reducers(2).skip(2).run();
        assertThat(storage.output()).isEqualTo("four\t1\none\t1\ntwo\t1\n");
    }

    @Test
    void errorsOfUserCodeAreItsFailuresToo() {
        assertFails(
                job -> job.read(Text.utf8())
                        .flatMapToPairs(TEXT, LONG, (line, out) -> {
                            throw new StackOverflowError();
                        })
                        .sum()
                        .writeText(),
                "StackOverflowError");
    }

    @Test
    @Tag("scenario:code-breaks-contract")
    void reduceCombineAndPartitionFailuresCarryTheKey() {
        assertFails(
                job -> job.read(Text.utf8())
                        .flatMapToPairs(TEXT, LONG, (line, out) -> out.emit(line, 1))
                        .reduceGroups(TEXT, LONG, (key, values, out) -> {
                            if (key.startsWith("three")) {
                                boom();
                            }
                        })
                        .writeText(),
                "the reduce function failed for key 'three': java.io.IOException: boom");
        assertFails(
                job -> job.read(Text.utf8())
                        .flatMapToPairs(TEXT, LONG, (line, out) -> out.emit(line, 1))
                        .combine((key, values, out) -> boom())
                        .sortWithinPartitions()
                        .writeText(),
                "the combine function failed for key 'four'");
        JobDefinition outOfRange = job -> job.read(Text.utf8())
                .flatMapToPairs(TEXT, LONG, (line, out) -> out.emit(line, 1))
                .partitionBy((key, partitions) -> key.length() - 3)
                .sum()
                .writeText();
        assertThatExceptionOfType(UserCodeException.class)
                .isThrownBy(() ->
                        new LocalJob(outOfRange, storage, work).reducers(2).run())
                .withMessageContaining("gave partition 2 for key 'three': it must be from 0 to 1");
    }

    @Test
    void partitionersDecide() throws Exception {
        JobDefinition byLength = job -> job.read(Text.utf8())
                .flatMapToPairs(TEXT, LONG, (line, out) -> out.emit(line, 1))
                .partitionBy((key, partitions) -> key.length() - 3)
                .max()
                .writeText();
        new LocalJob(byLength, storage, work).reducers(3).run();
        assertThat(storage.parts().get("part-r-00001")).asString().isEqualTo("four\t1\n");
        assertThat(storage.output()).isEqualTo("one\t1\ntwo\t1\nfour\t1\nthree\t1\n");
    }

    @Test
    void aggregatorsAndTypes() throws Exception {
        storage.with("logs/a.txt", "x 5\ny -3\nx 7\nx -9\n").with("logs/b.txt", "y 2\n");
        JobDefinition min = job -> job.read(Text.utf8())
                .flatMapToPairs(
                        STRING,
                        LONG,
                        (line, out) -> out.emit(
                                line.slice(0, 1).toString(), line.slice(2).parseLong()))
                .min()
                .writeText();
        run(min);
        assertThat(storage.output()).isEqualTo("x\t-9\ny\t-3\n");
        JobDefinition max = job -> job.read(Text.utf8())
                .flatMapToPairs(
                        LONG,
                        LONG,
                        (line, out) ->
                                out.emit(line.byteAt(0) - 121L, line.slice(2).parseLong()))
                .max()
                .writeText();
        run(max);
        assertThat(storage.output()).isEqualTo("-1\t7\n0\t2\n");
        JobDefinition mean = job -> job.read(Text.utf8())
                .flatMapToPairs(
                        TEXT,
                        DOUBLE,
                        (line, out) -> out.emit(line.slice(0, 1), line.slice(2).parseLong()))
                .reduceGroups(STRING, DOUBLE, (key, values, out) -> {
                    double sum = 0;
                    int n = 0;
                    for (double value : values) {
                        sum += value;
                        n++;
                    }
                    out.emit(key + "!", sum / n);
                })
                .writeText();
        run(mean);
        assertThat(storage.output()).isEqualTo("x!\t1.0\ny!\t-0.5\n");
    }

    @Test
    void wrongOverloadsAreExplained() {
        assertFails(
                job -> job.read(Text.utf8())
                        .flatMapToPairs(TEXT, TEXT, (line, out) -> out.emit(line, 1))
                        .sortWithinPartitions()
                        .writeText(),
                "a number was emitted where the job declares TEXT: declare LONG there");
        assertFails(
                job -> job.read(Text.utf8())
                        .flatMapToPairs(TEXT, LONG, (line, out) -> out.emit(1, 1))
                        .sum()
                        .writeText(),
                "a number was emitted where the job declares TEXT: declare LONG there");
        assertFails(
                job -> job.read(Text.utf8())
                        .flatMapToPairs(LONG, LONG, (line, out) -> out.emit("x", 1))
                        .sum()
                        .writeText(),
                "needs a key of type TEXT or STRING, not LONG");
    }

    @Test
    void valuesStayValidWhileLookingAheadAndIterateOnce() throws Exception {
        storage.with("logs/a.txt", "k a\nk b\nk c\nl d\n").with("logs/b.txt", "k e\n");
        List<String> pairs = new ArrayList<>();
        JobDefinition look = job -> job.read(Text.utf8())
                .flatMapToPairs(TEXT, TEXT, (line, out) -> out.emit(line.slice(0, 1), line.slice(2)))
                .reduceGroups(TEXT, TEXT, (key, values, out) -> {
                    Iterator<Utf8> iterator = values.iterator();
                    if (key.startsWith("k")) {
                        Utf8 first = iterator.next();
                        assertThat(iterator.hasNext()).isTrue();
                        pairs.add(key + "=" + first); // The other values are not read.
                    } else {
                        assertThat(iterator.next()).hasToString("d");
                        assertThat(iterator.hasNext()).isFalse();
                        assertThat(values.iterator()).isNull();
                    }
                })
                .discard();
        assertFails(look, "can be iterated only once");
        assertThat(pairs).containsExactly("k=a");
    }

    @Test
    void countersAreExactAndBounded() throws Exception {
        Counters counters = run(job -> job.read(Text.utf8())
                .flatMapToPairs(TEXT, LONG, (line, out) -> {
                    out.context().count("lines", 1);
                    out.context().count("bytes", line.length());
                    out.emit(line, 2);
                })
                .reduceGroups(TEXT, LONG, (key, values, out) -> out.context().count("keys", 1))
                .writeText());
        assertThat(counters.user())
                .containsOnly(Map.entry("lines", 4L), Map.entry("bytes", 15L), Map.entry("keys", 4L));
        assertThat(counters.get(Counter.MAP_INPUT_RECORDS)).isEqualTo(4);
        assertThat(counters.get(Counter.MAP_INPUT_BYTES)).isEqualTo(19);
        assertThat(counters.get(Counter.MAP_OUTPUT_RECORDS)).isEqualTo(4);
        assertThat(counters.get(Counter.MAP_OUTPUT_BYTES)).isEqualTo(15 + 4 * 8);
        assertThat(counters.get(Counter.REDUCE_INPUT_GROUPS)).isEqualTo(4);
        assertThat(counters.get(Counter.OUTPUT_RECORDS)).isZero();
        storage.parts().clear();
        assertThatExceptionOfType(JobContractException.class)
                .isThrownBy(() -> run(job -> job.generate(1)
                        .flatMap(LONG, (n, out) -> {
                            try {
                                for (int i = 0; i <= 100; i++) {
                                    out.context().count("c" + i, 1);
                                }
                            } catch (RuntimeException e) {
                                out.emit(n);
                            }
                        })
                        .write(FixedLength.output())))
                .as("also when user code swallows it")
                .withMessageContaining("counter 'c100' exceeds the limit");
        assertThatExceptionOfType(JobContractException.class)
                .isThrownBy(() -> run(job -> job.generate(1)
                        .flatMap(LONG, (n, out) -> out.context().count("x".repeat(101), 1))
                        .discard()))
                .withMessageContaining("must have 1 to 100 characters, not 101");
        assertThatExceptionOfType(JobContractException.class)
                .isThrownBy(() -> run(job -> job.generate(1)
                        .flatMap(LONG, (n, out) -> {
                            out.context().count("sum", Long.MAX_VALUE);
                            out.context().count("sum", 1);
                        })
                        .discard()))
                .withMessageContaining("counter 'sum' is 9223372036854775807 and cannot take");
        assertThat(storage.parts()).isEmpty();
    }

    @Test
    void cancellationStopsEndlessEmitting() {
        AtomicInteger checks = new AtomicInteger();
        CancellationCheck check = () -> {
            if (checks.incrementAndGet() > 20) {
                throw new TaskCancelledException("enough");
            }
        };
        JobDefinition endless = job -> job.read(Text.utf8())
                .flatMapToPairs(TEXT, LONG, (line, out) -> {
                    while (true) {
                        try {
                            out.emit(line, 1);
                        } catch (RuntimeException e) {
                            return; // The task must fail even though user code swallows the exception.
                        }
                    }
                })
                .sum()
                .writeText();
        assertThatExceptionOfType(TaskCancelledException.class)
                .isThrownBy(() ->
                        new LocalJob(endless, storage, work).cancellation(check).run())
                .withMessage("enough");
        assertThat(checks).hasValue(21);
    }

    @Test
    void fullDiskIsNotReportedAsAUserCodeFailure() {
        JobDefinition job = define -> define.read(Text.utf8())
                .flatMapToPairs(TEXT, LONG, (line, out) -> {
                    for (int i = 0; i < 100_000; i++) {
                        out.emit("key " + i, 1);
                    }
                })
                .sum()
                .writeText();
        AtomicInteger checks = new AtomicInteger();
        CancellationCheck removeDirectory = () -> {
            if (checks.incrementAndGet() == 3) {
                delete(work.resolve("disk"));
            }
        };
        assertThatExceptionOfType(TaskIoException.class)
                .isThrownBy(() -> new LocalJob(job, storage, work.resolve("disk"))
                        .memory(1)
                        .cancellation(removeDirectory)
                        .run())
                .withMessageContaining("I/O error on the worker's disk");
    }

    private static void delete(Path directory) {
        try {
            Files.deleteIfExists(directory);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
