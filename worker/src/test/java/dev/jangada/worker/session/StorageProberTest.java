package dev.jangada.worker.session;

import static dev.jangada.worker.session.StorageProber.FIRST_PROBE_MILLIS;
import static dev.jangada.worker.session.StorageProber.RETENTION_MILLIS;
import static dev.jangada.worker.session.StorageProber.RETRY_MILLIS;
import static dev.jangada.worker.session.StorageProber.TIMEOUT_MILLIS;
import static org.assertj.core.api.Assertions.assertThat;

import dev.jangada.protocol.JobRequests;
import dev.jangada.protocol.v1.DataSetRef;
import dev.jangada.protocol.v1.InputPath;
import dev.jangada.protocol.v1.JobRequest;
import dev.jangada.protocol.v1.UnreachableStorage;
import dev.jangada.protocol.v1.WriteMode;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class StorageProberTest {
    private static final JobRequest JOB = job("s3://bucket/in/*.txt", "s3://bucket/out");

    private final Queue<Runnable> probes = new ArrayDeque<>();
    private Optional<String> answer = Optional.empty();
    private final StorageProber prober = new StorageProber(location -> answer, probes::add);

    private static JobRequest job(String input, String output) {
        return JobRequest.newBuilder()
                .addInputs(InputPath.newBuilder().setPath(input))
                .setOutput(JobRequests.files(output, false))
                .build();
    }

    private List<String> poll(long nowMillis) {
        return prober.poll(nowMillis).stream().map(UnreachableStorage::getError).toList();
    }

    @Test
    void locationsAreServersAndParentDirectories() {
        assertThat(StorageProber.locationsOf(job("/mnt/logs/2026-*/a", "hdfs://node:8020/out")))
                .containsExactly("/mnt/logs", "hdfs://node:8020");
        assertThat(StorageProber.locationsOf(job("/in", ""))).isEmpty();
    }

    @Test
    void dataSetIsProbedAtItsWarehouse() {
        JobRequest job = JobRequest.newBuilder()
                .addInputs(InputPath.newBuilder()
                        .setDataSet(DataSetRef.newBuilder()
                                .setWarehouse("s3://bucket/sets")
                                .setName("a")))
                .setOutput(JobRequests.dataSet("/mnt/sets", "b", WriteMode.APPEND))
                .build();
        assertThat(StorageProber.locationsOf(job)).containsExactly("s3://bucket", "/mnt/sets");
    }

    @Test
    void shortJobCausesNoProbe() {
        prober.watch(List.of(JOB));
        poll(0);
        prober.watch(List.of());
        poll(1_000);
        poll(FIRST_PROBE_MILLIS);
        assertThat(probes).isEmpty();
    }

    @Test
    void silentStorageIsReportedUntilItAnswers() {
        prober.watch(List.of(JOB));
        poll(0);
        poll(FIRST_PROBE_MILLIS);
        assertThat(poll(FIRST_PROBE_MILLIS + TIMEOUT_MILLIS - 1)).isEmpty();
        assertThat(poll(FIRST_PROBE_MILLIS + TIMEOUT_MILLIS)).containsExactly("no answer within 30 s");
        assertThat(probes).hasSize(1);

        probes.remove().run();
        assertThat(poll(FIRST_PROBE_MILLIS + TIMEOUT_MILLIS + 1)).isEmpty();
    }

    @Test
    void failureOutlivesItsJobForALimitedTime() {
        answer = Optional.of("refused");
        prober.suspect(JOB, 0);
        poll(0);
        probes.remove().run();
        assertThat(poll(1)).containsExactly("refused");
        assertThat(poll(1 + RETRY_MILLIS)).containsExactly("refused");
        assertThat(probes).hasSize(1);
        assertThat(poll(RETENTION_MILLIS + 1)).isEmpty();
    }

    @Test
    void hungProbesAreBounded() {
        IntStream.range(0, 100).forEach(i -> {
            prober.suspect(job("s3://bucket-" + i + "/in", ""), i * RETENTION_MILLIS);
            poll(i * RETENTION_MILLIS);
        });
        assertThat(probes).hasSize(StorageProber.MAX_LOCATIONS);
    }

    @Test
    void existingAndMissingDirectoriesAreReachable(@TempDir Path directory) {
        assertThat(StorageProber.probe(directory.toString())).isEmpty();
        assertThat(StorageProber.probe(directory.resolve("missing").toString())).isEmpty();
    }
}
