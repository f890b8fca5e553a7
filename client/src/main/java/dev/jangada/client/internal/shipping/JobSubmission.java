package dev.jangada.client.internal.shipping;

import dev.jangada.api.Arguments;
import dev.jangada.api.error.JobDefinitionException;
import dev.jangada.client.InvalidJobException;
import dev.jangada.client.InvalidJobException.Fault;
import dev.jangada.client.Job;
import dev.jangada.client.internal.classpath.ClassDirectoryJar;
import dev.jangada.client.internal.classpath.ClassLocations;
import dev.jangada.data.Warehouse;
import dev.jangada.planner.JobGraph;
import dev.jangada.planner.PhysicalStep;
import dev.jangada.planner.loader.ClassLoaderHandoff;
import dev.jangada.planner.loader.LinkageAdvice;
import dev.jangada.planner.loader.LocalClassRegistry;
import dev.jangada.protocol.v1.Argument;
import dev.jangada.protocol.v1.JobOptions;
import dev.jangada.protocol.v1.JobRequest;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.time.Duration;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/**
 * A job ready to be sent: checked by planning it here, with absolute paths and the classes that the cluster needs.
 *
 * @param request what to submit
 * @param artifacts jars and uploaded inputs by their digest
 * @param places for each input of the request, its path as the user wrote it
 */
public record JobSubmission(JobRequest request, Map<String, byte[]> artifacts, List<String> places) {
    /** Classes are held in memory here and on every master: a jar beyond this is a mistake. */
    private static final long MAX_JAR = 256L << 20;
    /** Masters take messages of 4 MiB. */
    private static final int MAX_REQUEST = 3 << 20;

    /**
     * Checks and packs a job.
     *
     * @param embedded whether it is to run in this JVM, where the class path is at hand
     * @param home asked only if the job uses a named data set and has no home of its own
     * @throws InvalidJobException when it cannot be run as described
     */
    public static JobSubmission of(Job job, boolean embedded, Supplier<Warehouse> home) {
        checkFiles(job);
        Map<String, byte[]> artifacts = artifacts(job, embedded);
        PhysicalStep plan = plan(job, artifacts, embedded);
        try {
            JobRequest request = withPlaces(request(job, artifacts, embedded), job, plan, home, true);
            List<String> places = request.getInputsList().stream()
                    .map(input -> plan.graph()
                            .inputNames()
                            .parse(input.getDisplayName())
                            .path())
                    .toList();
            return new JobSubmission(request, artifacts, places);
        } catch (RuntimeException e) {
            ClassLoaderHandoff.discard(artifacts.keySet());
            throw e;
        }
    }

    /**
     * Checks a job as {@link #of} does, for those who only look at it: it needs no place for its output. Its classes stay open
     * until {@link ClassLoaderHandoff#clear}.
     *
     * @throws InvalidJobException when it is not well defined
     */
    public static Preview preview(Job job, Supplier<Warehouse> home) {
        checkFiles(job);
        Map<String, byte[]> artifacts = artifacts(job, true);
        PhysicalStep plan = plan(job, artifacts, true);

        return new Preview(plan.graph(), withPlaces(request(job, artifacts, true), job, plan, home, false));
    }

    /** Shows what a definition describes, and what would be submitted. */
    public record Preview(JobGraph graph, JobRequest request) {}

    private static void checkFiles(Job job) {
        job.jar().ifPresent(JobSubmission::checkJar);
        job.libraries().forEach(JobSubmission::checkJar);
    }

    private static void checkJar(Path jar) {
        if (Files.isDirectory(jar)) {
            throw new InvalidJobException(
                    Fault.REQUEST,
                    jar + " is a directory, not a jar: pack it with jar --create --file job.jar -C " + jar + " .",
                    null);
        }
        if (!Files.isRegularFile(jar) || !Files.isReadable(jar)) {
            String what = Files.exists(jar) ? " is not a readable file" : " does not exist";
            throw new InvalidJobException(Fault.REQUEST, "the jar " + jar + what, null);
        }
        try {
            if (Files.size(jar) > MAX_JAR) {
                throw new InvalidJobException(
                        Fault.REQUEST,
                        "the jar " + jar + " is larger than " + (MAX_JAR >> 20)
                                + " MiB: leave out what belongs into the input",
                        null);
            }
        } catch (IOException e) {
            throw unreadable(jar, e);
        }
    }

    private static PhysicalStep plan(Job job, Map<String, byte[]> artifacts, boolean embedded) {
        Arguments arguments = Arguments.of(job.arguments());
        try {
            if (job.jar().isPresent()) {
                Path jar = job.jar().get();
                return embedded
                        ? JarJobPlanner.planHere(jar, job, arguments, artifacts)
                        : JarJobPlanner.plan(jar, job, arguments, artifacts);
            }
            return PhysicalStep.of(definingClass(job), arguments);
        } catch (JobDefinitionException e) {
            // A built-in job is well defined: what is wrong with it is how it was called.
            Fault fault = job.builtInName().isPresent() ? Fault.REQUEST : Fault.DEFINITION;
            String advice =
                    LinkageAdvice.forFailure(e).map(remedy -> "; " + remedy).orElse("");
            throw new InvalidJobException(fault, job.name() + ": " + e.getMessage() + advice, e);
        }
    }

