package dev.jangada.worker.session;

import dev.jangada.protocol.v1.Assignment;
import dev.jangada.protocol.v1.AttemptRef;
import dev.jangada.protocol.v1.Directive;
import dev.jangada.protocol.v1.ErrorCode;
import dev.jangada.protocol.v1.ErrorDetail;
import dev.jangada.protocol.v1.FailureKind;
import dev.jangada.protocol.v1.HeldOutputs;
import dev.jangada.protocol.v1.Hello;
import dev.jangada.protocol.v1.JobDescription;
import dev.jangada.protocol.v1.JobVersion;
import dev.jangada.protocol.v1.LeaderMessage;
import dev.jangada.protocol.v1.LostOutput;
import dev.jangada.protocol.v1.MapOutputs;
import dev.jangada.protocol.v1.Outcome;
import dev.jangada.protocol.v1.PlanChunk;
import dev.jangada.protocol.v1.Report;
import dev.jangada.protocol.v1.TaskStage;
import dev.jangada.protocol.v1.Welcome;
import dev.jangada.protocol.v1.WorkerDetails;
import dev.jangada.protocol.v1.WorkerLocation;
import dev.jangada.protocol.v1.WorkerMessage;
import dev.jangada.protocol.v1.WorkerToken;
import dev.jangada.worker.attempt.AttemptNames;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The worker's state machine. It tracks attempts, map outputs and pending reports. It takes messages and events, and
 * returns instructions and reports. It has no clock, threads or I/O. Not thread-safe.
 */
public final class WorkerCore {

    private static final long SPACING_MILLIS = 1;

    /**
     * The leader queues about 60 ms of short tasks on a worker. Each report costs a log entry, and at 5 ms those took
     * half of the leader's CPU time.
     */
    private static final long BATCHING_MILLIS = 30;

    /** A leader relies on at most the last 20,000 locations that it sent. */
    private static final int MAX_LOCATIONS = 30_000;

    private Identity self;
    private boolean hasMoved;
    private final ResourcePool resources;
    private final OutgoingReports reports = new OutgoingReports();
    private final Map<AttemptRef, HeldAttempt> held = new LinkedHashMap<>();
    private final Set<AttemptRef> stopping = new LinkedHashSet<>();
    /**
     * ABORT attempts that wait for a PLAN attempt of their job, which could otherwise recreate the files that they
     * delete, and attempts that wait for the resources of a stopping attempt.
     */
    private final Map<AttemptRef, Assignment> waiting = new LinkedHashMap<>();

    private final Map<AttemptRef, LostOutput> losses = new LinkedHashMap<>();

    /** The outputs that are being uploaded. The leader asks for only a few at a time. */
    private final Set<AttemptRef> uploading = new LinkedHashSet<>();

    /** The version of the map output table for each known step. */
    private final Map<String, Long> jobs = new LinkedHashMap<>();

    private final Map<WorkerToken, WorkerLocation> locations = new LinkedHashMap<>();
    private String clusterId;
    private long epoch;
    private long term;
    private long seenIndex;
    private long seenTerm;
    private boolean isAttached;
    /** The outputs of earlier processes, until a leader has welcomed this one. */
    private List<AttemptRef> keptOutputs = List.of();

    /** The number of held attempts that have no outcome yet. */
    private int unfinished;

    private boolean isDraining;

    /**
     * Identifies a worker process.
     *
     * @param worker the worker's id
     * @param incarnation a random id chosen when the process started
     * @param details the worker's address, slots and other properties
     */
    public record Identity(String worker, String incarnation, WorkerDetails details) {}

    /**
     * Creates the state of a newly started worker.
     *
     * @param clusterId the id of its cluster; empty if it has not joined one
     */
    public WorkerCore(Identity self, String clusterId, ResourcePool resources) {
        this.resources = resources;
        this.self = self;
        this.clusterId = clusterId;
    }

    /** Offers the outputs that earlier processes wrote in {@code keptEpoch}. Call it before the first Hello. */
    public void offer(long keptEpoch, List<AttemptRef> outputs) {
        epoch = keptEpoch;
        keptOutputs = List.copyOf(outputs);
        hasMoved = !outputs.isEmpty(); // Readers may know the address of an earlier process.
        outputs.forEach(output -> jobs.put(output.getJob(), 0L)); // The leader says when their files can be deleted.
    }

