package dev.jangada.data;

import dev.jangada.storage.JobIdentity;
import dev.jangada.storage.Manifest;
import dev.jangada.storage.OutputArea;
import dev.jangada.storage.PartSummary;
import dev.jangada.storage.StorageException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/**
 * Merges the runs of a data set and deletes expired versions. May run concurrently with any readers and writers.
 * Thread-safe.
 */
public final class Maintenance {
    /** How long a version stays readable after it has been superseded. */
    public static final Duration GRACE = Duration.ofDays(1);

    /** If a data set has more runs than this after an append, the writer merges some of them. */
    static final int MAX_RUNS_WITHOUT_MERGE = 8;

    /** The size limit of an automatic merge. It runs in one thread while the job waits. */
    private static final long MAX_MERGED_BYTES = 1L << 30;

    /** A run of at most this size is always included in a merge, and is copied into the pack of its versions. */
    static final long SMALL_BYTES = 32 << 10;

    private static final long PART_BYTES = 128L << 20;

    private final VersionLog log;
    private final Expiry expiry;

    public Maintenance(VersionLog log) {
        this.log = log;
        this.expiry = new Expiry(log);
    }

    /**
     * Expires, packs and merges after a commit. A failure is only logged: the commit has succeeded, and the next writer
     * tries again.
     */
    void afterCommit() {
        try {
            expiry.deleteVersions(GRACE);
            new Packing(log).run();
            Version latest = log.latest();
            if (latest.runs().size() > MAX_RUNS_WITHOUT_MERGE) {
                merge(latest, newest(latest.runs()));
            }
        } catch (StorageException e) {
            System.getLogger(Maintenance.class.getName())
                    .log(
                            System.Logger.Level.DEBUG,
                            "maintenance failed, and the next writer will retry it: {0}",
                            e.getMessage());
        }
    }

    /**
     * Selects the newest runs of similar size. Each object is thus rewritten a logarithmic number of times (size-tiered
     * compaction).
     */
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
     * Merges all runs into one, in the calling thread. Then deletes superseded runs and the runs of writers that never
     * finished.
     *
     * @param grace the minimum age of deleted data; readers and writers that started earlier than this may fail
     */
    public void compact(Duration grace) throws StorageException {
        Version latest = log.writers().isEmpty() ? log.snapshot().version() : log.latest();
        merge(latest, latest.runs());
        expiry.deleteVersions(grace);
        expiry.abortWriters(grace);
    }

    /** Removes the data set and deletes its runs immediately. */
    public void remove() throws StorageException {
        Version base = log.snapshot().version();
        String state = "was not removed";
        try {
            log.commit(
                    Transaction.writer("rm").tag(),
                    base.number(),
                    Version.Operation.REMOVE,
                    latest -> Version.Content.NONE);
            state = "was removed, but some of its files could not be deleted";
            afterRemoval(base);
        } catch (StorageException e) {
            throw StorageException.permanent(
                    "The data set '" + log.name() + "' " + state + "; if no job is writing to it, you may delete "
                            + log.directory() + " yourself. " + e.getMessage(),
                    e);
        }
    }

    /** Deletes the runs of a data set that was removed by the version after {@code last}. */
    void afterRemoval(Version last) throws StorageException {
        for (Run run : last.runs()) {
            log.deleteRun(run.tag());
        }
        expiry.deleteVersions(Duration.ZERO);
        expiry.abortWriters(GRACE);
    }

    private void merge(Version base, List<Run> runs) throws StorageException {
        if (runs.size() < 2
                && runs.stream()
                        .noneMatch(run -> base.conversion(run, base.schemas()).isPresent())) {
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
                    latest -> replaced(latest, base.schemas(), runs, new Run(writer.tag(), parts)));
        });
    }

    private List<PartSummary> write(Version base, List<Run> runs, OutputArea area) throws StorageException {
        int count = (int) (runs.stream().mapToLong(Run::bytes).sum() / PART_BYTES) + 1;
        for (Run run : runs) {
            count = Math.max(count, base.partitions(run));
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

    private Version.Content replaced(Version latest, Schemas schemas, List<Run> old, Run merged)
            throws StorageException {
        List<Run> runs = new ArrayList<>(latest.runs());
        int first = Collections.indexOfSubList(runs, old);
        // An append to runs of the earlier layout can change the schemas, to which the merged run would not conform.
        if (first < 0 || !latest.schemas().equals(schemas)) {
            throw StorageException.temporary(
                    "Another writer has merged or replaced the data set '" + log.name() + "' meanwhile: try again.",
                    null);
        }
        runs.subList(first, first + old.size()).clear();
        runs.add(first, merged);
        return new Version.Content(latest.schemas(), runs, latest.owner());
    }
}
