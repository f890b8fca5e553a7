package dev.jangada.worker.task;

import dev.jangada.api.error.JobDefinitionException;
import dev.jangada.api.internal.text.PrintableText;
import dev.jangada.api.internal.text.SecretMask;
import dev.jangada.engine.source.BroadcastReader;
import dev.jangada.engine.task.CorruptSegmentException;
import dev.jangada.engine.task.InputException;
import dev.jangada.engine.task.SegmentUnavailableException;
import dev.jangada.engine.task.TaskCancelledException;
import dev.jangada.engine.task.TaskEnvironment;
import dev.jangada.engine.task.TaskException;
import dev.jangada.engine.task.UserCodeException;
import dev.jangada.pipe.CommandException;
import dev.jangada.pipe.CommandScope;
import dev.jangada.pipe.StartedProcesses;
import dev.jangada.planner.GraphSource;
import dev.jangada.planner.JobGraph;
import dev.jangada.planner.PhysicalStep;
import dev.jangada.planner.graph.AttemptReads;
import dev.jangada.planner.physical.PlanCursor;
import dev.jangada.planner.transform.Throwables;
import dev.jangada.protocol.v1.Assignment;
import dev.jangada.protocol.v1.AttemptOutcome;
import dev.jangada.protocol.v1.AttemptRef;
import dev.jangada.protocol.v1.FailureKind;
import dev.jangada.protocol.v1.Nothing;
import dev.jangada.protocol.v1.Outcome;
import dev.jangada.protocol.v1.Part;
import dev.jangada.protocol.v1.Plan;
import dev.jangada.protocol.v1.PoisonRecord;
import dev.jangada.protocol.v1.TaskStage;
import dev.jangada.protocol.v1.WinningPart;
import dev.jangada.storage.MountNamespace;
import dev.jangada.storage.PartSummary;
import dev.jangada.storage.StorageException;
import dev.jangada.storage.StorageRetries;
import dev.jangada.usercode.loader.LibraryReads;
import dev.jangada.worker.attempt.AttemptControl;
import dev.jangada.worker.attempt.AttemptListener;
import dev.jangada.worker.attempt.Outcomes;
import dev.jangada.worker.job.AttemptCommands;
import dev.jangada.worker.job.JobInputs;
import dev.jangada.worker.job.JobListing;
import dev.jangada.worker.job.JobLoader;
import dev.jangada.worker.job.JobRuntime;
import dev.jangada.worker.job.PackedEnvironments;
import dev.jangada.worker.job.StagingAttemptNumbers;
import dev.jangada.worker.job.StepSecrets;
import dev.jangada.worker.job.UnsharedPathException;
import dev.jangada.worker.local.UntrustedFiles;
import dev.jangada.worker.shuffle.OutputMissingException;
import dev.jangada.worker.task.input.AttemptSegments;
import dev.jangada.worker.task.plan.PlanAttempt;
import dev.jangada.worker.task.plan.SingleTaskJob;
import dev.jangada.worker.task.report.AttemptLog;
import dev.jangada.worker.task.report.OutputCapture;
import dev.jangada.worker.task.report.ProgressThrottle;
import dev.jangada.worker.task.report.RetryCounts;
import dev.jangada.worker.task.report.UsageMeter;
import dev.jangada.worker.task.resume.CheckAttempt;
import dev.jangada.worker.task.resume.OpenedFiles;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Runs one attempt in the calling thread, from assignment to outcome. */
public final class AttemptRunner {

    /**
     * The characters kept from the start and end of a stack trace, out of {@link Outcomes#LOG_TAIL_LENGTH} for the
     * whole log tail.
     */
    private static final int TRACE_HEAD = 3_000;

    private static final int TRACE_TAIL = 2_000;

    /** How Java, Python, Node, Hadoop, shells and S3 clients report a path that the sandbox withholds. */
    private static final Pattern DENIAL =
            Pattern.compile("(?i)read-only file|permission denied|access ?denied|forbidden"
                    + "|no ?such ?file|file ?not ?found|directory nonexistent|mkdirs failed|credentials");

    private static final String SCOPE =
            " (in the sandbox, a job can read only its inputs, and write only its output and"
                    + " temporary files: ship a small file with --file and open it by its name,"
                    + " declare the path as an input (in Hadoop, with jangada.job.side-inputs),"
                    + " or ask the operator to start the workers with"
                    + " --allow-read PATH or --allow-write PATH)";

