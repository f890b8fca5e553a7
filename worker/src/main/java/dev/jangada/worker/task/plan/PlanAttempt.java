package dev.jangada.worker.task.plan;

import com.google.protobuf.ByteString;
import dev.jangada.engine.input.Split;
import dev.jangada.engine.source.BroadcastReader;
import dev.jangada.engine.source.SplitRequest;
import dev.jangada.engine.split.SplitPlan;
import dev.jangada.engine.split.SplitPlanner;
import dev.jangada.engine.split.SplitSizing;
import dev.jangada.engine.task.Counter;
import dev.jangada.engine.task.Counters;
import dev.jangada.engine.task.StepResultParts;
import dev.jangada.engine.task.TaskEnvironment;
import dev.jangada.engine.task.TaskException;
import dev.jangada.planner.JobGraph;
import dev.jangada.planner.PhysicalStep;
import dev.jangada.planner.PlanIdentity;
import dev.jangada.planner.graph.SourceKind;
import dev.jangada.planner.physical.NextStep;
import dev.jangada.planner.physical.PlanCursor;
import dev.jangada.protocol.JobRequests;
import dev.jangada.protocol.v1.Assignment;
import dev.jangada.protocol.v1.AttemptOutcome;
import dev.jangada.protocol.v1.AttemptRef;
import dev.jangada.protocol.v1.FollowingStep;
import dev.jangada.protocol.v1.JobRequest;
import dev.jangada.protocol.v1.Plan;
import dev.jangada.protocol.v1.PlanChunk;
import dev.jangada.protocol.v1.ResultPart;
import dev.jangada.protocol.v1.SizingPlan;
import dev.jangada.protocol.v1.SplitAffinity;
import dev.jangada.protocol.v1.StepDescription;
import dev.jangada.protocol.v1.StepLabel;
import dev.jangada.protocol.v1.TaskStage;
import dev.jangada.storage.InputFile;
import dev.jangada.storage.Storage;
import dev.jangada.storage.StorageException;
import dev.jangada.worker.attempt.AttemptListener;
import dev.jangada.worker.job.JobCache;
import dev.jangada.worker.job.JobInputs;
import dev.jangada.worker.job.JobListing;
import dev.jangada.worker.job.JobRuntime;
import dev.jangada.worker.job.PathFingerprints;
import dev.jangada.worker.job.PlannerStates;
import dev.jangada.worker.job.StepPlan;
import dev.jangada.worker.task.input.SplitStore;
import dev.jangada.worker.task.report.ResultMessages;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.IntFunction;

/** Runs a plan task: validates the job, prepares its output, and divides its input into splits. */
public final class PlanAttempt {

    /** The size limit of a chunk of splits. A single larger split gets its own chunk. */
    public static final int CHUNK_BYTES = 256 << 10;

    /** The write-once key of the job's initial state. It cannot collide with user keys, which are stored as digests. */
    private static final String START_NOTE = "start";

    private final JobRuntime job;
    private final JobListing files;
    private final AttemptRef attempt;
    /** The number of slots in the whole cluster. The input is split so that all of them get work. */
    private final int slots;

    private final boolean isAdaptive;
    private final AttemptListener listener;

    /** The fingerprints that the planner of the job's first step recorded; empty for a job without paths. */
    private Optional<PathFingerprints> view;

    /** The counters that tell users which files were skipped, what the cache cannot hold, and what has changed. */
    private final SortedMap<String, Long> notes = new TreeMap<>();

    public PlanAttempt(JobRuntime job, JobListing files, Assignment assignment, AttemptListener listener) {
        this.job = job;
        this.files = files;
        this.attempt = assignment.getAttempt();
        this.slots = Math.max(job.context().slots(), assignment.getClusterSlots());
        this.isAdaptive = JobRequests.workerOptions(job.request()).getReducers() == 0;
        this.listener = listener;
        this.view = PathFingerprints.in(job.description());
    }

