package dev.jangada.core.policy;

import dev.jangada.core.Limits;
import dev.jangada.core.WorkerId;
import dev.jangada.core.spec.JobOrigin.Directory;
import dev.jangada.core.state.ClusterState;
import dev.jangada.core.state.Job;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * Decides which shared directories the workers check, and which workers cannot use them. It is not replicated. Not
 * thread-safe.
 *
 * <p>A worker is blamed after two failed checks in a row, if another worker has since used the directory. A directory
 * that was deleted, or a file server that is down, therefore blames nobody.
 */
public final class DirectoryTable {
    private static final int MAX_DIRECTORIES = 16;
    private static final int ERROR_LENGTH = 150;

    /** How long the directories of an ended job are checked, so that an idle cluster also names a missing mount. */
    private static final long WATCH_MILLIS = 3_600_000;

    /** How long a successful check shows that the directory is usable. */
    private static final long EVIDENCE_MILLIS = 20_000;

    private final Map<Directory, Checks> table = new LinkedHashMap<>();

    /** A worker cannot use a directory that other workers can. */
    public record Outage(WorkerId worker, Directory directory, String error) {}

    private record Failures(long firstMillis, boolean isRepeated, String error) {}

    private static final class Checks {
        private final Map<WorkerId, Failures> failures = new TreeMap<>();

        /** When the latest successful check was requested. */
        private long usedMillis = Long.MIN_VALUE;
    }

    /**
     * Selects the directories of the live and then the latest jobs, and forgets all workers except {@code workers}.
     *
     * @param wallMillis the leader's wall clock, as in log entries
     */
    public void update(ClusterState state, Set<WorkerId> workers, long wallMillis) {
        List<Directory> wanted = state.jobs().stream()
                .filter(job -> !job.isEnded() || wallMillis - job.endedMillis() <= WATCH_MILLIS)
                .filter(job -> !job.spec().origin().paths().directories().isEmpty())
                .sorted(Comparator.comparing(Job::isEnded).thenComparingLong(job -> -job.submittedMillis()))
                .flatMap(job -> job.spec().origin().paths().directories().stream())
                .distinct()
                .limit(MAX_DIRECTORIES)
                .toList();
        table.keySet().retainAll(wanted);
        wanted.forEach(directory -> table.computeIfAbsent(directory, first -> new Checks()));
        table.values().forEach(checks -> checks.failures.keySet().retainAll(workers));
    }

    /** Returns the directories that each worker checks. */
    public List<Directory> watched() {
        return List.copyOf(table.keySet());
    }

    /** Records a check, whose {@code error} is empty if it succeeded. Times are from the leader's monotonic clock. */
    public void checked(WorkerId worker, Directory directory, String error, long askedMillis, long nowMillis) {
        Checks checks = table.get(directory);
        if (checks != null && error.isEmpty()) {
            checks.failures.remove(worker);
            checks.usedMillis = Math.max(checks.usedMillis, askedMillis);
        } else if (checks != null) {
            checks.failures.merge(
                    worker,
                    new Failures(nowMillis, false, Limits.truncate(error, ERROR_LENGTH)),
                    (earlier, last) -> new Failures(earlier.firstMillis(), true, last.error()));
        }
    }

    /** Returns the outages at a time of the leader's monotonic clock. */
    public List<Outage> outages(long nowMillis) {
        List<Outage> outages = new ArrayList<>();
        table.forEach((directory, checks) -> checks.failures.forEach((worker, failures) -> {
            if (failures.isRepeated()
                    && checks.usedMillis > Math.max(failures.firstMillis(), nowMillis - EVIDENCE_MILLIS)) {
                outages.add(new Outage(worker, directory, failures.error()));
            }
        }));
        return outages;
    }
}
