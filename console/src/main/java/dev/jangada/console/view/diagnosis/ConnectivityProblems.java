package dev.jangada.console.view.diagnosis;

import dev.jangada.api.internal.text.PrintableText;
import dev.jangada.console.view.Problems;
import dev.jangada.core.Limits;
import dev.jangada.core.WorkerId;
import dev.jangada.core.cause.Unavailability;
import dev.jangada.core.journal.EventKind;
import dev.jangada.core.policy.Availability;
import dev.jangada.core.policy.DirectoryTable;
import dev.jangada.core.policy.StallDetector;
import dev.jangada.core.policy.StorageOutage;
import dev.jangada.core.policy.link.FailedLink;
import dev.jangada.core.retry.FailedAttempt;
import dev.jangada.core.state.ClusterState;
import dev.jangada.core.state.Job;
import dev.jangada.master.leader.SoftState;
import dev.jangada.master.text.CauseText;
import dev.jangada.master.text.Phrases;
import dev.jangada.protocol.v1.MasterInfo;
import dev.jangada.protocol.v1.Problem;
import dev.jangada.protocol.v1.WorkerMetrics;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Reports links that are down or slow, missing mounts, and jobs that fail attempts without making progress. */
public final class ConnectivityProblems {
    private static final int MAX_LINKS_NAMED = 3;
    private static final int MAX_SUBJECTS = 20;

    private ConnectivityProblems() {}

    /** Returns the problems of the cluster, causes before their effects. */
    static List<Problem> all(ClusterState state, SoftState soft, List<MasterInfo> masters) {
        List<Problem> problems = new ArrayList<>(staleAddresses(state, soft));
        problems.addAll(links(state, soft.availability(), masters));
        problems.addAll(slowLinks(soft.availability()));
        problems.addAll(directories(soft.availability().directoryOutages().stream()));
        problems.addAll(storage(soft.availability().storageOutages().stream()));
        soft.stalls().stream()
                .limit(MAX_SUBJECTS)
                .forEach(stall -> state.job(stall.job())
                        .flatMap(job -> stalled(job, stall))
                        .ifPresent(problems::add));
        return problems;
    }

    /** Returns findings that explain why a running job cannot use some of the cluster's workers. */
    public static List<String> findings(Job job, ClusterState state, SoftState soft) {
        if (job.isEnded()) {
            return List.of();
        }
        List<String> findings = new ArrayList<>();
        links(state, soft.availability(), List.of()).forEach(problem -> findings.add(problem.getMessage()));
        slowLinks(soft.availability()).forEach(problem -> findings.add(problem.getMessage()));
        directories(soft.availability().directoryOutages().stream()
                        .filter(outage ->
                                job.spec().origin().paths().directories().contains(outage.directory())))
                .forEach(problem -> findings.add(problem.getMessage()));
        storage(soft.availability().storageOutages().stream().filter(outage -> outage.affects(job.spec())))
                .forEach(problem -> findings.add(problem.getMessage()));
        soft.availability().unavailable().entrySet().stream()
                .filter(worker -> worker.getValue() != Unavailability.CUT_OFF)
                .limit(MAX_SUBJECTS)
                .forEach(worker -> findings.add(
                        "Worker " + worker.getKey() + " gets no tasks: " + CauseText.of(worker.getValue()) + "."));
        return findings;
    }

