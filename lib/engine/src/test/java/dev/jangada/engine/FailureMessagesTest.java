package dev.jangada.engine;

import static dev.jangada.api.type.Type.STRING;
import static dev.jangada.engine.EngineAndLocalRun.words;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import dev.jangada.api.DataSet;
import dev.jangada.api.JobDefinition;
import dev.jangada.api.function.MergeFunction;
import dev.jangada.engine.task.UserCodeException;
import dev.jangada.testing.LocalRunException;
import java.io.PrintWriter;
import java.io.Writer;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Checks that a failure message describes the problem in terms of the user's job and includes the root cause. */
@SuppressWarnings("NullAway") // Functions return null on purpose.
class FailureMessagesTest {
    @TempDir
    private Path work;

    record Cents(long n) {
        Cents {
            n *= 100;
        }
    }

    record Rare(long n) {
        Rare {
            n = n >= 5_000 ? n + 1 : n;
        }
    }

    record Doubled(long n) {
        @Override
        public long n() {
            return 2 * n;
        }
    }

    record Normalized(String word, List<String> tags) {
        Normalized {
            word = word.toUpperCase(Locale.ROOT);
            tags = List.copyOf(tags);
        }
    }

    private static final class Unreadable extends RuntimeException {
        private static final long serialVersionUID = 1L;

        @Override
        public String getMessage() {
            throw new UnsupportedOperationException();
        }
    }

    private static final class Settings {
        static final String URL = raise(new IllegalStateException("service.url is not set"));
    }

    private EngineAndLocalRun both() {
        return new EngineAndLocalRun(work);
    }

    @SuppressWarnings("unchecked")
    private static <E extends Throwable> String raise(Throwable thrown) throws E {
        throw (E) thrown;
    }

    private static JobDefinition chain(int length, UnaryOperator<DataSet<String>> link) {
        return job -> {
            DataSet<String> words = words(job);
            for (int i = 0; i < length; i++) {
                words = link.apply(words);
            }
            words.writeText();
        };
    }

    /** Programs that throw from each kind of function. */
    private static List<JobDefinition> throwing(Supplier<Throwable> thrown) {
        return List.of(
                job -> raise(thrown.get()),
                job -> words(job).map(word -> raise(thrown.get())).writeText(),
                job -> words(job)
                        .countByValue()
                        .mapValues(n -> raise(thrown.get()))
                        .writeText(),
                job -> words(job)
                        .keyBy(word -> word)
                        .reduce((a, b) -> raise(thrown.get()))
                        .writeText(),
                job -> words(job)
                        .iterate(2, (now, round) -> {
                            round.until(
                                    job.counter("n"), n -> raise(thrown.get()).isEmpty());
                            return now.map(word -> word);
                        })
                        .writeText());
    }

    @Test
    void aLongChainWorksOrIsRefusedWithItsLength() throws Exception {
        both().assertOutput(chain(595, words -> words.map(word -> word)), "a", "a", "b", "c");
        both().assertFails(
                        chain(1500, words -> words.map(word -> word)),
                        "a chain of more than 600",
                        "FailureMessagesTest.java:");
    }

    @Test
    void localRunNamesAChainOfGroupingsThatIsTooLongForItsStack() {
        FutureTask<?> run = new FutureTask<>(() -> both().local(chain(300, DataSet::distinct)));
        new Thread(null, run, "small-stack", 160 << 10).start();
        assertThatExceptionOfType(ExecutionException.class)
                .isThrownBy(run::get)
                .withCauseInstanceOf(LocalRunException.class)
                .withMessageContaining("a chain of up to 902 operations");
    }

    @Test
    void theLongestChainOfFlatMapsWorks() throws Exception {
        both().assertOutput(
                        chain(595, words -> words.flatMap(STRING, (word, out) -> out.emit(word))), "a", "a", "b", "c");
    }

