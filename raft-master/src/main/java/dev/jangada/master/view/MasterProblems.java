package dev.jangada.master.view;

import dev.jangada.core.EventKind;
import dev.jangada.protocol.ResourceUse;
import dev.jangada.protocol.v1.MasterInfo;
import dev.jangada.protocol.v1.Problem;
import dev.jangada.protocol.v1.Severity;
import java.util.ArrayList;
import java.util.List;

/** Diagnoses the masters from what each says of itself. */
final class MasterProblems {
    /** Entries; a busy leader writes some hundred a second. */
    private static final long BEHIND = 1_000;

    /** The median, so that one stall does not count for minutes. etcd's guide asks for a tenth of this at the 99th percentile. */
    private static final double SLOW_SYNC_SECONDS = 0.1;

    private final List<MasterInfo> masters;
    private final List<String> down;

    MasterProblems(List<MasterInfo> masters) {
        this.masters = masters;
        this.down = masters.stream()
                .filter(master -> !master.getAlive())
                .map(MasterInfo::getId)
                .toList();
    }

    private int spare() {
        return masters.size() - down.size() - (masters.size() / 2 + 1);
    }

    /** What {@code self} makes of it that no leader answers. */
    Problem noLeader(String self) {
        Problem.Builder problem = Problem.newBuilder()
                .setSeverity(Severity.DOWN)
                .setKind("NO_LEADER")
                .setSubject("master");
        if (spare() >= 0) {
            return problem.setSentence(
                            "No leader answers, though a majority of the masters runs: no task starts until one does.")
                    .setRemedy(
                            "An election takes seconds. If this stays, see whether the masters reach each other's raft ports:")
                    .setCommand("jangada masters list")
                    .build();
        }
        return problem.setSentence("No master can lead: " + self + " does not reach " + String.join(" and ", down)
                        + ", so no job gets on.")
                .setRemedy("Start " + (spare() == -1 ? "one" : -spare())
                        + " of them again, and all goes on. Only if their disks are lost for good:")
                .setCommand("jangada masters recover --directory DIR")
                .build();
    }

    String margin() {
        if (spare() < 0) {
            return "The majority of the masters is lost.";
        }
        return spare() == 0
                ? "Losing " + (masters.size() == 1 ? "the only" : "one more")
                        + " master stops the cluster until it is back."
                : "Losing a master costs about a second and no work; the cluster can spare " + spare() + ".";
    }

    List<Problem> all() {
        List<Problem> problems = new ArrayList<>();
        long committed =
                masters.stream().mapToLong(MasterInfo::getCommitIndex).max().orElse(0);
        boolean isLed = masters.stream().anyMatch(master -> master.getRole().equals("LEADER"));
        for (MasterInfo master : masters) {
            String id = master.getId();
            String subject = "master/" + id;
            String replace = "jangada masters replace " + id + " NEW=RAFT/API/HTTP";
            long lag = committed - master.getAppliedIndex();
            if (!master.getAlive()) {
                String meaning = spare() < 0
                        ? ""
                        : spare() == 0
                                ? ": one more loss stops the cluster"
                                : ": the cluster can spare " + spare() + " more";
                problems.add(Problems.of(
                        EventKind.MASTER_DOWN,
                        subject,
                        "Master " + id + " is down" + meaning + ".",
                        "Nothing answers at " + master.getApiAddress()
                                + ". Start it again; if its disk is lost, start a new one with --join, and:",
                        replace));
            } else if (lag > BEHIND || (isLed && master.getRole().equals("CANDIDATE"))) {
                String how = lag > BEHIND
                        ? " is " + Sentences.number(lag) + " log entries behind."
                        : " runs, but does not hear the leader.";
                problems.add(Problems.of(
                        EventKind.MASTER_BEHIND,
                        subject,
                        "Master " + id + how,
                        "Look at its disk and at the network to " + master.getRaftAddress()
                                + "; if it does not catch up:",
                        replace));
            }
            addDisk(master, replace, problems);
        }
        return problems;
    }

    private static void addDisk(MasterInfo master, String replace, List<Problem> problems) {
        String subject = "master/" + master.getId();
        String disk = "The disk of master " + master.getId();
        if (ResourceUse.isDiskFull(master.getResources())) {
            problems.add(Problems.of(
                    EventKind.DISK_FULL,
                    subject,
                    disk + " is full: " + Problems.room(master.getResources()) + ".",
                    "A master ends when it can't write. Make room beside its directory, never in it; or move it:",
                    replace));
        }
        if (master.getSyncP50Seconds() > SLOW_SYNC_SECONDS) {
            boolean leads = master.getRole().equals("LEADER");
            problems.add(Problems.of(
                    EventKind.DISK_SLOW,
                    subject,
                    disk + " is slow: syncing the log takes "
                            + Sentences.duration((long) (master.getSyncP50Seconds() * 1000)) + ".",
                    "Give it a disk of its own" + (leads ? "; until then let another master lead:" : ", or move it:"),
                    leads ? "jangada masters transfer" : replace));
        }
    }
}
