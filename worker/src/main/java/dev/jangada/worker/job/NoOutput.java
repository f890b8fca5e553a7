package dev.jangada.worker.job;

import dev.jangada.storage.Manifest;
import dev.jangada.storage.OutputArea;
import dev.jangada.storage.PartFiles;
import dev.jangada.storage.PartWriter;
import dev.jangada.storage.StorageException;
import dev.jangada.storage.StoredFiles;
import java.util.Optional;

/** The output area of a job that writes no output. Any attempt to write fails. */
public final class NoOutput implements OutputArea {

    @Override
    public void prepare(boolean overwrite) {
        // There is nothing to prepare.
    }

    @Override
    public PartWriter createPart(String partName, int attempt) throws StorageException {
        throw noOutput();
    }

    @Override
    public PartFiles createFiles(String partName, int attempt) throws StorageException {
        throw noOutput();
    }

    private static StorageException noOutput() {
        return StorageException.permanent("the job writes output, but has no output path: give --output DIR");
    }

    @Override
    public Optional<byte[]> readWriteOnce(String name) throws StorageException {
        throw noWriteOnceStore();
    }

    @Override
    public byte[] createWriteOnce(String name, byte[] content) throws StorageException {
        throw noWriteOnceStore();
    }

    private static StorageException noWriteOnceStore() {
        return StorageException.permanent(
                "the job uses a write-once store, which is kept with its output, but it has no output: make"
                        + " it write one");
    }

    @Override
    public void publish(Manifest manifest) {
        // There is nothing to publish.
    }

    @Override
    public StoredFiles storedFiles() throws StorageException {
        throw StorageException.permanent("a job without output cannot store outputs");
    }

    @Override
    public boolean abort() {
        return false; // There is nothing to discard.
    }
}