    public AttemptOutcome run(JobGraph graph, TaskEnvironment environment, BroadcastReader shared)
            throws TaskException, IOException {
        StepDescription step = job.description().getStep();
        JobInputs.Listing wholeInput = null;
        PlanCursor position = PlanCursor.decode(PlannerStates.plan(step.getFrom()));
        if (position.partitions() == 0) {
            JobCache.of(job.request()).ifPresent(cache -> notes.putAll(cache.check(identity(graph))));
            JobInputs.Listing listing = begin(graph, environment.storage());
            wholeInput = listing.distinct();
            SortedMap<String, Long> skipped = skippedFiles(listing);
            notes.putAll(skipped);
            long bytes = listing.bytes();
            PlanCursor start = listing.start(reduces(graph, job.request(), bytes, slots), graph)
                    .adaptive(isAdaptive ? slots : 0);
            if (step.getRollbacks() == 0 && SingleTaskJob.appliesTo(graph, job.request(), bytes)) {
                view = view.map(seen -> seen.with(seen.history().started(identity(graph)), graph));
                return AttemptOutcome.newBuilder()
                        .putAllCounters(skipped)
                        .setPlanned(planned(graph, 0, 1, StepPlan.whole(start))
                                .setTentative(isAdaptive && SingleTaskJob.canStartAgain(job.request()))
                                .setOutline(StepOutlines.ofSingleTask(graph, start, job.job()))
                                .setInputFiles(wholeInput.count())
                                .setInputBytes(wholeInput.bytes())
                                .setLabel(StepLabel.newBuilder().setCall("all").setLeft(0)))
                        .build();
            }
            position = agreed(job, start, graph, environment);
        }
        JobInputs inputs = JobInputs.of(job.request(), graph.inputNames(), position, environment.storage());
        environment.cancellation().check();
        SplitRequest listed = new SplitRequest(
                inputs.patterns(),
                position.partitions(),
                JobRequests.workerOptions(job.request()).getSplitBytes(),
                slots);
        position = resolve(graph, position, listed, environment, shared);
        graph.bind(position, shared);
        PhysicalStep plan = graph.step(position, job.job());
        if (plan.readsInputs()) {
            checkInputs();
        }
        PlanCursor resolved = position;
        int number = Math.max(1, step.getPosition());
        view = view.map(seen -> seen.with(seen.history().with(identity(graph), resolved, number), graph)
                .withStep(number, plan.branches(), inputs));
        Plan.Builder planned = divide(plan, position, inputs, environment, shared);
        planned.addAllNeeds(ResultMessages.needs(graph.needs(position)));
        if (number == 1) { // A job is refused before any work if no worker can run one of its operators.
            planned.addAllNeeds(ResultMessages.needs(graph.declaredResources()));
        }
        if (!graph.isOneStep()) {
            planned.setLabel(label(graph, plan, position));
            if (wholeInput != null) { // Masters report the numbers of the first step as those of the job.
                planned.setInputFiles(wholeInput.count()).setInputBytes(wholeInput.bytes());
            }
        }
        Counters counters = Counters.of(Counter.LOOPS_UNCONVERGED, graph.unconvergedLoops())
                .plus(new Counters(notes, new TreeMap<>()));
        return outcome(ResultMessages.counted(counters), planned.build(), plan.next());
    }

    private static SortedMap<String, Long> skippedFiles(JobInputs.Listing listing) {
        SortedMap<String, Long> counters = new TreeMap<>();
        InputFile.notes(listing.files()).forEach(note -> counters.put(note.counter(), 1L));
        return counters;
    }

    private PlanIdentity identity(JobGraph graph) {
        return job.classes().identity(graph, job.request());
    }

    private PlanCursor resolve(
            JobGraph graph, PlanCursor from, SplitRequest listed, TaskEnvironment environment, BroadcastReader shared)
            throws TaskException, IOException {
        try {
            return SplitPlanner.resolve(
                    graph, from, job.description().getStep().getCountersMap(), shared, listed, environment);
        } catch (TaskException e) {
            environment.cancellation().check();
            if (files.isInUse()) {
                checkInputs(); // A planner that misses a listed file would blame the worker's storage.
            }
            throw e;
        }
    }

