package dev.jangada.storage;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.jangada.integration.storage.HdfsServer;
import dev.jangada.integration.storage.LossyNameNode;
import dev.jangada.storage.hadoop.HdfsPaths;
import dev.jangada.storage.local.LocalPublicationTest;
import dev.jangada.storage.routing.Storages;
import dev.jangada.storage.table.Tables;
import dev.jangada.testsupport.LongForm;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

/** Runs the file system publication tests against HDFS. */
@LongForm
class HdfsPublicationIT extends LocalPublicationTest {

    private static final AtomicInteger DIRECTORIES = new AtomicInteger();
    private final HdfsServer server = HdfsServer.shared();

    @Test
    void anyAnswerMayBeLostWhileAnOutputIsReplaced() throws IOException {
        try (LossyNameNode lossy = new LossyNameNode(server)) {
            String out = lossy.root() + "/lossy/out";
            int n = 0;
            for (boolean wasLost = true; wasLost; n++) {
                JobIdentity job = new JobIdentity("c", "life", "job-" + n);
                OutputArea area = Storages.byPath().output(out, job);
                area.prepare(true);
                Manifest manifest;
                try (PartWriter part = area.createPart("part-r-00000", 1)) {
                    part.write(new byte[n], 0, n);
                    manifest = new Manifest(job, "test", List.of(part.commit(1)));
                }
                lossy.lose(n);
                try {
                    area.publish(manifest);
                } catch (StorageException e) {
                    assertThat(e).matches(StorageException::retryable);
                    area.publish(manifest);
                }
                wasLost = lossy.lose(0);
                assertThat(new Tables(Storages.byPath()).verify(out))
                        .isEqualTo(new OutputVerification(job.job(), 1, 1, n, List.of()));
            }
            assertThat(n).isGreaterThan(20);
        }
    }

    @Test
    void taskWritesManyNamesInTurns() throws IOException {
        String out = server.root() + "/names";
        JobIdentity job = new JobIdentity("c", "life", "job-1");
        OutputArea area = Storages.byPath().output(out, job);
        area.prepare(false);
        try (PartFiles part = area.createFiles("part-m-00000", 1)) {
            for (int record = 0; record < 4_500; record++) {
                byte[] line = (record + "\n").getBytes(UTF_8);
                part.append("n" + record % 1_500, "", 1, line, line.length);
            }
            area.publish(new Manifest(job, "test", List.of(part.commit())));
        }
        assertThat(Storages.byPath().list(out)).hasSize(1_500);
        assertThat(Files.readString(HdfsPaths.of(out + "/n0/part-m-00000"))).isEqualTo("0\n1500\n3000\n");
        assertThat(Files.readString(HdfsPaths.of(out + "/n99/part-m-00000"))).isEqualTo("99\n1599\n3099\n");
    }

    @Override
    protected Path directory(Path onThisMachine) throws IOException {
        String path = server.root() + "/tests/" + DIRECTORIES.incrementAndGet();
        return Files.createDirectories(HdfsPaths.of(path));
    }

    @Override
    protected int rounds() {
        return 5;
    }
}
