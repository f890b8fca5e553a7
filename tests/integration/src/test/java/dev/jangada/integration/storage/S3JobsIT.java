package dev.jangada.integration.storage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.jangada.cli.cluster.LocalCluster;
import dev.jangada.s3server.S3Server;
import dev.jangada.storage.JobIdentity;
import dev.jangada.storage.Manifest;
import dev.jangada.storage.OutputArea;
import dev.jangada.storage.PartWriter;
import dev.jangada.storage.s3.Before;
import dev.jangada.storage.s3.S3Storage;
import dev.jangada.storage.s3.output.S3PublishStep;
import dev.jangada.testsupport.LongForm;
import dev.jangada.testsupport.Timeouts;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.zip.GZIPOutputStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import software.amazon.awssdk.auth.credentials.AwsBasicCredentials;
import software.amazon.awssdk.auth.credentials.StaticCredentialsProvider;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.http.urlconnection.UrlConnectionHttpClient;
import software.amazon.awssdk.regions.Region;
import software.amazon.awssdk.services.s3.S3Client;

/** Runs jobs from S3 to S3 as a user would: with the command, configured by its environment. */
@Tag("processes")
class S3JobsIT {

    /** The exit code of a command whose job has failed. */
    private static final int FAILED = 1;

    @TempDir
    private static Path directory;

    private static S3Server server;
    private static S3Client client;
    private static Commands commands;
    private static final Map<String, String> ENVIRONMENT = new HashMap<>();

    @BeforeAll
    static void start() throws IOException {
        server = S3Server.start(directory.resolve("s3"));
        ENVIRONMENT.putAll(server.environment());
        client = S3Client.builder()
                .httpClientBuilder(UrlConnectionHttpClient.builder())
                .endpointOverride(URI.create(ENVIRONMENT.get("AWS_ENDPOINT_URL_S3")))
                .credentialsProvider(StaticCredentialsProvider.create(AwsBasicCredentials.create(
                        ENVIRONMENT.get("AWS_ACCESS_KEY_ID"), ENVIRONMENT.get("AWS_SECRET_ACCESS_KEY"))))
                .region(Region.US_EAST_1)
                .forcePathStyle(true)
                .build();
        commands = new Commands(directory, ENVIRONMENT);
        Files.createDirectories(directory.resolve("in"));
        List<byte[]> texts = Commands.texts();
        for (int file = 0; file < texts.size(); file++) {
            byte[] text = texts.get(file);
            Files.write(directory.resolve("in/" + file), text);
            byte[] stored = file == 0 ? packed(text) : text;
            String key = "in/" + file;
            client.putObject(request -> request.bucket(S3Server.BUCKET).key(key), RequestBody.fromBytes(stored));
        }
    }

    @AfterAll
    static void stop() {
        client.close();
        server.close();
    }

    private static byte[] packed(byte[] bytes) throws IOException {
        ByteArrayOutputStream packed = new ByteArrayOutputStream();
        try (OutputStream gzip = new GZIPOutputStream(packed)) {
            gzip.write(bytes);
        }
        return packed.toByteArray();
    }

    private static Map<String, String> stored(String output) {
        Map<String, String> parts = new TreeMap<>();
        client.listObjectsV2Paginator(request -> request.bucket(S3Server.BUCKET).prefix(output + "/part-"))
                .contents()
                .forEach(part -> parts.put(
                        part.key().substring(output.length() + 1),
                        client.getObjectAsBytes(request ->
                                        request.bucket(S3Server.BUCKET).key(part.key()))
                                .asString(StandardCharsets.UTF_8)));
        return parts;
    }

    @Test
    @LongForm
    void embeddedJobReadsAndWritesBoth() throws Exception {
        String in = directory.resolve("in").toString();
        String counts = directory.resolve("counts").toString();
        commands.succeed("run", "wordcount", in, "--output", counts, "--reduce-tasks", "2");
        commands.succeed(
                "run",
                "wordcount",
                "s3://bucket/in/[01]",
                in + "/2",
                "--output",
                "s3://bucket/counts",
                "--reduce-tasks",
                "2");
        assertThat(stored("counts")).hasSize(2).isEqualTo(Commands.parts(Path.of(counts)));
        commands.succeed("output", "verify", "s3://bucket/counts");

        assertThat(commands.run("run", "wordcount", in, "--output", "s3://bucket/counts"))
                .isEqualTo(FAILED);
        assertThat(commands.said()).contains("s3://bucket/counts exists");
        assertThat(commands.run("run", "wordcount", "s3://nowhere/in", "--output", "s3://nowhere/out"))
                .isEqualTo(FAILED);
        assertThat(commands.said()).contains("there is no bucket nowhere");

        Map<String, String> nobody = new HashMap<>(ENVIRONMENT);
        nobody.keySet().removeIf(name -> name.contains("KEY"));
        nobody.put("AWS_EC2_METADATA_DISABLED", "true");
        Commands theirs = new Commands(directory, nobody);
        assertThat(theirs.run("run", "wordcount", "s3://bucket/in", "--output", "s3://bucket/more"))
                .isEqualTo(FAILED);
        assertThat(theirs.said()).contains("this process has no credentials for S3");
    }

    @Test
    @LongForm
    void wordCountReplacesItsOutput() throws Exception {
        String in = directory.resolve("in").toString();
        Path expected = directory.resolve("twice");
        commands.succeed("run", "wordcount", in, "--output", expected.toString());
        commands.succeed("run", "wordcount", in + "/0", "--output", "s3://bucket/twice", "--overwrite");

        commands.succeed("run", "wordcount", in, "--output", "s3://bucket/twice", "--overwrite");

        assertThat(stored("twice").values())
                .containsExactlyElementsOf(Commands.parts(expected).values());
        assertThat(keys("twice/")).isEqualTo(3 + stored("twice").size());
    }