    /**
     * Returns one problem for each master that several workers cannot reach, and one for each worker with other broken
     * links. A broken link between two workers is attributed to the worker that gets no tasks.
     */
    private static List<Problem> links(ClusterState state, Availability availability, List<MasterInfo> masters) {
        Map<WorkerId, List<FailedLink>> byWorker = new TreeMap<>();
        Map<String, List<FailedLink>> byMaster = availability.failedLinks().stream()
                .filter(cut -> cut.to().worker().isEmpty() && isAlive(cut.to().id(), masters))
                .collect(Collectors.groupingBy(cut -> cut.to().id(), TreeMap::new, Collectors.toList()));
        byMaster.values().removeIf(cuts -> cuts.size() < 2);
        for (FailedLink cut : availability.failedLinks()) {
            Optional<WorkerId> to = cut.to().worker();
            // If the leader cannot reach that master either, the master itself is reported instead of the link.
            if (to.isPresent()
                    || (isAlive(cut.to().id(), masters)
                            && !byMaster.containsKey(cut.to().id()))) {
                boolean readerGetsTasks =
                        state.worker(cut.from()).filter(availability::getsTasks).isPresent();
                WorkerId subject = readerGetsTasks ? to.orElse(cut.from()) : cut.from();
                byWorker.computeIfAbsent(subject, first -> new ArrayList<>()).add(cut);
            }
        }
        return Stream.concat(
                        byMaster.values().stream().map(ConnectivityProblems::unreachableMaster),
                        byWorker.entrySet().stream()
                                .map(entry -> unreachable(entry.getKey(), entry.getValue(), availability)))
                .limit(MAX_SUBJECTS)
                .toList();
    }

    private static List<Problem> staleAddresses(ClusterState state, SoftState soft) {
        return state.workers().stream()
                .flatMap(worker -> soft.metrics(worker.id()).map(WorkerMetrics::getStaleAddress).stream()
                        .filter(host -> !host.isEmpty())
                        .map(host -> Problems.of(
                                EventKind.LINK_DOWN,
                                "worker/" + worker.id(),
                                "Worker " + worker.id() + " advertises " + host
                                        + ", which no longer leads to its host.",
                                "Update the DNS record, or restart the worker with a new --advertised-host and"
                                        + " --listen-host. Without these options, a worker follows changes of"
                                        + " its address.",
                                "")))
                .limit(MAX_SUBJECTS)
                .toList();
    }

    private static List<Problem> slowLinks(Availability availability) {
        return availability.slowLinks().entrySet().stream()
                .limit(MAX_SUBJECTS)
                .map(link -> Problems.drain(
                        EventKind.WORKER_EXCLUDED,
                        link.getKey(),
                        String.format(
                                Locale.ROOT,
                                "The network link of worker %s is slow: about %.1f Mbit/s. Tasks that read"
                                        + " from it wait.",
                                link.getKey(),
                                link.getValue() / 1_000.0),
                        "Check the interface, the cable and any traffic limits of its host. Until the link"
                                + " recovers, jobs"
                                + " run on the other workers.",
                        "To take the worker out of service:"))
                .toList();
    }

    /** Returns one problem for each worker that cannot use shared directories. They are usually on one mount. */
    private static List<Problem> directories(Stream<DirectoryTable.Outage> outages) {
        return outages
                .sorted(Comparator.comparing(outage -> outage.directory().path()))
                .collect(Collectors.groupingBy(DirectoryTable.Outage::worker, TreeMap::new, Collectors.toList()))
                .values()
                .stream()
                .limit(MAX_SUBJECTS)
                .map(all -> Problems.drain(
                        EventKind.WORKER_EXCLUDED,
                        all.get(0).worker(),
                        "Worker " + all.get(0).worker() + " cannot use "
                                + all.stream()
                                        .map(outage -> outage.directory().path() + " (" + outage.error() + ")")
                                        .distinct()
                                        .limit(MAX_LINKS_NAMED)
                                        .collect(Collectors.joining(", "))
                                + ", which other workers can.",
                        "Mount the shared file system there as on the other hosts. Until then, jobs with"
                                + " these paths run"
                                + " on the other workers.",
                        "To take the worker out of service:"))
                .toList();
    }

    /** Returns one problem for each storage location that workers cannot reach. */
    private static List<Problem> storage(Stream<StorageOutage> outages) {
        return outages
                .collect(Collectors.groupingBy(StorageOutage::location, TreeMap::new, Collectors.toList()))
                .values()
                .stream()
                .limit(MAX_SUBJECTS)
                .map(ConnectivityProblems::unreachableStorage)
                .toList();
    }

