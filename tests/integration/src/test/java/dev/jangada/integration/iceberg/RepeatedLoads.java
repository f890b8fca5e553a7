package dev.jangada.integration.iceberg;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.jangada.api.JobBuilder;
import dev.jangada.api.JobDefinition;
import dev.jangada.api.type.Type;
import dev.jangada.client.Jangada;
import dev.jangada.client.JangadaException;
import dev.jangada.client.Job;
import dev.jangada.client.JobHandle;
import dev.jangada.client.JobState;
import dev.jangada.client.JobStatus;
import dev.jangada.tables.Parquet;
import dev.jangada.testsupport.Timeouts;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BooleanSupplier;

/** Appends to a table and replaces its rows, again and again, and cancels some of these jobs. */
final class RepeatedLoads {
    private static final int TASKS = 3;
    private static final long ROWS_OF_A_TASK = 20_000;

    private final Job template;

    /** Returns the rows of each version, as another program reads them. */
    private final Callable<Map<Long, Long>> reader;

    private final Set<Map<Long, Long>> whole = ConcurrentHashMap.newKeySet();
    private final Set<Map<Long, Long>> seen = ConcurrentHashMap.newKeySet();
    private final Map<JobState, Integer> ends = new TreeMap<>();

    record Event(long version, long id) {}

    /** Writes the rows of a version. */
    public static final class Load implements JobDefinition {
        @Override
        public void define(JobBuilder job) {
            long version = job.arg("version", 0L);
            job.generate(TASKS)
                    .flatMap(Type.record(Event.class), (task, out) -> {
                        for (long id = 0; id < ROWS_OF_A_TASK; id++) {
                            out.emit(new Event(version, task * ROWS_OF_A_TASK + id));
                        }
                    })
                    .write(Parquet.output());
        }
    }

    RepeatedLoads(String location, String warehouse, Callable<Map<Long, Long>> reader) {
        this.template = Job.of(Load.class)
                .output(location)
                .warehouse(warehouse)
                .acceptStale()
                .holdFor(Duration.ZERO);
        this.reader = reader;
        whole.add(Map.of());
    }

    /** Runs one job after the other, and compares the table with a model after each. */
    void load(Jangada client, String name, BooleanSupplier isOver) throws Exception {
        Random random = new Random(name.hashCode());
        Map<Long, Long> model = new TreeMap<>();
        for (long version = 1; !isOver.getAsBoolean(); version++) {
            boolean replaces = random.nextInt(3) == 0;
            Job job = (replaces ? template.overwrite() : template.append())
                    .arg("version", String.valueOf(version))
                    .token(name + version);
            JobHandle handle = retrying(() -> client.submit(job));
            if (random.nextInt(3) == 0) {
                cancel(handle, Duration.ofMillis(random.nextInt(15_000)));
            }
            JobStatus end = retrying(() -> handle.watch(_ -> {}, Timeouts.LONG));
            System.out.println(name + " " + version + ": " + end.id() + " " + end.state() + " " + end.reason());
            assertThat(end.state()).as(end.reason()).isIn(JobState.SUCCEEDED, JobState.CANCELLED);
            ends.merge(end.state(), 1, Integer::sum);
            if (end.state() == JobState.SUCCEEDED) {
                model.keySet().removeIf(_ -> replaces);
                model.put(version, TASKS * ROWS_OF_A_TASK);
                whole.add(Map.copyOf(model));
            }
            assertThat(reader.call()).as("after %s", end.id()).isEqualTo(model);
        }
    }

    private static void cancel(JobHandle handle, Duration delay) {
        await().pollDelay(delay).until(() -> true);
        try {
            var unused = handle.cancel("by the test");
        } catch (JangadaException e) {
            // It is too late, or there is no leader. The model follows the job's outcome.
        }
    }

    private static <T> T retrying(Callable<T> call) {
        return await().atMost(Timeouts.LONG.multipliedBy(2))
                .ignoreExceptionsMatching(e -> e instanceof JangadaException failure && failure.retryable())
                .until(call, _ -> true);
    }

    /** Reads the table once. It may be called while a job runs. */
    void look() throws Exception {
        seen.add(reader.call());
    }

    /** Call it after the last job. */
    void assertThatOnlyWholeVersionsWereSeen() {
        System.out.println("Jobs: " + ends + "; states that the reader saw: " + seen.size());
        assertThat(seen).hasSizeGreaterThan(2).isSubsetOf(List.copyOf(whole));
    }
}
