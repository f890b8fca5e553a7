package dev.jangada.integration.support;

import static org.assertj.core.api.Assertions.assertThat;

import dev.jangada.chaos.junit.JangadaCluster;
import dev.jangada.client.Job;
import dev.jangada.client.JobHandle;
import dev.jangada.client.JobStatus;
import dev.jangada.client.Stage;
import dev.jangada.client.StageProgress;
import dev.jangada.client.WorkerStatus;
import dev.jangada.testsupport.Timeouts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;

/** Runs {@link GeneratedWords} on one cluster, and compares each run with an undisturbed run. */
public final class GeneratedRuns {

    private final JangadaCluster cluster;
    private Map<String, String> parts = Map.of();
    private Optional<JobStatus> end = Optional.empty();

    public GeneratedRuns(JangadaCluster cluster) {
        this.cluster = cluster;
    }

    /** Runs the undisturbed job. */
    public void undisturbed() {
        end = Optional.of(cluster.client().run(job("undisturbed")));
        parts = Parts.of(output("undisturbed"));
        assertThat(parts).hasSize(GeneratedWords.REDUCES);
    }

    public Path output(String name) {
        return cluster.data().resolve(name);
    }

    private Path gate(String name) {
        return cluster.data().resolve(name.replace('/', '-') + ".gate");
    }

    /** Returns a job with this output name. */
    public Job job(String name) {
        return GeneratedWords.to(output(name));
    }

    /** Returns a job whose last map tasks wait halfway at a gate. */
    public Job gatedJob(String name) {
        return job(name).arg("gate", gate(name).toString());
    }

    public JobHandle start(String name) {
        return cluster.submit(job(name));
    }

    /** Starts a gated job, and waits until only the gated map tasks are left. */
    public JobHandle startGated(String name) {
        JobHandle job = cluster.submit(gatedJob(name));
        awaitOnlyGated(job);
        return job;
    }

    public void awaitOnlyGated(JobHandle job) {
        cluster.awaitThat(
                "only maps in their middle are left",
                () -> committed(job, Stage.MAP) == GeneratedWords.GATED
                        && job.status().attempts().live() == GeneratedWords.MAPS - GeneratedWords.GATED);
    }

    public void openGate(String name) {
        try {
            Files.createFile(gate(name));
        } catch (IOException e) {
            throw new AssertionError("cannot make " + gate(name), e);
        }
    }

    /** Waits until the job succeeds, and checks that its output and counters equal those of the undisturbed run. */
    public JobStatus awaitSame(String name, JobHandle job) {
        JobStatus disturbed = job.await(Timeouts.LONG);
        assertSameParts(name);
        assertThat(disturbed.counters()).isEqualTo(end.orElseThrow().counters());
        return disturbed;
    }

    /** Checks that an output equals that of the undisturbed run. */
    public void assertSameParts(String name) {
        assertThat(Parts.of(output(name))).isEqualTo(parts);
    }

    /** Like {@link #awaitSame}, and also checks that some work was repeated. */
    public void awaitSameWithWorkDoneAgain(String name, JobHandle job) {
        assertThat(awaitSame(name, job).attempts().started())
                .isGreaterThan(end.orElseThrow().attempts().started());
    }

    /** Returns a worker that runs an attempt. */
    public String busyWorker() {
        return cluster.workers().stream()
                .filter(id -> worker(id).liveAttempts() > 0)
                .findFirst()
                .orElseThrow();
    }

    /** Returns the number of attempts of the undisturbed run. */
    public int attemptsUndisturbed() {
        return end.orElseThrow().attempts().started();
    }

    public WorkerStatus worker(String id) {
        return cluster.client().workers().stream()
                .filter(worker -> worker.id().equals(id))
                .findFirst()
                .orElseThrow();
    }

    public static int committed(JobHandle job, Stage stage) {
        return committed(job.status(), stage);
    }

    static int committed(JobStatus job, Stage stage) {
        return job.stages().stream()
                .filter(progress -> progress.stage() == stage)
                .mapToInt(StageProgress::committed)
                .sum();
    }
}
