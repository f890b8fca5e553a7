package dev.jangada.applications;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * A module of this build, after it has been packaged.
 *
 * @param module the folder of the module
 */
record Artifact(String module) {
    static final Path PROJECT = Path.of("../..").toAbsolutePath().normalize();
    static final String VERSION = System.getProperty("test.version");
    static final Artifact CLIENT = new Artifact("release/client");
    static final Artifact EMBEDDED = new Artifact("release/embedded");

    String id() {
        return module.isEmpty() ? "jangada" : "jangada-" + Path.of(module).getFileName();
    }

    Path jar() {
        return PROJECT.resolve(module).resolve("target/" + id() + "-" + VERSION + ".jar");
    }

    /** Returns the POM that Maven deploys. For a shaded jar, it lacks the dependencies that the jar contains. */
    Path pom() {
        return PROJECT.resolve(module)
                .resolve(module.startsWith("release/") ? "target/published.pom" : "target/flattened.pom");
    }

    /** Copies the POM and the jar into a repository directory. */
    void deployTo(Path repository) throws IOException {
        Path target = Files.createDirectories(repository.resolve("dev/jangada/" + id() + "/" + VERSION));
        Files.copy(pom(), target.resolve(id() + "-" + VERSION + ".pom"));
        if (!module.isEmpty()) {
            Files.copy(jar(), target.resolve(jar().getFileName()));
        }
    }
}