    private final JobRuntime job;
    private final Assignment assignment;
    private final AttemptRef attempt;
    private final AttemptControl control;
    private final AttemptListener listener;
    private final StepSecrets secrets;
    private final AttemptLog log;
    private final AttemptSegments sources;
    private final AttemptCommands commands;
    private final UsageMeter usage = new UsageMeter();

    /** Creates a runner for an assignment, in the thread that will run it. */
    public AttemptRunner(JobRuntime job, Assignment assignment, AttemptControl control, AttemptListener listener) {
        this.job = job;
        this.assignment = assignment;
        this.attempt = assignment.getAttempt();
        this.control = control;
        this.listener = listener;
        this.secrets = job.secrets();
        this.log = new AttemptLog(job.context().logs().attempt(attempt), secrets.mask());
        this.sources = new AttemptSegments(job, attempt, control, listener);
        this.commands = new AttemptCommands(job, assignment, control);
    }

    /**
     * Runs the attempt.
     *
     * @return the outcome, which the caller must pass to {@link AttemptListener#finished}
     * @throws OutOfMemoryError if the heap is exhausted; the owner of the JVM decides how to handle that
     */
    public Outcome run() {
        return run(null);
    }

    /** Work that precedes an attempt, and runs no user code. */
    @FunctionalInterface
    public interface Preparation {
        /** Does the work. A failure is the failure of the attempt. */
        void run(JobRuntime job) throws IOException;
    }