    /** Returns the id of the worker's cluster, or an empty string if it has not joined one. */
    public String clusterId() {
        return clusterId;
    }

    /**
     * Returns the worker's id and current epoch. Before the first Welcome, the epoch is that of the offered outputs,
     * or 0.
     */
    public WorkerToken token() {
        return WorkerToken.newBuilder().setWorker(self.worker()).setEpoch(epoch).build();
    }

    /** Returns the highest term seen. */
    public long term() {
        return term;
    }

    /** Returns whether a leader has welcomed the worker on the current stream. */
    public boolean isAttached() {
        return isAttached;
    }

    /** Returns whether the worker has no attempts, no unacknowledged reports and no open jobs. */
    public boolean isIdle() {
        return held.isEmpty() && stopping.isEmpty() && losses.isEmpty() && jobs.isEmpty();
    }

    /** Returns the attempts that are running or queued. */
    public List<AttemptRef> running() {
        return held.values().stream()
                .filter(HeldAttempt::isRunning)
                .map(attempt -> attempt.attempt)
                .toList();
    }

    /** Returns the first message of a new stream. */
    public WorkerMessage hello() {
        isAttached = false;
        Hello.Builder hello = Hello.newBuilder()
                .setClusterId(clusterId)
                .setWorker(self.worker())
                .setIncarnation(self.incarnation())
                .setEpoch(epoch)
                .setDetails(self.details())
                .setMoved(hasMoved)
                .addAllHeld(held.keySet())
                .addAllKeptOutputs(keptOutputs)
                .addAllUploading(uploading)
                .addAllUploading(reports.uploads())
                .setLastTerm(term)
                .setSeenIndex(seenIndex)
                .setSeenTerm(seenTerm);
        jobs.forEach((job, version) ->
                hello.addKnownJobs(JobVersion.newBuilder().setJob(job).setMapOutputsVersion(version)));
        return WorkerMessage.newBuilder().setHello(hello).build();
    }

    /** Changes the address in later Hellos. */
    void moved(String address) {
        hasMoved = true;
        self = new Identity(
                self.worker(),
                self.incarnation(),
                self.details().toBuilder().setAddress(address).build());
    }

    /** Records that the stream has closed. Attempts keep running. */
    public void streamLost() {
        isAttached = false;
    }

    /** Handles a message from the current stream, and returns the resulting instructions. */
    public List<Instruction> receive(LeaderMessage message) {
        List<Instruction> out = new ArrayList<>();
        switch (message.getMessageCase()) {
            case REFUSED -> refused(message.getRefused(), out);
            case WELCOME -> {
                if (isCurrent(message, out)) {
                    welcome(message.getWelcome(), out);
                }
            }
            case DIRECTIVE -> {
                // A directive before the Welcome concerns an older epoch, which the Welcome ends anyway.
                if (isCurrent(message, out) && isAttached) {
                    directive(message.getDirective(), out);
                }
            }
            case MESSAGE_NOT_SET -> {
                // Ignore a message type that this release does not know.
            }
        }
        return out;
    }

    private boolean isCurrent(LeaderMessage message, List<Instruction> out) {
        if (message.getTerm() < term) {
            isAttached = false;
            out.add(new Instruction.Reconnect(
                    ErrorDetail.newBuilder()
                            .setCode(ErrorCode.NOT_LEADER)
                            .setMessage(
                                    "it leads in term " + message.getTerm() + ", but there is a leader of term " + term)
                            .build(),
                    false));
            return false;
        }
        term = message.getTerm();
        // A leader that welcomes the worker either has every entry that the worker has seen, or has accepted their loss
        // and started a new generation.
        if (message.getMessageCase() == LeaderMessage.MessageCase.WELCOME || message.getIndex() > seenIndex) {
            seenIndex = message.getIndex();
            seenTerm = message.getIndexTerm();
        }
        return true;
    }

    private void refused(ErrorDetail reason, List<Instruction> out) {
        isAttached = false;
        boolean isFinal = reason.getCode() == ErrorCode.WRONG_CLUSTER || reason.getCode() == ErrorCode.SUPERSEDED;
        out.add(isFinal ? new Instruction.End(reason) : new Instruction.Reconnect(reason, false));
    }

