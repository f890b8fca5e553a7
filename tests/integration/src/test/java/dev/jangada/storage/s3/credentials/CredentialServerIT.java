package dev.jangada.storage.s3.credentials;

import static dev.jangada.integration.support.MinioServer.BUCKET;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.jangada.integration.support.MinioServer;
import dev.jangada.s3server.S3Gateway;
import dev.jangada.storage.JobIdentity;
import dev.jangada.storage.Manifest;
import dev.jangada.storage.OutputArea;
import dev.jangada.storage.PartWriter;
import dev.jangada.storage.Principal;
import dev.jangada.storage.Storage;
import dev.jangada.storage.StorageException;
import dev.jangada.storage.s3.S3Storage;
import java.io.IOException;
import java.net.URI;
import java.net.URLConnection;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import software.amazon.awssdk.auth.credentials.AwsSessionCredentials;
import software.amazon.awssdk.auth.credentials.StaticCredentialsProvider;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.regions.Region;
import software.amazon.awssdk.services.s3.S3Client;

/** Tests the credentials of jobs against a store that enforces their policies. */
class CredentialServerIT {
    private static final JobIdentity OF_BOB = new JobIdentity("c", "life", "job-1", new Principal("bob@ca", false));
    private static MinioServer minio;
    private static S3Client worker;

    @BeforeAll
    static void start(@TempDir Path directory) throws IOException {
        minio = MinioServer.start(directory);
        worker = minio.client(MinioServer.KEY);
        List.of("in/a.txt", "in/b.csv", "in2/c", "ana/out/part-r-00000", "ana/out/_manifest")
                .forEach(key -> put(worker, key));
    }

    @AfterAll
    static void stop() {
        if (minio != null) {
            minio.close();
        }
    }

    private static void put(S3Client client, String key) {
        client.putObject(request -> request.bucket(BUCKET).key(key), RequestBody.fromString("text"));
    }

    private static void get(S3Client client, String key) {
        client.getObjectAsBytes(request -> request.bucket(BUCKET).key(key));
    }

    private static void assertDenied(Runnable request) {
        assertThatThrownBy(request::run).hasMessageContaining("Status Code: 403");
    }

    private static TokenService service(URI endpoint) {
        return new TokenService(
                Region.US_EAST_1, Optional.of(endpoint), StaticCredentialsProvider.create(MinioServer.KEY), "");
    }

    private static S3Client client(Storage.Access access) throws StorageException {
        return minio.client(service(minio.endpoint()).issue(Optional.of(access)));
    }

    private static Storage.Access reading(List<String> keys) {
        return new Storage.Access(keys.stream().map(key -> "s3://bucket/" + key).toList(), List.of(), List.of());
    }

    @ParameterizedTest
    @ValueSource(strings = {"in", "in/", "in/a.txt", "in/*.txt", "i?/[a]*", "in/{a,x}.txt"})
    void jobReadsOnlyItsInput(String input) throws IOException {
        S3Client job = client(reading(List.of(input)));

        assertThat(new S3Storage(job).list("s3://bucket/" + input, input)).isNotEmpty();
        get(job, "in/a.txt");
        assertDenied(() -> get(job, "in2/c"));
        assertDenied(() -> put(job, "in/a.txt"));
        assertDenied(() -> job.listObjectsV2(request -> request.bucket(BUCKET)));
        assertDenied(() -> job.listObjectsV2(request -> request.bucket(BUCKET).prefix("in")));
    }

    @ParameterizedTest
    @ValueSource(strings = {"*/a.txt", "**/a.txt", "i*"})
    void globMayStartAtTheBucket(String input) throws IOException {
        assertThat(new S3Storage(client(reading(List.of(input)))).list("s3://bucket/" + input, input))
                .isNotEmpty();
    }

    @Test
    void manyInputsFitIntoOnePolicy() throws IOException {
        S3Client job = client(
                reading(IntStream.range(0, 500).mapToObj(i -> "in/é\"" + i).toList()));

        get(job, "in/a.txt");
        assertDenied(() -> get(job, "in2/c"));
    }

