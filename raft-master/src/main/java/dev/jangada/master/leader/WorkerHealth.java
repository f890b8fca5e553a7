package dev.jangada.master.leader;

import dev.jangada.core.Limits;
import dev.jangada.core.WorkerId;
import dev.jangada.core.cause.ReleaseReason;
import dev.jangada.core.cause.Unavailability;
import dev.jangada.core.command.Command;
import dev.jangada.core.policy.Availability;
import dev.jangada.core.policy.DirectoryTable;
import dev.jangada.core.policy.DiskRelief;
import dev.jangada.core.policy.DiskSpace;
import dev.jangada.core.policy.OutputWait;
import dev.jangada.core.policy.Protection;
import dev.jangada.core.policy.StorageOutage;
import dev.jangada.core.policy.link.Endpoint;
import dev.jangada.core.policy.link.LinkSpeeds;
import dev.jangada.core.policy.link.LinkTable;
import dev.jangada.core.report.Failure;
import dev.jangada.core.spec.JobOrigin.Directory;
import dev.jangada.core.state.ClusterState;
import dev.jangada.core.state.Worker;
import dev.jangada.master.codec.Codecs;
import dev.jangada.master.replication.ReplicatedCore;
import dev.jangada.master.text.CauseText;
import dev.jangada.protocol.InProcessTransport;
import dev.jangada.protocol.ResourceUse;
import dev.jangada.protocol.v1.LeaderMessage;
import dev.jangada.protocol.v1.ProbeRequest;
import dev.jangada.protocol.v1.ProbeResults;
import dev.jangada.protocol.v1.ProbeTarget;
import dev.jangada.protocol.v1.Resources;
import dev.jangada.protocol.v1.UnreachableStorage;
import dev.jangada.protocol.v1.WorkerMetrics;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.LongSupplier;
import java.util.regex.Pattern;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Collects the inputs of {@link Availability}: it asks workers to probe their network links and shared directories, and
 * tracks their disk space. The result is published in the {@link SoftState}. Owned by the leader loop.
 */
final class WorkerHealth {
    private static final Logger LOG = LoggerFactory.getLogger(WorkerHealth.class);

    /** A probe round without a response is abandoned after this time. Workers use a shorter timeout. */
    private static final long ROUND_TIMEOUT_MILLIS = 20_000;

    private static final int MAX_OUTAGES_PER_WORKER = 8;

    private static final Pattern LOOPBACK = Pattern.compile("(127\\.[0-9.]+|localhost|\\[::1]):\\d+");

    private final long term;
    private final ReplicatedCore core;
    private final SoftState soft;
    private final LongSupplier clock;
    private final LongSupplier logClock;
    private final long silenceMillis;
    private final LinkTable links = new LinkTable();
    private final DirectoryTable directories = new DirectoryTable();
    private final LinkSpeeds speeds = new LinkSpeeds();
    private final DiskRelief relief = new DiskRelief();
    private final Map<WorkerId, DiskRelief.Measurement> disks = new TreeMap<>();
    private final Map<WorkerId, List<StorageOutage>> storageOutages = new TreeMap<>();

    private final Map<WorkerId, Unavailability> hanging = new TreeMap<>();
    private final Set<WorkerId> staleAddresses = new TreeSet<>();

    /** The last round of each trusted worker. */
    private final Map<WorkerId, Round> rounds = new TreeMap<>();

    /** The host of each endpoint, in probing order. A master's host is the empty string. */
    private Map<Endpoint, String> hostIds = Map.of();

    private List<Endpoint> endpoints = List.of();
    private List<Endpoint> masters = List.of();
    private long lastRoundId;
    private boolean isStale;
    private boolean hasSeveralHosts;
    private Optional<WorkerId> toMeasure = Optional.empty();

    /** A round of probes. Its targets and directories are cleared once the worker has responded. */
    private record Round(long id, long startMillis, List<Endpoint> targets, List<Directory> directories) {
        boolean isEmpty() {
            return targets.isEmpty() && directories.isEmpty();
        }
    }

