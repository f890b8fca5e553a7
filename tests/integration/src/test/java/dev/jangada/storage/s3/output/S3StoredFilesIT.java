package dev.jangada.storage.s3.output;

import static org.assertj.core.api.Assertions.assertThat;

import dev.jangada.storage.JobIdentity;
import dev.jangada.storage.Manifest;
import dev.jangada.storage.OutputArea;
import dev.jangada.storage.local.StoredFilesContract;
import dev.jangada.storage.s3.client.S3Objects;
import dev.jangada.storage.s3.client.TestStore;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import software.amazon.awssdk.services.s3.S3Client;

/** Tests stored outputs in a real store. */
class S3StoredFilesIT {

    private static final JobIdentity JOB = new JobIdentity("c1", "life-1", "job-2");

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void checkpointsEndWithTheJob(boolean isPublished) throws IOException {
        try (S3Client client = TestStore.client()) {
            String out = "stored-" + isPublished + "/";
            OutputArea area =
                    new S3OutputArea(S3OutputLayout.of(TestStore.path(out), JOB), new S3Objects(client), step -> {});
            area.prepare(false);
            StoredFilesContract.use(area);

            if (isPublished) {
                area.publish(new Manifest(JOB, "loop", List.of()));
            } else {
                area.abort();
            }

            StoredFilesContract.assertOver(area);
            assertThat(TestStore.keys(client, out)).noneMatch(key -> key.contains(".jangada-"));
        }
    }
}
