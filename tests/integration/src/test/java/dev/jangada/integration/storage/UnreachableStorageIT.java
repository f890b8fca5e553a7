package dev.jangada.integration.storage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.jangada.s3server.S3Gateway;
import dev.jangada.s3server.S3Server;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** One of two workers cannot reach the S3 server. Jobs must succeed, and the cluster must name that worker. */
@Timeout(480)
@Tag("processes")
@Tag("nightly")
class UnreachableStorageIT {
    @TempDir
    private Path directory;

    @ParameterizedTest(name = "silent: {0}")
    @ValueSource(booleans = {false, true})
    void jobSucceedsAndStatusNamesTheWorker(boolean isSilent) throws Exception {
        try (S3Server server = S3Server.start(directory.resolve("s3"));
                S3Gateway linkOfW1 = new S3Gateway(server.port())) {
            Map<String, String> environment = new HashMap<>(server.environment());
            Commands commands = new Commands(directory, environment);
            String cluster = directory.resolve("cluster").toString();
            String masters = commands.succeed(
                    "cluster", "start", "--dir", cluster, "--masters", "1", "--workers", "2", "--slots", "2");
            try {
                environment.putAll(S3Server.environment(linkOfW1.port()));
                commands.succeed("cluster", "kill", "w1", "--dir", cluster);
                commands.succeed("cluster", "restart", "w1", "--dir", cluster);
                environment.putAll(server.environment());
                environment.put("JANGADA_MASTERS", masters);
                writeInput(commands);
                countWords(commands, "expected");

                linkOfW1.follow((request, unused) -> {
                    if (isSilent) {
                        new CountDownLatch(1).await();
                    }
                    throw new IOException("the link is down");
                });
                for (String output : List.of("first", "second")) {
                    long t = System.nanoTime();
                    countWords(commands, output);
                    System.out.println("TOOK " + (System.nanoTime() - t) / 1e9 + commands.said());
                    commands.run("status");
                    System.out.println(commands.said());
                    assertThat(Commands.parts(bucket().resolve(output)))
                            .isNotEmpty()
                            .isEqualTo(Commands.parts(bucket().resolve("expected")));
                }
                await().atMost(Duration.ofSeconds(20)).untilAsserted(() -> {
                    commands.run("status");
                    assertThat(commands.said()).contains("w1 cannot reach", "s3://bucket");
                });
            } finally {
                commands.succeed("cluster", "stop", "--dir", cluster);
            }
        }
    }

    private Path bucket() {
        return directory.resolve("s3/data").resolve(S3Server.BUCKET);
    }

    /** Writes 12 files to the store by sorting a local text. */
    private void writeInput(Commands commands) throws Exception {
        Path text = Files.write(directory.resolve("text"), Commands.texts().get(0));
        commands.succeed("run", "sort", text.toString(), "--reducers", "12", "--output", "s3://bucket/in");
    }

    private static void countWords(Commands commands, String output) throws Exception {
        commands.succeed("run", "wordcount", "s3://bucket/in", "--reducers", "4", "--output", "s3://bucket/" + output);
    }
}
