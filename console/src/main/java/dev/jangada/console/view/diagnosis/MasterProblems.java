package dev.jangada.console.view.diagnosis;

import dev.jangada.console.view.Problems;
import dev.jangada.core.journal.EventKind;
import dev.jangada.core.journal.Observation;
import dev.jangada.master.replication.ReplicaHealth;
import dev.jangada.master.text.Phrases;
import dev.jangada.protocol.DiskProbe;
import dev.jangada.protocol.ResourceUse;
import dev.jangada.protocol.v1.MasterInfo;
import dev.jangada.protocol.v1.Problem;
import dev.jangada.protocol.v1.Severity;
import dev.jangada.protocol.v1.UploadShortage;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Finds problems of the masters, using each master's report about itself and about its calls to the others.
 *
 * <p>No suggested command removes a master, because these reports cannot prove that a disk is lost.
 */
final class MasterProblems {
    /**
     * The lag, in log entries, above which a master is reported. A busy leader writes a few hundred entries per second.
     */
    private static final long BEHIND = 1_000;

    /**
     * A disk is slow if writes have recently waited this long, and its median sync has been as slow for minutes. For
     * comparison, etcd recommends a tenth of this value at the 99th percentile.
     */
    private static final long SLOW_SYNC_MILLIS = 100;

    /** A disk is slow if writes have waited this long for most of the last ten seconds. */
    private static final long SLOW_WAIT_MILLIS = 500;

    /**
     * A follower that has not heard from a leader for this long (several election timeouts) is not just waiting for an
     * election.
     */
    private static final long LEADER_SILENT_MILLIS = 5_000;

    private final List<MasterInfo> masters;
    private final List<MasterInfo> missing;
    private final MasterLinks links;
    private final Optional<MasterInfo> leader;

    MasterProblems(List<MasterInfo> masters) {
        this.masters = masters;
        this.missing = masters.stream().filter(master -> !master.getAlive()).toList();
        this.links = new MasterLinks(masters);
        this.leader = masters.stream()
                .filter(master -> master.getAlive() && master.getRole().equals("LEADER"))
                .max(Comparator.comparingLong(MasterInfo::getTerm));
    }

    private boolean missesLeader(MasterInfo master) {
        return master.getAlive()
                && leader.filter(leading -> !leading.equals(master)).isPresent()
                && (master.getRole().equals("CANDIDATE") || master.getLeaderSilentMillis() > LEADER_SILENT_MILLIS);
    }

    /** Returns how many more masters can fail before the majority is lost. Negative if it is already lost. */
    private int spare() {
        int deaf = (int) masters.stream()
                .filter(master -> missesLeader(master) || master.getDiskStallMillis() >= DiskProbe.STALLED.toMillis())
                .count();
        return masters.size() - missing.size() - deaf - (masters.size() / 2 + 1);
    }

    private boolean reachesMajority() {
        return masters.size() - missing.size() > masters.size() / 2;
    }

    private boolean haveMissingStopped() {
        return missing.stream().allMatch(links::hasStopped);
    }

    /** Returns whether the problem from {@link #noLeader} already covers {@code problem}. */
    boolean isPartOfNoLeader(Problem problem) {
        return !reachesMajority() && problem.getKind().equals(EventKind.MASTER_UNREACHABLE.name());
    }

    /** Returns the notice that replaces {@link #noLeader} while a requested transfer can still end in an election. */
    Optional<Problem> handover(Observation request, String self) {
        String from = Problems.id(request.subject());
        boolean hasDied = !(request instanceof Observation.LeaderStopping)
                && missing.stream().anyMatch(master -> master.getId().equals(from));
        boolean isRecent = masters.stream()
                .anyMatch(master -> master.getId().equals(self)
                        && master.getLeaderSilentMillis() > 0
                        && master.getLeaderSilentMillis() <= LEADER_SILENT_MILLIS);
        return hasDied || !isRecent || !reachesMajority()
                ? Optional.empty()
                : Optional.of(Problem.newBuilder()
                        .setSeverity(Severity.NOTICE)
                        .setKind("HANDOVER")
                        .setSubject("master")
                        .setMessage("Master " + from + " is handing over its leadership. Jobs continue in a moment.")
                        .build());
    }