    private static Class<?> definingClass(Job job) {
        return job.type().orElseGet(() -> BuiltInJobs.load(job.builtInName().orElse(job.definition())));
    }

    private static Map<String, byte[]> artifacts(Job job, boolean embedded) {
        Map<String, byte[]> artifacts = new LinkedHashMap<>();
        if (embedded && job.jar().isEmpty()) {
            return artifacts; // its classes are those of this JVM, and so are their libraries
        }
        job.jar().ifPresent(jar -> put(artifacts, jar));
        if (job.type().isPresent()) {
            for (Path location : ClassLocations.toShip(job.type().get())) {
                put(artifacts, location);
            }
        }
        job.libraries().forEach(library -> put(artifacts, library));
        return artifacts;
    }

    private static void put(Map<String, byte[]> artifacts, Path location) {
        try {
            byte[] bytes = Files.isDirectory(location) ? ClassDirectoryJar.of(location) : Files.readAllBytes(location);
            artifacts.put(digest(bytes), bytes);
        } catch (IOException e) {
            throw unreadable(location, e);
        }
    }

    private static InvalidJobException unreadable(Path location, IOException cause) {
        return new InvalidJobException(
                Fault.REQUEST, "cannot read the classes in " + location + ": " + cause.getMessage(), cause);
    }

    static String digest(byte[] bytes) {
        try {
            return HexFormat.of().formatHex(MessageDigest.getInstance("SHA-256").digest(bytes));
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("every Java has SHA-256", e);
        }
    }

    private static JobRequest.Builder request(Job job, Map<String, byte[]> artifacts, boolean embedded) {
        JobRequest.Builder request = JobRequest.newBuilder()
                .setName(job.name())
                .setSubmitter(System.getProperty("user.name", ""))
                .putAllLabels(job.labels())
                .setDefinition(
                        embedded
                                ? job.type().map(LocalClassRegistry::nameOf).orElse(job.definition())
                                : job.definition())
                .addAllArtifacts(artifacts.keySet())
                .setOptions(options(job, embedded).setFailureBudget(attempts(job, embedded)));
        job.arguments()
                .forEach((key, value) ->
                        request.addArguments(Argument.newBuilder().setKey(key).setValue(value)));
        return request;
    }

    private static JobRequest withPlaces(
            JobRequest.Builder request, Job job, PhysicalStep plan, Supplier<Warehouse> home, boolean withOutput) {
        try {
            JobPaths places = new JobPaths(job, plan.graph(), home);
            places.addInputs(request);
            if (withOutput) {
                places.addOutput(request);
            }
        } catch (JobDefinitionException e) {
            throw new InvalidJobException(Fault.REQUEST, String.valueOf(e.getMessage()), e);
        }
        JobRequest whole = request.build();
        if (whole.getSerializedSize() > MAX_REQUEST) {
            throw new InvalidJobException(
                    Fault.REQUEST,
                    job.name() + " has " + job.inputs().size()
                            + " inputs, and their names are too long together: name the"
                            + " directory, or put the pattern in quotes, so that the cluster looks for the files",
                    null);
        }
        return whole;
    }

    /**
     * How often a task is tried; 0 for the masters' default. Classes of this program's own class path can't be loaded anew, so
     * what a failed attempt has left in their static fields could take records from the next one: that is for the user to ask for.
     */
    private static int attempts(Job job, boolean embedded) {
        boolean isOfThisProgram =
                embedded && job.type().isPresent() && job.jar().isEmpty();
        return job.attempts() == 0 && isOfThisProgram && job.skippableRecords() == 0 ? 1 : job.attempts();
    }

    private static JobOptions.Builder options(Job job, boolean embedded) {
        JobOptions.Builder options = JobOptions.newBuilder()
                .setReducers(job.reducers())
                .setOverwrite(job.overwrites())
                .setBackups(job.speculates())
                .setDeadlineMillis(millis(job.deadline()))
                .setSkippableRecords(job.skippableRecords());
        job.attemptTimeout().ifPresent(patience -> options.setAttemptTimeoutMillis(millis(patience)));
        // An embedded cluster ends with its only worker, so nobody would be left to read a checkpoint.
        job.checkpointEvery()
                .or(() -> embedded ? Optional.of(Duration.ZERO) : Optional.empty())
                .ifPresent(interval -> options.setCheckpointMillis(millis(interval)));
        return options;
    }

    /** A time that no long holds is the longest one, which the masters refuse by name. */
    private static long millis(Duration time) {
        return TimeUnit.MILLISECONDS.convert(time);
    }
}
