package dev.jangada.chaos.testbed;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Finds the programs that this JVM runs from, so that the hosts of a test bed can run the same ones. */
final class Installation {
    private Installation() {}

    /** The {@code java} command of this JVM. */
    static String java() {
        return Path.of(System.getProperty("java.home"), "bin", "java").toString();
    }

    /** The files and directories that {@link #script} needs. */
    static List<String> paths() throws IOException {
        Stream<String> jangada = launcher().isEmpty()
                ? classPath()
                : Stream.of(Path.of(launcher())
                        .toRealPath()
                        .resolve("../..")
                        .normalize()
                        .toString());
        return Stream.concat(Stream.of(System.getProperty("java.home")), jangada)
                .toList();
    }

    /**
     * Returns a script that runs the {@code jangada} command. It uses the launcher if this JVM knows one, and otherwise
     * the class path.
     */
    static String script() throws IOException {
        String command = launcher().isEmpty()
                ? quoted(java()) + " -XX:+UseSerialGC $JANGADA_JAVA_OPTS -cp "
                        + quoted(classPath().collect(Collectors.joining(File.pathSeparator)))
                        + " dev.jangada.cli.JangadaCommand"
                : quoted(Path.of(launcher()).toRealPath().toString());
        return "#!/bin/sh\nexec " + command + " \"$@\"\n";
    }

    private static String launcher() {
        return System.getProperty("jangada.launcher", "");
    }

    private static Stream<String> classPath() {
        return Stream.of(System.getProperty("java.class.path").split(File.pathSeparator))
                .map(entry -> Path.of(entry).toAbsolutePath().normalize())
                .filter(Files::exists)
                .map(Path::toString);
    }

    private static String quoted(String word) {
        return "'" + word.replace("'", "'\\''") + "'";
    }
}
