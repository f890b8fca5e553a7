package dev.jangada.engine;

import static dev.jangada.api.type.Type.LONG;
import static dev.jangada.engine.EngineAndLocalRun.words;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import dev.jangada.api.Counter;
import dev.jangada.api.JobDefinition;
import dev.jangada.engine.task.JobContractException;
import java.nio.file.Path;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Checks that a user counter is exact, or else that the job fails. */
class JobCounterTest {
    @TempDir
    private Path work;

    private EngineAndLocalRun both() {
        return new EngineAndLocalRun(work);
    }

    private static String counted(Counter counter, String word) {
        counter.add(1);
        return word;
    }

    @Test
    void builtInCounterNamesAreRejected() {
        for (var own : dev.jangada.engine.task.Counter.values()) {
            both().assertFails(
                            job -> {
                                Counter counter = job.counter(own.label());
                                words(job)
                                        .map(word -> counted(counter, word))
                                        .distinct()
                                        .writeText();
                            },
                            "'" + own.label() + "' is reserved");
        }
    }

    @Test
    void loopConditionCannotUseABuiltInCounterName() {
        both().assertFails(
                        job -> words(job)
                                .iterate(5, (now, round) -> {
                                    round.until(job.counter("map.input.records"), n -> n == 0);
                                    return now.map(word -> word);
                                })
                                .writeText(),
                        "'map.input.records' is reserved");
    }

    @Test
    void theContextRefusesTheSameNames() {
        both().assertFails(
                        job -> words(job)
                                .flatMap(LONG, (word, out) -> out.context().count("jangada.storage.failed", 1))
                                .writeText(),
                        "'jangada.storage.failed' is reserved");
    }

    @Test
    void anotherThreadFailsTheJobEvenIfTheExceptionIsCaught() {
        both().assertFails(
                        job -> {
                            Counter counter = job.counter("seen");
                            words(job)
                                    .map(word -> CompletableFuture.supplyAsync(
                                                    () -> counted(counter, word), task -> new Thread(task).start())
                                            .exceptionally(thrown -> word)
                                            .join())
                                    .writeText();
                        },
                        "from another thread");
    }

    /** The calling thread may happen to do all the work of a parallel stream, and then the count is exact. */
    @Test
    void aParallelStreamFailsTheJobOrCountsExactly() throws Exception {
        JobDefinition program = job -> {
            Counter counter = job.counter("seen");
            job.generate(1)
                    .map(n -> {
                        IntStream.range(0, 2_000_000).parallel().forEach(each -> counter.add(1));
                        return n;
                    })
                    .writeText();
        };
        try {
            assertThat(both().counters(program).user().get("seen")).isEqualTo(2_000_000);
        } catch (JobContractException e) {
            assertThat(e).hasMessageContaining("from another thread");
        }
    }

    /** If the failure were attributed to a record, {@code --skip-records} could hide the mistake. */
    @Test
    void useFromAnotherThreadIsNotASkippableFailure() {
        assertThatExceptionOfType(JobContractException.class)
                .isThrownBy(() -> both().counters(job -> {
                    Counter counter = job.counter("seen");
                    words(job)
                            .map(word -> CompletableFuture.supplyAsync(
                                            () -> counted(counter, word), task -> new Thread(task).start())
                                    .join())
                            .writeText();
                }))
                .withMessageContaining("from another thread");
    }

    @Test
    void aCounterKeptFromAnotherCallOfDefineStillCounts() throws Exception {
        AtomicReference<Counter> first = new AtomicReference<>();
        JobDefinition program = job -> {
            first.compareAndSet(null, job.counter("seen"));
            words(job)
                    .map(word -> counted(Objects.requireNonNull(first.get()), word))
                    .writeText();
        };
        assertThat(both().local(program).counters()).containsEntry("seen", 4L);
        assertThat(both().counters(program).user().get("seen")).isEqualTo(4);
    }

    @Test
    void mergesInMapTasksAreCounted() throws Exception {
        JobDefinition program = job -> {
            Counter merges = job.counter("merges");
            words(job).keyBy(word -> 0L).reduce((a, b) -> counted(merges, a)).writeText();
        };
        assertThat(both().counters(program).user().get("merges")).isEqualTo(3);
    }

    @Test
    void samplesAreNotCounted() throws Exception {
        JobDefinition program = job -> {
            Counter seen = job.counter("seen");
            words(job)
                    .map(word -> counted(seen, word))
                    .orderBy(by -> by.asc(word -> word))
                    .writeText();
        };
        assertThat(both().counters(program).user().get("seen")).isEqualTo(4);
    }

    @Test
    void defineAndConditionsCannotCount() {
        both().assertFails(
                        job -> {
                            job.counter("calls").add(1);
                            words(job).writeText();
                        },
                        "counter 'calls'",
                        "only while a function processes records");
        both().assertFails(
                        job -> {
                            Counter calls = job.counter("calls");
                            words(job)
                                    .iterate(2, (now, round) -> {
                                        round.until(
                                                calls, n -> counted(calls, "").isEmpty());
                                        return now.map(word -> word);
                                    })
                                    .writeText();
                        },
                        "a condition cannot add to counter 'calls'");
    }

    @Test
    void aCounterThatNothingAddsToIsZero() throws Exception {
        JobDefinition program = job -> {
            job.counter("unused");
            words(job).writeText();
        };
        assertThat(both().local(program).counters()).containsEntry("unused", 0L);
        assertThat(both().counters(program).user()).containsEntry("unused", 0L);
    }
}
