package dev.jangada.integration.storage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.jangada.s3server.S3Gateway;
import dev.jangada.s3server.S3Server;
import dev.jangada.testsupport.LongForm;
import dev.jangada.testsupport.Timeouts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CountDownLatch;
import java.util.function.Predicate;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** One of two workers cannot reach the S3 server. Jobs must succeed, and the cluster must name that worker. */
@Tag("processes")
@LongForm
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
                    "cluster", "start", "--dir", cluster, "--master-count", "1", "--worker-count", "2", "--slots", "2");
            try {
                environment.putAll(S3Server.environment(linkOfW1.port()));
                commands.succeed("cluster", "kill", "w1", "--dir", cluster);
                commands.succeed("cluster", "restart", "w1", "--dir", cluster);
                environment.putAll(server.environment());
                environment.put("JANGADA_MASTERS", masters);
                writeInput(commands);
                countWords(commands, "expected");

                CountDownLatch repaired = new CountDownLatch(1);
                linkOfW1.follow((request, unused) -> {
                    if (isSilent) {
                        repaired.await();
                    }
                    throw new IOException("the link is down");
                });
                countWords(commands, "first");
                awaitStatus(commands, status -> status.contains("Worker w1 cannot reach s3://bucket"));
                countWords(commands, "second");
                assertThat(commands.said()).as("the second job avoids w1").doesNotContain("failed", "lost");
                for (String output : List.of("first", "second")) {
                    assertThat(Commands.parts(bucket().resolve(output)))
                            .isNotEmpty()
                            .isEqualTo(Commands.parts(bucket().resolve("expected")));
                }

                linkOfW1.follow(S3Gateway.Rule.PASS);
                repaired.countDown();
                awaitStatus(commands, status -> !status.contains("cannot reach"));
            } finally {
                commands.succeed("cluster", "stop", "--dir", cluster);
            }
        }
    }

    private static void awaitStatus(Commands commands, Predicate<String> condition) {
        await().atMost(Timeouts.LONG)
                .pollInterval(Duration.ofSeconds(2))
                .until(
                        () -> {
                            commands.run("status");
                            return commands.said();
                        },
                        condition);
    }

    private Path bucket() {
        return directory.resolve("s3/data").resolve(S3Server.BUCKET);
    }

    /** Writes 12 files to the store by sorting a local text. */
    private void writeInput(Commands commands) throws Exception {
        Path text = Files.write(directory.resolve("text"), Commands.texts().get(0));
        commands.succeed("run", "sort", text.toString(), "--reduce-tasks", "12", "--output", "s3://bucket/in");
    }

    private static void countWords(Commands commands, String output) throws Exception {
        commands.succeed(
                "run", "wordcount", "s3://bucket/in", "--reduce-tasks", "4", "--output", "s3://bucket/" + output);
    }
}
