package dev.jangada.integration.scripts;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;

/** Packs environments that consist of shell scripts. */
final class TinyEnvironments {
    private TinyEnvironments() {}

    /** Packs programs, each given as a name and a script. The archive's name chooses the compression. */
    static void pack(Path archive, String... programs) throws IOException, InterruptedException {
        Path root = Files.createTempDirectory(archive.getParent(), "environment");
        Path bin = Files.createDirectory(root.resolve("bin"));
        for (int i = 0; i < programs.length; i += 2) {
            Files.writeString(bin.resolve(programs[i]), "#!/bin/sh\n" + programs[i + 1] + "\n");
        }
        shell(root, "chmod +x bin/* && tar -caf " + archive + " bin");
    }

    static void shell(Path directory, String script) throws IOException, InterruptedException {
        Process process = new ProcessBuilder("sh", "-c", script)
                .directory(directory.toFile())
                .redirectErrorStream(true)
                .start();
        byte[] printed = process.getInputStream().readAllBytes();
        assertThat(process.waitFor())
                .as(new String(printed, StandardCharsets.UTF_8))
                .isZero();
    }
}
