package dev.jangada.simulator;

import dev.jangada.core.AttemptId;
import dev.jangada.core.JobId;
import dev.jangada.core.StepId;
import dev.jangada.core.TaskId;
import dev.jangada.core.TaskKind;
import dev.jangada.core.WorkerId;
import dev.jangada.core.WorkerRef;
import dev.jangada.core.cause.FailureCause;
import dev.jangada.core.cause.StopReason;
import dev.jangada.core.command.Command;
import dev.jangada.core.command.Refusal;
import dev.jangada.core.command.Reply;
import dev.jangada.core.decide.Decision;
import dev.jangada.core.event.Event;
import dev.jangada.core.event.StopCause;
import dev.jangada.core.lifecycle.JobState;
import dev.jangada.core.lifecycle.StepState;
import dev.jangada.core.plan.StepSpec;
import dev.jangada.core.report.AttemptResult;
import dev.jangada.core.report.Failure;
import dev.jangada.master.codec.IdCodec;
import dev.jangada.protocol.v1.AttemptRef;
import dev.jangada.simulator.check.Coverage;
import dev.jangada.simulator.check.SimCheck;
import dev.jangada.simulator.check.Violation;
import dev.jangada.simulator.model.RaftEntry;
import dev.jangada.simulator.schedule.SimJobPlan;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * An independent model of the cluster state, built from the events alone and without the core's code. Every decision of
 * the core is checked against it.
 */
final class ShadowState {
    private final Simulation sim;
    private final Map<WorkerId, WorkerRef> trusted = new LinkedHashMap<>();
    private final Map<JobId, ShadowJob> jobs = new LinkedHashMap<>();
    private final Map<StepId, ShadowStep> stepsById = new LinkedHashMap<>();
    private final Map<String, JobId> tokens = new HashMap<>();

    /** The last epoch of each worker that was retired without being fenced, and can therefore be resumed. */
    private final Map<WorkerId, WorkerRef> drained = new HashMap<>();

    private final Set<WorkerRef> suspected = new HashSet<>();
    private final Set<WorkerRef> everSuspected = new HashSet<>();

    private final EventHandler entries = new EventHandler();
    private final StepChecker steps;
    private final ResumeChecker resumes;
    private final KillerChecker killers;
    private final CheckpointChecker checkpoints;
    private final ShareChecker shares;

    ShadowState(Simulation sim) {
        this.sim = sim;
        this.steps = new StepChecker(sim, this);
        this.resumes = new ResumeChecker(sim, this);
        this.killers = new KillerChecker(sim);
        this.checkpoints = new CheckpointChecker(sim);
        this.shares = new ShareChecker(sim, this);
    }

    KillerChecker killers() {
        return killers;
    }

    ResumeChecker resumes() {
        return resumes;
    }

    ShareChecker shares() {
        return shares;
    }

    Stream<AttemptId> liveAttempts() {
        return stepsById.values().stream().flatMap(step -> step.live.keySet().stream());
    }

    StepChecker steps() {
        return steps;
    }

    /** Adds a step. */
    void open(StepSpec step) {
        stepsById.put(step.id(), new ShadowStep(of(step.id().job()).plan));
    }

    /** Returns the worker of a live attempt, or null if the attempt is not live. */
    @Nullable
    WorkerRef holder(AttemptId attempt) {
        return of(attempt).live.get(attempt);
    }

    /** Checks that the log contains the grant that an attempt has received. */
    void checkGranted(AttemptRef attempt) {
        SimCheck.COMMITS_ONLY_WITH_RIGHT.require(
                of(StepId.parse(attempt.getJob())).granted.stream()
                        .map(IdCodec::encode)
                        .anyMatch(attempt::equals),
                "the log grants no right to commit to " + attempt);
    }

    /** The modeled state of a job. */
    static final class ShadowJob {
        private final SimJobPlan plan;
        private JobState state = JobState.SUBMITTED;
        private boolean admitsOutput;

        private ShadowJob(SimJobPlan plan) {
            this.plan = plan;
        }

        SimJobPlan plan() {
            return plan;
        }

        /** Returns whether the job failed without the guarantee that nothing is published. */
        boolean admitsOutput() {
            return admitsOutput;
        }

        JobState state() {
            return state;
        }
    }

