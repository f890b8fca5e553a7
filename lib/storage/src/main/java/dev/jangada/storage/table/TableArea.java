package dev.jangada.storage.table;

import dev.jangada.common.OutputNames;
import dev.jangada.storage.JobIdentity;
import dev.jangada.storage.Manifest;
import dev.jangada.storage.OutputArea;
import dev.jangada.storage.PartFiles;
import dev.jangada.storage.PartSummary;
import dev.jangada.storage.PartWriter;
import dev.jangada.storage.Storage;
import dev.jangada.storage.StorageException;
import dev.jangada.storage.StoredFiles;
import java.util.Optional;

/**
 * The area of a job that changes a table, as its attempts see it. The rejected records of each job get a directory of
 * their own, because they belong to no partition. Thread-safe.
 */
record TableArea(OutputArea staged, JobIdentity job) implements OutputArea {

    @Override
    public boolean isPrepared() throws StorageException {
        return staged.isPrepared();
    }

    @Override
    public Storage.Access attemptAccess() throws StorageException {
        return staged.attemptAccess();
    }

    @Override
    public PartWriter createPart(String partName, int attempt) throws StorageException {
        throw StorageException.permanent("The job was submitted to replace partitions, and now writes a single output:"
                + " make its definition the same on every host.");
    }

    @Override
    public PartFiles createFiles(String partName, int attempt) throws StorageException {
        PartFiles files = staged.createFiles(partName, attempt);
        return new PartFiles() {
            @Override
            public void append(String output, String extension, long records, byte[] bytes, int length)
                    throws StorageException {
                String directory = output.equals(OutputNames.REJECTS) ? output + "/run=" + job.tag() : output;
                files.append(directory, extension, records, bytes, length);
            }

            @Override
            public PartSummary commit() throws StorageException {
                return files.commit();
            }

            @Override
            public void close() throws StorageException {
                files.close();
            }
        };
    }

    @Override
    public Optional<byte[]> readWriteOnce(String name) throws StorageException {
        return staged.readWriteOnce(name);
    }

    @Override
    public byte[] createWriteOnce(String name, byte[] content) throws StorageException {
        return staged.createWriteOnce(name, content);
    }

    @Override
    public StoredFiles storedFiles() throws StorageException {
        return staged.storedFiles();
    }

    @Override
    public void prepare(boolean overwrite) {
        throw new IllegalStateException("TableCommit prepares this area");
    }

    @Override
    public void publish(Manifest manifest) {
        throw new IllegalStateException("TableCommit publishes this area");
    }

    @Override
    public boolean abort() {
        throw new IllegalStateException("TableCommit aborts this area");
    }
}
