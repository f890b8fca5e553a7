package dev.jangada.hadoop.launch;

import dev.jangada.api.Arguments;
import dev.jangada.common.Causes;
import dev.jangada.engine.run.RunFile;
import dev.jangada.planner.shuffle.Shuffle;
import dev.jangada.storage.support.HadoopInstallation;
import dev.jangada.usercode.loader.Signatures;
import java.io.File;
import java.io.IOException;
import java.net.URISyntaxException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.commons.cli.Options;
import org.slf4j.Logger;

/**
 * The class path and the Java of a JVM that runs Hadoop's classes. Immutable.
 *
 * @param classPath the absolute paths of Hadoop's configuration directory and jars
 * @param javaHome the Java installation
 * @param nativeLibraries the directory of Hadoop's native libraries, if there is one
 */
public record HadoopJvm(List<Path> classPath, Path javaHome, Optional<Path> nativeLibraries) {
    /**
     * Finds Hadoop and chooses a Java for it.
     *
     * @throws IOException if either is missing; the message says what to do
     */
    public static HadoopJvm find(Map<String, String> environment) throws IOException {
        HadoopInstallation installation = new HadoopInstallation(environment);
        HadoopInstallation.MapReduce jars = installation.mapReduce();
        return new HadoopJvm(
                jars.classPath(), JavaChoice.forHadoop(jars.version(), environment), installation.nativeLibraries());
    }

    /** Returns a copy with further entries on the class path, before or after Hadoop's. */
    public HadoopJvm with(List<Path> entries, boolean areFirst) {
        List<Path> all = new ArrayList<>(classPath);
        all.addAll(areFirst ? 0 : all.size(), entries);
        return new HadoopJvm(all, javaHome, nativeLibraries);
    }

    /** Returns the jar of this plugin, which is all that a driver needs of Jangada. */
    public static Path pluginJar() {
        return locationOf(HadoopJvm.class);
    }

    private static Path locationOf(Class<?> type) {
        try {
            return Path.of(
                    type.getProtectionDomain().getCodeSource().getLocation().toURI());
        } catch (URISyntaxException e) {
            throw new IllegalStateException("the location of " + type + " is not a file", e);
        }
    }

    /** Returns the command line of a driver, up to its main class. */
    public List<String> driverCommand(List<String> options) {
        return command(options, List.of());
    }

    /** Returns the command line of a task JVM, up to its main class. It also has the engine, which uses no library. */
    public List<String> taskCommand(List<String> options) {
        return command(options, List.of(Arguments.class, Causes.class, Signatures.class, Shuffle.class, RunFile.class));
    }

    private List<String> command(List<String> options, List<Class<?>> modules) {
        List<String> command = new ArrayList<>();
        command.add(javaHome.resolve("bin/java").toString());
        // Options for Java 8, such as those of the CMS collector, must not keep the JVM from starting.
        command.add("-XX:+IgnoreUnrecognizedVMOptions");
        command.add("-Dslf4j.internal.verbosity=ERROR");
        command.addAll(JavaChoice.compatibilityOptions(javaHome));
        nativeLibraries.ifPresent(directory -> command.add("-Djava.library.path=" + directory
                + Optional.ofNullable(System.getenv("LD_LIBRARY_PATH"))
                        .filter(more -> !more.isBlank())
                        .map(more -> File.pathSeparator + more)
                        .orElse("")));
        command.addAll(options);
        // The last two are for an installation that has only Hadoop's client jars.
        Stream<Class<?>> ours =
                Stream.concat(modules.stream(), Stream.of(HadoopJvm.class, Logger.class, Options.class));
        command.add("-cp");
        command.add(Stream.concat(classPath.stream(), ours.map(HadoopJvm::locationOf))
                .map(Path::toString)
                .distinct()
                .collect(Collectors.joining(File.pathSeparator)));
        return command;
    }
}