    private void welcome(Welcome welcome, List<Instruction> out) {
        if (!clusterId.isEmpty() && !clusterId.equals(welcome.getClusterId())) {
            out.add(new Instruction.End(ErrorDetail.newBuilder()
                    .setCode(ErrorCode.WRONG_CLUSTER)
                    .setMessage(
                            "the masters belong to cluster " + welcome.getClusterId() + ", the worker to " + clusterId)
                    .build()));
            return;
        }
        clusterId = welcome.getClusterId();
        boolean isNew = epoch != welcome.getEpoch() || !keptOutputs.isEmpty();
        keptOutputs = List.of();
        if (epoch != welcome.getEpoch()) {
            abandon(out);
            epoch = welcome.getEpoch();
        }
        if (jobs.isEmpty()) {
            locations.clear();
        }
        isAttached = true;
        held.values().forEach(HeldAttempt::markUnreported);
        reports.begin(held.values(), losses.values());
        out.add(new Instruction.Attach(welcome, isNew));
    }

    private void abandon(List<Instruction> out) {
        if (epoch != 0) {
            out.add(new Instruction.Abandon(epoch));
        }
        unfinished = 0;
        held.clear();
        stopping.clear();
        waiting.clear();
        losses.clear();
        uploading.clear();
        reports.uploads().clear();
        jobs.clear();
        locations.clear();
        reports.clear();
        resources.loans.clear();
        epoch = 0;
    }

    private void directive(Directive directive, List<Instruction> out) {
        if (directive.getFenced()) {
            abandon(out);
            isAttached = false;
            out.add(new Instruction.Reconnect(
                    ErrorDetail.newBuilder()
                            .setCode(ErrorCode.NOT_READY)
                            .setMessage("the leader has fenced this worker")
                            .build(),
                    true));
            return;
        }
        directive.getJobsList().forEach(job -> describe(job, out));
        for (MapOutputs changes : directive.getMapOutputsList()) {
            if (!learn(changes, out)) {
                return;
            }
        }
        directive.getAssignList().forEach(assignment -> assign(assignment, out));
        directive.getStopList().forEach(attempt -> stop(attempt, out));
        directive.getSettledList().forEach(attempt -> settle(attempt, out));
        directive.getCommitGrantsList().forEach(attempt -> grantCommit(attempt, out));
        directive.getSettledLossesList().forEach(losses::remove);
        directive.getStopList().stream()
                .filter(uploading::contains)
                .forEach(output -> out.add(new Instruction.Stop(output)));
        directive.getUploadList().forEach(output -> upload(output, directive.getShortOfSpace(), out));
        directive.getDiscardList().forEach(output -> out.add(new Instruction.Discard(AttemptNames.check(output))));
        directive.getForgetJobsList().forEach(job -> forget(job, out));
    }

    private void describe(JobDescription job, List<Instruction> out) {
        AttemptNames.checkJob(job.getJob());
        jobs.putIfAbsent(job.getJob(), 0L);
        out.add(new Instruction.Describe(job));
    }

    /**
     * Applies map output changes. Returns false if there is a gap in the versions; the worker then reconnects, and its
     * Hello tells the leader where to resume.
     */
    private boolean learn(MapOutputs changes, List<Instruction> out) {
        for (WorkerLocation location : changes.getWorkersList()) {
            locations.remove(location.getWorker()); // Reinsert it as the newest entry.
            locations.put(location.getWorker(), location);
            if (locations.size() > MAX_LOCATIONS) {
                locations.remove(locations.keySet().iterator().next());
            }
        }
        Long known = jobs.get(changes.getJob());
        if (known != null
                && changes.getToVersion() == 0
                && (changes.getDepartedCount() + changes.getWorkersCount() > 0 || changes.hasSuspected())) {
            out.add(new Instruction.UpdateMapOutputs(changes));
        }
        if (known == null || changes.getToVersion() <= known) {
            return true;
        }
        if (changes.getFromVersion() > known) {
            isAttached = false;
            out.add(new Instruction.Reconnect(
                    ErrorDetail.newBuilder()
                            .setCode(ErrorCode.NOT_READY)
                            .setMessage("changes of map outputs are missing between versions " + known + " and "
                                    + changes.getFromVersion() + " of " + changes.getJob())
                            .build(),
                    true));
            return false;
        }
        jobs.put(changes.getJob(), changes.getToVersion());
        out.add(new Instruction.UpdateMapOutputs(located(changes)));
        return true;
    }