    WorkerHealth(long term, ReplicatedCore core, SoftState soft, LeaderContext context) {
        this.term = term;
        this.core = core;
        this.soft = soft;
        this.clock = context.clock();
        this.logClock = context.logClock();
        this.silenceMillis = 2 * context.settings().heartbeat().toMillis();
    }

    /** Starts tracking a worker's new session. */
    void attached(WorkerSession session) {
        startProbing(session.worker());
        measured(session.worker(), session.resources());
    }

    private void startProbing(WorkerId worker) {
        rounds.put(worker, new Round(0, clock.getAsLong() - ROUND_TIMEOUT_MILLIS, List.of(), List.of()));
    }

    /** Records a worker's disk measurement. */
    void measured(WorkerId worker, Resources resources) {
        boolean isFull = ResourceUse.isDiskFull(resources);
        DiskRelief.Measurement before = resources.getDiskBytes() > 0
                ? disks.put(
                        worker,
                        new DiskRelief.Measurement(resources.getDiskBytes(), resources.getDiskFreeBytes(), isFull))
                : disks.remove(worker);
        isStale |= isFull != (before != null && before.isFull());
        isStale |= before != null
                && before.freeBytes() >= Availability.LAST_RESORT_BYTES
                && resources.getDiskFreeBytes() < Availability.LAST_RESORT_BYTES;
    }

    /** Returns how to get disk space back. Called about once per second. */
    DiskRelief.Advice relief(ClusterState state) {
        return relief.update(state, availability(state), disks, clock.getAsLong());
    }

    /** Records whether a worker that answers can also work. */
    void checkedProgress(WorkerId worker, WorkerMetrics metrics) {
        Optional<Unavailability> reason = HangingWorkers.reason(metrics);
        Unavailability before = reason.isPresent() ? hanging.put(worker, reason.get()) : hanging.remove(worker);
        if (!reason.equals(Optional.ofNullable(before))) {
            isStale = true;
            reason.ifPresent(why -> LOG.warn("worker={} term={} cannot work: {}", worker, term, CauseText.of(why)));
        }
    }

    /** Records whether a worker's advertised host still leads to it. */
    void checkedAddress(WorkerId worker, boolean isValid) {
        isStale |= isValid ? staleAddresses.remove(worker) : staleAddresses.add(worker);
    }

    /** Records the speed of a worker's link, in kbit/s. */
    void measuredLink(WorkerId worker, int speed) {
        speeds.measured(worker, speed);
    }

    /** Updates the sets of workers and masters. Called about once per second. */
    void update(ClusterState state) {
        rounds.keySet().removeIf(worker -> !isTrusted(state, worker));
        storageOutages.keySet().removeIf(worker -> !isTrusted(state, worker));
        hanging.keySet().removeIf(worker -> !isTrusted(state, worker));
        staleAddresses.removeIf(worker -> !isTrusted(state, worker));
        disks.keySet().removeIf(worker -> !isTrusted(state, worker));
        hostIds = new LinkedHashMap<>();
        for (WorkerId id : rounds.keySet()) {
            Worker worker = state.worker(id).orElseThrow();
            hostIds.put(Endpoint.of(worker), worker.profile().hostId());
        }
        // Workers on one host share their mounts and their link.
        hasSeveralHosts = hostIds.values().stream().distinct().count() > 1;
        directories.update(state, rounds.keySet(), logClock.getAsLong());
        toMeasure = speeds.next(
                rounds.keySet().stream()
                        .map(id -> state.worker(id).orElseThrow())
                        .filter(worker -> hasSeveralHosts
                                && !LOOPBACK.matcher(worker.profile().address()).matches())
                        .toList(),
                clock.getAsLong());
        masters.stream()
                .filter(master ->
                        !LOOPBACK.matcher(master.address()).matches() && !InProcessTransport.serves(master.address()))
                .forEach(master -> hostIds.put(master, ""));
        endpoints = List.copyOf(hostIds.keySet());
        links.retain(rounds.keySet(), hostIds.keySet());
        isStale = true;
    }

