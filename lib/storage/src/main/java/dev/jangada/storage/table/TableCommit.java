package dev.jangada.storage.table;

import dev.jangada.common.TableWrite;
import dev.jangada.storage.JobIdentity;
import dev.jangada.storage.Manifest;
import dev.jangada.storage.OutputArea;
import dev.jangada.storage.StorageException;
import dev.jangada.storage.TableFiles;
import dev.jangada.storage.TableStaging;
import java.util.List;
import java.util.Optional;

/**
 * One job's change of a table, from its first part until it is carried out. All state is in the storage, and any number
 * of processes may act for the job at once. Thread-safe.
 */
public final class TableCommit {
    private final TableFiles table;
    private final ChangeLog log;
    private final JobIdentity job;
    private final TableStaging staging;

    /**
     * Creates no files.
     *
     * @param displayAs the job's output, as the masters know it
     */
    public TableCommit(TableFiles table, JobIdentity job, String displayAs) throws StorageException {
        this.table = table;
        this.log = new ChangeLog(table);
        this.job = job;
        this.staging = table.staging(job, displayAs);
    }

    /** Returns the area to which the job's attempts write. */
    public OutputArea area() {
        return new TableArea(staging.area(), job);
    }

    /**
     * Notes the state of the table, and makes the area ready. May be repeated.
     *
     * @param readsTable whether an input of the job is inside the table
     */
    public void prepare(List<TableWrite> tables, boolean readsTable) throws StorageException {
        if (TablePaths.isPartition(table.path(""))) {
            throw StorageException.permanent(
                    "Cannot replace partitions of " + table.path("") + ", which is itself named"
                            + " like a partition: give the whole table as the output, and partition by all of its keys.");
        }
        Intent intent = log.whileSettled(settled -> {
            Optional<JobIdentity> top = table.publisher("");
            if (top.isPresent()) {
                job.principal()
                        .checkMayChange(
                                "The output " + table.path(""),
                                top.get().principal().name());
            } else if (job.principal().isRestricted()) { // The job is about to become the owner of the whole table.
                Inventory.of(table).checkOwners(table, job.principal());
            }
            return new Intent(
                    tables, settled.latest(), top.map(JobIdentity::tag).orElse(""), readsTable);
        });
        staging.prepare(Intent.FILE.encode(intent));
    }

    /** Returns whether the job is prepared, and has not ended. */
    public boolean isOpen() throws StorageException {
        return staging.intent().isPresent();
    }

    /** Returns whether the job has changed the table, after any change that was under way has been carried out. */
    public boolean isCommitted() throws StorageException {
        ChangeLog.Listing settled = log.settle();
        return log.doneBy(job.tag(), settled)
                .filter(change -> !change.plan().isEmpty())
                .isPresent();
    }

    /**
     * Commits the job and carries out its change. May be repeated after a crash.
     *
     * @return what has happened to each partition, and to the job's rejected records
     * @throws StorageException if the job may not change the table, has ended, or the storage fails
     */
    public List<PartitionChange> publish(Manifest committed, ColumnCheck columns) throws StorageException {
        for (int tries = 0; tries < ChangeLog.MAX_TRIES; tries++) {
            ChangeLog.Listing settled = log.settle();
            Optional<Change> done = log.doneBy(job.tag(), settled);
            if (done.isPresent()) {
                staging.discard();
                return done.get().partitions();
            }
            try {
                propose(settled, committed, columns);
            } catch (StorageException e) {
                // What the attempt has seen counts only if nobody, such as another publisher, was changing the table.
                if (log.list().latest() == settled.latest()) {
                    throw e;
                }
            }
        }
        throw log.busy();
    }

    private void propose(ChangeLog.Listing settled, Manifest committed, ColumnCheck columns) throws StorageException {
        Intent intent = Intent.FILE.decode(staging.intent().orElseThrow(this::ended), "the intent of " + job);
        NewPartitions added = NewPartitions.of(intent.tables(), committed, staging.files(committed));
        ChangePlanner.Planned planned = new ChangePlanner(table, committed, intent, added).plan(settled, columns);
        staging.store(planned.entry().plan(), planned.plan(), committed);
        // An abort closes the job before it looks for plans, so one of the two sees the other.
        if (!isOpen()) {
            abort();
            throw ended();
        }
        log.append(settled, planned.entry());
    }

    private StorageException ended() {
        return StorageException.permanent("The job that was to change " + table.path("") + " has ended, its files were"
                + " deleted, or this worker does not see the same files as the worker that planned the job; the table"
                + " and the directory above it must be on storage that all workers share.");
    }

    /**
     * Ends the job. If it has committed, its change is carried out. Otherwise it never commits. May be repeated.
     *
     * @return whether the job has changed the table
     */
    public boolean abort() throws StorageException {
        staging.close();
        if (!staging.plans().isEmpty() && !isCommitted()) {
            log.append(Change.abandoned(job)); // A delayed publisher aims at a number that is now taken.
        }
        staging.discard();
        return log.list().done(job.tag()::equals).findAny().isPresent();
    }
}
