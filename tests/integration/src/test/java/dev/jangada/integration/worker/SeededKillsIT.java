package dev.jangada.integration.worker;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.jangada.api.DataSet;
import dev.jangada.api.JobBuilder;
import dev.jangada.api.JobDefinition;
import dev.jangada.api.annotation.Check;
import dev.jangada.api.annotation.SuppressCheck;
import dev.jangada.chaos.junit.JangadaCluster;
import dev.jangada.client.Job;
import dev.jangada.client.JobHandle;
import dev.jangada.client.JobStatus;
import dev.jangada.client.WorkerStatus;
import dev.jangada.integration.support.Outputs;
import dev.jangada.integration.support.UserShell;
import dev.jangada.sql.plugin.SqlJob;
import dev.jangada.storage.fs.FileTrees;
import dev.jangada.testsupport.LongForm;
import dev.jangada.testsupport.Timeouts;
import dev.jangada.testsupport.Tool;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/**
 * Destroys a worker and its disk at seeded moments of four kinds of job, and prints what each crash has cost. All jobs
 * have the default checkpoints.
 */
@LongForm
@Tag("processes")
class SeededKillsIT {
    private static final int KILLS = Integer.getInteger("kills", 20);
    private static final long SEED = Long.getLong("kills.seed", 86);
    private static final int SLOTS = 2;

    @RegisterExtension
    static final JangadaCluster CLUSTER = JangadaCluster.of(1, 2).slots(SLOTS);

    @SuppressCheck(Check.HOST)
    private static final class Work {
        private Work() {}

