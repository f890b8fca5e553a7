package dev.jangada.simulator;

import dev.jangada.core.AttemptId;
import dev.jangada.core.JobId;
import dev.jangada.core.StepId;
import dev.jangada.core.TaskId;
import dev.jangada.core.TaskKind;
import dev.jangada.core.WorkerId;
import dev.jangada.core.WorkerRef;
import dev.jangada.core.command.Command;
import dev.jangada.core.decide.Decision;
import dev.jangada.core.event.Event;
import dev.jangada.core.lifecycle.JobState;
import dev.jangada.core.lifecycle.StepState;
import dev.jangada.core.state.ClusterState;
import dev.jangada.core.state.Invariants;
import dev.jangada.core.state.Job;
import dev.jangada.master.replication.AppliedCore;
import dev.jangada.protocol.v1.WorkerToken;
import dev.jangada.simulator.SimStorage.Published;
import dev.jangada.simulator.SimStorage.Winner;
import dev.jangada.simulator.check.Coverage;
import dev.jangada.simulator.check.SimCheck;
import dev.jangada.simulator.check.Violation;
import dev.jangada.simulator.model.DataPlane;
import dev.jangada.simulator.model.DataPlane.Pair;
import dev.jangada.simulator.model.RaftEntry;
import dev.jangada.simulator.schedule.SimJobPlan;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/**
 * Checks the safety properties of a simulation. Masters and the storage call it on every election, log entry, snapshot
 * restore and publication.
 */
final class Checker {
    private static final int STRIDE = 4;

    /** More than an entry can take to commit, and less than the large jumps of a clock. */
    private static final long DATE_ERROR_MILLIS = 600_000;

    private final Simulation sim;
    private final ShadowState shadow;
    private final JournalAndUsageChecker operators;
    final List<RaftEntry> log = new ArrayList<>();
    private final List<Long> hashes = new ArrayList<>();
    private final Map<Long, Integer> leaders = new HashMap<>();
    private final Map<String, Published> seen = new HashMap<>();
    private boolean wasRestored;
    private long firstMillis;

    Checker(Simulation sim) {
        this.sim = sim;
        this.shadow = new ShadowState(sim);
        this.operators = new JournalAndUsageChecker(sim);
    }

    ShadowState shadow() {
        return shadow;
    }

    /** Returns the number of entries that are known to be committed. */
    long committed() {
        return log.size();
    }

    void elected(long term, int master) {
        Integer before = leaders.putIfAbsent(term, master);
        SimCheck.MODEL_LOG_IS_SAFE.require(
                before == null || before == master, "m" + before + " and m" + master + " both lead term " + term);
    }

    void leading(SimMaster master, long term) {
        for (SimMaster other : sim.masters()) {
            if (other != master && other.isAlive() && other.leadingTerm() > 0) {
                sim.cover(Coverage.TWO_LEADERS);
            }
        }
        sim.events().addToTrace("leader acts", term);
    }

    void truncated(int master, long to, long commit) {
        SimCheck.MODEL_LOG_IS_SAFE.require(to >= commit, "m" + master + " truncated committed entries");
        sim.cover(Coverage.UNCOMMITTED_SUFFIX_LOST);
    }

    /** Checks a replica after it has applied one of Raft's own no-op entries. */
    void passed(SimMaster master, RaftEntry entry) {
        boolean isFirst = isFirst(entry);
        compare(master, entry.index(), isFirst);
    }

    /**
     * Returns whether this replica is the first to apply the entry, and checks that all replicas apply the same entry.
     */
    private boolean isFirst(RaftEntry entry) {
        int at = (int) entry.index() - 1;
        if (at == log.size()) {
            log.add(entry);
            return true;
        }
        boolean isSame = at < log.size() && log.get(at).equals(entry);
        SimCheck.MODEL_LOG_IS_SAFE.require(isSame, "two entries are committed at " + entry.index());
        return false;
    }