    @Test
    @LongForm
    void requesterPaysBucketIsUsedOnlyWithConsent() throws Exception {
        String[] count = {"run", "wordcount", "s3://bucket/in", "--output", "s3://" + S3Server.REQUESTER_PAYS + "/out"};
        Map<String, String> consent = new HashMap<>(ENVIRONMENT);
        consent.put("JANGADA_S3_REQUESTER_PAYS", "other, " + S3Server.REQUESTER_PAYS);

        assertThat(commands.run(count)).isEqualTo(FAILED);
        assertThat(commands.said()).contains("Requester Pays bucket, name it in JANGADA_S3_REQUESTER_PAYS");
        new Commands(directory, consent).succeed(count);
    }

    /** Leaves a claim and a part without a manifest. */
    private static void killPublisher(String output) throws IOException {
        JobIdentity job = new JobIdentity("other", "life", "job-1");
        OutputArea area = new S3Storage(client).output(output, job, step -> {
            if (step == S3PublishStep.PART_COMPLETED) {
                throw new Before.Crash();
            }
        });
        area.prepare(false);
        try (PartWriter part = area.createPart("part-r-00000", 1)) {
            Manifest manifest = new Manifest(job, "test", List.of(part.commit(0)));
            assertThat(Before.succeeds(() -> area.publish(manifest))).isFalse();
        }
    }

    @Test
    @LongForm
    void clusterReadsAndWritesBoth() throws Exception {
        String in = directory.resolve("in").toString();
        String sorted = directory.resolve("sorted").toString();
        String cluster = directory.resolve("cluster").toString();
        commands.succeed(
                "cluster", "start", "--dir", cluster, "--master-count", "1", "--worker-count", "2", "--slots", "2");
        try {
            String masters = Files.readString(directory.resolve("out.txt")).strip();
            commands.succeed("run", "sort", in, "--output", sorted, "--reduce-tasks", "3", "--masters", masters);
            String[] sort = ("run sort s3://bucket/in --output s3://bucket/sorted --reduce-tasks 3 --token t --masters "
                            + masters)
                    .split(" ", -1);
            commands.succeed(sort);
            assertThat(stored("sorted")).hasSize(3);
            assertThat(String.join("", stored("sorted").values()))
                    .isEqualTo(String.join("", Commands.parts(Path.of(sorted)).values()));

            commands.succeed(sort);
            String[] count = ("run wordcount s3://bucket/sorted --output s3://bucket/words --token w --masters "
                            + masters)
                    .split(" ", -1);
            commands.succeed(count);
            commands.succeed(
                    "run",
                    "sort",
                    "s3://bucket/in",
                    "--output",
                    "s3://bucket/sorted",
                    "--overwrite",
                    "--reduce-tasks",
                    "2",
                    "--masters",
                    masters);
            assertThat(commands.run(count)).isEqualTo(FAILED);
            assertThat(commands.said()).contains("inputs have changed");
            commands.succeed("output", "remove", "s3://bucket/sorted", "--masters", masters);
            assertThat(commands.run(sort)).isEqualTo(FAILED);
            assertThat(commands.said()).contains("has been removed");

            killPublisher("s3://bucket/cut");
            commands.succeed("output", "remove", "s3://bucket/cut", "--masters", masters);
            assertThat(keys("cut/")).isZero();
        } finally {
            commands.succeed("cluster", "stop", "--dir", cluster);
        }
    }

    /** All workers are killed whenever more parts have become visible. New publishers must complete the output. */
    @Test
    @LongForm
    void publishersThatAreKilledAreFollowedByOthers() throws Exception {
        Path cluster = directory.resolve("killed");
        String in = directory.resolve("in").toString();
        String expected = directory.resolve("many").toString();
        commands.succeed("run", "sort", in, "--output", expected, "--reduce-tasks", "150");
        commands.succeed(
                "cluster",
                "start",
                "--dir",
                cluster.toString(),
                "--master-count",
                "1",
                "--worker-count",
                "2",
                "--slots",
                "2");
        try {
            String masters = Files.readString(directory.resolve("out.txt")).strip();
            commands.succeed(
                    "run",
                    "sort",
                    "s3://bucket/in",
                    "--output",
                    "s3://bucket/many",
                    "--reduce-tasks",
                    "150",
                    "--detach",
                    "--masters",
                    masters);
            String job = Files.readString(directory.resolve("out.txt")).strip();
            for (int least : new int[] {1, 50, 100}) {
                await().atMost(Timeouts.LONG)
                        .pollInterval(Duration.ofMillis(10))
                        .until(() -> keys("many/part-") >= least);
                for (String worker : List.of("w1", "w2")) {
                    LocalCluster.open(cluster, line -> {})
                            .pid(worker)
                            .flatMap(ProcessHandle::of)
                            .ifPresent(ProcessHandle::destroyForcibly);
                }
                for (String worker : List.of("w1", "w2")) {
                    commands.succeed("cluster", "restart", worker, "--dir", cluster.toString());
                }
            }
            commands.succeed("jobs", "watch", job, "--masters", masters);
            commands.succeed("output", "verify", "s3://bucket/many");
            assertThat(String.join("", stored("many").values()))
                    .isEqualTo(String.join("", Commands.parts(Path.of(expected)).values()));
        } finally {
            commands.succeed("cluster", "stop", "--dir", cluster.toString());
        }
    }

    private static long keys(String prefix) {
        return client
                .listObjectsV2Paginator(
                        request -> request.bucket(S3Server.BUCKET).prefix(prefix))
                .contents()
                .stream()
                .count();
    }
}