    /** Throws unless a later step can read the files that the first one has listed. */
    private void checkInputs() throws IOException {
        if (job.description().hasStep()) {
            job.paths().checkInputs(job, files, TaskStage.PLAN);
            files.checkUnchanged();
        }
    }

    /** Divides a step into splits and partitions, and sends the splits. */
    private Plan.Builder divide(
            PhysicalStep plan,
            PlanCursor position,
            JobInputs inputs,
            TaskEnvironment environment,
            BroadcastReader shared)
            throws TaskException, IOException {
        int reduces = AdaptivePlan.partitions(plan, position, environment.steps(), shared::storedBytes);
        // The measured size depends on the splits, so they must be the same after a rollback.
        int plannedSlots = position.isAdaptive() ? position.slots() : slots;
        SplitPlan result = SplitPlanner.plan(
                plan,
                new SplitRequest(
                        inputs.patterns(),
                        reduces,
                        JobRequests.workerOptions(job.request()).getSplitBytes(),
                        plannedSlots),
                environment);
        if (result.ranges().partitions() > 1) {
            job.classes().sampled(job.job());
        }
        List<Split> splits = result.splits();
        Optional<JobCache> cache = JobCache.of(job.request()).filter(any -> plan.hasUnits());
        if (cache.isPresent()) {
            JobCache.Step step = new JobCache.Step(identity(plan.graph()), position, splits, environment.storage());
            notes.putAll(cache.get()
                    .explain(step, job.identity().cluster() + job.identity().tag()));
        }
        sendSplits(
                attempt,
                SplitStore.encode(splits, job.output().area()),
                i -> affinity(plan, splits.get(i), environment.steps()),
                listener);
        Optional<SizingPlan> sizing =
                AdaptivePlan.sizing(plan, position, job.request(), result.splits(), environment.steps());
        Plan.Builder planned = planned(
                        plan.graph(), result.splits().size(), reduces, new StepPlan(result.ranges(), position))
                .setOutline(StepOutlines.of(plan, position, job.job(), result.splits()))
                .setInputFiles(result.files())
                .setInputBytes(result.inputBytes());
        sizing.ifPresent(planned::setSizing);
        return planned;
    }

    private Plan.Builder planned(JobGraph graph, int maps, int reduces, StepPlan sent) throws StorageException {
        return Plan.newBuilder()
                .setListing(job.description().hasStep() ? ByteString.EMPTY : files.forFirstPlan())
                .setMaps(maps)
                .setReduces(reduces)
                .setDeterministic(graph.deterministic())
                .setPublishes(graph.writes())
                .setInputVersion(
                        view.map(seen -> seen.paths().getInputVersion()).orElse(0L))
                .setShared(PlannerStates.encode(view, sent.encode()));
    }

    private static StepLabel label(JobGraph graph, PhysicalStep plan, PlanCursor at) {
        StepLabel.Builder label =
                StepLabel.newBuilder().setCall(plan.label().name().toString());
        graph.stepsAfter(at).ifPresent(label::setLeft);
        plan.label()
                .loop()
                .ifPresent(loop -> label.setIteration(at.iteration() + 1).setMaxIterations(loop.maxIterations()));
        return label.build();
    }

    private AttemptOutcome outcome(AttemptOutcome.Builder outcome, Plan plan, Optional<NextStep> next) {
        if (next.isEmpty()) {
            return outcome.setPlanned(plan).build();
        }
        FollowingStep following = FollowingStep.newBuilder()
                .setFrom(PlannerStates.encode(view, next.get().cursor().encode()))
                .addAllKeeps(next.get().retainedSteps())
                .build();
        return outcome.setPlannedStep(dev.jangada.protocol.v1.StepPlan.newBuilder()
                        .setPlan(plan)
                        .setNext(following))
                .build();
    }

