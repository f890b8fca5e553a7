package dev.jangada.storage.local;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertTimeoutPreemptively;

import dev.jangada.storage.JobIdentity;
import dev.jangada.storage.Manifest;
import dev.jangada.storage.OutputArea;
import dev.jangada.storage.PartSummary;
import dev.jangada.storage.Storage;
import dev.jangada.storage.StorageException;
import dev.jangada.storage.fs.FileTrees;
import dev.jangada.storage.routing.Storages;
import dev.jangada.storage.table.Tables;
import dev.jangada.testsupport.Timeouts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Opening a named pipe blocks. A job can put one wherever it can write, and no operation may wait for it. */
@EnabledOnOs({OS.LINUX, OS.MAC})
class NamedPipesTest {
    private static final JobIdentity JOB = new JobIdentity("c1", "life", "job-1");
    private static final String STAGING = ".out.jangada-life-job-1";

    @TempDir
    private Path directory;

    @ParameterizedTest
    @ValueSource(
            strings = {
                "out",
                "out/_manifest",
                STAGING,
                STAGING + "/owner",
                STAGING + "/owner.json",
                STAGING + "/alive",
                STAGING + "/attempts/part-r-00000.0",
                STAGING + "/final",
                STAGING + "/final/_SUCCESS",
                STAGING + "/final/part-r-00000",
                STAGING + "/replaced/old/_manifest",
                STAGING + "/sealed/old/_manifest"
            })
    void noOperationWaitsForAPipe(String name) throws Exception {
        Storage storage = Storages.byPath();
        String output = directory.resolve("out").toString();
        OutputArea area = storage.output(output, JOB);
        area.prepare(true);
        assertThat(directory.resolve(STAGING)).isDirectory();
        Files.createFile(directory.resolve(STAGING + "/attempts/part-r-00000.0"));
        Path pipe = directory.resolve(name);
        FileTrees.delete(pipe);
        Files.createDirectories(pipe.getParent());
        assertThat(new ProcessBuilder("mkfifo", pipe.toString()).start().waitFor())
                .isZero();

        returns(() -> storage.open(pipe.toString()).close());
        returns(() -> storage.metadata(output).read(pipe.toString()));
        returns(() -> new Tables(storage).verify(output));
        returns(() ->
                storage.output(output, new JobIdentity("c2", "life", "job-9")).prepare(true));
        returns(() -> area.publish(new Manifest(JOB, "test", List.of(new PartSummary("part-r-00000", 0, 0, 0, 0)))));
        returns(area::abort);
    }

    private static void returns(Executable operation) {
        assertTimeoutPreemptively(Timeouts.SHORT, () -> {
            try {
                operation.execute();
            } catch (IOException refused) {
                assertThat(refused).isInstanceOf(StorageException.class);
            }
        });
    }
}