    /** Adds the locations of the workers that the changes name. The leader sends each location only once per stream. */
    private MapOutputs located(MapOutputs changes) {
        Set<WorkerLocation> holders = new LinkedHashSet<>();
        for (HeldOutputs held : changes.getHeldList()) {
            WorkerLocation location = locations.get(held.getHolder());
            if (location != null) {
                holders.add(location);
            }
        }
        return changes.toBuilder().clearWorkers().addAllWorkers(holders).build();
    }

    private void assign(Assignment assignment, List<Instruction> out) {
        AttemptRef attempt = AttemptNames.check(assignment.getAttempt());
        if (held.putIfAbsent(attempt, new HeldAttempt(attempt)) != null) {
            return;
        }
        unfinished++;
        admit(assignment).map(Instruction.Start::new).ifPresentOrElse(out::add, () -> waiting.put(attempt, assignment));
    }

    /** Returns the assignment for the executor, or empty if it must wait. */
    private Optional<Assignment> admit(Assignment assignment) {
        AttemptRef attempt = assignment.getAttempt();
        boolean isTooEarly = attempt.getStage() == TaskStage.ABORT && isPlanning(attempt.getJob());
        return isTooEarly ? Optional.empty() : resources.take(assignment);
    }

    private void upload(AttemptRef output, boolean isShortOfSpace, List<Instruction> out) {
        if (uploading.add(AttemptNames.check(output))) {
            out.add(new Instruction.Start(Assignment.newBuilder()
                    .setAttempt(output)
                    .setUpload(true)
                    .setShortOfSpace(isShortOfSpace)
                    .build()));
        }
    }

    /** Returns whether an attempt is assigned to this worker and has not been stopped. */
    boolean holds(AttemptRef attempt) {
        return held.containsKey(attempt);
    }

    /** Returns whether the output of a finished attempt is being uploaded. */
    boolean isUploading(AttemptRef output) {
        return uploading.contains(output);
    }

    private boolean isPlanning(String job) {
        return Stream.concat(running().stream(), stopping.stream())
                .anyMatch(attempt ->
                        attempt.getStage() == TaskStage.PLAN && attempt.getJob().equals(job));
    }

    private void stop(AttemptRef attempt, List<Instruction> out) {
        HeldAttempt stopped = held.remove(attempt);
        boolean hasBegun = waiting.remove(attempt) == null;
        if (stopped != null && stopped.isRunning()) {
            unfinished--;
            if (hasBegun) {
                stopping.add(attempt);
                out.add(new Instruction.Stop(attempt));
            }
        }
        reports.drop(attempt);
    }

    /** Handles the leader's acknowledgment of an attempt. If the attempt is still running, it is stopped. */
    private void settle(AttemptRef attempt, List<Instruction> out) {
        stop(attempt, out);
    }

    /** Passes a grant to its attempt. The leader repeats a grant on each new stream. */
    private void grantCommit(AttemptRef attempt, List<Instruction> out) {
        HeldAttempt known = held.get(attempt);
        if (known != null && known.awaitsCommitRight) {
            known.awaitsCommitRight = false;
            out.add(new Instruction.GrantCommit(attempt));
        }
    }

    private void forget(String job, List<Instruction> out) {
        for (AttemptRef attempt : List.copyOf(held.keySet())) {
            if (attempt.getJob().equals(job)) {
                stop(attempt, out);
            }
        }
        losses.values().removeIf(loss -> loss.getLost().getJob().equals(job));
        if (jobs.remove(job) != null) {
            out.add(new Instruction.Forget(job));
        }
    }

    /** Records that an attempt has started. */
    public void started(AttemptRef attempt) {
        HeldAttempt known = held.get(attempt);
        if (known != null) {
            known.isStarted = true;
            reports.add(known);
        }
    }

    /** Records an attempt's progress, from 0 to 1. */
    public void progress(AttemptRef attempt, double fraction) {
        HeldAttempt known = held.get(attempt);
        if (known != null) {
            known.progress = fraction;
        }
    }

    /** Records that an attempt is not hung. */
    public void alive(AttemptRef attempt) {
        HeldAttempt known = held.get(attempt);
        if (known != null) {
            known.isAlive = true;
        }
    }

