package dev.jangada.worker.task;

import static org.assertj.core.api.Assertions.assertThat;

import dev.jangada.api.JobBuilder;
import dev.jangada.api.JobDefinition;
import dev.jangada.planner.GraphPool;
import dev.jangada.protocol.v1.Assignment;
import dev.jangada.protocol.v1.InputPath;
import dev.jangada.protocol.v1.JobDescription;
import dev.jangada.protocol.v1.Outcome;
import dev.jangada.protocol.v1.WorkerToken;
import dev.jangada.worker.TestJobs;
import dev.jangada.worker.attempt.AttemptControl;
import dev.jangada.worker.job.ExecutorContext;
import dev.jangada.worker.job.JobRuntime;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.logging.Logger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class GraphReuseTest {
    private static final String LOG = "calls-of-define";

    /** Reports each call of {@code define} to a log, because a count in a static field would prevent reuse. */
    public static final class Logged implements JobDefinition {
        @Override
        public void define(JobBuilder job) {
            Logger.getLogger(LOG).info("define");
            job.readText().countByValue().discard();
        }
    }

    @TempDir
    private Path root;

    private final Logger log = Logger.getLogger(LOG);
    private int calls;

    @Test
    void attemptsShareAGraphUntilOneFails() throws IOException {
        log.setFilter(line -> ++calls < 0);
        Path input = Files.writeString(root.resolve("in.txt"), "one\n");
        try (JobRuntime job = open(input)) {
            for (int i = 0; i < GraphPool.UNKEPT_GRAPHS + 5; i++) {
                assertThat(plan(job)).matches(Outcome::hasCommitted);
            }
            assertThat(calls).isEqualTo(GraphPool.UNKEPT_GRAPHS + 1);

            calls = 0;
            Files.delete(input);
            assertThat(plan(job)).matches(Outcome::hasFailed);
            assertThat(calls).isZero();
            Files.writeString(input, "one\n");
            assertThat(List.of(plan(job), plan(job))).allMatch(Outcome::hasCommitted);
            assertThat(calls).isOne();
        }
    }

    private JobRuntime open(Path input) {
        WorkerToken self = WorkerToken.newBuilder().setWorker("w1").setEpoch(1).build();
        ExecutorContext context = new ExecutorContext(self, "here", root.resolve("w1"), 2, 1 << 20);
        JobDescription description = JobDescription.newBuilder()
                .setJob(TestJobs.JOB)
                .setClusterId("c1")
                .setClusterIncarnation("c1-life")
                .setRequest(TestJobs.request(Logged.class, Map.of())
                        .addInputs(
                                InputPath.newBuilder().setPath(input.toString()).setDisplayName("in.txt")))
                .build();
        return new JobRuntime(description, new JobRuntime.SharedResources(context, digests -> List.of()));
    }

    private static Outcome plan(JobRuntime job) {
        Assignment plan = Assignment.newBuilder().setAttempt(TestJobs.plan()).build();
        return new AttemptRunner(job, plan, new AttemptControl(), new PlanAttemptTest.ChunkListener(new ArrayList<>()))
                .run();
    }
}