    /** Like {@link #run()}, but runs only the preparation if there is one. */
    public Outcome run(@Nullable Preparation preparation) {
        long begin = System.nanoTime();
        Thread thread = Thread.currentThread();
        ClassLoader before = thread.getContextClassLoader();
        control.enter();
        secrets.mask().enter();
        OutputCapture.begin(log);
        RetryCounts retries = new RetryCounts(log, control);
        StorageRetries.begin(retries);
        StartedProcesses.Watch processes =
                job.isBuiltIn() ? null : job.classes().processes().watchThisThread();
        Outcome outcome;
        try {
            listener.started(attempt);
            control.check();
            outcome = preparation == null && assignment.getDescribeOnly()
                    ? Outcomes.failed(attempt, FailureKind.PERMANENT, TaskInput.describe(job, assignment), "")
                    : Outcomes.committed(attempt, retries.addTo(work(preparation)));
            // Hadoop's file system creates missing directories, so it would write a part below an empty mount point.
            outcome = withoutStaging().orElse(outcome);
        } catch (TaskException | IOException | InterruptedException | RuntimeException | Error e) {
            outcome = ended(e);
            if (sources.isFetching()) {
                job.classes().withdraw(attempt);
                outcome = outcome.toBuilder().setWasFetching(true).build();
            }
        } finally {
            StorageRetries.end();
            OutputCapture.end();
            SecretMask.leave();
            control.leave();
            if (processes != null) {
                processes.close();
            }
            thread.setContextClassLoader(before);
            closeLog();
        }
        long millis = TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - begin);
        return outcome.toBuilder().setRunMillis(millis).setUsage(usage.read()).build();
    }

    private AttemptOutcome work(@Nullable Preparation preparation)
            throws TaskException, IOException, InterruptedException {
        if (attempt.getStage() == TaskStage.CHECK
                || (attempt.getStage() == TaskStage.PLAN && !job.description().hasStep())) {
            secrets.checkPaths(job.request()); // These two list the inputs.
            if (preparation == null) {
                job.output().prepareExternal();
            }
        }
        if (preparation != null) {
            preparation.run(job);
            return done();
        } else if (job.output().isRemoval() && attempt.getStage() != TaskStage.ABORT) {
            return remove();
        } else if (JobLoader.isRuntimeJob(job.request())) {
            return runInPlugin();
        }
        return switch (attempt.getStage()) {
            case PLAN, MAP, REDUCE -> {
                job.paths().checkOutput(job);
                yield runStep(job.classes().graphs(definition(), job.request(), job.output(), secrets));
            }
            case PUBLISH -> publish(part -> true);
            case CHECK ->
                new CheckAttempt(job, assignment, control)
                        .run(secrets.bind(job.classes().graph(definition(), job.request(), job.output())));
            case ABORT -> abort();
            case TASK_STAGE_UNSPECIFIED, UNRECOGNIZED ->
                throw new IllegalArgumentException("no known stage: " + attempt);
        };
    }

    private AttemptOutcome runInPlugin() throws TaskException, IOException, InterruptedException {
        if (attempt.getStage() != TaskStage.PUBLISH && attempt.getStage() != TaskStage.ABORT) {
            job.paths().checkOutput(job);
        }
        try (RuntimeTask task = new RuntimeTask(job, assignment, control, listener)) {
            return switch (attempt.getStage()) {
                case PLAN -> task.plan();
                case MAP -> task.map(usage);
                case REDUCE -> task.reduce(sources, usage);
                case PUBLISH -> {
                    if (!job.request()
                            .hasOutput()) { // Otherwise this may be the worker's JVM, which runs no user code.
                        job.runtime().commit(task);
                    }
                    yield publish(RuntimeTask::hasFiles);
                }
                case ABORT -> {
                    if (job.request().hasOutput()) {
                        yield abort();
                    }
                    job.runtime().abort(task);
                    yield done();
                }
                case CHECK, TASK_STAGE_UNSPECIFIED, UNRECOGNIZED ->
                    throw new JobDefinitionException(
                            "this kind of job cannot resume after a failure or with changes: submit it again");
            };
        }
    }

    private AttemptOutcome runStep(GraphSource graphs) throws TaskException, IOException, InterruptedException {
        JobGraph graph = graphs.get();
        AttemptOutcome outcome = runStep(graph, graphs);
        graphs.giveBack(graph);
        return outcome;
    }

    private AttemptOutcome runStep(JobGraph graph, GraphSource graphs)
            throws TaskException, IOException, InterruptedException {
        control.check();
        boolean needsFiles = !graph.isMapOnly() && (!graph.isOneStep() || attempt.getStage() != TaskStage.PLAN);
        Path work = needsFiles ? job.makeWork(attempt) : job.directory().makeIdleWork();
        try (RecordSkipping skips = RecordSkipping.of(job, assignment);
                CommandScope unused = commands.enter();
                AttemptReads reads = new AttemptReads()) {
            PackedEnvironments.prepare(job, commands);
            JobListing listing = new JobListing(job, graph);
            TaskEnvironment environment = new TaskEnvironment(
                    work,
                    job.context().attemptMemoryBytes(),
                    listing.storage(),
                    job.output().area(),
                    new ProgressThrottle(attempt, listener),
                    control,
                    skips.mode(),
                    sources,
                    job.context().cache());
            AttemptOutcome outcome = runStep(graph, graphs, listing, environment);
            if (graph.writes()) { // A job without an output is never held.
                LibraryReads.current().flatMap(LibraryReads::ofFiles).ifPresent(reads::addDoubt);
                new OpenedFiles(job).record(reads, attempt.getStage());
            }
            return secrets.maskCounters(outcome, graph);
        } finally {
            if (needsFiles) {
                UntrustedFiles.deleteTree(work);
            }
        }
    }

    private AttemptOutcome runStep(JobGraph graph, GraphSource graphs, JobListing listing, TaskEnvironment environment)
            throws TaskException, IOException {
        // A script names its entries after its code and their content, so they stay valid when its job starts again.
        BroadcastReader shared =
                new BroadcastReader(environment, graph.traits().statedCode().isPresent() ? "" : job.writeOnceSuffix());
        try {
            if (attempt.getStage() == TaskStage.PLAN) {
                OutputUpload.prune(job);
                return new PlanAttempt(job, listing, assignment, listener).run(graph, environment, shared);
            }
            PlanCursor position = job.stepPlan().position();
            if (job.stepPlan().isWhole()) {
                job.paths().checkInputs(job, listing, attempt.getStage());
                JobInputs inputs = JobInputs.of(job.request(), graph.inputNames(), position, environment.storage());
                int number = job.privateNumber(attempt.getNumber());
                AttemptOutcome outcome = SingleTaskJob.run(
                        graphs,
                        inputs,
                        listing,
                        environment,
                        number,
                        job.outputs().version(),
                        job.planned().getTentative());
                if (outcome.hasIntermediate()) {
                    PlanAttempt.agreed(job, position, graph, environment);
                }
                return outcome;
            }

            graph.bind(position, shared);
            PhysicalStep plan = graph.step(position, job.job());
            if (plan.readsInputs()) {
                job.paths().checkInputs(job, listing, attempt.getStage());
            }
            return attempt.getStage() == TaskStage.MAP
                    ? new MapAttempt(job, assignment, commands, log).run(plan, environment, usage)
                    : new ReduceAttempt(job, assignment, sources).run(plan, environment, usage);
        } catch (TaskException | RuntimeException e) {
            if (shared.failure().isPresent()) {
                throw shared.failure().get(); // The original failure, which user code has wrapped.
            }
            throw e;
        }
    }

    /** Loads the job's class. Sets the context class loader, through which user code finds its classes and services. */
    private Class<?> definition() throws IOException {
        Class<?> definition = job.classes().definition(job.description(), attempt);
        Thread.currentThread().setContextClassLoader(definition.getClassLoader());
        return definition;
    }

    private AttemptOutcome publish(Predicate<Part> hasFiles) throws IOException {
        List<PartSummary> parts = new ArrayList<>();
        for (WinningPart winner : assignment.getWinnersList()) {
            Part part = winner.getPart();
            if (!hasFiles.test(part)) {
                continue;
            }
            parts.add(new PartSummary(
                    part.getName(),
                    StagingAttemptNumbers.of(winner),
                    part.getRecords(),
                    part.getBytes(),
                    part.getCrc32C()));
        }
        try {
            return done().toBuilder()
                    .putAllCounters(job.output().publish(parts))
                    .build();
        } catch (StorageException e) {
            // Check only after a failure, because the staging directory is also gone if an earlier attempt has
            // published it.
            if (!e.retryable()) {
                job.paths().checkOutput(job);
            }
            throw e;
        }
    }

    private AttemptOutcome remove() throws IOException {
        if (attempt.getStage() == TaskStage.PUBLISH) {
            return done().toBuilder()
                    .putAllCounters(job.output().remove(attempt.getNumber() > 0))
                    .build();
        }
        job.output().prepareRemoval();
        return AttemptOutcome.newBuilder()
                .setPlanned(Plan.newBuilder().setDeterministic(true).setPublishes(true))
                .build();
    }

    private AttemptOutcome abort() throws IOException {
        AttemptOutcome.Builder outcome = done().toBuilder();
        job.output().abort().ifPresent(outcome::setPublished);
        return outcome.build();
    }

    private static AttemptOutcome done() {
        return AttemptOutcome.newBuilder().setDone(Nothing.getDefaultInstance()).build();
    }

    private Outcome ended(Throwable thrown) {
        OutOfMemoryError outOfMemory = FailureClassifier.outOfMemory(thrown);
        if (outOfMemory != null) {
            throw outOfMemory;
        }
        if (control.isStopped()) {
            return Outcomes.released(attempt, "stopped on request");
        }
        if (thrown instanceof TaskCancelledException) {
            return failed(
                    FailureKind.USER_CODE,
                    "user code interrupted its own thread, which closes the files that the attempt reads and"
                            + " writes: make it"
                            + " call Thread.interrupted() before it continues, or throw an exception");
        }
        if (thrown instanceof OutputMissingException) {
            return Outcomes.released(attempt, String.valueOf(thrown.getMessage()));
        }
        // Without its mount, this worker would report the job's checkpoint and stored outputs as lost.
        Optional<Outcome> unshared = thrown instanceof UnsharedPathException ? Optional.empty() : withoutStaging();
        if (unshared.isPresent()) {
            return unshared.get();
        }
        sources.report(thrown);
        if (isFetchFailure(thrown)) {
            return failed(FailureKind.FETCH, String.valueOf(thrown.getMessage()));
        }
        FailureClassifier.FailureCause failureCause = FailureClassifier.classify(thrown, job.context(), maySkip());
        boolean isWrapper = thrown instanceof UserCodeException || thrown instanceof JobDefinitionException;
        Throwable reported = FailureClassifier.requirement(thrown)
                .orElse(isWrapper && thrown.getCause() != null ? thrown.getCause() : thrown);
        if (failureCause.kind() != FailureKind.PERMANENT && !(thrown.getCause() instanceof CommandException)) {
            byte[] trace = trace(reported).getBytes(StandardCharsets.UTF_8);
            log.write(trace, 0, trace.length);
        }
        String message = thrown instanceof InputException ? logDetails(failureCause.message()) : failureCause.message();
        Outcome outcome = !(thrown instanceof StorageException) && mayBeOutOfScope(message)
                ? Outcomes.failed(attempt, failureCause.kind(), withScope(message), log.tail())
                : failed(failureCause.kind(), message);
        outcome = Outcomes.withException(outcome, Throwables.readable(reported), FailureClassifier.recordText(thrown));
        outcome = FailureClassifier.isStorageFull(thrown) ? Outcomes.withFullStorage(outcome) : outcome;
        return thrown instanceof UserCodeException user && user.position().isPresent()
                ? Outcomes.at(
                        outcome,
                        PoisonRecord.newBuilder()
                                .setPosition(user.position().getAsLong())
                                .setWhere(Outcomes.head(PrintableText.ofLine(user.where()), Outcomes.WHERE_LENGTH))
                                .build())
                : outcome;
    }

    /** Returns the first paragraph of a message. The rest goes to the log, which keeps its lines. */
    private String logDetails(String message) {
        String[] parts = message.split("\n\n", 2);
        if (parts.length > 1) {
            byte[] details = (parts[1] + "\n").getBytes(StandardCharsets.UTF_8);
            log.write(details, 0, details.length);
        }
        return parts[0];
    }

    /** Returns a failure if the attempt needs the job's staging directory, and this worker no longer sees it. */
    private Optional<Outcome> withoutStaging() {
        TaskStage stage = attempt.getStage();
        try {
            if (stage == TaskStage.MAP || stage == TaskStage.REDUCE || stage == TaskStage.PLAN) {
                job.paths().checkOutputAgain(job);
            }
            return Optional.empty();
        } catch (IOException e) {
            FailureKind kind = e instanceof UnsharedPathException ? FailureKind.UNSHARED : FailureKind.ENVIRONMENT;
            return Optional.of(failed(kind, String.valueOf(e.getMessage())));
        }
    }

    /** Returns whether the job may skip bad records. A record is skipped only after its second failure. */
    private boolean maySkip() {
        return job.request().getOptions().getSkippableRecords() > 0;
    }

    /** Returns a stack trace. Omits the middle of a long one, to leave space for the attempt's own output. */
    private static String trace(Throwable reported) {
        StringWriter trace = new StringWriter();
        reported.printStackTrace(new PrintWriter(trace));
        String text = SecretMask.current().apply(trace.toString());
        return text.length() <= TRACE_HEAD + TRACE_TAIL
                ? text
                : Outcomes.head(text, TRACE_HEAD) + "\n... (" + (text.length() - TRACE_HEAD - TRACE_TAIL)
                        + " characters are left out)\n" + Outcomes.tail(text, TRACE_TAIL);
    }

    private static boolean isFetchFailure(Throwable thrown) {
        boolean isCorrupt = thrown instanceof CorruptSegmentException corrupt
                && corrupt.mapIndex().isPresent();
        return isCorrupt || thrown instanceof SegmentUnavailableException;
    }

    /** Returns whether the sandbox may have caused an error. To user code, other paths do not exist. */
    private static boolean mayBeOutOfScope(String message) {
        return Boolean.getBoolean(MountNamespace.CONFINED_PROPERTY)
                && DENIAL.matcher(message).find();
    }

    /** Adds the rules of the sandbox to a message. */
    private static String withScope(String message) {
        return Outcomes.head(message, Outcomes.MESSAGE_LENGTH - 2 * SCOPE.length())
                        .replaceFirst("\\.$", "")
                + SCOPE;
    }

    private Outcome failed(FailureKind kind, String message) {
        boolean mayBeHidden = System.getProperty(MountNamespace.PROPERTY) != null
                && message.matches("(?s).*(Read-only file|[Pp]ermission denied|AccessDenied).*");
        String hint = " (the job sandbox also blocks access to the cluster's own files)";
        return Outcomes.failed(attempt, kind, mayBeHidden ? message.replaceFirst("\\.?$", hint) : message, log.tail());
    }

    private void closeLog() {
        try {
            log.close();
        } catch (IOException e) {
            // Only log output is lost.
        }
    }
}
