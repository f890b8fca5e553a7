package dev.jangada.integration.security;

import dev.jangada.chaos.cluster.ProcessCluster;
import dev.jangada.cli.cluster.LocalCluster;
import dev.jangada.client.Jangada;
import dev.jangada.client.Job;
import dev.jangada.client.JobStatus;
import dev.jangada.client.address.MasterAddresses;
import dev.jangada.client.internal.rpc.MasterClient;
import dev.jangada.integration.support.ExternalCommand;
import dev.jangada.integration.support.Grants;
import dev.jangada.integration.support.MinioServer;
import dev.jangada.security.CertificateAuthority;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * A cluster with certificates and the real S3 server, whose users are not trusted. Worker w1 has a sandbox, and w2 has
 * none.
 */
final class TwoUsers implements AutoCloseable {
    final Path data;
    final Path warehouse;
    final MinioServer minio;
    final ProcessCluster cluster;
    private final Path directory;

    TwoUsers(Path directory) throws IOException {
        this.directory = directory;
        data = Files.createDirectories(directory.resolve("data"));
        warehouse = data.resolve("warehouse");
        minio = MinioServer.start(directory);
        cluster = new ProcessCluster(
                directory.resolve("cluster"),
                new ProcessCluster.Config(
                        new LocalCluster.Size(1, 2, 2, "process"),
                        false,
                        options -> options.withVariable("JANGADA_SANDBOX", "auto")
                                .withVariable("JANGADA_ALLOW_WRITE", "")
                                .withVariable("JANGADA_WAREHOUSE", warehouse.toString())
                                .withVariable("JANGADA_EXECUTOR_ENVIRONMENT", "DB_PASSWORD,COLOR")
                                .withVariable("DB_PASSWORD", "key-of-the-worker")
                                .withVariable("COLOR", "blue")
                                .withVariable(
                                        "AWS_ENDPOINT_URL_S3", minio.endpoint().toString())
                                .withVariable("AWS_REGION", "us-east-1")
                                .withVariable("AWS_ACCESS_KEY_ID", MinioServer.KEY.accessKeyId())
                                .withVariable("AWS_SECRET_ACCESS_KEY", MinioServer.KEY.secretAccessKey())),
                line -> {});
    }

    void start() {
        cluster.secure();
        cluster.overrideOptions("w2", options -> options.withVariable("JANGADA_SANDBOX", "none"));
        cluster.start();
    }

    CertificateAuthority authority() {
        return new CertificateAuthority(cluster.directory().resolve("security"));
    }

    Grants grants() {
        return new Grants(cluster.masterAddresses());
    }

    /** Returns the profile of a user. The one called vera is a viewer. */
    Path profile(String user) {
        Path profile = directory.resolve("profile-" + user);
        return Files.exists(profile)
                ? profile
                : authority()
                        .issue(
                                "user/" + user + (user.equals("vera") ? "/view" : "/submit"),
                                List.of(),
                                Duration.ofDays(1),
                                profile);
    }

    String masters(String user) {
        return user.equals("operator")
                ? cluster.masterAddresses()
                : profile(user) + "@" + cluster.master("m1").api();
    }

    MasterClient client(String user) {
        return new MasterClient(MasterAddresses.parse(masters(user)), Duration.ofMinutes(1));
    }

    JobStatus run(String user, Job job) {
        try (Jangada jangada = Jangada.connect(masters(user))) {
            return jangada.run(job);
        }
    }

    ExternalCommand command(String user, Object... words) {
        List<String> line = new ArrayList<>(
                List.of(ExternalCommand.PROJECT.resolve("bin/jangada").toString()));
        Stream.of(words).forEach(word -> line.add(word.toString()));
        line.add("--masters=" + masters(user));
        return ExternalCommand.run(new ProcessBuilder(line));
    }

    @Override
    public void close() {
        try (minio) {
            cluster.close();
        }
    }
}