    @Test
    void aNullFromAnyFunctionIsNamed() {
        MergeFunction<String> none = (a, b) -> null;
        List<JobDefinition> programs = List.of(
                job -> words(job).keyBy(word -> (Long) null).count().writeText(),
                job -> words(job).flatMap(word -> (List<String>) null).writeText(),
                job -> words(job)
                        .countByValue()
                        .flatMap((word, n) -> (List<String>) null)
                        .writeText(),
                job -> words(job).countByValue().filter((word, n) -> null).writeText(),
                job -> words(job).keyBy(word -> word).reduce(none).writeText(),
                job -> words(job)
                        .keyBy(word -> word)
                        .mapGroups((word, all) -> (Long) null)
                        .writeText(),
                job -> words(job)
                        .keyBy(word -> word)
                        .flatMapGroups((word, all) -> (List<Long>) null)
                        .writeText(),
                job -> words(job)
                        .countByValue()
                        .join(words(job).keyBy(word -> word))
                        .map((n, word) -> (Long) null)
                        .writeText(),
                job -> words(job)
                        .countByValue()
                        .join(words(job).countByValue())
                        .flatMap((n, m) -> (List<Long>) null)
                        .writeText(),
                job -> {
                    var all = words(job).broadcastReduce("", none);
                    job.generate(1).map(n -> all.get()).writeText();
                });
        for (JobDefinition program : programs) {
            assertThat(both().assertFails(program, "returned null"))
                    .allSatisfy(message ->
                            assertThat(message).doesNotContain("NullPointerException", "combine function", "key '0'"));
        }
        both().assertFails(programs.get(0), "the key function returned null", "byte offset 0");
    }

    @Test
    void aConstructorOrAccessorThatChangesADecodedRecordFailsTheJob() {
        both().assertFails(
                        job -> job.generate(1)
                                .map(n -> new Cents(10))
                                .distinct()
                                .distinct()
                                .writeText(),
                        "record Cents changes its component n from '1000' to '100000'");
        both().assertFails(
                        job -> job.generate(1)
                                .map(n -> new Doubled(1))
                                .distinct()
                                .distinct()
                                .writeText(),
                        "record Doubled changes its component n");
    }

    /** After a few thousand records, a specialized decoder takes over. */
    @Test
    void aChangeIsNoticedAfterManyRecords() {
        both().assertFails(
                        job -> job.generate(1)
                                .flatMap(n -> LongStream.rangeClosed(0, 5_000)
                                        .mapToObj(Rare::new)
                                        .toList())
                                .distinct()
                                .distinct()
                                .writeText(),
                        "record Rare changes its component n");
    }

    @Test
    void aConstructorMayNormalize() throws Exception {
        both().assertOutput(
                        job -> words(job)
                                .map(word -> new Normalized(word, List.of("x")))
                                .distinct()
                                .distinct()
                                .writeText(),
                        "A\tx",
                        "B\tx",
                        "C\tx");
    }

    @Test
    void theRootCauseIsInTheMessage() {
        for (JobDefinition program : throwing(() ->
                new RuntimeException("outer", new IllegalStateException("middle", new ArithmeticException("root"))))) {
            both().assertFails(program, "outer", "ArithmeticException: root");
        }
        assertThatExceptionOfType(UserCodeException.class)
                .isThrownBy(() -> both().counters(
                                job -> words(job).map(word -> Settings.URL).writeText()))
                .withMessageContaining("service.url is not set");
    }

    @Test
    void anExceptionWhoseMessageThrowsIsLikeAnyOther() {
        for (JobDefinition program : throwing(Unreadable::new)) {
            both().assertFails(program, "Unreadable");
        }
        assertThatExceptionOfType(UserCodeException.class)
                .isThrownBy(() -> both().counters(throwing(() -> new RuntimeException("outer", new Unreadable()))
                        .get(1)))
                .satisfies(thrown -> {
                    assertThat(thrown.position())
                            .as("the record can be skipped")
                            .hasValue(0);
                    thrown.printStackTrace(new PrintWriter(Writer.nullWriter()));
                });
    }

    /** Kotlin and Scala code can throw a checked exception without declaring it. */
    @Test
    void aPlainThrowableIsLikeAnyOther() {
        for (JobDefinition program : throwing(() -> new Throwable("plain"))) {
            both().assertFails(program, "failed", "Throwable: plain");
        }
    }
}
