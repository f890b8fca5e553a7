package dev.jangada.storage.s3.output;

import static org.assertj.core.api.Assertions.assertThat;

import dev.jangada.s3server.S3Server;
import dev.jangada.storage.JobIdentity;
import dev.jangada.storage.Manifest;
import dev.jangada.storage.OutputArea;
import dev.jangada.storage.StoredFiles;
import dev.jangada.storage.local.StoredFilesContract;
import dev.jangada.storage.s3.client.S3Objects;
import dev.jangada.storage.s3.client.TestStore;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.model.MultipartUpload;

/** Tests stored outputs in a real store. */
class S3StoredFilesIT {

    private static final JobIdentity JOB = new JobIdentity("c1", "life-1", "job-2");

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void storedOutputsEndWithTheJob(boolean isPublished) throws IOException {
        try (S3Client client = TestStore.client()) {
            String out = "stored-" + isPublished + "/";
            OutputArea area =
                    new S3OutputArea(S3OutputLayout.of(TestStore.path(out), JOB), new S3Objects(client), step -> {});
            area.prepare(false);
            StoredFilesContract.use(area);
            byte[] large = new byte[9 << 20];
            try (StoredFiles.Writer inChunks = area.storedFiles().create("job-2.1")) {
                inChunks.write(large, 0, large.length);
                inChunks.commit();
            }
            assertThat(TestStore.keys(client, out)).anyMatch(key -> key.endsWith("job-2.1"));
            area.storedFiles().create("job-2.2").write(large, 0, large.length); // Its worker dies.
            assertThat(openUploads(client, out)).hasSize(1);

            if (isPublished) {
                area.publish(new Manifest(JOB, "loop", List.of()));
            } else {
                area.abort();
            }

            StoredFilesContract.assertOver(area);
            assertThat(openUploads(client, out)).isEmpty();
            assertThat(TestStore.keys(client, out)).noneMatch(key -> key.contains(".jangada-"));
        }
    }

    private static List<String> openUploads(S3Client client, String out) {
        return client.listMultipartUploads(request -> request.bucket(S3Server.BUCKET)).uploads().stream()
                .map(MultipartUpload::key)
                .filter(key -> key.startsWith(out) && key.contains("/stored/"))
                .toList();
    }
}