    @Test
    void jobWritesItsPartsAndCannotPublish() throws IOException {
        OutputArea ofWorker = new S3Storage(worker).output("s3://bucket/out", OF_BOB);
        assertThat(ofWorker.attemptAccess()).as("before the owner is checked").isEqualTo(Storage.Access.NONE);
        ofWorker.prepare(false);
        S3Client job = client(ofWorker.attemptAccess());
        OutputArea ofJob = new S3Storage(job).output("s3://bucket/out", OF_BOB);

        for (String key : List.of("ana/out/part-r-00000", "out2/x", "out/_manifest", "out/.jangada-life-job-1/job")) {
            assertDenied(() -> put(job, key));
            assertDenied(
                    () -> job.deleteObject(request -> request.bucket(BUCKET).key(key)));
        }
        assertThat(ofJob.readWriteOnce("note")).isEmpty();
        ofJob.createWriteOnce("note", new byte[1]);
        assertThat(ofJob.storedFiles().open("missing")).isEmpty();
        ofJob.storedFiles().delete(name -> true);
        try (PartWriter part = ofJob.createPart("part-r-00000", 0)) {
            part.write(new byte[3], 0, 3);
            ofWorker.publish(new Manifest(OF_BOB, "test", List.of(part.commit(1))));
        }
        assertThat(new S3Storage(client(reading(List.of("out/part-*")))).list("s3://bucket/out/part-*", "out"))
                .hasSize(1);
    }

    @Test
    void nameOfTheOutputGivesNoAccessToOtherOutputs() throws IOException {
        OutputArea above =
                new S3Storage(worker).output("s3://bucket/ana", OF_BOB).withOtherFiles();
        assertThatThrownBy(() -> above.prepare(false)).hasMessageContaining("belongs to another job");
        assertThatThrownBy(() ->
                        client(new Storage.Access(List.of(), List.of("s3://bucket/*/x"), List.of("s3://bucket/*"))))
                .hasMessageContaining("special meaning");
    }

    private static JsonNode fetch(Map<String, String> environment) throws IOException {
        URLConnection connection = URI.create(environment.get("AWS_CONTAINER_CREDENTIALS_FULL_URI"))
                .toURL()
                .openConnection();
        connection.setRequestProperty("Authorization", environment.get("AWS_CONTAINER_AUTHORIZATION_TOKEN"));
        return new ObjectMapper().readTree(connection.getInputStream());
    }

    @Test
    void credentialsAreRenewedUntilTheExecutorExits() throws IOException {
        Map<String, String> environment = new HashMap<>();
        Runnable exit = CredentialServer.start(service(minio.endpoint()), Duration.ZERO)
                .grant(Optional.of(reading(List.of("in"))), environment);

        JsonNode first = fetch(environment);
        JsonNode second = fetch(environment);
        exit.run();

        assertThat(second.get("AccessKeyId")).isNotEqualTo(first.get("AccessKeyId"));
        get(
                minio.client(AwsSessionCredentials.create(
                        second.get("AccessKeyId").asText(),
                        second.get("SecretAccessKey").asText(),
                        second.get("Token").asText())),
                "in/a.txt");
        assertThatThrownBy(() -> fetch(environment)).hasMessageContaining("403");
    }

    @Test
    void jobGetsTheKeyOfTheWorkerOnlyIfTheStoreHasNoService() throws IOException {
        Optional<Storage.Access> access = Optional.of(reading(List.of("in")));
        try (S3Gateway gateway = new S3Gateway(minio.endpoint().getPort())) {
            TokenService service = service(URI.create("http://127.0.0.1:" + gateway.port()));
            gateway.follow((request, server) -> S3Gateway.error(request, 503, "SlowDown", ""));
            assertThatThrownBy(() -> service.issue(access)).hasMessageContaining("Cannot get temporary credentials");

            gateway.follow((request, server) -> S3Gateway.error(request, 405, "MethodNotAllowed", ""));
            assertThat(service.issue(access)).isEqualTo(MinioServer.KEY);
            assertThat(service.warning()).contains("no temporary credentials", TokenService.ROLE);

            gateway.follow(S3Gateway.Rule.PASS);
            assertThat(service.issue(access)).isInstanceOf(AwsSessionCredentials.class);
            gateway.follow((request, server) -> S3Gateway.error(request, 403, "AccessDenied", ""));
            assertThatThrownBy(() -> service.issue(access)).hasMessageContaining("Cannot get temporary credentials");
        }
    }
}
