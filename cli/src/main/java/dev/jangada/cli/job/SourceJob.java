package dev.jangada.cli.job;

import dev.jangada.api.JobDefinition;
import dev.jangada.cli.terminal.CommandException;
import dev.jangada.cli.terminal.ExitCode;
import dev.jangada.client.Jangada;
import dev.jangada.client.Job;
import dev.jangada.client.internal.classpath.ClassLocations;
import dev.jangada.client.internal.classpath.SourceFileCompiler;
import dev.jangada.common.plugin.QueryEngine;
import dev.jangada.common.type.DynamicType;
import dev.jangada.exec.Exec;
import dev.jangada.tables.Csv;
import dev.jangada.usercode.loader.UserClassLoader;
import java.io.File;
import java.io.IOException;
import java.lang.reflect.Modifier;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.ServiceLoader;
import java.util.jar.JarFile;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import org.slf4j.Logger;

/** Compiles the source file of {@code jangada run X.java}, and finds the job in it. */
final class SourceJob {

    /**
     * One class from each jar that a job may use. Other libraries of the framework are hidden from jobs at run time
     * too.
     */
    private static final List<Class<?>> VISIBLE =
            List.of(JobDefinition.class, DynamicType.class, Csv.class, Exec.class, Jangada.class, Logger.class);

    private static final String CLASS = ".class";

    private SourceJob() {}

    static Job of(Path source, List<Path> libraries) {
        if (!Files.isRegularFile(source)) {
            throw CommandException.usage("the source file " + source + " does not exist");
        }
        Stream<Class<?>> plugins =
                ServiceLoader.load(QueryEngine.class).stream().map(ServiceLoader.Provider::type);
        String classPath = Stream.concat(
                        Stream.concat(VISIBLE.stream(), plugins).map(ClassLocations::locationOf), libraries.stream())
                .map(Path::toString)
                .collect(Collectors.joining(File.pathSeparator));
        Path jar = SourceFileCompiler.compile(source, classPath);
        List<String> jobs = jobsIn(jar, libraries);
        String named = source.getFileName().toString().replaceFirst("\\.java$", "");
        List<String> preferred = jobs.size() == 1
                ? jobs
                : jobs.stream().filter(job -> ("." + job).endsWith("." + named)).toList();
        if (preferred.isEmpty()) {
            throw CommandException.usage(
                    jobs.isEmpty()
                            ? source + " has no class that implements JobDefinition"
                            : source + " has several jobs, " + jobs + ": name one of them " + named);
        }
        return Job.jar(jar, preferred.get(0));
    }

    /** Loads the classes without initializing them, so that no user code runs. */
    private static List<String> jobsIn(Path jar, List<Path> libraries) {
        List<Path> jars = Stream.concat(Stream.of(jar), libraries.stream()).toList();
        List<String> jobs = new ArrayList<>();
        try (JarFile file = new JarFile(jar.toFile());
                UserClassLoader loader = new UserClassLoader(jars, SourceJob.class.getClassLoader())) {
            for (String entry : file.stream()
                    .map(ZipEntry::getName)
                    .filter(name -> name.endsWith(CLASS))
                    .toList()) {
                Class<?> type = loader.loadClass(
                        entry.substring(0, entry.length() - CLASS.length()).replace('/', '.'));
                if (JobDefinition.class.isAssignableFrom(type) && !Modifier.isAbstract(type.getModifiers())) {
                    jobs.add(type.getName());
                }
            }
        } catch (IOException | ClassNotFoundException | LinkageError e) {
            throw new CommandException(ExitCode.FAILED, "cannot load the compiled classes: " + e, e);
        }
        return jobs;
    }
}