    /** The modeled state of a step. The first step also has the attempts of the job's own tasks. */
    static final class ShadowStep {
        private final SimJobPlan plan;
        private final Map<TaskId, AttemptId> winners = new LinkedHashMap<>();
        private final Map<AttemptId, WorkerRef> live = new LinkedHashMap<>();
        private final Set<AttemptId> speculative = new HashSet<>();
        /** The attempts that were ever granted the right to commit. Those that are live still hold it. */
        private final Set<AttemptId> granted = new HashSet<>();

        private final Map<TaskId, Integer> failures = new HashMap<>();
        private StepState state = StepState.PLANNING;
        private long version;
        private boolean isDeclaredDeterministic;

        private ShadowStep(SimJobPlan plan) {
            this.plan = plan;
        }

        /**
         * Returns whether the step has a live attempt. A check belongs to the job, although it names the first step.
         */
        boolean runs() {
            return live.keySet().stream().anyMatch(attempt -> attempt.task().kind() != TaskKind.CHECK);
        }

        SimJobPlan plan() {
            return plan;
        }

        StepState state() {
            return state;
        }

        @Nullable
        AttemptId winner(TaskId task) {
            return winners.get(task);
        }

        private boolean runs(TaskKind kind) {
            return live.keySet().stream().anyMatch(attempt -> attempt.task().kind() == kind);
        }
    }

    @Nullable
    ShadowStep step(StepId step) {
        return stepsById.get(step);
    }

    @Nullable
    ShadowJob job(JobId job) {
        return jobs.get(job);
    }

    /** Returns whether the worker's epoch is valid, although the worker may be suspected. */
    boolean keepsOutputs(WorkerRef worker) {
        return isTrusted(worker) || suspected.contains(worker);
    }

    boolean suspectsAny() {
        return !suspected.isEmpty();
    }

    boolean wasSuspected(WorkerRef worker) {
        return everSuspected.contains(worker);
    }

    /** Returns whether the worker is active or draining in this epoch. */
    boolean isTrusted(WorkerRef worker) {
        return worker.equals(trusted.get(worker.worker()));
    }

    boolean wasDrained(WorkerRef worker) {
        return worker.equals(drained.get(worker.worker()));
    }

    /** Returns all jobs by id. */
    Map<JobId, ShadowJob> jobsById() {
        return jobs;
    }

    /** Records and checks the decision on one command. {@code millis} is the log time. */
    void record(RaftEntry entry, Command command, Decision decision, long millis) {
        boolean isStale = entry.batch().leaderTerm() != entry.term();
        if (isStale) {
            sim.cover(Coverage.STALE_LEADER_REFUSED);
            boolean isRefused = decision.reply() instanceof Reply.Refused
                    && decision.events().isEmpty();
            SimCheck.STALE_TERM_REFUSED.require(
                    isRefused,
                    command + " of term " + entry.batch().leaderTerm() + " was accepted in term " + entry.term());
            return;
        }
        @Nullable WorkerRef sender = sender(command);
        if (sender != null && !decision.events().isEmpty()) {
            boolean isTrusted = sender.equals(trusted.get(sender.worker()));
            SimCheck.STALE_EPOCH_REFUSED.require(isTrusted, command + " was accepted");
        }
        count(command, decision, sender);
        for (Event event : decision.events()) {
            sim.costs().onEvent(command, event);
            sim.exits().onEvent(event);
            resumes.onEvent(event);
            killers.onEvent(event);
            steps.onEvent(event);
            shares.onEvent(command, event);
            entries.onEvent(event);
            checkpoints.onEvent(command, event, millis);
        }
        sim.costs().onDecision(command, decision);
        steps.onDecision(decision);
        resumes.checkOutputs();
        steps.checkResults();
        checkpoints.checkFiles();
        checkFences();
    }

