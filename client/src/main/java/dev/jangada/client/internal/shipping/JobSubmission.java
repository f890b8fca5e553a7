package dev.jangada.client.internal.shipping;

import dev.jangada.api.Arguments;
import dev.jangada.api.error.JobDefinitionException;
import dev.jangada.client.InvalidJobException;
import dev.jangada.client.InvalidJobException.Fault;
import dev.jangada.client.Job;
import dev.jangada.client.internal.classpath.ClassDirectoryJar;
import dev.jangada.client.internal.classpath.ClassLocations;
import dev.jangada.common.Checksums;
import dev.jangada.common.DataSetNames;
import dev.jangada.common.ExternalTable;
import dev.jangada.common.ShellWords;
import dev.jangada.common.type.ElementTypes;
import dev.jangada.common.type.ExternalRows;
import dev.jangada.data.Warehouse;
import dev.jangada.pipe.ShippedFiles;
import dev.jangada.planner.JobGraph;
import dev.jangada.planner.PhysicalStep;
import dev.jangada.planner.graph.OutputOptions;
import dev.jangada.planner.graph.ResultFormat;
import dev.jangada.protocol.JobRequests;
import dev.jangada.protocol.v1.Argument;
import dev.jangada.protocol.v1.JobProgram;
import dev.jangada.protocol.v1.JobRequest;
import dev.jangada.storage.AbsolutePaths;
import dev.jangada.usercode.check.CodeChecks;
import dev.jangada.usercode.loader.ClassLoaderHandoff;
import dev.jangada.usercode.loader.LinkageAdvice;
import dev.jangada.usercode.loader.LocalClassRegistry;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * A job that is ready to submit. It has been validated by planning it locally, its paths are absolute, and its classes
 * are packed.
 *
 * @param request the request to submit
 * @param artifacts jars, shipped files and uploaded inputs, by digest
 * @param resultTypes the types of the output, if the job returns it to the client
 */
public record JobSubmission(JobRequest request, Map<String, byte[]> artifacts, Optional<ElementTypes> resultTypes) {
    /** Jars are held in memory on the client and on every master. */
    private static final long MAX_JAR = 256L << 20;
    /** Leaves a margin below the masters' message limit of 4 MiB. */
    private static final int MAX_REQUEST = 3 << 20;

    /**
     * Validates and packs a job.
     *
     * @param embedded whether the job runs in this JVM, which already has its classes
     * @param warehouse called only if the job uses a named data set and sets no warehouse itself
     * @throws InvalidJobException if the job cannot run as described
     */
    public static JobSubmission of(Job job, boolean embedded, Supplier<Warehouse> warehouse) {
        return of(JobSettings.of(job), embedded, warehouse, OptionalLong.empty());
    }

    /** Validates and packs a job. With a {@code resultLimit}, the job returns its records to the client. */
    static JobSubmission of(
            JobSettings job, boolean embedded, Supplier<Warehouse> warehouse, OptionalLong resultLimit) {
        checkFiles(job);
        Map<String, byte[]> artifacts = artifacts(job, embedded);
        PhysicalStep plan = plan(job, artifacts, embedded, resultLimit, definition -> {});
        try {
            Map<String, byte[]> uploads = new LinkedHashMap<>(artifacts);
            JobRequest.Builder builder = request(job, artifacts, embedded);
            addSecrets(builder, plan.graph());
            if (plan.graph().traits().expensiveFunctions()) {
                builder.getOptionsBuilder().setSpeculation(false); // A second attempt would repeat the calls.
            }
            if (!builder.getOptions().hasCheckpointMillis()
                    && !plan.graph().stagedOperators().isEmpty()) {
                // Each exchange of a staged operator is a step, so a lost worker would otherwise undo the tasks of all
                // workers.
                builder.getOptionsBuilder().setCheckpointMillis(1);
            }
            addShippedFiles(job, builder, uploads);
            JobRequest request =
                    withPlaces(builder, job, plan, warehouse, places -> places.addOutput(builder, resultLimit));
            return new JobSubmission(
                    request,
                    uploads,
                    plan.graph().output().format() instanceof ResultFormat result
                            ? Optional.of(result.types())
                            : Optional.empty());
        } catch (RuntimeException e) {
            ClassLoaderHandoff.discard(artifacts.keySet());
            throw e;
        }
    }

