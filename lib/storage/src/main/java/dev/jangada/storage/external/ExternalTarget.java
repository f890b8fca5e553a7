package dev.jangada.storage.external;

import dev.jangada.common.ExternalTable;
import dev.jangada.common.type.ExternalRows;
import dev.jangada.storage.JobIdentity;
import dev.jangada.storage.PartSummary;
import dev.jangada.storage.StorageException;
import dev.jangada.storage.table.PartitionChange;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/**
 * One job's view of the external table that it writes. Several processes may use it at once, and one that is presumed
 * dead may continue at any time. The table itself must therefore hold the job's {@linkplain JobIdentity#tag tag}, and
 * check it in the same atomic step that adds the rows.
 */
public interface ExternalTarget {

    /**
     * What a job asks of a table.
     *
     * @param overwrites whether it replaces all rows
     * @param replaced the partitions that it replaces; an empty list for those that get rows
     * @param warehouse a directory that all workers share
     * @param secrets returns the value of a secret, if this process has it
     */
    record Request(
            ExternalTable table,
            boolean overwrites,
            Optional<List<String>> replaced,
            JobIdentity job,
            String warehouse,
            Function<String, Optional<String>> secrets) {}

    /**
     * The committed parts of a job.
     *
     * @param pin the result of {@link #pin}
     * @param directory the directory that the names of the parts are relative to
     */
    record Load(String pin, String directory, List<PartSummary> parts) {
        /** Returns the absolute path or URI of a part. */
        public String path(PartSummary part) {
            return directory + "/" + part.name();
        }
    }

    /** Returns the directory in which each job gets one for its files. It is the same in all processes. */
    String directory() throws StorageException;

    /** Returns whether the parts become files of the table, and must stay after the commit. */
    boolean keepsParts();

    /** Checks that the job may write the table, and describes its present state. No rows change. */
    String pin() throws StorageException;

    /** Returns how tasks write their parts. It asks no server, because job code runs beside it. */
    ExternalRows rows(String pin) throws StorageException;

    /** Returns whether the table is known to hold the job's commit. */
    boolean hasCommitted() throws StorageException;

    /**
     * Changes the table in one atomic step, unless it has the job's commit already.
     *
     * @throws StorageException if the commit has failed, or its outcome is unknown
     */
    void commit(Load load) throws StorageException;

    /** Returns the partitions that the job's commit has replaced, for its summary. */
    default List<PartitionChange> changes() throws StorageException {
        return List.of();
    }

    /**
     * Makes the outcome final: after this call, no publisher changes the table any more.
     *
     * @return whether the table holds the job's commit
     * @throws StorageException if the outcome is still unknown
     */
    boolean settle(Load load) throws StorageException;
}