    /** Returns the worker epoch that a command names, or null if it names none. */
    static @Nullable WorkerRef sender(Command command) {
        if (command instanceof Command.CommitAttempt commit) {
            return commit.worker();
        }
        if (command instanceof Command.FailAttempt fail) {
            return fail.worker();
        }
        if (command instanceof Command.StartAttempt start) {
            return start.worker();
        }
        if (command instanceof Command.RequestCommit request) {
            return request.worker();
        }
        if (command instanceof Command.ReleaseAttempt release) {
            return release.worker();
        }
        if (command instanceof Command.ReportUpload upload) {
            return upload.worker();
        }
        if (command instanceof Command.AddSplits splits) {
            return splits.worker();
        }
        if (command instanceof Command.AssignAttempt assign) {
            return assign.worker();
        }
        return command instanceof Command.ReportOutputLost lost ? lost.worker() : null;
    }

    private void count(Command command, Decision decision, @Nullable WorkerRef sender) {
        if (decision.reply() instanceof Reply.Refused refused) {
            boolean isCommit = command instanceof Command.CommitAttempt;
            if (refused.code() == Refusal.STALE_EPOCH) {
                sim.cover(Coverage.STALE_EPOCH_REFUSED);
            } else if (refused.code() == Refusal.NOT_LIVE && isCommit) {
                sim.cover(Coverage.COMMIT_TOO_LATE);
            } else if (refused.code() == Refusal.TOKEN_CONFLICT) {
                sim.cover(Coverage.TOKEN_CONFLICT);
            } else if (refused.code() == Refusal.WRONG_STATE && command instanceof Command.CancelJob) {
                sim.cover(Coverage.CANCEL_TOO_LATE);
            }
        } else if (decision.events().isEmpty()) {
            if (command instanceof Command.CommitAttempt && sender != null) {
                boolean isOfOldEpoch = !sender.equals(trusted.get(sender.worker()));
                sim.cover(isOfOldEpoch ? Coverage.COMMIT_REPEATED_AFTER_FENCE : Coverage.COMMIT_REPEATED);
            } else if (command instanceof Command.SubmitJob) {
                sim.cover(Coverage.SUBMIT_REPEATED);
            }
        }
    }

    private void checkFences() {
        for (ShadowStep step : stepsById.values()) {
            step.live.forEach((attempt, owner) -> SimCheck.FENCED_OWNS_NOTHING.require(
                    owner.equals(trusted.get(owner.worker())),
                    attempt + " is live on " + owner + ", which is suspected, fenced or replaced"));
        }
    }

    private ShadowJob of(JobId job) {
        ShadowJob account = jobs.get(job);
        if (account == null) {
            throw new Violation(SimCheck.ACKNOWLEDGED_IS_KEPT, "an event refers to " + job + ", which is unknown");
        }
        return account;
    }

    private ShadowStep of(StepId step) {
        ShadowStep account = stepsById.get(step);
        if (account == null) {
            throw new Violation(SimCheck.ACKNOWLEDGED_IS_KEPT, "an event refers to " + step + ", which is unknown");
        }
        return account;
    }

    private ShadowStep of(AttemptId attempt) {
        return of(attempt.task().step());
    }

    /** Updates the model from the events that affect it. */
    private final class EventHandler {
        void onEvent(Event event) {
            if (event instanceof Event.AttemptAssigned assigned) {
                attemptAssigned(assigned);
            } else if (event instanceof Event.CommitGranted granted) {
                commitGranted(granted.attempt());
            } else if (event instanceof Event.AttemptCommitted committed) {
                attemptCommitted(committed);
            } else if (event instanceof Event.AttemptFailed failed) {
                attemptFailed(failed);
            } else if (event instanceof Event.AttemptLost lost) {
                attemptLost(lost);
            } else if (event instanceof Event.AttemptSuspected suspected) {
                of(suspected.attempt()).live.remove(suspected.attempt());
                sim.cover(Coverage.ATTEMPT_SUSPECTED);
            } else if (event instanceof Event.AttemptStopped stopped) {
                attemptStopped(stopped);
            } else if (event instanceof Event.MapOutputsLost lost) {
                mapOutputsLost(lost);
            } else if (event instanceof Event.ReduceOutputsLost lost) {
                ShadowStep step = of(lost.step());
                lost.reduces().forEach(reduce -> step.winners.remove(new TaskId(lost.step(), TaskKind.REDUCE, reduce)));
            } else if (event instanceof Event.ReduceVoided voided) {
                reduceVoided(voided);
            } else if (event instanceof Event.OutputsRestored restored) {
                restored.outputs().forEach(this::outputRestored);
            } else if (event instanceof Event.RolledForward forward) {
                of(forward.step()).state = steps.isPlanned(forward.step()) ? StepState.RUNNING : StepState.PLANNING;
            } else {
                onOtherEvent(event);
            }
        }

