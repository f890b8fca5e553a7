package dev.jangada.worker.executor;

import static org.assertj.core.api.Assertions.assertThat;

import dev.jangada.protocol.JobRequests;
import dev.jangada.protocol.v1.Assignment;
import dev.jangada.protocol.v1.AttemptRef;
import dev.jangada.protocol.v1.ExecutorEvent;
import dev.jangada.protocol.v1.FailureKind;
import dev.jangada.protocol.v1.Inspection;
import dev.jangada.protocol.v1.InspectionAnswer;
import dev.jangada.protocol.v1.JobDescription;
import dev.jangada.protocol.v1.JobRequest;
import dev.jangada.protocol.v1.JobSecrets;
import dev.jangada.protocol.v1.MapOutputs;
import dev.jangada.protocol.v1.TaskStage;
import dev.jangada.protocol.v1.ThreadStack;
import dev.jangada.worker.attempt.AttemptListener;
import dev.jangada.worker.attempt.AttemptNames;
import dev.jangada.worker.attempt.Outcomes;
import dev.jangada.worker.local.SecretDirectory;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SecretProviderTest {
    @TempDir
    private Path root;

    private final List<ExecutorEvent> events = new ArrayList<>();
    private final List<JobSecrets> received = new ArrayList<>();

    /** Fails each attempt with a text that contains "value-1". */
    private final class LeakingExecutor implements Executor {
        private final AttemptListener listener;

        LeakingExecutor(AttemptListener listener) {
            this.listener = listener;
        }

        @Override
        public void describe(JobDescription job) {
            received.add(job.getSecrets());
        }

        @Override
        public void start(Assignment assignment) {
            listener.finished(
                    Outcomes.failed(assignment.getAttempt(), FailureKind.EXECUTOR_DIED, "ran value-1", "log value-1"));
        }

        @Override
        public CompletableFuture<InspectionAnswer> inspect(Inspection query) {
            return CompletableFuture.completedFuture(InspectionAnswer.newBuilder()
                    .addThreads(ThreadStack.newBuilder().setName("pool value-1"))
                    .build());
        }

        @Override
        public CompletableFuture<Void> closeJob(String job) {
            return CompletableFuture.completedFuture(null);
        }

        @Override
        public void mapOutputs(MapOutputs changes) {}

        @Override
        public void stop(AttemptRef attempt) {}

        @Override
        public void grantCommit(AttemptRef attempt) {}

        @Override
        public void close() {}
    }

    private Executor provider(boolean hasSandbox) {
        return new SecretProvider(SecretDirectory.at(root), "w1", hasSandbox, events::add, LeakingExecutor::new);
    }

    private void put(String name, String value) throws IOException {
        Files.createDirectories(root.resolve(name).getParent());
        Files.writeString(root.resolve(name), value);
    }

    private static JobDescription job(String id, String user) {
        JobRequest.Builder request = JobRequest.newBuilder().setSubmitter(user).setPrincipal(user + "@ca");
        return JobDescription.newBuilder()
                .setJob(id)
                .setRequest(JobRequests.changeWorkerOptions(request, options -> options.addSecrets("token")))
                .build();
    }

    private ExecutorEvent run(Executor executor, String job, TaskStage stage) {
        executor.start(Assignment.newBuilder()
                .setAttempt(AttemptNames.ref(job, stage, 0, 0))
                .build());
        return events.getLast();
    }

    private String message(Executor executor, String job, TaskStage stage) {
        return run(executor, job, stage).getFinished().getFailed().getMessage();
    }

    @Test
    void jobGetsTheSecretsThatItNamesAndNewValuesAfterAResume() throws IOException {
        put("ana/token", "value-1");
        put("ana/other", "unnamed");
        Executor executor = provider(true);

        executor.describe(job("job-1", "ana"));
        put("ana/token", "value-2");
        executor.describe(job("job-1", "ana"));
        executor.describe(job("job-1", "ana").toBuilder().setVersion(1).build());

        assertThat(received)
                .extracting(JobSecrets::getValuesMap)
                .containsExactly(Map.of("token", "value-1"), Map.of("token", "value-1"), Map.of("token", "value-2"));
    }

    @Test
    void missingSecretLeavesTasksToOtherWorkersUntilItArrives() throws IOException {
        Executor executor = provider(true);
        executor.describe(job("job-1", "ana"));

        assertThat(run(executor, "job-1", TaskStage.PLAN)
                        .getFinished()
                        .getFailed()
                        .getKind())
                .isEqualTo(FailureKind.UNSHARED);
        assertThat(message(executor, "job-1", TaskStage.ABORT)).startsWith("ran");
        put("ana/token", "value-1");
        assertThat(message(executor, "job-1", TaskStage.PLAN)).startsWith("ran");
    }

    @Test
    void reportsAreMaskedOnlyWithTheValuesOfTheirOwnJob() throws IOException {
        put("ana/token", "value-1");
        put("bob/token", "value-2");
        Executor executor = provider(true);
        executor.describe(job("job-1", "ana"));
        executor.describe(job("job-2", "bob"));
        Inspection threads = Inspection.newBuilder()
                .setThreads(AttemptNames.ref("job-1", TaskStage.MAP, 0, 0))
                .build();

        assertThat(run(executor, "job-1", TaskStage.MAP).toString()).contains("ran ***", "log ***");
        assertThat(executor.inspect(threads).join().getThreads(0).getName()).isEqualTo("pool ***");
        assertThat(message(executor, "job-2", TaskStage.MAP)).isEqualTo("ran value-1");
    }

    @Test
    void onlyAnOperatorWithoutASandboxMayNameTheDirectory() {
        JobDescription.Builder ofOperator = job("job-1", "ana").toBuilder();
        ofOperator.getRequestBuilder().setOperator(true);

        provider(false).describe(ofOperator.build());
        provider(true).describe(ofOperator.build());
        provider(false).describe(job("job-1", "ana"));

        assertThat(received)
                .extracting(JobSecrets::getForbiddenDirectory)
                .containsExactly("", root.toString(), root.toString());
    }
}
