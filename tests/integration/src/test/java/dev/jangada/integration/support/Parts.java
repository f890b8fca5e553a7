package dev.jangada.integration.support;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Reads the parts that a job has published, including those of named outputs. */
public final class Parts {
    private Parts() {}

    /** Returns the text of each part by its path within the output. */
    public static Map<String, String> of(Path output) {
        try (Stream<Path> files = Files.walk(output)) {
            Map<String, String> parts = new TreeMap<>();
            for (Path file : files.filter(path -> path.getFileName().toString().startsWith("part-"))
                    .toList()) {
                parts.put(output.relativize(file).toString(), Files.readString(file));
            }
            return parts;
        } catch (IOException e) {
            throw new UncheckedIOException("cannot read the output " + output, e);
        }
    }
}
