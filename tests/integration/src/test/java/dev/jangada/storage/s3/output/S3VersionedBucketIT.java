package dev.jangada.storage.s3.output;

import static dev.jangada.integration.support.MinioServer.BUCKET;
import static org.assertj.core.api.Assertions.assertThat;

import dev.jangada.integration.support.MinioServer;
import dev.jangada.storage.JobIdentity;
import dev.jangada.storage.Manifest;
import dev.jangada.storage.OutputArea;
import dev.jangada.storage.PartWriter;
import dev.jangada.storage.StoredFiles;
import dev.jangada.storage.s3.S3Storage;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.model.BucketVersioningStatus;
import software.amazon.awssdk.services.s3.model.ListObjectVersionsResponse;
import software.amazon.awssdk.services.s3.model.ObjectVersion;

/** Tests a bucket that keeps the versions of deleted objects. */
class S3VersionedBucketIT {

    @Test
    void onlyPublishedObjectsKeepTheirVersions(@TempDir Path directory) throws IOException {
        try (MinioServer minio = MinioServer.start(directory);
                S3Client client = minio.client(MinioServer.KEY)) {
            client.putBucketVersioning(request -> request.bucket(BUCKET)
                    .versioningConfiguration(versioning -> versioning.status(BucketVersioningStatus.ENABLED)));
            JobIdentity job = new JobIdentity("c", "life", "job-1");
            OutputArea area = new S3Storage(client).output("s3://bucket/out", job);
            area.prepare(false);
            try (StoredFiles.Writer stored = area.storedFiles().create("a");
                    PartWriter part = area.createPart("part-r-00000", 1)) {
                stored.commit();
                area.publish(new Manifest(job, "test", List.of(part.commit(0))));
            }

            ListObjectVersionsResponse all = client.listObjectVersions(request -> request.bucket(BUCKET));
            assertThat(all.deleteMarkers()).isEmpty();
            assertThat(all.versions())
                    .extracting(ObjectVersion::key)
                    .containsExactly("out/_SUCCESS", "out/_claim", "out/_manifest", "out/part-r-00000");
        }
    }
}
