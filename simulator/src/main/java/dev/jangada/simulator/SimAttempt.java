package dev.jangada.simulator;

import com.google.protobuf.ByteString;
import dev.jangada.protocol.v1.Assignment;
import dev.jangada.protocol.v1.AttemptFailure;
import dev.jangada.protocol.v1.AttemptOutcome;
import dev.jangada.protocol.v1.AttemptRef;
import dev.jangada.protocol.v1.CheckOutcome;
import dev.jangada.protocol.v1.FailureKind;
import dev.jangada.protocol.v1.FinishedWork;
import dev.jangada.protocol.v1.FollowingStep;
import dev.jangada.protocol.v1.IntermediateOutcome;
import dev.jangada.protocol.v1.MapOutcome;
import dev.jangada.protocol.v1.Nothing;
import dev.jangada.protocol.v1.Outcome;
import dev.jangada.protocol.v1.Part;
import dev.jangada.protocol.v1.Plan;
import dev.jangada.protocol.v1.PlanChunk;
import dev.jangada.protocol.v1.PoisonRecord;
import dev.jangada.protocol.v1.ReduceOutcome;
import dev.jangada.protocol.v1.ReduceSlice;
import dev.jangada.protocol.v1.StepDescription;
import dev.jangada.protocol.v1.StepPlan;
import dev.jangada.protocol.v1.TaskStage;
import dev.jangada.simulator.event.EventQueue;
import dev.jangada.simulator.model.DataPlane;
import dev.jangada.simulator.model.DataPlane.Pair;
import dev.jangada.simulator.model.DataPlane.RunFile;
import dev.jangada.simulator.schedule.RandomFault;
import dev.jangada.simulator.schedule.SimFault;
import dev.jangada.simulator.schedule.SimJobPlan;
import dev.jangada.simulator.schedule.SimSizing;
import dev.jangada.worker.attempt.Outcomes;
import dev.jangada.worker.attempt.StoredNames;
import dev.jangada.worker.shuffle.MapOutputTable;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.SplittableRandom;

/**
 * A simulated task attempt. It takes virtual time, processes real records, and is subject to each {@link RandomFault}
 * for attempts.
 */
final class SimAttempt {
    private static final long MIN_DURATION = 2 * EventQueue.MILLI;
    private static final long MAX_DURATION = 120 * EventQueue.MILLI;
    private static final int SLOW_FACTOR = 20;
    private static final long STEPS = 3;
    private static final long HANGS = 60 * EventQueue.SECOND;
    private static final int CHUNK = 2;
    private static final long PULSE = 500 * EventQueue.MILLI;

    private final SimExecutor executor;
    private final SimExecutor.KnownJob job;
    private final Assignment assignment;
    private final AttemptRef attempt;
    private final Simulation sim;
    private final long key;
    private Optional<SimFetch> fetch = Optional.empty();
    /** What the attempt does once it holds the right to commit. */
    private Runnable afterGrant = () -> {};

    private long begunAt;
    private boolean isOver;

    SimAttempt(SimExecutor executor, SimExecutor.KnownJob job, Assignment assignment) {
        this.executor = executor;
        this.job = job;
        this.assignment = assignment;
        this.attempt = assignment.getAttempt();
        this.sim = executor.sim();
        this.key = 10_000_000_000L * Math.max(0, job.description().getStep().getNumber() - 1)
                + 100_000_000L * job.plan().number()
                + 10_000_000L * attempt.getStageValue()
                + 10_000L * attempt.getIndex()
                + attempt.getNumber();
    }

    AttemptRef attempt() {
        return attempt;
    }

    SimExecutor.KnownJob job() {
        return job;
    }

    ReduceSlice slice() {
        return SimSizing.slice(assignment);
    }

    long key() {
        return key;
    }

    void ended() {
        isOver = true;
    }

    /** Continues fetching after new map output locations have arrived. */
    void onLocationsChanged() {
        fetch.ifPresent(SimFetch::fetchRemaining);
    }

    private boolean occurs(RandomFault choice) {
        return sim.random()
                .occurs(choice, key, executor.worker().node(), executor.token().getEpoch());
    }

