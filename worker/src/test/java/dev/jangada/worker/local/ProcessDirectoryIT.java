package dev.jangada.worker.local;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.BufferedReader;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ProcessDirectoryIT {

    @TempDir
    private Path fileSystem;

    /**
     * Another worker's process. It creates its directory, prints the path, and runs until it is killed or the test
     * exits.
     */
    static final class Neighbour {
        private Neighbour() {}

        public static void main(String[] args) throws Exception {
            ProcessDirectory share = ProcessDirectory.take(Path.of(args[0]));
            Files.writeString(share.path().resolve("output"), "of a map");
            System.out.println(share.path());
            System.in.read();
        }
    }

    private Process neighbour() throws IOException {
        return new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-cp",
                        System.getProperty("java.class.path"),
                        Neighbour.class.getName(),
                        fileSystem.toString())
                .redirectError(ProcessBuilder.Redirect.INHERIT)
                .start();
    }

    @Test
    void onlyTheDirectoryOfAKilledProcessIsDeleted() throws Exception {
        Process neighbour = neighbour();
        try (BufferedReader said = neighbour.inputReader(StandardCharsets.UTF_8);
                ProcessDirectory first = ProcessDirectory.take(fileSystem)) {
            Path output = Path.of(said.readLine()).resolve("output");
            try (ProcessDirectory second = ProcessDirectory.take(fileSystem)) {
                assertThat(second.path()).isNotEqualTo(first.path());
                assertThat(output).exists();
            }

            neighbour.destroyForcibly().waitFor();
            first.deleteLeftovers();

            assertThat(output).doesNotExist();
            assertThat(first.path()).exists();
        } finally {
            neighbour.destroyForcibly();
        }
        assertThat(fileSystem).isEmptyDirectory();
    }

    @Test
    void filesWithOtherNamesAreKept() throws IOException {
        Path theirs = Files.createDirectory(fileSystem.resolve("jangada-cluster"));
        Files.createFile(fileSystem.resolve("jangada-cluster.lock"));

        ProcessDirectory.take(fileSystem).close();

        assertThat(theirs).exists();
    }
}