    /** Records the storage locations that a worker cannot reach. They replace its previous report. */
    void probedStorage(WorkerId worker, List<UnreachableStorage> unreachable) {
        List<StorageOutage> outages = unreachable.stream()
                .limit(MAX_OUTAGES_PER_WORKER)
                .map(each -> new StorageOutage(
                        worker,
                        Limits.truncate(each.getLocation(), Limits.LOCATION_LENGTH),
                        Limits.truncate(each.getError(), Limits.LOCATION_LENGTH)))
                .toList();
        isStale |= !outages.equals(Objects.requireNonNullElse(storageOutages.put(worker, outages), List.of()));
    }

    private static boolean isTrusted(ClusterState state, WorkerId worker) {
        return state.worker(worker).filter(Worker::isTrusted).isPresent();
    }

    /** Returns the current availability, recomputing it if an input has changed. */
    Availability availability(ClusterState state) {
        if (isStale) {
            isStale = false;
            Map<WorkerId, Long> freeBytes = new TreeMap<>();
            disks.forEach((worker, disk) -> freeBytes.put(worker, disk.freeBytes()));
            Map<WorkerId, Long> fullDisks = new TreeMap<>(freeBytes);
            fullDisks
                    .keySet()
                    .removeIf(
                            worker -> !Objects.requireNonNull(disks.get(worker)).isFull());
            soft.decided(Availability.of(state, links.failedLinks(), fullDisks, staleAddresses, hanging)
                    .with(DiskSpace.of(freeBytes))
                    .with(directories.outages(clock.getAsLong()), speeds.slow())
                    .with(storageOutages.values().stream().flatMap(List::stream).toList()));
        }
        return soft.availability();
    }

    /** Sends a request to each worker whose next round is due. Must not be called under the state lock. */
    void requestProbes(Iterable<WorkerSession> sessions, long nowMillis) {
        masters = core.leadership().masters().stream()
                .map(master -> new Endpoint(Endpoint.Kind.MASTER, master.id(), master.apiAddress()))
                .toList();
        for (WorkerSession session : sessions) {
            WorkerId worker = session.worker();
            if (!rounds.containsKey(worker) && core.read(state -> isTrusted(state, worker))) {
                startProbing(worker); // A drained worker that is resumed keeps its session.
            }
            Round last = rounds.get(worker);
            if (last == null || !session.channel().isReady()) {
                continue;
            }
            if (toMeasure.equals(Optional.of(worker))) {
                toMeasure = Optional.empty();
                session.channel()
                        .send(LeaderMessage.newBuilder()
                                .setTerm(term)
                                .setMeasureLink(true)
                                .build());
            }
            long interval = last.isEmpty() ? links.intervalMillis(worker) : ROUND_TIMEOUT_MILLIS;
            if (nowMillis - last.startMillis() >= interval) {
                // There is no network between workers on one host, so those links are probed only after a failed fetch.
                String hostId = session.profile().hostId();
                List<Endpoint> targets = links.nextRound(worker, endpoints, to -> !hostId.equals(hostIds.get(to)));
                Round round = new Round(
                        ++lastRoundId, nowMillis, targets, hasSeveralHosts ? directories.watched() : List.of());
                rounds.put(worker, round);
                if (!round.isEmpty()) {
                    session.channel().send(request(round));
                }
            }
        }
    }

    private LeaderMessage request(Round round) {
        ProbeRequest.Builder request = ProbeRequest.newBuilder().setId(round.id());
        for (Endpoint to : round.targets()) {
            request.addTargets(ProbeTarget.newBuilder()
                    .setAddress(to.address())
                    .setWorker(to.worker().map(WorkerId::value).orElse("")));
        }
        round.directories().forEach(directory -> request.addDirectories(Codecs.DIRECTORY.encode(directory)));
        return LeaderMessage.newBuilder().setTerm(term).setProbeRequest(request).build();
    }