    /**
     * Packs a job whose tasks a plugin runs. Such a job cannot be planned here.
     *
     * @param job provides only the job's libraries and shipped files
     * @throws InvalidJobException if a file is unreadable or too large
     */
    public static JobSubmission ofRuntimeJob(JobRequest.Builder request, Job job) {
        JobSettings files = JobSettings.of(job);
        checkFiles(files);
        Map<String, byte[]> artifacts = artifacts(files, false);
        addShippedFiles(files, request.addAllArtifacts(artifacts.keySet()), artifacts);
        return new JobSubmission(request.build(), artifacts, Optional.empty());
    }

    /**
     * Validates a job like {@link #of}, but without requiring an output. The job's class loader stays open until
     * {@link PlannedClasses#clear}.
     *
     * @throws InvalidJobException if the job is invalid
     */
    public static Preview preview(Job given, Supplier<Warehouse> warehouse) {
        JobSettings job = JobSettings.of(given);
        checkFiles(job);
        Map<String, byte[]> artifacts = artifacts(job, true);
        List<Class<?>> loaded = new ArrayList<>();
        PhysicalStep plan = plan(job, artifacts, true, OptionalLong.empty(), loaded::add);
        JobRequest.Builder request = request(job, artifacts, true);
        if (!job.workerOptions().getCache().isEmpty()) { // The files are part of the identity of cached results.
            addShippedFiles(job, request, new LinkedHashMap<>());
        }
        return new Preview(plan.graph(), loaded.get(0), withPlaces(request, job, plan, warehouse, places -> {}));
    }

    /** Packs the code with which a job resumes. The job may lack inputs and an output, and a worker validates it. */
    public static JobSubmission ofResume(Job given, boolean embedded, Supplier<Warehouse> warehouse) {
        JobSettings job = JobSettings.of(given);
        JobRequest.Builder request = request(job, Map.of(), embedded);
        if (!job.inputs().isEmpty()) {
            Preview preview = preview(job, warehouse);
            addSecrets(request.addAllInputs(preview.request().getInputsList()), preview.graph());
        } else {
            checkFiles(job);
            addSecrets(
                    request,
                    plan(job, artifacts(job, true), true, OptionalLong.empty(), loaded -> {})
                            .graph());
        }
        ClassLoaderHandoff.clear();
        job.outputPath()
                .map(path -> path.startsWith(DataSetNames.PREFIX)
                        ? warehouse.get().location() + "/" + path.substring(DataSetNames.PREFIX.length())
                        : AbsolutePaths.of(path))
                .ifPresent(location -> request.setOutput(JobRequests.files(location, false)));
        return ofRuntimeJob(request, job);
    }

    /** The graph of a job, the class that defines it, and the request that would be submitted. */
    public record Preview(JobGraph graph, Class<?> definition, JobRequest request) {}

    /** Returns whether a job was refused only because it writes an output and was given no path for it. */
    public static boolean lacksOutputPath(InvalidJobException refusal) {
        return refusal.getCause() instanceof JobPaths.MissingOutputException;
    }

    private static void checkFiles(JobSettings job) {
        job.jar().ifPresent(JobSubmission::checkJar);
        job.libraries().forEach(JobSubmission::checkJar);
    }