    /** Checks a replica after it has applied an entry with commands. */
    void applied(SimMaster master, RaftEntry entry, AppliedCore.Outcome outcome) {
        boolean isFirst = isFirst(entry);
        if (isFirst) {
            enter(entry, outcome, master.core().read(ClusterState::timeMillis));
            master.core().read(state -> {
                operators.record(outcome.decisions(), state);
                checkTime(state, outcome.decisions());
                return state;
            });
        }
        if (isFirst || isInspected(entry.index())) {
            List<String> broken = master.core().read(Invariants::violations);
            SimCheck.INVARIANTS.require(broken.isEmpty(), master.id() + " at " + entry.index() + ": " + broken);
        }
        compare(master, entry.index(), isFirst);
    }

    /** Deadlines, holds and retention use only the log time, so none of them ends early if these checks pass. */
    private void checkTime(ClusterState state, List<Decision> decisions) {
        firstMillis = firstMillis == 0 ? state.timeMillis() : firstMillis;
        long elapsed = sim.events().millis();
        SimCheck.LOG_TIME_IS_ELAPSED.require(
                state.timeMillis() - firstMillis <= elapsed,
                "the log time has advanced by " + (state.timeMillis() - firstMillis) + " ms in " + elapsed + " ms");
        boolean isCorrected = decisions.stream()
                .flatMap(decision -> decision.events().stream())
                .anyMatch(Event.TimeRecorded.class::isInstance);
        long error = state.dates().date(state.timeMillis()) - Simulation.EPOCH_MILLIS - elapsed;
        long jumped = sim.masters().stream().filter(SimMaster::hasClockJumped).count();
        SimCheck.DATES_FOLLOW_MAJORITY.require(
                !isCorrected || 2 * jumped >= sim.masters().size() || Math.abs(error) < DATE_ERROR_MILLIS,
                "the date is wrong by " + error + " ms, although most clocks are right");
    }

    private void enter(RaftEntry entry, AppliedCore.Outcome outcome, long millis) {
        List<Command> commands = entry.batch().commands();
        List<Decision> decisions = outcome.decisions();
        for (int i = 0; i < commands.size(); i++) {
            if (sim.events().isVerbose()) {
                sim.events()
                        .log("  [" + entry.index() + "] " + commands.get(i) + " -> "
                                + decisions.get(i).reply());
            }
            shadow.record(entry, commands.get(i), decisions.get(i), millis);
        }
        String leader = entry.batch().proposer();
        boolean isOrphan = sim.masters().stream()
                .noneMatch(other -> other.id().equals(leader) && other.isAlive() && other.readyTerm() == entry.term());
        if (isOrphan) {
            sim.cover(Coverage.UNCOMMITTED_SUFFIX_KEPT);
        }
    }

    /**
     * Returns whether to check a replica that is not the first to apply an entry. Divergence persists, so checking
     * every few entries is enough. Thorough runs check every entry.
     */
    private boolean isInspected(long index) {
        return sim.isThorough() || index % STRIDE == 0;
    }

    private void compare(SimMaster master, long index, boolean isFirst) {
        if (isFirst) {
            long hash = master.core().digest().hash();
            hashes.add(hash);
            sim.events().addToTrace("committed", hash);
        } else if (isInspected(index)) {
            SimCheck.REPLICAS_EQUAL.require(
                    hashes.get((int) index - 1) == master.core().digest().hash(),
                    master.id() + " has a different state than the other replicas after entry " + index);
        }
    }

    /** Checks the shares of the slots, if a replica has applied the whole log. */
    void checkShares() {
        sim.masters().stream()
                .filter(master -> master.isAlive() && master.core().appliedIndex() == log.size())
                .findFirst()
                .ifPresent(master -> master.core().read(state -> {
                    shadow.shares().check(state);
                    return state;
                }));
    }

    /** Checks a master that has restored its state from a snapshot. */
    void restored(SimMaster master, long index) {
        wasRestored = true;
        long hash = master.core().digest().hash();
        SimCheck.SNAPSHOT_EQUALS_REPLAY.require(
                hashes.get((int) index - 1) == hash,
                master.id() + " restored a different state from its snapshot at index " + index);
    }