    private static Problem unreachableStorage(List<StorageOutage> outages) {
        StorageOutage first = outages.get(0);
        String workers = named(outages.stream().map(StorageOutage::worker));
        return Problems.of(
                EventKind.LINK_DOWN,
                "worker/" + first.worker(),
                (outages.size() == 1 ? "Worker " : "Workers ") + workers + " cannot reach " + first.location() + " ("
                        + first.error() + ").",
                "Check the storage, and the network or the mount on these hosts. Jobs that use this storage run on"
                        + " the other workers, if there are any.",
                Problems.DOCTOR);
    }

    private static Problem unreachableMaster(List<FailedLink> cuts) {
        FailedLink first = cuts.get(0);
        String workers = named(cuts.stream().map(FailedLink::from));
        return Problems.of(
                EventKind.LINK_DOWN,
                "master/" + first.to().id(),
                "Workers " + workers + " cannot reach master " + first.to().id() + " at "
                        + first.to().address() + " (" + first.error() + ").",
                "Check the firewall and the routes of that master's host. The "
                        + "cluster detects automatically when the link recovers.",
                Problems.DOCTOR);
    }

    private static String named(Stream<WorkerId> workers) {
        return PrintableText.list(workers.map(WorkerId::toString).toList(), MAX_LINKS_NAMED, ", ");
    }

    private static boolean isAlive(String master, List<MasterInfo> masters) {
        return masters.stream().anyMatch(info -> info.getId().equals(master) && info.getAlive());
    }

    private static Problem unreachable(WorkerId worker, List<FailedLink> cuts, Availability availability) {
        String links = cuts.stream()
                .limit(MAX_LINKS_NAMED)
                .map(cut -> cut.from() + " cannot reach " + (cut.to().worker().isPresent() ? "" : "master ")
                        + cut.to().id() + " at " + cut.to().address() + " (" + cut.error() + ")")
                .collect(Collectors.joining("; "));
        int more = cuts.size() - MAX_LINKS_NAMED;
        boolean isCutOff = availability.unavailable().get(worker) == Unavailability.CUT_OFF;
        boolean isOfMasters = cuts.stream().allMatch(cut -> cut.to().worker().isEmpty());
        return Problems.of(
                EventKind.LINK_DOWN,
                "worker/" + worker,
                "Worker " + links + (more > 0 ? "; and " + more + " more" : "") + "."
                        + (isCutOff ? " Worker " + worker + " gets no tasks until the link recovers." : ""),
                "Check the firewalls and routes between these hosts"
                        + (isOfMasters ? "" : ", and the workers' --listen-host and --advertised-host")
                        + ". The cluster detects automatically when the link recovers.",
                "jangada workers list");
    }

    /** Returns the problem of {@code job} if it is stalled. */
    static Optional<Problem> stalled(Job job, SoftState soft) {
        return soft.stalls().stream()
                .filter(stall -> stall.job().equals(job.id()))
                .findFirst()
                .flatMap(stall -> stalled(job, stall));
    }

    private static Optional<Problem> stalled(Job job, StallDetector.Stall stall) {
        if (job.isEnded()) {
            return Optional.empty();
        }
        String last = job.recentFailures().stream()
                .reduce((earlier, later) -> later)
                .map(ConnectivityProblems::lastFailure)
                .orElse("");
        return Optional.of(Problems.of(
                EventKind.JOB_STALLED,
                "job/" + job,
                Phrases.job(job) + " has made no progress for " + Phrases.duration(stall.millis()) + ", in which "
                        + Phrases.count(stall.failures(), "attempt")
                        + (stall.failures() == 1 ? " failed or was lost." : " failed or were lost.") + last,
                "See which attempts fail, and where:",
                "jangada jobs explain " + job));
    }

    /** Returns a sentence that quotes {@code failed}, with a leading space. */
    static String lastFailure(FailedAttempt failed) {
        return " The last failure, on " + failed.worker().worker() + ": "
                + Phrases.sentence(
                        Limits.truncate(CauseText.PLAIN.of(failed.failure().cause()), Limits.LOCATION_LENGTH));
    }
}