    static void checkJar(Path jar) {
        if (jar.toString().endsWith(".java")) {
            throw new InvalidJobException(
                    Fault.REQUEST,
                    jar + " is a source file, not a jar: compile it and pack its classes into a jar",
                    null);
        }
        if (Files.isDirectory(jar)) {
            throw new InvalidJobException(
                    Fault.REQUEST,
                    jar + " is a directory, not a jar: pack it with jar --create --file job.jar -C "
                            + ShellWords.quote(jar) + " .",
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
                                + " MiB: pass large data files as inputs instead",
                        null);
            }
        } catch (IOException e) {
            throw unreadable(jar, e);
        }
    }

    private static PhysicalStep plan(
            JobSettings job,
            Map<String, byte[]> artifacts,
            boolean embedded,
            OptionalLong resultLimit,
            Consumer<Class<?>> onLoad) {
        OutputOptions output = new OutputOptions(
                job.compression(),
                resultLimit,
                job.outputPath().filter(ExternalTable::isExternal).map(any -> ExternalRows.UNSEEN));
        Function<Class<?>, PhysicalStep> planner = definition -> {
            onLoad.accept(definition);
            if (job.builtInName().isEmpty()) {
                CodeChecks.check(definition);
            }
            return JobGraph.of(definition, Arguments.of(job.arguments()), output)
                    .firstStep();
        };
        try {
            if (job.jar().isPresent()) {
                Path jar = job.jar().get();
                return embedded
                        ? JarJobPlanner.planHere(jar, job, planner, artifacts)
                        : JarJobPlanner.plan(jar, job, planner, artifacts);
            }
            return planner.apply(job.type().orElseGet(() -> BuiltInJobs.load(job.definition())));
        } catch (JobDefinitionException e) {
            // Built-in definitions are correct, so the fault is in the arguments.
            Fault fault = job.builtInName().isPresent() ? Fault.REQUEST : Fault.DEFINITION;
            String advice =
                    LinkageAdvice.forFailure(e).map(remedy -> "; " + remedy).orElse("");
            throw new InvalidJobException(fault, job.name() + ": " + e.getMessage() + advice, e);
        }
    }

    private static Map<String, byte[]> artifacts(JobSettings job, boolean embedded) {
        Map<String, byte[]> artifacts = new LinkedHashMap<>();
        if (embedded && job.jar().isEmpty()) {
            return artifacts; // The embedded worker uses this JVM's class path.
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

    static void put(Map<String, byte[]> artifacts, Path location) {
        try {
            byte[] bytes = Files.isDirectory(location) ? ClassDirectoryJar.of(location) : Files.readAllBytes(location);
            artifacts.put(digest(bytes), bytes);
        } catch (IOException e) {
            throw unreadable(location, e);
        }
    }

    private static void addSecrets(JobRequest.Builder request, JobGraph graph) {
        JobRequests.changeWorkerOptions(
                request,
                options -> options.addAllSecrets(graph.traits().secrets().names()));
    }

    private static void addShippedFiles(JobSettings job, JobRequest.Builder request, Map<String, byte[]> uploads) {
        if (job.files().isEmpty()) {
            return;
        }
        try {
            byte[] archive = ShippedFiles.pack(job.files());
            String digest = digest(archive);
            uploads.put(digest, archive);
            JobRequests.changeWorkerOptions(request.addArtifacts(digest), options -> options.setShipsFiles(true));
        } catch (IOException e) {
            throw new InvalidJobException(Fault.REQUEST, String.valueOf(e.getMessage()), e);
        }
    }

    private static InvalidJobException unreadable(Path location, IOException cause) {
        return new InvalidJobException(
                Fault.REQUEST, "cannot read the classes in " + location + ": " + cause.getMessage(), cause);
    }

    static String digest(byte[] bytes) {
        return HexFormat.of().formatHex(Checksums.sha256().digest(bytes));
    }

    private static JobRequest.Builder request(JobSettings job, Map<String, byte[]> artifacts, boolean embedded) {
        JobRequest.Builder request = JobRequest.newBuilder()
                .setName(job.name())
                .setSubmitter(System.getProperty("user.name", ""))
                .putAllLabels(job.labels())
                .setPriority(JobRequests.encode(job.priority()))
                .setProgram(program(job, embedded))
                .setWorkerOptions(job.workerOptions().toByteString())
                .addAllArtifacts(artifacts.keySet())
                .setOptions(job.options(embedded));
        job.arguments()
                .forEach((key, value) ->
                        request.addArguments(Argument.newBuilder().setKey(key).setValue(value)));
        return request;
    }

    private static JobProgram program(JobSettings job, boolean embedded) {
        if (job.builtInName().isPresent()) {
            return JobRequests.builtIn(job.definition());
        }
        return JobRequests.ofClass(
                embedded ? job.type().map(LocalClassRegistry::nameOf).orElse(job.definition()) : job.definition());
    }

    private static JobRequest withPlaces(
            JobRequest.Builder request,
            JobSettings job,
            PhysicalStep plan,
            Supplier<Warehouse> warehouse,
            Consumer<JobPaths> addOutput) {
        try {
            JobPaths places = new JobPaths(job, plan.graph(), warehouse);
            places.addInputs(request);
            addOutput.accept(places);
        } catch (JobDefinitionException | JobPaths.MissingOutputException e) {
            throw new InvalidJobException(Fault.REQUEST, String.valueOf(e.getMessage()), e);
        }
        JobRequest whole = request.build();
        if (whole.getSerializedSize() > MAX_REQUEST) {
            throw new InvalidJobException(
                    Fault.REQUEST,
                    job.name() + " has " + job.inputs().size()
                            + " inputs, and their names exceed the request size limit: give a"
                            + " directory, or quote the glob pattern so that the cluster expands it",
                    null);
        }
        return whole;
    }
}
