package dev.jangada.integration.storage;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;

/** Runs the command as a user would: as a process configured by its environment. Used by one thread. */
final class Commands {

    private static final int FILE_BYTES = 1 << 20;

    private final Path directory;
    private final Map<String, String> environment;

    Commands(Path directory, Map<String, String> environment) {
        this.directory = directory;
        this.environment = environment;
    }

    /** Runs the command and returns its exit code. */
    int run(String... arguments) throws IOException, InterruptedException {
        List<String> line = new ArrayList<>(List.of(System.getProperty("jangada.launcher")));
        line.addAll(List.of(arguments));
        ProcessBuilder command = new ProcessBuilder(line)
                .redirectOutput(directory.resolve("out.txt").toFile())
                .redirectError(directory.resolve("err.txt").toFile());
        command.environment().putAll(environment);
        return command.start().waitFor();
    }

    /** Runs the command, which must succeed. Returns its standard output without the final line break. */
    String succeed(String... arguments) throws IOException, InterruptedException {
        assertThat(run(arguments)).as(said()).isZero();
        return Files.readString(directory.resolve("out.txt")).strip();
    }

    /** Returns the output of the last command. */
    String said() {
        try {
            return Files.readString(directory.resolve("out.txt")) + Files.readString(directory.resolve("err.txt"));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Creates three text files of words. */
    static List<byte[]> texts() {
        Random random = new Random(3);
        List<byte[]> texts = new ArrayList<>();
        for (int file = 0; file < 3; file++) {
            StringBuilder text = new StringBuilder();
            while (text.length() < FILE_BYTES) {
                text.append("word").append(random.nextInt(5_000)).append(random.nextInt(6) == 0 ? '\n' : ' ');
            }
            texts.add(text.append('\n').toString().getBytes(StandardCharsets.UTF_8));
        }
        return texts;
    }

    /** Returns the parts of an output by name. */
    static Map<String, String> parts(Path output) throws IOException {
        Map<String, String> parts = new TreeMap<>();
        try (DirectoryStream<Path> files = Files.newDirectoryStream(output)) {
            for (Path part : files) {
                if (part.getFileName().toString().startsWith("part-")) {
                    parts.put(part.getFileName().toString(), Files.readString(part));
                }
            }
        }
        return parts;
    }
}