    void begin() {
        begunAt = sim.events().now();
        long length = sim.random()
                .between(MIN_DURATION, MAX_DURATION, key, executor.worker().node());
        if (occurs(RandomFault.HANG_ATTEMPT)) {
            long healAt = sim.schedule().healAt();
            length = healAt == Long.MAX_VALUE ? HANGS : Math.max(length, healAt - begunAt + length);
        } else if (occurs(RandomFault.SLOW_ATTEMPT)) {
            length *= SLOW_FACTOR;
        }
        boolean isMapOrReduce = attempt.getStage() == TaskStage.MAP || attempt.getStage() == TaskStage.REDUCE;
        for (SimFault fault : sim.schedule().faults()) {
            if (fault.kind() == SimFault.Kind.LONG_JOB
                    && fault.target() == job.plan().number()
                    && (isMapOrReduce || fault.other() == 1)) {
                length += fault.length();
            }
        }
        for (long step = 1; step < STEPS; step++) {
            double fraction = (double) step / STEPS;
            schedule(length * step / STEPS, "progress", () -> executor.progress(attempt, fraction));
        }
        schedule(length, "work", this::work);
    }

    private void schedule(long delay, String what, Runnable then) {
        sim.events().schedule(delay, executor.worker(), what, () -> {
            if (!isOver) {
                then.run();
            }
        });
    }

    private void work() {
        sim.checker().shadow().resumes().checkCode(attempt, jars());
        Optional<Outcome> failure = failure();
        if (failure.isPresent()) {
            executor.end(this, failure.get());
            return;
        }
        Optional<SimFault> kill = killerFault();
        if (kill.isPresent()) {
            sim.checker().shadow().killers().kills(attempt);
            sim.costs().damage(executor.worker());
            if (kill.get().other() > 0) {
                executor.worker().loseFiles(1);
            }
            executor.worker().crash(kill.get().length(), false);
            return;
        }
        if (occurs(RandomFault.CRASH_EXECUTOR)) {
            executor.crash(this);
            return;
        }
        switch (attempt.getStage()) {
            case PLAN -> plan();
            case MAP -> {
                if (isOfInput()) {
                    map();

                } else {
                    read(split(), split() + 1);
                }
            }
            case REDUCE -> {
                if (job.plan().hasMaps(job.step().position())) {
                    fetch(List.of());
                } else {
                    read(0, job.step().count());
                }
            }
            case PUBLISH -> withCommitRight(this::publish);
            case CHECK -> check();
            default -> {
                boolean isPublished = sim.storage().abort(attempt.getJob());
                commit(AttemptOutcome.newBuilder()
                        .setDone(Nothing.getDefaultInstance())
                        .setPublished(isPublished));
            }
        }
    }

    private Optional<SimFault> killerFault() {
        int position = job.step().position();
        TaskStage first = job.plan().hasMaps(position) ? TaskStage.MAP : TaskStage.REDUCE;
        boolean isFirstTask = attempt.getStage() == first && attempt.getIndex() == 0;
        return sim.schedule().faults().stream()
                .filter(fault -> isFirstTask && fault.kind() == SimFault.Kind.KILLER_TASK)
                .filter(fault -> fault.other() + 1 == position)
                .filter(fault -> fault.target() == job.plan().number())
                .findFirst();
    }

    private void check() {
        FinishedWork work = assignment.getFinishedWork();
        CheckOutcome.Builder outcome = CheckOutcome.newBuilder();
        ResumeChecker.change(work.getRequest().getArtifactsList(), jars(), work.getStepNumber())
                .ifPresent(outcome::addChanges);
        commit(AttemptOutcome.newBuilder().setChecked(outcome));
    }

    /** Reads a range of the step's input parts, from the checkpoint or from workers. */
    private void read(int from, int to) {
        List<MapOutputTable.Location> parts = new ArrayList<>(job.step().stored());
        parts.addAll(job.step().parts());
        if (to > from) {
            fetch(parts.subList(from, to));
        } else {
            fetched(List.of(), 0);
        }
    }

    private void runAndMaybeRepeat(Runnable change) {
        change.run();
        if (occurs(RandomFault.LATE_CHECKPOINT)) {
            sim.events()
                    .schedule(
                            sim.random().between(0, 3 * EventQueue.SECOND, key, 6), executor.worker(), "late", change);
        }
    }

    private void fetch(List<MapOutputTable.Location> parts) {
        SimFetch fetching = new SimFetch(this, executor, assignment.getRequiredVersion(), parts);
        fetch = Optional.of(fetching);
        fetching.fetchRemaining();
    }

