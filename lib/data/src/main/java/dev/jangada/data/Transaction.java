package dev.jangada.data;

import dev.jangada.storage.InputFile;
import dev.jangada.storage.JobIdentity;
import dev.jangada.storage.Manifest;
import dev.jangada.storage.OutputArea;
import dev.jangada.storage.StorageException;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;

/**
 * Adds one run to a data set atomically. All state is in the storage, so each process of a job creates its own
 * instance. Every method may be repeated after a crash, and may be called by several processes at once.
 */
public final class Transaction {
    /** Each run costs a lookup a request, and costs a scan an open file. */
    private static final int MAX_RUNS = 100;

    private final VersionLog log;
    private final JobIdentity job;

    public Transaction(VersionLog log, JobIdentity job) {
        this.log = log;
        this.job = job;
    }

    /** How a transaction treats the existing objects. */
    public enum Mode {
        /** The data set must not exist. */
        CREATE,
        /** The objects are replaced. A concurrent change fails the transaction. */
        REPLACE,
        /** The objects are kept, including objects that other writers add concurrently. */
        APPEND,
        /**
         * The objects are kept. A concurrent change fails the transaction, because the new objects depend on the old
         * ones.
         */
        UPDATE
    }

    /** Returns a unique identity for a writer that is not a job. */
    static JobIdentity writer(String what) {
        return new JobIdentity("none", UUID.randomUUID().toString(), what);
    }

    /** Returns the area for the run's tables. It is usable after {@link #prepare}. */
    public OutputArea area() throws StorageException {
        return log.warehouse().storage().output(log.runDirectory(job.tag()), job);
    }

    /** Rejects file inputs that overlap the data set's directory. */
    public void checkDisjoint(List<String> inputs, List<InputFile> files) throws StorageException {
        log.warehouse().storage().checkDisjoint(inputs, files, log.directory());
    }

    /**
     * Starts the transaction. A job that also reads the data set must take its snapshot after this call.
     *
     * @throws StorageException if the state of the data set does not allow the mode
     */
    public void prepare(Mode mode, Schemas schemas) throws StorageException {
        Version base = log.latest();
        checkOwner(base);
        boolean appends = mode == Mode.APPEND || mode == Mode.UPDATE;
        if (appends) {
            checkAppend(base, schemas);
        } else if (mode == Mode.CREATE && base.exists()) {
            throw StorageException.permanent("The data set '" + log.name()
                    + "' exists; give --overwrite to replace it or --append to add to it, or choose another name.");
        }
        checkNotNewer(base);
        begin(appends ? Version.Operation.APPEND : Version.Operation.SAVE, base, mode != Mode.APPEND, schemas);
    }

    void begin(Version.Operation operation, Version base, boolean isExclusive, Schemas schemas)
            throws StorageException {
        log.recordIntent(new WriteIntent(job, log.warehouse().now(), operation, base.number(), isExclusive, schemas));
        area().prepare(false);
    }

    /**
     * Refuses to replace, hide or remove what a later job has written. A job finds that if a recovery has brought it
     * back, or if a job with another mode has overtaken it.
     */
    private void checkNotNewer(Version latest) throws StorageException {
        if (job.isBeforeJobWithTag(latest.lastJob())) {
            throw StorageException.permanent("The data set '" + log.name() + "' was changed by " + latest.lastJob()
                    + ", which was submitted after " + job.job()
                    + ". A job does not replace newer data: to replace it, submit the job again.");
        }
    }

    private void checkOwner(Version version) throws StorageException {
        if (version.exists()) {
            job.principal().checkMayChange("The data set '" + log.name() + "'", version.owner());
        }
    }

    /**
     * Starts the removal of the data set, which {@link #remove} completes.
     *
     * @throws StorageException if the data set does not exist, or the job's user may not change it
     */
    public void prepareRemoval() throws StorageException {
        Version base = log.snapshot().version();
        checkOwner(base);
        checkNotNewer(base);
        log.recordIntent(new WriteIntent(
                job, log.warehouse().now(), Version.Operation.REMOVE, base.number(), false, base.schemas()));
    }

    /**
     * Removes the data set and deletes its runs.
     *
     * @return false if the removal is not prepared, which is also the case after an earlier call has finished
     * @throws StorageException if the data set now belongs to another user, a later job has changed it, the job was
     *     aborted, or the storage fails
     */
    public boolean remove() throws StorageException {
        Optional<WriteIntent> intent = log.intent(job.tag());
        if (intent.isEmpty()) {
            return false;
        }
        Version own = log.commit(job.tag(), intent.get().base(), Version.Operation.REMOVE, latest -> {
            checkOwner(latest);
            checkNotNewer(latest);
            return Version.Content.NONE;
        });
        if (own.operation() != Version.Operation.REMOVE) {
            throw over();
        }
        new Maintenance(log).afterRemoval(log.read(own.number() - 1).orElse(Version.NONE));
        log.deleteRun(job.tag());
        return true;
    }

