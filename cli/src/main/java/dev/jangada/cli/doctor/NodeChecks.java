package dev.jangada.cli.doctor;

import dev.jangada.cli.doctor.Finding.Check;
import dev.jangada.cli.doctor.NodeReport.ClockOffset;
import dev.jangada.protocol.ResourceUse;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/** Checks the clocks, disks and certificates that masters and workers have reported. Pure functions. */
final class NodeChecks {
    /** Deadlines, revocations and the times of events assume clocks that agree. NTP keeps them far closer than this. */
    private static final long MAX_SKEW_MILLIS = 5_000;

    private NodeChecks() {}

    /** Compares each clock with the median, so that one wrong clock is not blamed on the others. */
    static List<Finding> clocks(List<NodeReport> nodes) {
        Map<String, ClockOffset> clocks = new LinkedHashMap<>();
        nodes.forEach(node -> node.clock().ifPresent(clock -> clocks.put(node.name(), clock)));
        if (clocks.isEmpty()) {
            return List.of(Finding.skipped(Check.CLOCKS, "No master or worker has reported its time."));
        }
        clocks.put(ConnectionChecks.THIS_HOST, new ClockOffset(0, 0));
        Map.Entry<String, ClockOffset> median = clocks.entrySet().stream()
                .sorted(Map.Entry.comparingByValue(Comparator.comparingLong(ClockOffset::middleMillis)))
                .toList()
                .get(clocks.size() / 2);
        ClockOffset reference = median.getValue();
        List<Finding> findings = new ArrayList<>();
        clocks.forEach((name, clock) -> {
            long ahead = clock.minMillis() - reference.maxMillis();
            long behind = reference.minMillis() - clock.maxMillis();
            if (Math.max(ahead, behind) > MAX_SKEW_MILLIS) {
                findings.add(Finding.failure(
                        Check.CLOCKS,
                        "The clock of " + name + " is at least " + Math.max(ahead, behind) / 1000 + " s "
                                + (ahead > 0 ? "ahead of" : "behind") + " that of " + median.getKey() + ".",
                        "Synchronize the clocks of all hosts, for example with 'timedatectl set-ntp true'."));
            }
        });
        return findings.isEmpty()
                ? List.of(Finding.ok(Check.CLOCKS, clocks.size() + " clocks agree to within a few seconds."))
                : findings;
    }

    static List<Finding> disks(List<NodeReport> nodes) {
        List<NodeReport> measured = nodes.stream()
                .filter(node -> node.resources().getDiskBytes() > 0)
                .toList();
        List<Finding> full = measured.stream()
                .filter(node -> ResourceUse.isDiskFull(node.resources()))
                .map(node -> Finding.failure(
                        Check.DISKS,
                        "The disk of " + node.name() + " is full: " + free(node) + ".",
                        "Free space on the file system of its --directory, or enlarge it. Delete nothing inside that"
                                + " directory."))
                .toList();
        return !full.isEmpty()
                ? full
                : List.of(measured.stream()
                        .min(Comparator.comparingLong(node -> node.resources().getDiskFreeBytes()))
                        .map(node -> Finding.ok(
                                Check.DISKS,
                                "None of " + measured.size() + " disks is full. The least space is on " + node.name()
                                        + ": " + free(node) + "."))
                        .orElse(Finding.skipped(Check.DISKS, "No master or worker has reported its disk.")));
    }

    private static String free(NodeReport node) {
        return String.format(
                Locale.ROOT,
                "%,d of %,d MB are free",
                node.resources().getDiskFreeBytes() / 1_000_000,
                node.resources().getDiskBytes() / 1_000_000);
    }

    static List<Finding> certificates(List<NodeReport> nodes) {
        List<NodeReport> holders = nodes.stream()
                .filter(node -> node.certificate().getExpiresAtMillis() > 0)
                .toList();
        List<Finding> ending = holders.stream()
                .map(node -> node.certificate())
                .filter(certificate -> !certificate.getWarning().isEmpty())
                .map(certificate -> Finding.failure(
                        Check.CERTIFICATES,
                        certificate.getWarning(),
                        "Run 'jangada security " + (certificate.getAuthorityExpiring() ? "rotate add" : "renew")
                                + " --ca DIR', and copy the new files to the --security directory. No"
                                + " restart is needed."))
                .toList();
        return !ending.isEmpty()
                ? ending
                : holders.stream()
                        .map(node -> Instant.ofEpochMilli(node.certificate().getExpiresAtMillis()))
                        .min(Comparator.naturalOrder())
                        .map(end -> Finding.ok(
                                Check.CERTIFICATES,
                                "The certificates of " + holders.size() + " masters and workers are valid until "
                                        + end.truncatedTo(ChronoUnit.SECONDS) + " or later."))
                        .stream()
                        .toList();
    }
}