    /** Returns whether the step reads the job's input. */
    private boolean isOfInput() {
        return job.step().position() == 1;
    }

    private int split() {
        return Integer.parseInt(assignment.getSplit().toStringUtf8().substring("split ".length()));
    }

    private Optional<Outcome> failure() {
        if (assignment.getDescribeOnly()) {
            return Optional.of(failed(FailureKind.PERMANENT, "it reads its split"));
        }
        SimJobPlan plan = job.plan();
        boolean isMap = attempt.getStageValue() == TaskStage.MAP_VALUE && isOfInput();
        boolean isLastMap = isMap && attempt.getIndex() == plan.maps() - 1;
        if (isMap && DataPlane.isPoisoned(plan, attempt.getIndex()) && !isFirstSkipped()) {
            return Optional.of(poisoned());
        }
        if (isLastMap && plan.kind() == SimJobPlan.Kind.HOPELESS) {
            return Optional.of(failed(FailureKind.PERMANENT, "the input is no text"));
        }
        if (meetsBug() || (attempt.getStage() == TaskStage.CHECK && jars().equals(ResumeChecker.WRONG_JAR))) {
            return Optional.of(failed(FailureKind.PERMANENT, "the code is wrong"));
        }
        if (isOfUser() && occurs(RandomFault.FAIL_USER)) {
            return Optional.of(failed(FailureKind.USER_CODE, "user code throws by chance"));
        }
        return occurs(RandomFault.FAIL_ENVIRONMENT)
                ? Optional.of(failed(FailureKind.ENVIRONMENT, "the disk is full"))
                : Optional.empty();
    }

    private List<String> jars() {
        return job.description().getRequest().getArtifactsList();
    }

    private boolean meetsBug() {
        int reduces = job.plan().reduces();
        return jars().equals(ResumeChecker.BUGGY_JAR)
                && !job.hasNextStep()
                && attempt.getStage() == (reduces == 0 ? TaskStage.MAP : TaskStage.REDUCE)
                && attempt.getIndex() == Math.max(0, reduces - 1);
    }

    private boolean isFirstSkipped() {
        return assignment.getSkipList().contains(0L);
    }

    private Outcome poisoned() {
        AttemptFailure.Builder failure =
                AttemptFailure.newBuilder().setKind(FailureKind.USER_CODE).setMessage("user code throws at record 0");
        if (job.plan().limits().skippableRecords() > 0) {
            failure.setRecord(PoisonRecord.newBuilder().setPosition(0).setWhere("in:0"));
        }
        return Outcomes.failed(attempt, failure.build());
    }

    private boolean isOfUser() {
        return attempt.getStageValue() <= TaskStage.REDUCE_VALUE;
    }

    Outcome failed(FailureKind kind, String message) {
        return Outcomes.failed(attempt, kind, message, "the last line");
    }

    private void plan() {
        SimJobPlan plan = job.plan();
        SimStep step = job.step();
        if (plan.publishes() && step.owner().equals(attempt.getJob())) {
            sim.storage().prepare(attempt.getJob(), executor.token());
        }
        StepDescription description = job.description().getStep();
        if (description.hasPruning()) {
            runAndMaybeRepeat(
                    () -> sim.storage().storedFiles().delete(step.owner(), StoredNames.obsolete(description)));
        }
        int maps = isOfInput() ? plan.maps() : plan.hasMaps(step.position()) ? step.count() : 0;
        for (int first = 0; first < maps; first += CHUNK) {
            PlanChunk.Builder chunk = PlanChunk.newBuilder().setAttempt(attempt).setFirstIndex(first);
            for (int split = first; split < Math.min(maps, first + CHUNK); split++) {
                chunk.addSplits(ByteString.copyFromUtf8("split " + split));
            }
            executor.core().planned(chunk.build());
        }
        // A job with its own committer would fail, as the transcripts show.
        boolean isUndeclared = (plan.publishes() || !plan.isRuntime())
                && !plan.isDeterministic()
                && sim.random().occurs(RandomFault.UNDECLARED_RANDOMNESS, plan.number(), 0, 0);
        Plan.Builder planned = Plan.newBuilder()
                .setMaps(maps)
                .setReduces(plan.reduces())
                .setDeterministic(plan.isDeterministic() || isUndeclared)
                .setPublishes(plan.publishes() || plan.isRuntime())
                .setInputFiles(1)
                .setInputBytes(100);
        boolean hasNeeds = sim.random().occurs(RandomFault.NEEDS_RESOURCES, plan.number(), 0, 0);
        for (int stage = 0; hasNeeds && stage < 2; stage++) {
            int draw = (int) sim.random().between(0, 100, plan.number(), stage);
            planned.addNeedsBuilder().putAmounts("gpu", 1 + draw % 2).setMaxTasks(draw % 5);
        }
        SimSizing.plan(plan, step.merged(plan)).ifPresent(planned::setSizing);

        if (!job.hasNextStep()) {
            commit(AttemptOutcome.newBuilder().setPlanned(planned));
            return;
        }
        FollowingStep.Builder next = FollowingStep.newBuilder().setFrom(ByteString.copyFromUtf8(step.next()));
        if (plan.keepsFirst() && !step.results().isEmpty()) {
            next.addKeeps(step.results().get(0));
        }
        commit(AttemptOutcome.newBuilder()
                .putCounters(SimStep.POSITION, step.position())
                .setPlannedStep(StepPlan.newBuilder().setPlan(planned).setNext(next)));
    }

