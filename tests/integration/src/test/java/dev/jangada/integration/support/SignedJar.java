package dev.jangada.integration.support;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** Builds a signed library jar. */
public final class SignedJar {
    private SignedJar() {}

    /** Generates a key, and builds a jar that is signed with it. */
    public static Path of(Path jar, Path keys) throws IOException, InterruptedException {
        JobJar.of(jar, SignedJar.class);
        if (!Files.exists(keys)) {
            run("keytool", keys, "-genkeypair", "-alias", "makers", "-keyalg", "RSA", "-dname", "CN=makers");
        }
        run("jarsigner", keys, jar.toString(), "makers");
        return jar;
    }

    /** Copies the signature files into another jar, as tools that build fat jars do. */
    public static void copySignatures(Path from, Path to) throws IOException {
        try (FileSystem source = FileSystems.newFileSystem(from);
                FileSystem target = FileSystems.newFileSystem(to);
                Stream<Path> files = Files.list(source.getPath("META-INF"))) {
            for (Path file : files.filter(path -> !path.endsWith("MANIFEST.MF")).toList()) {
                Files.copy(file, target.getPath(file.toString()));
            }
        }
    }

    private static void run(String tool, Path keys, String... more) throws IOException, InterruptedException {
        List<String> command = new ArrayList<>(
                List.of(Path.of(System.getProperty("java.home"), "bin", tool).toString()));
        command.addAll(List.of("-keystore", keys.toString(), "-storepass", "secret"));
        command.addAll(List.of(more));
        Process process = new ProcessBuilder(command).redirectErrorStream(true).start();
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(process.waitFor()).as(output).isZero();
    }
}
