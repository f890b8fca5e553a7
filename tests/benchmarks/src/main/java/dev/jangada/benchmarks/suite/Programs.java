package dev.jangada.benchmarks.suite;

import java.io.File;
import java.nio.file.Path;

/**
 * The locations of the programs to benchmark.
 *
 * @param launcher the {@code jangada} launcher script
 * @param jobsJar the jar that contains {@code dev.jangada.benchmarks.jobs}
 * @param peers the directory that contains the jars of the other systems
 */
public record Programs(String launcher, Path jobsJar, Path peers) {
    /** Returns this JVM's executable, which also runs the other systems. */
    static String java() {
        return Path.of(System.getProperty("java.home"), "bin", "java").toString();
    }

    Path examplesJar() {
        return Path.of(launcher)
                .resolveSibling("../examples/target/jangada-examples-0.1.0-SNAPSHOT.jar")
                .normalize();
    }

    String peersClassPath() {
        return peers.resolve("lib") + File.separator + "*" + File.pathSeparator
                + peers.resolve("jangada-peers-0.1.0-SNAPSHOT.jar");
    }

    /** Returns the class path for the YARN daemons and their jobs, which come from a separate Maven project. */
    String yarnClassPath() {
        return yarn().resolve("target/lib") + File.separator + "*";
    }

    Path yarnLogging() {
        return yarn().resolve("log4j.properties");
    }

    private Path yarn() {
        return peers.toAbsolutePath().resolveSibling("yarn");
    }
}