        private void onOtherEvent(Event event) {
            if (event instanceof Event.JobSubmitted submitted) {
                jobSubmitted(submitted);
            } else if (event instanceof Event.FormatRaised) {
                sim.cover(Coverage.FORMAT_RAISED);
            } else if (event instanceof Event.JobStateChanged moved) {
                jobStateChanged(moved);
            } else if (event instanceof Event.StepPlanned planned) {
                of(planned.step()).state = StepState.RUNNING;
                of(planned.step()).isDeclaredDeterministic = planned.plan().deterministic();
            } else if (event instanceof Event.StepEnded ended) {
                stepEnded(ended);
            } else if (event instanceof Event.JobForgotten forgotten) {
                jobForgotten(forgotten);
            } else if (event instanceof Event.WorkerRegistered registered) {
                trusted.put(registered.worker().worker(), registered.worker());
            } else if (event instanceof Event.WorkerSuspected lost) {
                trusted.remove(lost.worker().worker(), lost.worker());
                suspected.add(lost.worker());
                everSuspected.add(lost.worker());
            } else if (event instanceof Event.WorkerReturned returned) {
                SimCheck.STALE_EPOCH_REFUSED.require(
                        suspected.remove(returned.worker()), returned + " was not suspected");
                trusted.put(returned.worker().worker(), returned.worker());
                sim.cover(Coverage.WORKER_RETURNED);
            } else if (event instanceof Event.WorkerFenced fenced) {
                suspected.remove(fenced.worker());
                trusted.remove(fenced.worker().worker(), fenced.worker());
                sim.cover(Coverage.WORKER_FENCED);
            } else if (event instanceof Event.WorkerRetired retired) {
                drained.compute(retired.worker(), (id, before) -> trusted.remove(id));
                sim.cover(Coverage.WORKER_RETIRED);
            } else if (event instanceof Event.WorkerResumed resumed) {
                trusted.computeIfAbsent(resumed.worker(), drained::get);
            } else if (event instanceof Event.RecordSkipped skipped) {
                of(skipped.task().step()).failures.merge(skipped.task(), -skipped.forgiven(), Integer::sum);
                sim.cover(Coverage.RECORD_SKIPPED);
            } else if (event instanceof Event.HolderUnreachable) {
                sim.cover(Coverage.HOLDER_UNREACHED);
            } else if (event instanceof Event.CleanupSkipped) {
                sim.cover(Coverage.CLEANUP_SKIPPED);
            } else if (event instanceof Event.TermBegan
                    && stepsById.values().stream().anyMatch(ShadowStep::runs)) {
                sim.cover(Coverage.FAILOVER_IN_JOB);
            }
        }

        private void jobSubmitted(Event.JobSubmitted event) {
            JobId before = tokens.putIfAbsent(event.token(), event.job());
            SimCheck.ONE_JOB_PER_TOKEN.require(
                    before == null, event.token() + " gave " + before + " and " + event.job());
            jobs.put(event.job(), new ShadowJob(sim.plan(event.spec().name())));
            open(StepSpec.first(event.job()));
        }

        private void jobStateChanged(Event.JobStateChanged event) {
            ShadowJob job = of(event.job());
            SimCheck.TERMINAL_IS_FINAL.require(
                    !job.state.isEnded(), event.job() + " was " + job.state + " and is " + event.to());
            event.failureCause().ifPresent(failureCause -> checkFailureCause(job, failureCause, event));
            if (event.to() == JobState.CANCELLING && job.state == JobState.RUNNING) {
                sim.cover(Coverage.CANCELLED_RUNNING);
            }
            job.state = event.to();
            if (event.to() == JobState.PUBLISHING) {
                SimCheck.SUCCESS_IS_COMPLETE.require(
                        of(steps.last(event.job())).state == StepState.FINISHED,
                        event.job() + " publishes before its last step is finished");
            }
            boolean warns =
                    event.failureCause().filter(FailureCause::isOutcomeUnknown).isPresent();
            job.admitsOutput = event.to() == JobState.FAILED && warns;
            if (event.to().isEnded()) {
                sim.checker().ended(event.job(), job);
            }
        }

