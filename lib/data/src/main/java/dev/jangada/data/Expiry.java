package dev.jangada.data;

import dev.jangada.storage.StorageException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/** Deletes the versions, runs and writers that nobody may use any more. Thread-safe. */
final class Expiry {
    private final VersionLog log;
    private final History history;

    Expiry(VersionLog log) {
        this.log = log;
        this.history = log.history();
    }

    /**
     * Deletes the runs that were superseded more than {@code grace} ago. Versions stay for at least {@link
     * Maintenance#GRACE}, because writers follow the parent chain. The oldest go first, so that chain has no gap.
     */
    void deleteVersions(Duration grace) throws StorageException {
        boolean isOldest = deletePacks(grace);
        List<Long> numbers = log.numbers();
        for (int i = 1; i < numbers.size(); i++) {
            Optional<Version> next = log.read(numbers.get(i));
            if (next.isEmpty() || !log.isOlder(next.get(), grace)) {
                return;
            }
            for (Run run : log.read(numbers.get(i - 1)).map(Version::runs).orElse(List.of())) {
                // A writer that was paused for a day may have recreated the next version, so check the latest one too.
                if (!next.get().hasRun(run.tag()) && !log.latest().hasRun(run.tag())) {
                    log.deleteRun(run.tag());
                }
            }
            isOldest = isOldest && (isFull(grace) || log.isOlder(next.get(), Maintenance.GRACE));
            if (isOldest) {
                log.deleteVersion(numbers.get(i - 1));
            }
        }
    }

    /** A pack expires as a whole, counting from when it was written. Returns whether no pack is left. */
    private boolean deletePacks(Duration grace) throws StorageException {
        boolean isOldest = true;
        for (long start : history.starts()) {
            Optional<Pack> pack = history.read(start);
            if (pack.isEmpty() || !log.isOlder(pack.get(), grace)) {
                return false;
            }
            Version latest = log.latest();
            for (String run : pack.get().obsoleteRuns()) {
                if (!latest.hasRun(run)) {
                    log.deleteRun(run);
                }
            }
            history.deleteTables(start);
            isOldest = isOldest && (isFull(grace) || log.isOlder(pack.get(), Maintenance.GRACE));
            if (isOldest) {
                history.delete(start);
            }
        }
        return isOldest;
    }

    private static boolean isFull(Duration grace) {
        return grace.compareTo(Maintenance.GRACE) >= 0;
    }

    /** Aborts the writers that began more than {@code grace} ago, and whose run no version lists. */
    void abortWriters(Duration grace) throws StorageException {
        Set<String> writers = new TreeSet<>(log.writers());
        for (long number : log.numbers()) {
            log.read(number).ifPresent(version -> version.runs().forEach(run -> writers.remove(run.tag())));
        }
        for (long start : history.starts()) {
            history.read(start).ifPresent(pack -> pack.obsoleteRuns().forEach(writers::remove));
        }
        for (String writer : writers) {
            Optional<WriteIntent> intent = log.intent(writer);
            if (intent.isPresent() && log.isOlder(intent.get(), grace)) {
                new Transaction(log, intent.get().job()).abort();
            }
        }
    }
}
