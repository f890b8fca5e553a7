package dev.jangada.worker.job;

import static org.assertj.core.api.Assertions.assertThat;

import dev.jangada.protocol.JobRequests;
import dev.jangada.protocol.v1.JobRequest;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class PackedEnvironmentsTest {
    @TempDir
    private Path worker;

    private final List<Path> deleted = new ArrayList<>();

    private static JobRequest job(int version) {
        return JobRequests.changeWorkerOptions(
                        JobRequest.newBuilder().setSubmitter("ana"),
                        options -> options.setEnvironment("/env.tar").setEnvironmentVersion(version))
                .build();
    }

    private Path directory(int version) {
        return PackedEnvironments.directory(worker, job(version)).orElseThrow();
    }

    @Test
    void neededEnvironmentsAndTheThreeMostRecentOthersAreKept() throws IOException {
        PackedEnvironments environments = new PackedEnvironments(worker, deleted::add);
        for (int version : List.of(1, 2, 3, 1, 4, 5)) {
            environments.keep(Stream.of(job(0), job(version), JobRequest.getDefaultInstance()));
            Files.createDirectories(directory(0));
            Files.createDirectories(directory(version));
        }

        assertThat(IntStream.range(0, 6).filter(version -> Files.exists(directory(version))))
                .containsExactly(0, 1, 3, 4, 5);
        assertThat(deleted).singleElement().matches(Files::isDirectory);
    }

    @Test
    void environmentsOfAnEarlierProcessAreDeleted() throws IOException {
        Files.createDirectories(directory(1));

        new PackedEnvironments(worker, deleted::add).keep(Stream.of(job(1)));

        assertThat(directory(1)).doesNotExist();
        assertThat(deleted).hasSize(1);
    }
}