    /** Checks a job that has reached a final state. */
    void ended(JobId id, ShadowState.ShadowJob account) {
        SimJobPlan plan = account.plan();
        switch (account.state()) {
            case SUCCEEDED -> {
                SimCheck.OUTCOME_IS_POSSIBLE.require(
                        plan.canSucceed(), id + " succeeded although its program is " + plan.kind());
                if (plan.publishes()) {
                    Optional<Published> output = sim.storage().at("/out/" + plan.number());
                    SimCheck.OUTPUT_IS_RIGHT.require(output.isPresent(), id + " succeeded without an output");
                }
            }
            case CANCELLED -> {
                SimCheck.OUTCOME_IS_POSSIBLE.require(
                        plan.cancelAt() > 0 || shadow.resumes().wasHeld(id), id + " was cancelled without a request");
                unpublished(id, account);
            }
            default -> unpublished(id, account);
        }
    }

    private void unpublished(JobId id, ShadowState.ShadowJob account) {
        SimJobPlan plan = account.plan();
        Optional<Published> output = sim.storage().at("/out/" + plan.number());
        boolean isThere = output.filter(found -> found.job().equals(id.value())).isPresent();
        SimCheck.NO_EFFECT_BEFORE_COMMIT.require(
                !isThere || account.admitsOutput(), id + " did not succeed but has an output");
    }

    /** Checks that a PLAN attempt does not create a staging directory after the job's cleanup. */
    void prepared(String job, WorkerToken planner, boolean isCleaned) {
        WorkerRef worker = new WorkerRef(new WorkerId(planner.getWorker()), planner.getEpoch());
        SimCheck.CLEANED_STAYS_CLEAN.require(
                !isCleaned || !shadow.isTrusted(worker) || shadow.wasDrained(worker) || shadow.wasSuspected(worker),
                worker + " created the staging directory of " + job + " after the cleanup");
    }

    /** Checks an output just before it becomes visible. */
    void published(String job, String output, List<Winner> winners, Published now) {
        JobId id = new JobId(job);
        ShadowState.ShadowJob account = shadow.job(id);
        if (account == null) {
            throw new Violation(SimCheck.NO_EFFECT_BEFORE_COMMIT, job + " publishes but is unknown");
        }
        SimJobPlan plan = account.plan();
        boolean isAllowed = switch (account.state()) {
            case PUBLISHING, SUCCEEDED, FAILING, CANCELLING -> isComplete(id);
            case FAILED -> account.admitsOutput() && isComplete(id);
            default -> false;
        };
        SimCheck.NO_EFFECT_BEFORE_COMMIT.require(isAllowed, job + " publishes while it is " + account.state());
        StepId last = shadow.steps().last(id);
        int maps = last.isFirst() ? plan.maps() : shadow.steps().maps(last);
        int count = plan.reduces() == 0 ? maps : shadow.steps().reduces(last);
        ShadowState.ShadowStep made = shadow.step(last);
        count += sideFiles(last, maps, plan);
        SimCheck.PUBLISHED_ARE_WINNERS.require(winners.size() == count, job + " publishes " + winners);
        for (Winner winner : winners) {
            TaskKind kind = winner.name().startsWith("part-m-") ? TaskKind.MAP : TaskKind.REDUCE;
            int index = Integer.parseInt(winner.name().substring("part-m-".length()));
            AttemptId won = made == null ? null : made.winner(new TaskId(last, kind, index));
            SimCheck.PUBLISHED_ARE_WINNERS.require(
                    won != null
                            && won.number() == winner.attempt()
                            && winner.step().equals(last.value()),
                    job + " publishes " + winner + ", but " + won + " is committed");
        }
        compareWithReference(plan, now);
        Published before = seen.put(output, now);
        SimCheck.PUBLISHED_IS_FINAL.require(before == null, output + " was published twice");
    }

    /** Returns how many of the committed map attempts of {@code step} wrote a side file. */
    private int sideFiles(StepId step, int maps, SimJobPlan plan) {
        ShadowState.ShadowStep account = Objects.requireNonNull(shadow.step(step));
        int count = 0;
        for (int i = 0; i < maps; i++) {
            AttemptId won = account.winner(new TaskId(step, TaskKind.MAP, i));
            if (won != null && plan.hasSideFile(i, won.number())) {
                sim.cover(Coverage.SIDE_FILE_PUBLISHED);
                count++;
            }
        }
        return count;
    }

