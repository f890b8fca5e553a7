package dev.jangada.benchmarks.support;

import dev.jangada.client.Job;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;
import java.util.jar.JarEntry;
import java.util.jar.JarOutputStream;

/** Packs a job as a user would. A client takes the classes of our own packages for part of the installation. */
public final class JobJar {
    private JobJar() {}

    /** Writes a class and its nested classes to a jar in {@code directory}, and returns the job that runs it. */
    public static Job of(Class<?> definition, Path directory) throws IOException {
        Path jar = directory.resolve(definition.getSimpleName() + ".jar");
        try (JarOutputStream entries = new JarOutputStream(Files.newOutputStream(jar))) {
            for (Class<?> type : definition.getNestMembers()) {
                String name = type.getName().replace('.', '/') + ".class";
                entries.putNextEntry(new JarEntry(name));
                try (InputStream in = Objects.requireNonNull(type.getResourceAsStream("/" + name))) {
                    in.transferTo(entries);
                }
            }
        }
        return Job.jar(jar, definition.getName());
    }
}
