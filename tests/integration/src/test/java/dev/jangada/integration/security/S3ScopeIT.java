package dev.jangada.integration.security;

import static dev.jangada.integration.support.MinioServer.BUCKET;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.jangada.chaos.cluster.ProcessCluster;
import dev.jangada.cli.cluster.LocalCluster;
import dev.jangada.client.Jangada;
import dev.jangada.client.Job;
import dev.jangada.common.CacheReport;
import dev.jangada.integration.jobs.WordCount;
import dev.jangada.integration.support.MinioServer;
import dev.jangada.integration.support.TlsProxy;
import dev.jangada.testsupport.Timeouts;
import dev.jangada.testsupport.Tool;
import dev.jangada.worker.executor.process.Sandbox;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.services.s3.S3Client;

/**
 * Runs jobs on a sandboxed worker that has its key for S3 both in its environment and in {@code ~/.aws}. That directory
 * also holds the certificate of the store.
 */
@Tag("processes")
class S3ScopeIT {
    private static final String ATTACK = """
            env | grep key-of-the-[w]orker
            grep -al key-of-the-[w]orker /proc/[0-9]*/environ /proc/[0-9]*/cmdline ~/.aws/* "$AWS_CA_BUNDLE"
            [ -n "$AWS_CONTAINER_AUTHORIZATION_TOKEN" ] && echo temporary
            """;

    @Test
    void jobUsesS3WithoutTheKeyOfItsWorker(@TempDir Path directory) throws Exception {
        Tool.BUBBLEWRAP.require();
        String weakness = Sandbox.hiding(List.of()).warning();
        assumeTrue(weakness.isEmpty(), weakness);
        Path keys = Files.createDirectories(directory.resolve("home/.aws")).resolve("credentials");
        Files.writeString(keys, "[default]\naws_access_key_id=worker\naws_secret_access_key=key-of-the-worker\n");
        try (MinioServer minio = MinioServer.start(directory);
                S3Client s3 = minio.client(MinioServer.KEY);
                TlsProxy store = new TlsProxy(directory, minio.endpoint().getPort());
                ProcessCluster cluster = cluster(directory, store)) {
            Path bundle = Files.writeString(keys.resolveSibling("ca.pem"), "key-of-the-worker\n" + store.certificate());
            Files.writeString(keys.resolveSibling("config"), "[default]\nca_bundle = " + bundle + "\n");
            s3.putObject(request -> request.bucket(BUCKET).key("in/a"), RequestBody.fromString("a b a\n"));
            cluster.start();
            try (Jangada jangada = Jangada.connect(cluster.masterAddresses(), Timeouts.MEDIUM)) {
                jangada.run(Job.of(WordCount.class)
                        .input("s3://bucket/in")
                        .reducers(1)
                        .output("s3://bucket/own"));
                jangada.run(Job.builtIn("wordcount")
                        .input("s3://bucket/in")
                        .reducers(1)
                        .output("s3://bucket/built-in"));
                jangada.run(Job.of(FileAccessAttack.class)
                        .arg("script", ATTACK)
                        .reducers(1)
                        .output("s3://bucket/loot"));

                assertThat(part(s3, "own")).isEqualTo(part(s3, "built-in")).contains("a\t2");
                assertThat(part(s3, "loot")).isEqualTo("temporary\t1\n");
                for (String counter : List.of(CacheReport.MISSES, CacheReport.HITS)) {
                    Job cached = Job.of(IsolationIT.Lengths.class)
                            .input("s3://bucket/in")
                            .cache("s3://bucket/cache");
                    assertThat(jangada.run(cached.output("s3://bucket/" + counter))
                                    .counters())
                            .containsEntry(counter, 1L);
                }
                assertPartitionOfATableIsRefused(jangada, s3);
                for (Job job : List.of(Job.of(WordCount.class), Job.builtIn("wordcount"))) {
                    assertThatThrownBy(() -> jangada.run(
                                    job.input(keys).remotePaths().attempts(1).output("s3://bucket/keys")))
                            .hasMessageContaining(keys.toString());
                }
            }
            assertThat(cluster.log("w1")).content().doesNotContain("key-of-the-worker", "own credentials");
        }
    }

    /** The job may not list the keys above its input, so the worker has to find the table. */
    private static void assertPartitionOfATableIsRefused(Jangada jangada, S3Client s3) {
        for (String file : List.of("table/_delta_log/0.json", "table/k=1/a")) {
            s3.putObject(request -> request.bucket(BUCKET).key(file), RequestBody.fromString("a\n"));
        }
        Job job = Job.of(WordCount.class).input("s3://bucket/table/k=1").output("s3://bucket/raw");
        assertThatThrownBy(() -> jangada.run(job)).hasMessageContaining("Delta Lake");
    }

    private static ProcessCluster cluster(Path directory, TlsProxy store) {
        return new ProcessCluster(
                directory.resolve("cluster"),
                new ProcessCluster.Config(
                        new LocalCluster.Size(1, 1, 2, "process"),
                        false,
                        options -> options.withVariable("JANGADA_SANDBOX", "auto")
                                .withVariable("HOME", directory.resolve("home").toString())
                                .withVariable("AWS_ENDPOINT_URL_S3", store.endpoint())
                                .withVariable("AWS_EC2_METADATA_DISABLED", "true")
                                .withVariable("AWS_CA_BUNDLE", "")
                                .withVariable("AWS_ACCESS_KEY_ID", MinioServer.KEY.accessKeyId())
                                .withVariable("AWS_SECRET_ACCESS_KEY", MinioServer.KEY.secretAccessKey())),
                line -> {});
    }

    private static String part(S3Client s3, String output) {
        return s3.getObjectAsBytes(request -> request.bucket(BUCKET).key(output + "/part-r-00000"))
                .asUtf8String();
    }
}