    /** Returns the devices that the worker has lent to this attempt. Each is one digit. */
    String gpus() {
        return assignment.getVariablesOrDefault("CUDA_VISIBLE_DEVICES", "").replace(",", "");
    }

    private void map() {
        SimJobPlan plan = job.plan();
        int split = split();
        List<Pair> mapped = DataPlane.map(
                plan,
                split,
                isFirstSkipped(),
                sim.random().forAttempt(key, executor.worker().generation()));
        AttemptOutcome.Builder outcome =
                AttemptOutcome.newBuilder().putCounters("records", DataPlane.recordsOf(plan, split, isFirstSkipped()));
        withCommitRight(() -> mapped(outcome, mapped));
    }

    private void mapped(AttemptOutcome.Builder outcome, List<Pair> mapped) {
        SimJobPlan plan = job.plan();
        if (plan.reduces() == 0 && !job.hasNextStep()) {
            MapOutcome.Builder result = MapOutcome.newBuilder();
            if (plan.publishes() || plan.isRuntime()) {
                Optional<Part> part = write("part-m", mapped);
                if (part.isEmpty()) {
                    return;
                }
                result.setPart(part.get());
            }
            commit(outcome.setMapped(result));
            return;
        }
        MapOutcome.Builder result = MapOutcome.newBuilder().setOutputBytes(1 + mapped.size());
        if (plan.hasSideFile(attempt.getIndex(), attempt.getNumber())) {
            Optional<Part> sideFile = write("part-m", List.of());
            if (sideFile.isEmpty()) {
                return;
            }
            result.setPart(sideFile.get());
        }
        keep(DataPlane.runFile(plan, mapped));
        result.setChecksum(
                Long.hashCode(DataPlane.checksum(mapped.stream().sorted().toList())) | 1);
        outcome.setShuffled(SimSizing.size(plan, mapped.size()));
        commit(outcome.setMapped(result));
    }

    /** Stores a run file on the worker. */
    private void keep(RunFile file) {
        SimWorker.Output name = SimWorker.Output.of(executor.token().getEpoch(), attempt);
        // A real worker deletes the files of a forgotten job once the job's last attempt there has ended.
        if (executor.job(attempt.getJob()) == job) {
            boolean isCorrupt = occurs(RandomFault.CORRUPT_OUTPUT);
            if (isCorrupt) {
                sim.costs().damage(executor.worker());
            }
            executor.worker().store(name, isCorrupt ? file.corrupted() : file);
        }
        if (occurs(RandomFault.LOSE_OUTPUT)) {
            SimWorker worker = executor.worker();
            sim.events()
                    .schedule(
                            sim.random().between(0, 400 * EventQueue.MILLI, key, 5),
                            worker,
                            "lose",
                            () -> worker.lose(name));
        }
    }