        private void checkFailureCause(ShadowJob job, FailureCause failureCause, Event.JobStateChanged event) {
            if (failureCause.isOutcomeUnknown()) {
                return; // Its reason was checked when the job began to stop.
            }
            if (failureCause.reason() instanceof StopReason.DeadlinePassed) {
                sim.cover(Coverage.DEADLINE_PASSED);
            }
            if (!(failureCause.reason() instanceof StopReason.TaskFailed failed)) {
                return;
            }
            switch (failed.limit()) {
                case FAILURE_BUDGET_SPENT -> {
                    TaskId task = failed.attempt().task();
                    int spent = of(task.step()).failures.getOrDefault(task, 0);
                    sim.cover(Coverage.FAILURE_BUDGET_SPENT);
                    SimCheck.LOSS_SPARES_FAILURE_BUDGET.require(
                            spent >= job.plan.limits().failureBudget(),
                            event.job() + " fails with " + spent + " failures of " + task);
                }
                case LOSS_BUDGET_SPENT -> sim.cover(Coverage.LOSS_BUDGET_SPENT);
                case RESULTS_LOST -> sim.cover(Coverage.RESULTS_LOST_TOO_OFTEN);
                case KILLED_WORKERS -> {
                    // KillerChecker checks this, for held jobs too.
                }
                case PERMANENT_FAILURE -> sim.cover(Coverage.PERMANENT_FAILURE);
            }
        }

        private void stepEnded(Event.StepEnded event) {
            ShadowStep step = of(event.step());
            SimCheck.TERMINAL_IS_FINAL.require(
                    step.state.isWorking(), event.step() + " was " + step.state + " and is " + event.state());
            step.state = event.state();
            if (event.state() == StepState.FINISHED) {
                checkComplete(event.step(), step);
            }
        }

        private void checkComplete(StepId id, ShadowStep step) {
            for (int i = 0; i < steps().reduces(id); i++) {
                TaskId task = new TaskId(id, TaskKind.REDUCE, i);
                SimCheck.SUCCESS_IS_COMPLETE.require(
                        step.winners.containsKey(task), task + " has no committed attempt");
            }
            for (int i = 0; i < steps().maps(id); i++) {
                TaskId task = new TaskId(id, TaskKind.MAP, i);
                SimCheck.SUCCESS_IS_COMPLETE.require(
                        step.winners.containsKey(task), task + " has no committed attempt");
            }
        }

        private void attemptAssigned(Event.AttemptAssigned event) {
            ShadowStep step = of(event.attempt());
            step.live.put(event.attempt(), event.worker());
            checkHolderIsAlone(step, event.attempt().task());
            if (event.isSpeculative()) {
                step.speculative.add(event.attempt());
                sim.cover(Coverage.SPECULATION_STARTED);
            }
        }

        private void commitGranted(AttemptId attempt) {
            ShadowStep step = of(attempt);
            SimCheck.ONE_RIGHT_TO_COMMIT.require(step.live.containsKey(attempt), attempt + " is not live");
            boolean hadHolder =
                    step.granted.stream().anyMatch(other -> other.task().equals(attempt.task()));
            sim.cover(hadHolder ? Coverage.COMMIT_RIGHT_PASSED_ON : Coverage.COMMIT_RIGHT_GRANTED);
            step.granted.add(attempt);
            checkHolderIsAlone(step, attempt.task());
        }

        private void checkHolderIsAlone(ShadowStep step, TaskId task) {
            List<AttemptId> live = step.live.keySet().stream()
                    .filter(attempt -> attempt.task().equals(task))
                    .toList();
            SimCheck.ONE_RIGHT_TO_COMMIT.require(
                    live.size() == 1 || live.stream().noneMatch(step.granted::contains),
                    live + " are live, although one of them holds the right to commit");
        }