    private void checkAppend(Version to, Schemas schemas) throws StorageException {
        if (to.exists() && !to.schemas().equals(schemas) && !to.convertsTo(schemas)) {
            throw StorageException.permanent("The data set '" + log.name() + "' has " + to.schemas() + ", so " + schemas
                    + " can't be added to it: replace it, or choose another name.");
        }
        if (to.runs().size() >= MAX_RUNS) {
            throw StorageException.permanent("The data set '" + log.name() + "' has " + MAX_RUNS
                    + " runs, which is the maximum: merge them with jangada data compact " + log.name() + ".");
        }
    }

    /**
     * Commits the run to the data set, and then runs maintenance.
     *
     * @param manifest the run's tables in partition order
     * @throws StorageException if another writer made a conflicting change, this writer was aborted, or the storage
     *     fails
     */
    public void publish(Manifest manifest) throws StorageException {
        try {
            commitRun(manifest);
        } catch (StorageException e) {
            if (!isPacked()) {
                throw e;
            }
        }
        new Maintenance(log).afterCommit();
    }

    /**
     * Returns whether the run was committed and packed. Its files and its intent may then be gone. Without this check:
     *
     * <ol>
     *   <li>A publisher commits the run, and dies. Other writers merge the run, and pack its versions.
     *   <li>The next publisher finds no intent, and fails a job whose objects are saved.
     * </ol>
     */
    private boolean isPacked() throws StorageException {
        return log.history().hasRunOf(job.tag());
    }

    private void commitRun(Manifest manifest) throws StorageException {
        WriteIntent intent = intent();
        Run run = new Run(job.tag(), manifest.parts());
        commit(intent, manifest, latest -> {
            checkOwner(latest);
            if (intent.isExclusive() && latest.changed() > intent.base()) {
                throw conflict(log.read(latest.changed()).orElse(latest));
            }
            List<Run> runs = new ArrayList<>();
            if (intent.operation() == Version.Operation.APPEND) {
                checkAppend(latest, intent.schemas());
                runs.addAll(latest.runs());
            }
            runs.add(run);
            boolean keepsOwner = intent.operation() == Version.Operation.APPEND && latest.exists();
            return new Version.Content(
                    intent.schemas(),
                    runs,
                    keepsOwner ? latest.owner() : job.principal().name());
        });
    }

    WriteIntent intent() throws StorageException {
        return log.intent(job.tag()).orElseThrow(this::over);
    }

    void commit(WriteIntent intent, Manifest manifest, VersionLog.Change change) throws StorageException {
        area().publish(manifest);
        if (log.commit(job.tag(), intent.base(), intent.operation(), change).operation() != intent.operation()) {
            throw over();
        }
    }

    private StorageException conflict(Version other) {
        String done = switch (other.operation()) {
            case SAVE -> "replaced";
            case REMOVE -> "removed";
            case APPEND, MERGE, ABANDON -> "changed";
        };
        return StorageException.permanent("The data set '" + log.name() + "' was " + done + " by " + other.writer()
                + " at " + other.time().truncatedTo(ChronoUnit.SECONDS)
                + ", while this job ran; nothing was saved: run the job again, or choose another name.");
    }

    private StorageException over() {
        return StorageException.permanent("The data that " + job.job() + " wrote for the data set '" + log.name()
                + "' is no longer in " + log.warehouse()
                + ": it was cleaned up, or not all workers see the same warehouse; run the job again.");
    }

    /** Returns whether the data set currently exists. */
    public boolean dataSetExists() throws StorageException {
        return log.latest().exists();
    }

    /**
     * Discards the run unless it is committed, and prevents any later commit. Returns whether the run was committed.
     */
    public boolean abort() throws StorageException {
        area().abort();
        String writer = job.tag();
        Optional<WriteIntent> intent = log.intent(writer);
        if (intent.isEmpty()) {
            return isPacked();
        }
        if (intent.get().operation() == Version.Operation.REMOVE || log.isPublished(writer)) {
            long beforeOldest = log.oldest() - 1;
            Version own = log.commit(
                    writer, Math.max(intent.get().base(), beforeOldest), Version.Operation.ABANDON, Version::content);
            if (own.hasRun(writer)) {
                return true;
            }
        }
        log.deleteRun(writer);
        return isPacked();
    }

    /** The body of a transaction. */
    @FunctionalInterface
    interface Work {
        void run() throws StorageException;
    }

    /**
     * Runs the work and aborts if it fails. Writers that are not jobs need this, because no master cleans up after
     * them.
     */
    void runOrAbort(Work work) throws StorageException {
        try {
            work.run();
        } catch (StorageException e) {
            try {
                abort();
            } catch (StorageException also) {
                e.addSuppressed(also);
            }
            throw e;
        }
    }
}