    /** Returns the problem that master {@code self} reports when it has no leader. */
    Problem noLeader(String self) {
        Problem.Builder problem = Problem.newBuilder()
                .setSeverity(Severity.DOWN)
                .setKind(EventKind.NO_LEADER.name())
                .setSubject("master")
                .setCommand(Problems.DOCTOR);
        masters.forEach(master -> problem.addOtherSubjects("master/" + master.getId()));
        if (reachesMajority()) {
            return problem.setMessage("No leader responds, although a majority of the masters is running"
                            + leader.map(master -> " and " + master.getId() + " reports that it is the leader")
                                    .orElse("")
                            + ".")
                    .setRemedy(
                            "An election takes a few seconds. On slow disks or overloaded machines, raise the masters' "
                                    + "--timeout-scale. Otherwise check their ports:")
                    .build();
        }
        String unreached = self + " does not reach "
                + Phrases.and(missing.stream().map(MasterInfo::getId).toList());
        if (haveMissingStopped()) {
            return problem.setMessage("No leader can be elected: " + unreached
                            + ". Nothing accepts connections at their addresses, so no job makes progress.")
                    .setRemedy("Start them again, and all jobs will continue. If their disks are lost, see "
                            + "'jangada masters recover --help'. To check their ports:")
                    .build();
        }
        return problem.setMessage("Master " + self + " has no leader: " + unreached + " ("
                        + missing.stream().map(links::failures).collect(Collectors.joining("; "))
                        + "). They may have stopped, or they may have a leader and " + self + " is cut off.")
                .setRemedy("Ask another master. Start the masters that have stopped, and check the network:")
                .build();
    }

    String margin() {
        if (spare() < 0) {
            return haveMissingStopped() && !reachesMajority()
                    ? "The majority of the masters is lost."
                    : "This master cannot see a working majority of the masters.";
        } else if (spare() == 0) {
            return "Losing " + (masters.size() == 1 ? "the only" : "one more") + " master "
                    + (haveMissingStopped() ? "stops" : "may stop") + " the cluster until it is back.";
        }
        return links.broken().isEmpty()
                ? "Losing a master causes at most an election and loses no work; masters that can fail: " + spare()
                        + "."
                : "Losing a master may stop the cluster, because not all masters reach each other.";
    }

    List<Problem> all() {
        List<Problem> problems = new ArrayList<>();
        long committed =
                masters.stream().mapToLong(MasterInfo::getCommitIndex).max().orElse(0);
        for (MasterInfo master : masters) {
            long lag = committed - master.getAppliedIndex();
            if (!master.getAlive()) {
                problems.add(missing(master));
            } else if (master.getLoopStallMillis() >= ReplicaHealth.LOOP_STALLED.toMillis()) {
                problems.add(Problems.of(
                        EventKind.MASTER_BEHIND,
                        "master/" + master.getId(),
                        "Master " + master.getId() + " answers, but its scheduler has been stuck for "
                                + Phrases.duration(master.getLoopStallMillis()) + ".",
                        "Take a thread dump of it with 'kill -QUIT', report that as a bug, and restart the master.",
                        ""));
            } else if ((lag > BEHIND || missesLeader(master))
                    && diskProblem(master).isEmpty()) {
                String how = missesLeader(master)
                        ? " is running, but does not hear from the leader, "
                                + leader.orElseThrow().getId() + "."
                        : " is " + Phrases.number(lag) + " log entries behind.";
                problems.add(Problems.of(
                        EventKind.MASTER_BEHIND,
                        "master/" + master.getId(),
                        "Master " + master.getId() + how,
                        "Check its log, its disk and the network path to " + master.getRaftAddress() + ":",
                        Problems.DOCTOR));
            }
            addDisk(master, problems);
        }
        if (!links.broken().isEmpty()) {
            problems.add(Problem.newBuilder()
                    .setSeverity(Severity.DEGRADED)
                    .setKind("MASTERS_PARTITIONED")
                    .setSubject("master")
                    .setMessage("Not all running masters reach each other: " + Phrases.and(links.broken()) + ".")
                    .setRemedy("Check the network and the firewall between them:")
                    .setCommand(Problems.DOCTOR)
                    .build());
        }
        return problems;
    }