    /** Continues the attempt after all of its input has been fetched. */
    void fetched(List<Pair> all, long consumedVersion) {
        List<Pair> records = new ArrayList<>(all);
        records.removeIf(record -> record.value() % slice().getPieces() != slice().getPiece());
        SimJobPlan plan = job.plan();
        AttemptOutcome.Builder outcome = AttemptOutcome.newBuilder();
        if (!isOfInput() && plan.hasMaps(job.step().position()) == (attempt.getStage() == TaskStage.MAP)) {
            outcome.putCounters("read", records.size());
        }
        if (attempt.getStage() == TaskStage.MAP) {
            SplittableRandom random =
                    sim.random().forAttempt(key, executor.worker().generation());
            mapped(outcome, DataPlane.mapAgain(plan, records, random));
            return;
        }
        List<Pair> reduced = DataPlane.reduce(plan, records);
        outcome.putCounters("reduced", reduced.size());
        if (job.hasNextStep()) {
            keep(DataPlane.runFile(plan, reduced));
            outcome.setShuffled(SimSizing.size(plan, reduced.size()));
            commit(outcome.setIntermediate(IntermediateOutcome.newBuilder()
                    .setOutputBytes(1 + reduced.size())
                    .setConsumedVersion(consumedVersion)));
            return;
        }
        ReduceOutcome.Builder result = ReduceOutcome.newBuilder().setConsumedVersion(consumedVersion);
        withCommitRight(
                () -> write("part-r", reduced).ifPresent(part -> commit(outcome.setReduced(result.setPart(part)))));
    }

    /** Runs the end of the attempt. In a runtime job, the attempt first waits for the right to commit. */
    private void withCommitRight(Runnable then) {
        if (job.plan().isRuntime()) {
            afterGrant = then;
            executor.requestCommit(attempt);
            pulseWhileWaiting();
        } else {
            then.run();
        }
    }

    private void pulseWhileWaiting() {
        schedule(PULSE, "pulse", () -> {
            executor.core().alive(attempt);
            pulseWhileWaiting();
        });
    }

    /** Commits after a delay, during which faults can hit the holder of the right. */
    void onCommitGranted() {
        sim.checker().shadow().checkGranted(attempt);
        long length = sim.random().between(MIN_DURATION, MAX_DURATION, key, 8);
        schedule(occurs(RandomFault.SLOW_ATTEMPT) ? SLOW_FACTOR * length : length, "commit", afterGrant);
    }

    private Part part(String prefix, List<Pair> records) {
        return Part.newBuilder()
                .setName(String.format(Locale.ROOT, "%s-%05d", prefix, attempt.getIndex()))
                .setRecords(records.size())
                .setBytes(16L * records.size())
                .setCrc32C((int) DataPlane.checksum(records))
                .build();
    }

    private Optional<Part> write(String prefix, List<Pair> records) {
        Part part = part(prefix, records);
        SimStorage.Winner name = new SimStorage.Winner(part.getName(), attempt.getNumber(), attempt.getJob());
        if (!job.plan().publishes() || sim.storage().write(job.step().owner(), name, records)) {
            return Optional.of(part);
        }
        executor.end(this, failed(FailureKind.ENVIRONMENT, "the staging directory is gone"));
        return Optional.empty();
    }

    private void publish() {
        if (!job.plan().publishes()) { // A runtime job without an output runs only its own committer.
            commit(AttemptOutcome.newBuilder().setDone(Nothing.getDefaultInstance()));
            return;
        }
        List<SimStorage.Winner> winners = assignment.getWinnersList().stream()
                .map(winner -> new SimStorage.Winner(
                        winner.getPart().getName(),
                        winner.getAttemptNumber(),
                        winner.getStep().isEmpty() ? attempt.getJob() : winner.getStep()))
                .toList();
        String output = job.description().getRequest().getOutput().getFiles().getPath();
        boolean isBroken = occurs(RandomFault.BREAK_PUBLISH);
        Optional<String> wrong = sim.storage().publish(attempt.getJob(), output, winners, isBroken);
        if (wrong.isPresent()) {
            executor.end(this, failed(FailureKind.ENVIRONMENT, wrong.get()));
        } else {
            commit(AttemptOutcome.newBuilder().setDone(Nothing.getDefaultInstance()));
        }
    }

    private void commit(AttemptOutcome.Builder outcome) {
        long ranMillis = Math.max(1, (sim.events().now() - begunAt) / EventQueue.MILLI);
        executor.end(
                this,
                Outcomes.committed(attempt, outcome.build()).toBuilder()
                        .setRunMillis(ranMillis)
                        .build());
    }

    /** Returns whether the attempt has its own executor, because its task is suspected of a crash. */
    boolean isAlone() {
        return assignment.getAlone();
    }

    boolean isOver() {
        return isOver;
    }
}
