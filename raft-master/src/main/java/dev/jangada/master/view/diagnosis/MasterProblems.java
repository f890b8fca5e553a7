package dev.jangada.master.view.diagnosis;

import dev.jangada.core.command.EventKind;
import dev.jangada.master.view.Phrases;
import dev.jangada.master.view.Problems;
import dev.jangada.protocol.ResourceUse;
import dev.jangada.protocol.v1.MasterInfo;
import dev.jangada.protocol.v1.Problem;
import dev.jangada.protocol.v1.Severity;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Diagnoses the masters from what each says of itself and of its calls to the others. No command that it proposes removes
 * a master: nothing that is known here shows that a disk is lost.
 */
final class MasterProblems {
    /** Entries; a busy leader writes some hundred a second. */
    private static final long BEHIND = 1_000;

    /** The median, so that one stall does not count for minutes. etcd's guide asks for a tenth of this at the 99th percentile. */
    private static final double SLOW_SYNC_SECONDS = 0.1;

    /** Several election timeouts: a follower that has heard no leader for this long is not just between two leaders. */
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

    /** How many more masters than a majority answer and hear the leader. */
    private int spare() {
        int deaf = (int) masters.stream().filter(this::missesLeader).count();
        return masters.size() - missing.size() - deaf - (masters.size() / 2 + 1);
    }

    private boolean reachesMajority() {
        return masters.size() - missing.size() > masters.size() / 2;
    }

    private boolean haveMissingStopped() {
        return missing.stream().allMatch(links::hasStopped);
    }

    /** Whether the problem of {@link #noLeader} already covers {@code problem}. */
    boolean isPartOfNoLeader(Problem problem) {
        return !reachesMajority() && problem.getKind().equals(EventKind.MASTER_DOWN.name());
    }

    /** Describes what {@code self} knows when it answers in place of a leader. */
    Problem noLeader(String self) {
        Problem.Builder problem = Problem.newBuilder()
                .setSeverity(Severity.DOWN)
                .setKind("NO_LEADER")
                .setSubject("master")
                .setCommand(Problems.DOCTOR);
        masters.forEach(master -> problem.addOtherSubjects("master/" + master.getId()));
        if (reachesMajority()) {
            return problem.setSentence("No leader answers, though a majority of the masters runs"
                            + leader.map(master -> " and " + master.getId() + " says that it leads")
                                    .orElse("")
                            + ".")
                    .setRemedy("An election takes seconds. If this lasts, check the ports of the masters:")
                    .build();
        }
        String unreached = self + " does not reach "
                + Phrases.and(missing.stream().map(MasterInfo::getId).toList());
        if (haveMissingStopped()) {
            return problem.setSentence("No master can lead: " + unreached
                            + ". Nothing accepts connections at their addresses, so no job makes progress.")
                    .setRemedy("Start them again, and all jobs continue. If their disks are lost, see 'Losing the"
                            + " majority for good' in the operations manual. To check their ports:")
                    .build();
        }
        return problem.setSentence("Master " + self + " has no leader: " + unreached + " ("
                        + missing.stream().map(links::failures).collect(Collectors.joining("; "))
                        + "). They may be down, or they may have a leader and " + self + " is cut off.")
                .setRemedy("Ask another master. Start the masters that have stopped, and check the network:")
                .build();
    }

    String margin() {
        if (spare() < 0) {
            return haveMissingStopped() && !reachesMajority()
                    ? "The majority of the masters is lost."
                    : "No working majority of the masters can be seen from here.";
        } else if (spare() == 0) {
            return "Losing " + (masters.size() == 1 ? "the only" : "one more") + " master "
                    + (haveMissingStopped() ? "stops" : "may stop") + " the cluster until it is back.";
        }
        return links.broken().isEmpty()
                ? "Losing a master costs an election and no work; the cluster can spare " + spare() + "."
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
            } else if (lag > BEHIND || missesLeader(master)) {
                String how = missesLeader(master)
                        ? " runs, but does not hear the leader, "
                                + leader.orElseThrow().getId() + "."
                        : " is " + Phrases.number(lag) + " log entries behind.";
                problems.add(Problems.of(
                        EventKind.MASTER_BEHIND,
                        "master/" + master.getId(),
                        "Master " + master.getId() + how,
                        "Look at its log, its disk and the network to " + master.getRaftAddress() + ":",
                        Problems.DOCTOR));
            }
            addDisk(master, problems);
        }
        if (!links.broken().isEmpty()) {
            problems.add(Problem.newBuilder()
                    .setSeverity(Severity.DEGRADED)
                    .setKind("MASTERS_PARTITIONED")
                    .setSubject("master")
                    .setSentence("Not all running masters reach each other: " + Phrases.and(links.broken()) + ".")
                    .setRemedy("Check the network and the firewall between them:")
                    .setCommand(Problems.DOCTOR)
                    .build());
        }
        return problems;
    }

    /** Silence does not show that a master has stopped, so only a refused connection makes it "down". */
    private Problem missing(MasterInfo master) {
        String name = "Master " + master.getId();
        String subject = "master/" + master.getId();
        if (links.hasStopped(master)) {
            String meaning =
                    spare() == 0 ? ": one more loss stops the cluster" : ": the cluster can spare " + spare() + " more";
            return Problems.of(
                    EventKind.MASTER_DOWN,
                    subject,
                    name + " is down" + (spare() < 0 ? "" : meaning) + ".",
                    "Only if its disk is lost, replace it with 'jangada masters replace " + master.getId()
                            + " NEW=RAFT/API/HTTP'. Otherwise start it again.",
                    "");
        }
        String risk = spare() == 0 ? " One more loss may stop the cluster." : "";
        List<String> witnesses = links.witnesses(master);
        return witnesses.isEmpty()
                ? Problems.of(
                        EventKind.MASTER_DOWN,
                        subject,
                        name + " cannot be reached: " + links.failures(master) + "." + risk,
                        "It may have stopped, or it may be cut off. Check its host and the network ('jangada doctor')."
                                + " If it has stopped, start it again.",
                        "")
                : Problems.of(
                        EventKind.MASTER_DOWN,
                        subject,
                        name + " is running and answers " + Phrases.and(witnesses) + ", but " + links.failures(master)
                                + "." + risk,
                        "Do not replace it. Check the network and the firewall between the masters:",
                        Problems.DOCTOR);
    }

    private static void addDisk(MasterInfo master, List<Problem> problems) {
        String subject = "master/" + master.getId();
        String disk = "The disk of master " + master.getId();
        if (ResourceUse.isDiskFull(master.getResources())) {
            problems.add(Problems.of(
                    EventKind.DISK_FULL,
                    subject,
                    disk + " is full: " + Problems.room(master.getResources()) + ".",
                    "A master ends when it can't write. Make room beside its directory, never in it.",
                    ""));
        }
        if (master.getSyncP50Seconds() > SLOW_SYNC_SECONDS) {
            boolean leads = master.getRole().equals("LEADER");
            problems.add(Problems.of(
                    EventKind.DISK_SLOW,
                    subject,
                    disk + " is slow: syncing the log takes "
                            + Phrases.duration((long) (master.getSyncP50Seconds() * 1000)) + ".",
                    "Give it a disk of its own" + (leads ? "; until then let another master lead:" : "."),
                    leads ? "jangada masters transfer" : ""));
        }
    }
}
