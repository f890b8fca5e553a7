package dev.jangada.worker.job;

import dev.jangada.api.error.JobDefinitionException;
import dev.jangada.engine.runtime.TaskRuntime;
import dev.jangada.protocol.JobRequests;
import dev.jangada.protocol.v1.Compression;
import dev.jangada.protocol.v1.JobProgram;
import dev.jangada.protocol.v1.JobRequest;
import dev.jangada.protocol.v1.WorkerOptions;
import dev.jangada.usercode.loader.LocalClassRegistry;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.Properties;
import java.util.ServiceLoader;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Finds the class of a job's definition, and explains any failure to load it. */
public final class JobLoader {

    private static final String REGISTRY = "META-INF/jangada/jobs.properties";
    private static final Pattern CLASS_FILE_VERSION = Pattern.compile("class file version (\\d+)");
    /** A class file version minus this is the Java version: 69 is Java 25. */
    private static final int VERSION_BEFORE_JAVA_1 = 44;

    private JobLoader() {}

    /**
     * Returns whether a job runs only built-in code, which leaves no state in the JVM that could affect another job.
     */
    public static boolean isBuiltIn(JobRequest request) {
        return request.getProgram().hasBuiltIn() && request.getArtifactsCount() == 0;
    }

    /** Returns whether a plugin runs the job's tasks. */
    public static boolean isRuntimeJob(JobRequest request) {
        return request.getProgram().hasRuntime();
    }

    /**
     * Finds the plugin that runs a job's tasks.
     *
     * @throws JobDefinitionException if there is none
     */
    static TaskRuntime runtime(JobRequest request) {
        checkOptions(request);
        String name = request.getProgram().getRuntime();
        return ServiceLoader.load(TaskRuntime.class, JobLoader.class.getClassLoader()).stream()
                .map(ServiceLoader.Provider::get)
                .filter(runtime -> runtime.name().equals(name))
                .findFirst()
                .orElseThrow(() -> new JobDefinitionException(
                        "this worker has no plugin for " + name + " jobs: install it on every worker"));
    }

    /**
     * Loads a job's definition class without initializing it.
     *
     * @throws JobDefinitionException if it cannot be loaded
     */
    static Class<?> load(JobRequest request, ClassLoader loader) {
        checkOptions(request);
        JobProgram program = request.getProgram();
        String name = program.hasBuiltIn() ? builtIn(program.getBuiltIn()) : program.getClassName();
        boolean hasJar = JobPaths.jarCount(request) > 0;
        if (hasJar) {
            SubmitterDefaults.check(request);
        }
        String where = hasJar ? "in the job's jar" : "on the worker's class path";
        Optional<Class<?>> local = hasJar ? Optional.empty() : LocalClassRegistry.find(name);
        try {
            return local.isPresent() ? local.get() : Class.forName(name, false, loader);
        } catch (ClassNotFoundException e) {
            throw new JobDefinitionException(
                    "class " + name + " is not " + where + ": check the class name and that the jar has it", e);
        } catch (UnsupportedClassVersionError e) {
            throw new JobDefinitionException(newerJava(name, e), e);
        } catch (LinkageError | SecurityException e) {
            throw new JobDefinitionException("class " + name + " " + where + " cannot be loaded: " + e, e);
        }
    }

    /** Masters pass on options that they do not know. A worker that ignored one could write a wrong output. */
    private static void checkOptions(JobRequest request) {
        WorkerOptions options = JobRequests.workerOptions(request);
        if (!options.getUnknownFields().asMap().isEmpty() || options.getCompression() == Compression.UNRECOGNIZED) {
            throw new JobDefinitionException(
                    "the job has an option that this worker does not know: upgrade the workers to the"
                            + " client's release");
        }
    }

    private static String builtIn(String name) {
        Properties jobs = new Properties();
        try (InputStream resource = JobLoader.class.getClassLoader().getResourceAsStream(REGISTRY)) {
            if (resource != null) {
                jobs.load(new InputStreamReader(resource, StandardCharsets.UTF_8));
            }
        } catch (IOException e) {
            throw new JobDefinitionException("the list of built-in jobs cannot be read: " + e.getMessage(), e);
        }
        String className = jobs.getProperty(name + ".class");
        if (className == null) {
            TreeSet<String> known = new TreeSet<>();
            for (String key : jobs.stringPropertyNames()) {
                if (key.endsWith(".class")) {
                    known.add(key.substring(0, key.length() - ".class".length()));
                }
            }
            throw new JobDefinitionException("there is no built-in job '" + name + "' on this worker: it has " + known);
        }
        return className;
    }

    /** Returns a message if an exception was caused by a class compiled for a newer Java, and otherwise null. */
    public static @Nullable String newerJava(Throwable thrown) {
        int depth = 0;
        for (Throwable t = thrown; t != null && depth < 20; t = t.getCause(), depth++) {
            if (t instanceof UnsupportedClassVersionError error) {
                String message = String.valueOf(error.getMessage());
                int end = message.indexOf(' ');
                String name = end < 0 ? "of the job" : message.substring(0, end).replace('/', '.');
                return newerJava(name, error);
            }
        }
        return null;
    }

    private static String newerJava(String name, UnsupportedClassVersionError error) {
        Matcher version = CLASS_FILE_VERSION.matcher(String.valueOf(error.getMessage()));
        String compiledFor = version.find()
                ? "Java " + (Integer.parseInt(version.group(1)) - VERSION_BEFORE_JAVA_1)
                : "a newer Java";
        int runs = Runtime.version().feature();
        return "class " + name + " is compiled for " + compiledFor + ", this worker runs " + runs
                + ": compile with --release " + runs + " or run the worker on a newer JDK";
    }
}