    /**
     * Describes a master that does not respond. It is said to have stopped only if its connections are refused, because
     * a timeout does not prove that.
     */
    private Problem missing(MasterInfo master) {
        String start = "Master " + master.getId() + " is unreachable: ";
        String subject = "master/" + master.getId();
        String restart = Problems.restartCommand(masters, master.getId());
        String startAgain = restart.isEmpty() ? "start it again." : "start it again:";
        if (links.hasStopped(master)) {
            String meaning = spare() == 0
                    ? " Losing one more master stops the cluster."
                    : " The cluster can tolerate losing " + spare() + " more.";
            return Problems.of(
                    EventKind.MASTER_UNREACHABLE,
                    subject,
                    start + "it is not running." + (spare() < 0 ? "" : meaning),
                    "Only if its disk is lost, replace it with 'jangada masters replace " + master.getId()
                            + " NEW=RAFT/API/HTTP'. Otherwise " + startAgain,
                    restart);
        }
        String risk = spare() == 0 ? " Losing one more master may stop the cluster." : "";
        List<String> witnesses = links.witnesses(master);
        return witnesses.isEmpty()
                ? Problems.of(
                        EventKind.MASTER_UNREACHABLE,
                        subject,
                        start + links.failures(master) + "." + risk,
                        "It may have stopped, or it may be cut off. Check its host and the network ('jangada doctor')."
                                + " If it has stopped, " + startAgain,
                        restart)
                : Problems.of(
                        EventKind.MASTER_UNREACHABLE,
                        subject,
                        start + links.failures(master) + ", although it is running and answers "
                                + Phrases.and(witnesses) + "." + risk,
                        "Do not replace it. Check the network and the firewall between the masters:",
                        Problems.DOCTOR);
    }

    private static void addDisk(MasterInfo master, List<Problem> problems) {
        String subject = "master/" + master.getId();
        String disk = "The disk of master " + master.getId();
        UploadShortage shortage = master.getUploadShortage();
        boolean isFull = ResourceUse.isDiskFull(master.getResources());
        if (isFull || shortage.getMissingBytes() > 0) {
            boolean hasUploads = shortage.getUsedBytes() > 0;
            problems.add(Problems.of(
                    EventKind.DISK_FULL,
                    subject,
                    disk + (isFull ? " is full: " : " is nearly full: ") + Problems.freeSpace(master.getResources())
                            + ".",
                    "The master refuses uploads, and exits when it cannot write. Enlarge the disk or delete other files"
                            + " on it, but never delete files in the master's directory."
                            + (hasUploads
                                    ? " Uploads take " + Phrases.bytes(shortage.getUsedBytes())
                                            + ", and are deleted when their jobs end or are cancelled:"
                                    : ""),
                    hasUploads ? "jangada uploads list" : ""));
        }
        Optional<String> problem = diskProblem(master);
        if (problem.isPresent()) {
            boolean leads = master.getRole().equals("LEADER");
            problems.add(Problems.of(
                    EventKind.DISK_SLOW,
                    subject,
                    disk + " " + problem.get() + ".",
                    "Check that disk, and give the master one of its own"
                            + (leads ? "; until then, transfer leadership to another master:" : "."),
                    leads ? "jangada masters transfer" : ""));
        }
    }

    /** Returns a verb phrase about a disk that hangs or is slow. Such a disk also explains why its master lags. */
    private static Optional<String> diskProblem(MasterInfo master) {
        long wait = master.getDiskWaitMillis();
        if (master.getDiskStallMillis() >= DiskProbe.STALLED.toMillis()) {
            return Optional.of("hangs: a write has been waiting for " + Phrases.duration(master.getDiskStallMillis()));
        }
        boolean isSlow = wait >= SLOW_WAIT_MILLIS
                || (wait > SLOW_SYNC_MILLIS && master.getSyncP50Seconds() * 1000 > SLOW_SYNC_MILLIS);
        return isSlow ? Optional.of("is slow: writes wait for " + Phrases.duration(wait)) : Optional.empty();
    }
}