    private boolean isComplete(JobId id) {
        ShadowState.ShadowStep last = shadow.step(shadow.steps().last(id));
        return last != null && last.state() == StepState.FINISHED;
    }

    private static void compareWithReference(SimJobPlan plan, Published output) {
        List<Pair> records = new ArrayList<>();
        output.parts().values().forEach(records::addAll);
        records.sort(null);
        List<Pair> right = DataPlane.reference(plan).output();
        SimCheck.OUTPUT_IS_RIGHT.require(
                records.equals(right),
                plan.name() + " (" + plan.kind() + ") published " + records + " instead of " + right);
    }

    /** Runs the checks that apply only at the end of a run. */
    void finish(boolean mustHaveEnded) {
        if (log.isEmpty()) {
            return;
        }
        replay();
        SimMaster ahead = sim.furthestMaster().orElse(null);
        if (ahead == null || ahead.core().appliedIndex() < log.size()) {
            return;
        }
        ahead.core().read(state -> {
            state.jobs().forEach(this::checkCounters);
            return state;
        });
        if (mustHaveEnded) {
            SimCheck.FORMAT_IS_AGREED.require(
                    isFormatAgreed(), "the log still has format " + ahead.core().read(ClusterState::format));
            leak().ifPresent(what -> {
                throw new Violation(SimCheck.NOTHING_LEAKS, what);
            });
        }
    }

    /** Returns whether all masters use the latest log format and the cluster's incarnation has a name. */
    boolean isFormatAgreed() {
        return sim.masters().stream()
                .filter(master -> !master.isPermanentlyDown())
                .allMatch(master -> master.core()
                        .read(state -> state.format() == SimMaster.finalFormat(sim.schedule())
                                && !state.incarnation().name().isEmpty()));
    }

    private void checkCounters(Job job) {
        if (job.state() == JobState.SUCCEEDED) {
            SimJobPlan plan = sim.plan(job.spec().name());
            long counted = job.counters().values().getOrDefault("records", 0L);
            SimCheck.COUNTERS_ARE_RIGHT.require(
                    counted == DataPlane.records(plan),
                    job + " counted " + counted + " records instead of " + DataPlane.records(plan));
            long read = job.counters().values().getOrDefault("read", 0L);
            SimCheck.UNDONE_COUNTS_NOTHING.require(
                    plan.steps() == 1 || read == DataPlane.reference(plan).read(),
                    job + " counted " + read + " records of results");
        }
    }

    /**
     * Describes an attempt or output that a worker still holds, or returns empty. Call it after all jobs have ended.
     */
    Optional<String> leak() {
        for (SimWorker worker : sim.workers()) {
            SimSession session = worker.session();
            if (session == null || worker.isPermanentlyDown()) {
                continue;
            }
            SimExecutor executor = session.executor();
            int busy = executor == null ? 0 : executor.busy();
            if (busy > 0 || !session.core().isIdle() || worker.outputs() > 0) {
                return Optional.of(worker.id() + " has " + busy + " attempts and " + worker.outputs()
                        + " outputs, idle=" + session.core().isIdle());
            }
        }
        return Optional.empty();
    }

    /** Replays the whole log on an empty core and compares the hash. */
    private void replay() {
        if (!wasRestored) {
            return; // Without snapshots, every replica has already replayed the whole log.
        }
        AppliedCore fresh = new AppliedCore(Simulation.CLUSTER, SimMaster.NEXT_FORMAT);
        for (RaftEntry entry : log) {
            if (entry.isOfLibrary()) {
                fresh.passed(new AppliedCore.LogPosition(entry.term(), entry.index()));
            } else {
                fresh.apply(
                        new AppliedCore.LogPosition(entry.term(), entry.index()),
                        entry.bytes().asReadOnlyByteBuffer());
            }
        }
        SimCheck.SNAPSHOT_EQUALS_REPLAY.require(
                fresh.digest().hash() == hashes.get(hashes.size() - 1),
                "replaying the whole log gives a different state");
    }
}