    /** Records the probe results of {@code from}. Results for any round but the current one are ignored. */
    void probed(WorkerId from, ProbeResults results) {
        Round round = rounds.get(from);
        if (round == null || round.id() != results.getId() || round.targets().size() != results.getErrorsCount()) {
            return;
        }
        rounds.put(from, new Round(round.id(), round.startMillis(), List.of(), List.of()));
        for (int i = 0; i < Math.min(round.directories().size(), results.getDirectoryErrorsCount()); i++) {
            directories.checked(
                    from,
                    round.directories().get(i),
                    results.getDirectoryErrors(i),
                    round.startMillis(),
                    clock.getAsLong());
        }
        for (int i = 0; i < results.getErrorsCount(); i++) {
            Endpoint to = round.targets().get(i);
            if (results.getErrors(i).isEmpty()) {
                if (links.probeSucceeded(from, to)) {
                    LOG.info("worker={} term={} reaches {} at {} again", from, term, to.id(), to.address());
                }
            } else if (isRunning(to) && links.probeFailed(from, to, results.getErrors(i))) {
                LOG.warn("worker={} term={} cannot reach {} at {}", from, term, to.id(), to.address());
                isStale = true;
            }
        }
    }

    /**
     * Returns false for a worker that the leader does not hear either. It may be dead, which the liveness policy
     * handles.
     */
    private boolean isRunning(Endpoint endpoint) {
        return endpoint.worker().map(this::isRunning).orElse(true);
    }

    /** Returns whether the leader has just heard from a worker. */
    boolean isRunning(WorkerId worker) {
        return soft.contact(worker)
                .filter(contact -> contact.isAttached() && clock.getAsLong() - contact.heardMillis() <= silenceMillis)
                .isPresent();
    }

    /** Records a failed fetch, and returns what to propose for it: see {@link Availability#filterReport}. */
    Optional<Command.ReportOutputLost> judge(Command.ReportOutputLost report) {
        return core.read(state -> {
            WorkerId reader = report.worker().worker();
            // A holder that the leader does not hear either will return or be suspected. It keeps its outputs until
            // then.
            if (Availability.unreachableHolder(state, report)
                    .filter(holder -> !isRunning(holder.id()))
                    .isPresent()) {
                return Optional.empty();
            }
            Availability.unreachableHolder(state, report)
                    .filter(holder -> !holder.id().equals(reader) && rounds.containsKey(reader))
                    .map(Endpoint::of)
                    .filter(holder -> hostIds.containsKey(holder) && isRunning(holder))
                    .ifPresent(holder -> links.fetchFailed(reader, holder));
            return availability(state).filterReport(state, report);
        });
    }

    /**
     * Returns what to propose for a failed attempt. One that has lost its input with a worker is only released.
     *
     * @param wasRefused whether the worker may not run the job
     */
    Command judge(Command.FailAttempt failed, boolean wasRefused) {
        if (wasRefused && core.read(state -> Protection.isLastRefusal(state, failed.attempt()))) {
            Failure last = new Failure(Failure.Kind.PERMANENT, failed.failure().message(), "");
            return new Command.FailAttempt(failed.attempt(), failed.worker(), last);
        }
        boolean isBlameless = failed.failure().kind() == Failure.Kind.FETCH
                && core.read(state ->
                        OutputWait.explainsFailedFetch(state, failed.attempt().task()));
        return isBlameless
                ? new Command.ReleaseAttempt(
                        failed.attempt(),
                        failed.worker(),
                        new ReleaseReason.ByWorker(failed.failure().message()))
                : failed;
    }

    /** Returns the reports that follow from one that {@link #judge} has returned. */
    List<Command.ReportOutputLost> impliedBy(Command.ReportOutputLost report) {
        return core.read(state -> availability(state).impliedReports(state, report, this::isRunning));
    }
}
