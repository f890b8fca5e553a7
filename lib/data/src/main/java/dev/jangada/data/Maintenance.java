package dev.jangada.data;

import dev.jangada.storage.JobIdentity;
import dev.jangada.storage.Manifest;
import dev.jangada.storage.OutputArea;
import dev.jangada.storage.PartSummary;
import dev.jangada.storage.StorageException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/** Merges the runs of a data set, and deletes what nobody needs any more. Safe beside any readers and writers. Thread-safe. */
public final class Maintenance {
    /** How long a version can be read after the next one was made. */
    public static final Duration GRACE = Duration.ofDays(1);

    /** With more runs, who appends merges some. */
    static final int MAX_RUNS_WITHOUT_MERGE = 8;

    /** Of a merge that nobody has asked for: one thread does it, and a job waits for it. */
    private static final long MAX_MERGED_BYTES = 1L << 30;

    /** So little is always worth merging. */
    private static final long SMALL_BYTES = 1 << 20;

    private static final long PART_BYTES = 128L << 20;

    private final VersionLog log;

    /** Of a data set. */
    public Maintenance(VersionLog log) {
        this.log = log;
    }

    /** What each writer does. It has succeeded whatever happens here, and the next one tries again. */
    void afterCommit() {
        try {
            expire(GRACE);
            Version latest = log.latest();
            if (latest.runs().size() > MAX_RUNS_WITHOUT_MERGE) {
                merge(latest, newest(latest.runs()));
            }
        } catch (StorageException e) {
            System.getLogger(Maintenance.class.getName())
                    .log(System.Logger.Level.DEBUG, "left to the next writer: {0}", e.getMessage());
        }
    }

    /** Runs of about one size are merged, so that an object is written again a logarithmic number of times (size-tiered compaction). */
    private static List<Run> newest(List<Run> runs) {
        int first = runs.size();
        long bytes = 0;
        while (first > 0) {
            long older = runs.get(first - 1).bytes();
            if (bytes + older > MAX_MERGED_BYTES
                    || (runs.size() - first >= 2 && older > Math.max(SMALL_BYTES, 2 * bytes))) {
                break;
            }
            bytes += older;
            first--;
        }
        return runs.subList(first, runs.size());
    }

    /**
     * Merges all runs into one, in the calling thread, and deletes replaced runs and those of writers that never ended.
     *
     * @param grace what is younger stays; readers and writers that began before that may fail, and say so
     */
    public void compact(Duration grace) throws StorageException {
        Version latest = log.writers().isEmpty() ? log.snapshot().version() : log.latest();
        merge(latest, latest.runs());
        expire(grace);
        abortWriters(grace);
    }

    /** Removes the data set, and deletes its runs at once. */
    public void remove() throws StorageException {
        Version base = log.snapshot().version();
        String state = "is not removed";
        try {
            log.commit(
                    Transaction.writer("rm").tag(),
                    base.number(),
                    Version.Operation.REMOVE,
                    latest -> Version.Content.NONE);
            state = "is removed, but not all of its files are";
            afterRemoval(base);
        } catch (StorageException e) {
            throw StorageException.permanent(
                    "The data set '" + log.name() + "' " + state + "; while nobody writes to it, you may delete "
                            + log.directory() + " yourself. " + e.getMessage(),
                    e);
        }
    }

    /** Deletes the runs of a data set that was removed in the version after {@code last}. */
    void afterRemoval(Version last) throws StorageException {
        for (Run run : last.runs()) {
            log.deleteRun(run.tag());
        }
        expire(Duration.ZERO);
        abortWriters(GRACE);
    }

    private void merge(Version base, List<Run> runs) throws StorageException {
        if (runs.size() < 2) {
            return;
        }
        JobIdentity writer = Transaction.writer("merge");
        Transaction transaction = new Transaction(log, writer);
        transaction.runOrAbort(() -> {
            transaction.begin(Version.Operation.MERGE, base, false, base.schemas());
            List<PartSummary> parts = write(base, runs, transaction.area());
            transaction.commit(
                    transaction.intent(),
                    new Manifest(writer, "merge", parts),
                    latest -> replaced(latest, runs, new Run(writer.tag(), parts)));
        });
    }

    private List<PartSummary> write(Version base, List<Run> runs, OutputArea area) throws StorageException {
        int count = (int) (runs.stream().mapToLong(Run::bytes).sum() / PART_BYTES) + 1;
        for (Run run : runs) {
            count = Math.max(count, run.parts().size());
        }
        Snapshot snapshot = new Snapshot(log, base, PartCache.NONE);
        List<PartSummary> parts = new ArrayList<>();
        for (HashPartition partition : HashPartition.all(count)) {
            try (ObjectCursor objects = snapshot.scan(runs, partition);
                    TableWriter table = new TableWriter(area, 0, partition, base.schemas())) {
                for (StoredObject object = objects.next(); object != null; object = objects.next()) {
                    table.add(object.key(), object.value());
                }
                parts.add(table.commit());
            }
        }
        return parts;
    }

    private Version.Content replaced(Version latest, List<Run> old, Run merged) throws StorageException {
        List<Run> runs = new ArrayList<>(latest.runs());
        int first = Collections.indexOfSubList(runs, old);
        if (first < 0) {
            throw StorageException.temporary(
                    "Somebody else has merged or replaced the data set '" + log.name() + "' meanwhile: try again.",
                    null);
        }
        runs.subList(first, first + old.size()).clear();
        runs.add(first, merged);
        return new Version.Content(latest.schemas(), runs, latest.owner());
    }

    /** Goes from the oldest version on, so that the chain from the latest one has no gap. Writers need that for a day in any case. */
    private void expire(Duration grace) throws StorageException {
        List<Long> numbers = log.numbers();
        boolean isOldest = true;
        for (int i = 1; i < numbers.size(); i++) {
            Optional<Version> next = log.read(numbers.get(i));
            if (next.isEmpty() || !isOlder(next.get().time(), grace)) {
                return;
            }
            for (Run run : log.read(numbers.get(i - 1)).map(Version::runs).orElse(List.of())) {
                // The next one may be that of a writer who came a day late, and count for nothing.
                if (!next.get().hasRun(run.tag()) && !log.latest().hasRun(run.tag())) {
                    log.deleteRun(run.tag());
                }
            }
            isOldest &= isOlder(next.get().time(), GRACE);
            if (isOldest) {
                log.deleteVersion(numbers.get(i - 1));
            }
        }
    }

    private void abortWriters(Duration grace) throws StorageException {
        Set<String> writers = new TreeSet<>(log.writers());
        for (long number : log.numbers()) {
            log.read(number).ifPresent(version -> version.runs().forEach(run -> writers.remove(run.tag())));
        }
        for (String writer : writers) {
            Optional<WriteIntent> intent = log.intent(writer);
            if (intent.isPresent() && isOlder(intent.get().time(), grace)) {
                new Transaction(log, intent.get().job()).abort();
            }
        }
    }

    private boolean isOlder(Instant time, Duration grace) {
        return grace.isZero() || time.plus(grace).isBefore(log.warehouse().now());
    }
}