    /** Lists the inputs before preparing the output, so that an invalid input leaves no files at the output path. */
    private JobInputs.Listing begin(JobGraph graph, Storage storage) throws IOException {
        JobInputs inputs = JobInputs.of(job.request(), graph.inputNames(), PlanCursor.START, storage);
        if (job.description().hasStep()) {
            return seen(inputs, inputs.list());
        }
        JobInputs files = new JobInputs(inputs.patterns(), job.paths().storage()).outsideDatabases();
        if (files.patterns().size() < inputs.patterns().size()) { // The rows of a database are kept with the output.
            job.output().prepare(graph, files, files.list());
            return seen(inputs, inputs.list());
        }
        JobInputs.Listing listing = inputs.list();
        job.output().prepare(graph, inputs, listing);
        // List the data sets again. If the job also writes one, it must not read a version older than its transaction's
        // base.
        return seen(inputs, new JobInputs.Listing(listing.files(), inputs.dataSets()));
    }

    private JobInputs.Listing seen(JobInputs inputs, JobInputs.Listing listing) {
        if (job.request().hasOutput() || !inputs.patterns().isEmpty()) {
            view = Optional.of(PathFingerprints.of(job, inputs, listing));
        }
        return listing;
    }

    /**
     * Stores the initial state once and returns the stored one. A job that restarts after data loss must read the same
     * versions of data sets as before, and have the same partitions.
     */
    public static PlanCursor agreed(JobRuntime job, PlanCursor start, JobGraph graph, TaskEnvironment environment)
            throws IOException {
        if (graph.isOneStep() || !graph.writes()) {
            return start;
        }
        PlanCursor stored = PlanCursor.decode(
                environment.output().createWriteOnce(START_NOTE + job.writeOnceSuffix(), start.encode()));
        return stored.started(stored.partitions(), graph.fingerprint()); // A resume may have changed the graph since.
    }

    /** Returns the default number of reduce tasks per step. */
    static int reduces(JobGraph graph, JobRequest request, long inputBytes, int slots) {
        int asked = JobRequests.workerOptions(request).getReducers();
        int least = graph.traits().expensiveFunctions() ? slots : 1;
        return asked != 0 ? asked : Math.max(least, SplitSizing.reduces(inputBytes, slots));
    }

    /** Returns where a split's input is. A merge join runs near its left side, which is usually the larger one. */
    private static SplitAffinity affinity(PhysicalStep plan, Split split, StepResultParts results) {
        SplitAffinity.Builder affinity = SplitAffinity.newBuilder();
        SourceKind source = plan.branches().get(split.source()).source();
        if (!source.steps().isEmpty()) {
            String step = source instanceof SourceKind.MergeJoin join
                    ? join.probe().step()
                    : source.steps().get(0);
            long tasks = source.steps().stream().mapToInt(results::count).max().orElseThrow();
            int hyphen = step.indexOf('-', "job-".length()); // Step 3 of job-7 is job-7-3, and step 1 is job-7.
            affinity.setPart(ResultPart.newBuilder()
                    .setStep(hyphen < 0 ? 1 : Integer.parseInt(step.substring(hyphen + 1)))
                    .setIndex((int) ((long) split.number() * results.count(step) / tasks)));
        } else if (!split.data().isEmpty()) {
            affinity.setCacheKey(split.data().get(0).partition().start());
        }
        return affinity.build();
    }

    public static void sendSplits(
            AttemptRef attempt, List<byte[]> splits, IntFunction<SplitAffinity> affinities, AttemptListener listener) {
        PlanChunk.Builder chunk = PlanChunk.newBuilder().setAttempt(attempt);
        int bytes = 0;
        for (int i = 0; i < splits.size(); i++) {
            byte[] split = splits.get(i);
            SplitAffinity affinity = affinities.apply(i);
            int size = split.length + affinity.getSerializedSize();
            if (bytes > 0 && bytes + size > CHUNK_BYTES) {
                listener.planned(chunk.build());
                chunk = PlanChunk.newBuilder().setAttempt(attempt).setFirstIndex(i);
                bytes = 0;
            }
            chunk.addSplits(ByteString.copyFrom(split)).addAffinities(affinity);
            bytes += size;
        }
        if (chunk.getSplitsCount() > 0) {
            listener.planned(chunk.build());
        }
    }
}
