package dev.jangada.worker.job;

import dev.jangada.common.PartitionNote;
import dev.jangada.common.TableWrite;
import dev.jangada.storage.InputFile;
import dev.jangada.storage.JobIdentity;
import dev.jangada.storage.Manifest;
import dev.jangada.storage.OutputArea;
import dev.jangada.storage.StorageException;
import dev.jangada.storage.routing.Storages;
import dev.jangada.storage.table.PartitionChange;
import dev.jangada.storage.table.TableCommit;
import dev.jangada.storage.table.TablePaths;
import dev.jangada.storage.table.Tables;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * The part of a job's output that concerns partitions. The directory is a table for a job that replaces some, and a
 * partition for a job that removes one. An ordinary job may write either. All state is in the storage.
 */
record PartitionOutput(String directory, JobIdentity job) {

    private static Tables tables() {
        return new Tables(Storages.byPath());
    }

    private TableCommit commit(String table) throws StorageException {
        return new TableCommit(Storages.byPath().table(table), job, directory);
    }

    OutputArea area() throws StorageException {
        return commit(directory).area();
    }

    /** The job may read what it replaces, because the old files stay until it publishes. */
    void prepare(List<TableWrite> writes, JobInputs inputs, List<InputFile> listed, boolean readsTable)
            throws StorageException {
        commit(directory).prepare(writes, readsTable);
        // The commit looks only for changes after this moment, and the inputs were listed before it.
        if (readsTable && InputFile.versionSum(inputs.list().files()) != InputFile.versionSum(listed)) {
            throw StorageException.temporary("Another job changed " + directory + " while this job began.", null);
        }
    }

    Map<String, Long> publish(Manifest committed) throws StorageException {
        TableCommit commit = commit(directory);
        return counters(commit.publish(committed, new PartitionColumns(commit.area(), committed)));
    }

    boolean abort() throws StorageException {
        return commit(directory).abort();
    }

    /** Finishes the change of a table, before an ordinary job examines it or one of its partitions. */
    void settle(boolean overwrite) throws StorageException {
        if (overwrite || isPartition()) {
            tables().settle(directory);
        }
    }

    private boolean isPartition() {
        return TablePaths.isPartition(directory.replaceFirst("/+$", ""));
    }

    /** Publishes an ordinary output. If it replaces a partitioned table, the counters say what has gone with that. */
    Map<String, Long> publishWhole(OutputArea area, Manifest manifest, boolean overwrite) throws StorageException {
        boolean isDue = (overwrite || isPartition())
                && !Storages.publisherTag(directory).equals(job.tag());
        if (isDue && area.isPrepared()) {
            tables().announce(directory, job);
        }
        Map<String, Long> before = isDue && overwrite ? tables().partitions(directory) : Map.of();
        area.publish(manifest);
        return before.isEmpty() ? Map.of() : counters(PartitionChange.between(before, tables().partitions(directory)));
    }

    /** Adds the way that works to the refusal of an ordinary output, if that is a table or one of its partitions. */
    StorageException withAdvice(StorageException refusal, boolean overwrite) throws StorageException {
        String message = String.valueOf(refusal.getMessage());
        if (refusal.retryable() || !message.matches("(?s).*( exists| overlap:| is inside the output).*")) {
            return refusal;
        }
        Optional<Tables.Place> place = tables().find(directory);
        if (place.isPresent()) {
            return StorageException.permanent(
                    message + " " + TableWrite.ADVICE + ", and give "
                            + place.get().root() + " as the output.",
                    refusal);
        }
        int partitions = tables().partitions(directory).size();
        if (partitions == 0) {
            return refusal;
        }
        return StorageException.permanent(
                overwrite || !message.contains("give --overwrite")
                        ? message + " " + TableWrite.ADVICE + "."
                        : "The output " + directory + " exists, and is a table with " + partitions
                                + (partitions == 1 ? " partition. " : " partitions. ") + TableWrite.ADVICE
                                + ". To drop all of it and keep only what this job writes, give --overwrite.",
                refusal);
    }

    /** Prepares the removal of a partition. Returns false if the directory is none, or its table has no manifest. */
    boolean prepareRemoval() throws StorageException {
        Tables.Place place = tables().find(directory).orElse(null);
        if (place == null) {
            tables().settle(directory);
            return false;
        } else if (!tables().exists(place)) {
            throw StorageException.permanent(
                    "The table " + place.root() + " has no partition " + place.directory() + ": check its name.");
        }
        commit(place.root()).prepare(List.of(place.asWrite()), false);
        return true;
    }

    /** Removes a partition. Returns empty unless {@link #prepareRemoval} has returned true. */
    Optional<Map<String, Long>> remove() throws StorageException {
        Optional<Tables.Place> place = tables().find(directory);
        TableCommit commit = place.isEmpty() ? null : commit(place.get().root());
        if (commit == null || !(commit.isOpen() || commit.isCommitted())) {
            tables().announce(directory, job);
            return Optional.empty();
        }
        return Optional.of(
                counters(commit.publish(new Manifest(job, "removal", List.of()), (table, file) -> Optional.empty())));
    }

    /** Ends the removal of a partition, and returns whether it took effect. Returns empty for any other removal. */
    Optional<Boolean> abortRemoval() throws StorageException {
        Optional<Tables.Place> place = tables().find(directory);
        return place.isEmpty()
                ? Optional.empty()
                : Optional.of(commit(place.get().root()).abort());
    }

    private static Map<String, Long> counters(List<PartitionChange> changes) {
        Map<String, Long> counters = new TreeMap<>();
        for (PartitionChange change : changes) {
            if (Tables.isOfRejects(change.name()) && change.after() != PartitionChange.ABSENT) {
                PartitionNote.addRejects(change.name(), change.after(), counters);
            } else {
                change.note(counters);
            }
        }
        return counters;
    }
}