        static void take(long millis) {
            LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(millis));
        }
    }

    /** A short step computes the small side, and a long one reads the large side. */
    public static final class BroadcastJoin implements JobDefinition {
        record Product(long id, long category) {}

        record Sale(long product, long amount) {}

        @Override
        public void define(JobBuilder job) {
            DataSet<Product> products = job.generate(4).map(id -> new Product(id, id % 3));
            job.generate(36)
                    .map(id -> {
                        Work.take(1_000);
                        return new Sale(id % 4, id);
                    })
                    .join(products, Sale::product, Product::id)
                    .map((sale, product) -> new Sale(product.category(), sale.amount()))
                    .keyBy(Sale::product)
                    .mapValues(Sale::amount)
                    .sum()
                    .writeText();
        }
    }

    /** A series of short steps. */
    public static final class Loop implements JobDefinition {
        @Override
        public void define(JobBuilder job) {
            job.generate(4)
                    .iterate(
                            20,
                            (numbers, loop) -> numbers.countByValue().map((number, count) -> {
                                Work.take(150);
                                return number * 3 + count;
                            }))
                    .writeText();
        }
    }

    private interface Program {
        JobHandle start(Path output) throws IOException;
    }

    private static Program submitting(Job job) {
        return output -> CLUSTER.submit(job.reducers(4).withoutSpeculation().output(output));
    }

    @Test
    void broadcastJoin() throws IOException {
        killAtSeededMoments("join", submitting(Job.of(BroadcastJoin.class)));
    }

    @Test
    void loop() throws IOException {
        killAtSeededMoments("loop", submitting(Job.of(Loop.class)));
    }

    @Test
    void pythonPipeline() throws IOException {
        Tool.PYTHON3.require();
        UserShell shell = new UserShell(writeInputs("python"), Tool.PYTHON3);
        shell.write("pipeline.py", """
                import sys, time, jangada
                def slowly(count, keys):
                    time.sleep(0.2)
                    return f"{count} {keys}"
                with jangada.connect(options=["--reduce-tasks=4", "--split-size=64KiB", "--no-speculation"]) as session:
                    left, right = (session.read_text(name).count_by_value() for name in ("l", "r"))
                    counts = left.join(right).map(lambda one, other: (one + other) % 16).values().count_by_value()
                    counts.map(slowly).write_text(sys.argv[1])
                """);
        killAtSeededMoments("python", output -> {
            String last = lastJob();
            shell.start("JANGADA_MASTERS=" + CLUSTER.masterAddresses() + " python3 pipeline.py " + output);
            CLUSTER.awaitThat(
                    "the script has submitted its job", () -> !lastJob().equals(last));
            return CLUSTER.client().job(lastJob());
        });
    }

    private static String lastJob() {
        return CLUSTER.client().jobs(1).stream().map(JobStatus::id).findFirst().orElse("");
    }

    @Test
    void sqlQuery() throws IOException {
        Path tables = writeInputs("sql");
        killAtSeededMoments(
                "sql",
                submitting(Job.of(SqlJob.class)
                        .arg(
                                "query",
                                "SELECT k % 100 AS g, count(*), sum(k) FROM l JOIN r USING (k) GROUP BY g ORDER BY g")
                        .arg("tables", "l,r")
                        .arg("broadcast-limit", "0")
                        .splitSize(64 << 10)
                        .input("l=" + tables.resolve("l"))
                        .input("r=" + tables.resolve("r"))));
    }

    private static Path writeInputs(String name) throws IOException {
        Path directory = CLUSTER.data().resolve(name + "-inputs");
        Random random = new Random(SEED);
        for (String table : List.of("l", "r")) {
            for (int file = 0; file < 6; file++) {
                StringBuilder rows = new StringBuilder("k\n");
                random.ints(10_000, 0, 20_000).forEach(key -> rows.append(key).append('\n'));
                Files.writeString(
                        Files.createDirectories(directory.resolve(table)).resolve(file + ".csv"), rows);
            }
        }
        return directory;
    }

    private static void killAtSeededMoments(String name, Program program) throws IOException {
        Path calmOutput = CLUSTER.data().resolve(name);
        int attempts = program.start(calmOutput).await(Timeouts.LONG).attempts().started();
        assertThat(Outputs.parts(calmOutput)).isNotEmpty();
        Random random = new Random(SEED);
        for (int kill = 1; kill <= KILLS; kill++) {
            int moment = random.nextInt(2, attempts - 2 * SLOTS);
            String victim =
                    CLUSTER.workers().get(random.nextInt(CLUSTER.workers().size()));
            Path output = CLUSTER.data().resolve(name + "-" + kill);
            JobHandle job = program.start(output);

            int own = destroy(victim, job, moment);
            JobStatus end = job.await(Timeouts.LONG);

            int repeated = end.attempts().started() - attempts;
            int rollbacks = end.steps().orElseThrow().restarts();
            System.out.printf(
                    "%s: %s died at attempt %d of %d with %d tasks of its own; %d repeated, %d rollbacks%n",
                    name, victim, moment, attempts, own, repeated, rollbacks);
            job.explain().history().stream()
                    .filter(entry -> entry.kind().equals("STEPS_UNDONE"))
                    .forEach(entry -> System.out.println("  " + entry.text()));
            assertThat(Outputs.parts(output)).isEqualTo(Outputs.parts(calmOutput));
            // The attempts that were fetching from the victim fail, and some may have been sent to it meanwhile.
            assertThat(rollbacks > 0 || repeated <= own + 2 * SLOTS)
                    .as("only the victim's tasks are repeated")
                    .isTrue();
            assertThat(rollbacks).isLessThanOrEqualTo(1);
            CLUSTER.awaitHealthy();
        }
    }

    /** Replaces a worker once a job has started so many attempts, and returns the number of tasks that it had. */
    private static int destroy(String victim, JobHandle job, int attempts) throws IOException {
        await().atMost(Timeouts.LONG)
                .pollInterval(Duration.ofMillis(20))
                .until(() -> job.status().attempts().started() >= attempts);
        List<ProcessHandle> executors = CLUSTER.cluster().pid(victim).stream()
                .flatMap(pid -> ProcessHandle.of(pid).stream())
                .flatMap(ProcessHandle::descendants)
                .toList();
        CLUSTER.kill(victim);
        executors.forEach(ProcessHandle::destroyForcibly);
        WorkerStatus held = CLUSTER.client().workers().stream()
                .filter(worker -> worker.id().equals(victim))
                .findFirst()
                .orElseThrow();
        CLUSTER.awaitThat("the executors have ended", () -> executors.stream().noneMatch(ProcessHandle::isAlive));
        FileTrees.delete(CLUSTER.cluster().home(victim));
        CLUSTER.start(victim);
        return held.outputs() + held.liveAttempts();
    }
}
