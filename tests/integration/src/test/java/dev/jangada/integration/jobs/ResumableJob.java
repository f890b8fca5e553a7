package dev.jangada.integration.jobs;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * The files of a job with three steps, which is compiled from source so that tests can change its code. Its functions
 * log each record that they finish, so a task that runs again leaves duplicates in the log.
 */
public record ResumableJob(Path directory) {
    /** Makes the last step fail. */
    public static final UnaryOperator<String> BUG = code -> code.replace("/* bug */", "Long.parseLong(\"a bug\");");

    private static final String SOURCE = """
            import dev.jangada.api.*; import dev.jangada.api.annotation.*;
            import java.nio.file.*;

            @SuppressCheck(Check.HOST) public class Totals implements JobDefinition {
                enum Parity { EVEN, ODD }

                record Key(Parity parity, long rest) {}

                public void define(JobBuilder job) {
                    String log = job.arguments().string("log");
                    job.readText("first").union(job.readText("last"))
                            .map(line -> log(log, "read", Long.parseLong(line)))
                            .countByValue()
                            .map((n, count) -> new Key(Parity.values()[(int) (n % 2)], log(log, "counted", n) % 7))
                            .countByValue()
                            .map((key, count) -> count)
                            .countByValue()
                            .map((count, keys) -> {
                                /* bug */
                                while (Files.exists(Path.of(log + ".gate"))) {
                                    Files.write(Path.of(log + ".gate.reached"), new byte[0]);
                                    new java.util.concurrent.CountDownLatch(1).await();
                                }
                                return count + " " + keys;
                            })
                            .writeText();
                }

                static long log(String log, String what, long n) throws Exception {
                    Files.writeString(Path.of(log), what + " " + n + "\\n", StandardOpenOption.APPEND);
                    return n;
                }
            }
            """;

    /** Writes the inputs and an empty log into a new directory. */
    public static ResumableJob in(Path directory) throws IOException {
        Files.createDirectories(directory.resolve("outputs"));
        Files.createFile(directory.resolve("log"));
        Files.writeString(directory.resolve("first"), numbers(0, 50));
        Files.writeString(directory.resolve("last"), numbers(50, 100));
        return new ResumableJob(directory);
    }

    /** Returns one line for each number of a range. */
    public static String numbers(int from, int to) {
        return IntStream.range(from, to).mapToObj(n -> n + "\n").collect(Collectors.joining());
    }

    /** Writes a version of the code, and returns its path. */
    public String source(UnaryOperator<String> change) throws IOException {
        return Files.writeString(
                        Files.createTempDirectory(directory, "code").resolve("Totals.java"), change.apply(SOURCE))
                .toString();
    }

    /** Returns the command line that runs a version of the code. */
    public List<String> run(UnaryOperator<String> change, String... options) throws IOException {
        List<String> line = new ArrayList<>(List.of(
                "run",
                source(change),
                "first=" + directory.resolve("first"),
                "last=" + directory.resolve("last"),
                "--arg=log=" + directory.resolve("log"),
                "--output=" + output(),
                "--reduce-tasks=2",
                "--attempts=1",
                "--no-speculation"));
        line.addAll(List.of(options));
        return line;
    }

    public Path output() {
        return directory.resolve("outputs").resolve("totals");
    }

    /** Returns the gate in the last step. An attempt that finds it closed waits until it is stopped. */
    public Gate gate() {
        return new Gate(directory.resolve("log.gate"));
    }

    public List<String> log() throws IOException {
        return Files.readAllLines(directory.resolve("log"));
    }
}