    /** Records the new log tail of a running attempt, for the next heartbeat. */
    public void logged(AttemptRef attempt, String tail) {
        HeldAttempt known = held.get(attempt);
        if (known != null && !known.log.equals(tail)) {
            known.log = tail;
            known.isLogReported = false;
        }
    }

    /** Records a chunk of splits from a PLAN attempt. */
    public void planned(PlanChunk chunk) {
        HeldAttempt known = held.get(chunk.getAttempt());
        if (known != null) {
            known.chunks.add(chunk);
            reports.add(known);
        }
    }

    /** Records that an attempt could not read a map output. */
    public void lost(LostOutput loss) {
        if (held.containsKey(loss.getReader()) && losses.putIfAbsent(loss.getLost(), loss) == null) {
            reports.add(loss);
        }
    }

    /** Records that an attempt asks for the right to commit. The request is sent on each stream until it is granted. */
    public void requestsCommit(AttemptRef attempt) {
        HeldAttempt known = held.get(attempt);
        if (known != null) {
            known.awaitsCommitRight = true;
            reports.add(known);
        }
    }

    /**
     * Records the outcome of an attempt or an upload.
     *
     * @return the assignments that were waiting for this attempt and must now be started
     */
    public List<Assignment> finished(Outcome outcome) {
        if (uploading.remove(outcome.getAttempt())) {
            reports.addUpload(outcome);
            return List.of();
        }
        HeldAttempt known = held.get(outcome.getAttempt());
        if (known == null) {
            if (stopping.remove(outcome.getAttempt())) {
                reports.slotFreed();
            }
        } else if (known.outcome == null) {
            known.outcome = isDraining ? excused(outcome) : outcome;
            unfinished--;
            reports.add(known);
        }
        resources.loans.remove(outcome.getAttempt());
        List<Assignment> ready =
                waiting.values().stream().flatMap(next -> admit(next).stream()).toList();
        ready.forEach(next -> waiting.remove(next.getAttempt()));
        return ready;
    }

    /**
     * Turns a failure that a signal can cause into a release. A batch scheduler signals all processes of an allocation
     * at its end, also those of the job's code. That must not use up the task's failure budget.
     */
    private static Outcome excused(Outcome outcome) {
        FailureKind kind = outcome.getFailed().getKind();
        return kind == FailureKind.USER_CODE || kind == FailureKind.EXECUTOR_DIED || kind == FailureKind.EXECUTOR_LOST
                ? outcome.toBuilder()
                        .setReleased("it failed while its worker was stopping")
                        .build()
                : outcome;
    }

    /** Makes all later reports ask for no more tasks. */
    public void drain() {
        isDraining = true;
        reports.slotFreed();
    }

    /** Returns whether there are updates to report immediately. */
    public boolean hasUpdates() {
        return isAttached && reports.hasUpdates();
    }

    /**
     * Returns whether there are updates that can wait briefly. These are starts of attempts, which may finish at any
     * moment.
     */
    public boolean hasMinorUpdates() {
        return isAttached && reports.hasMinorUpdates();
    }

    /**
     * Returns the minimum interval between reports, which batches outcomes that arrive quickly. The interval is longer
     * while more attempts are queued than have unreported updates. No slot goes idle then, and a small report costs the
     * masters about as much as a large one.
     */
    public long spacingMillis() {
        return unfinished - self.details().getSlots() > reports.attempts() ? BATCHING_MILLIS : SPACING_MILLIS;
    }

    /** Returns the next report, or empty if there are no updates or no leader. */
    public Optional<WorkerMessage> nextReport() {
        return hasUpdates() || hasMinorUpdates() ? Optional.of(report(reports.next(losses))) : Optional.empty();
    }

    /** Returns a heartbeat with the progress of the attempts, or empty if there is no leader. */
    public Optional<WorkerMessage> heartbeat() {
        if (!isAttached) {
            return Optional.empty();
        }
        Report.Builder report = reports.next(losses);
        OutgoingReports.addProgress(held.values(), report);
        return Optional.of(report(report));
    }

    private WorkerMessage report(Report.Builder report) {
        int free = Math.max(0, self.details().getSlots() - stopping.size() - unfinished);
        return WorkerMessage.newBuilder()
                .setReport(report.setFreeSlots(free).setDraining(isDraining))
                .build();
    }
}