        private void attemptCommitted(Event.AttemptCommitted event) {
            ShadowStep step = of(event.attempt());
            TaskId task = event.attempt().task();
            SimCheck.ONE_COMMIT_PER_TASK.require(
                    step.live.remove(event.attempt()) != null, event.attempt() + " committed although it was not live");
            SimCheck.COMMITS_ONLY_WITH_RIGHT.require(
                    !step.plan.isRuntime()
                            || !Set.of(TaskKind.MAP, TaskKind.REDUCE, TaskKind.PUBLISH)
                                    .contains(task.kind())
                            || step.granted.contains(event.attempt()),
                    event.attempt() + " committed without the right to commit");
            AttemptId before = step.winners.putIfAbsent(task, event.attempt());
            SimCheck.ONE_COMMIT_PER_TASK.require(
                    before == null, before + " and " + event.attempt() + " are both committed");
            if (step.speculative.contains(event.attempt())) {
                sim.cover(Coverage.SPECULATION_WON);
            }
            if (event.result() instanceof AttemptResult.Reduced reduced) {
                checkVersion(event, step, reduced.consumedVersion());
            } else if (event.result() instanceof AttemptResult.Intermediate kept) {
                checkVersion(event, step, kept.consumedVersion());
            }
            if (task.kind() == TaskKind.MAP && step.plan.reduces() > 0) {
                step.version++;
            }
        }

        private void checkVersion(Event.AttemptCommitted event, ShadowStep step, long consumed) {
            SimCheck.NO_MIXED_OUTPUTS.require(
                    step.isDeclaredDeterministic || consumed == step.version,
                    event.attempt() + " read version " + consumed + " of " + step.version);
        }

        private void attemptFailed(Event.AttemptFailed event) {
            ShadowStep step = of(event.attempt());
            step.live.remove(event.attempt());
            if (event.failure().kind() == Failure.Kind.TIMED_OUT) {
                sim.cover(Coverage.ATTEMPT_TIMED_OUT);
            }
            if (event.failure().kind() != Failure.Kind.FETCH && event.failure().kind() != Failure.Kind.UNSHARED) {
                step.failures.merge(event.attempt().task(), 1, Integer::sum);
            }
        }

        private void attemptLost(Event.AttemptLost event) {
            of(event.attempt()).live.remove(event.attempt());
            sim.cover(Coverage.ATTEMPT_LOST);
        }

        private void attemptStopped(Event.AttemptStopped event) {
            of(event.attempt()).live.remove(event.attempt());
            if (event.kind() == StopCause.RELEASED) {
                sim.cover(Coverage.ATTEMPT_RELEASED);
            } else if (event.kind() == StopCause.CONSUMED_LOST_OUTPUT) {
                sim.cover(Coverage.REDUCE_RESET);
            } else if (event.kind() == StopCause.LOST_THE_RACE) {
                sim.cover(Coverage.LOST_THE_RACE);
            }
        }

        private void mapOutputsLost(Event.MapOutputsLost event) {
            ShadowStep step = of(event.step());
            for (int map : event.maps()) {
                step.winners.remove(new TaskId(event.step(), TaskKind.MAP, map));
                step.version++;
            }
            if (step.runs(TaskKind.REDUCE)) {
                sim.cover(Coverage.OUTPUT_LOST_WHILE_REDUCE_RUNS);
            }
            if (step.winners.keySet().stream().anyMatch(task -> task.kind() == TaskKind.REDUCE)) {
                sim.cover(Coverage.OUTPUT_LOST_AFTER_REDUCE_COMMITTED);
            }
        }

        private void outputRestored(AttemptId output) {
            ShadowStep step = of(output);
            AttemptId before = step.winners.putIfAbsent(output.task(), output);
            SimCheck.ONE_COMMIT_PER_TASK.require(
                    before == null
                            && step.live.keySet().stream()
                                    .noneMatch(live -> live.task().equals(output.task())),
                    output + " is restored beside another attempt");
            if (output.task().kind() == TaskKind.MAP && step.plan.reduces() > 0) {
                step.version++;
            }
            sim.cover(Coverage.OUTPUTS_RESTORED);
        }

        private void reduceVoided(Event.ReduceVoided event) {
            of(event.attempt()).winners.remove(event.attempt().task());
            sim.cover(Coverage.REDUCE_VOIDED);
        }

        private void jobForgotten(Event.JobForgotten event) {
            SimCheck.ACKNOWLEDGED_IS_KEPT.require(
                    of(event.job()).state.isEnded(), event.job() + " was forgotten before it ended");
        }
    }
}
