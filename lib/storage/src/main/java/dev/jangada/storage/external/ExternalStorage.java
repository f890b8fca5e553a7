package dev.jangada.storage.external;

import dev.jangada.common.ExternalTable;
import dev.jangada.storage.InputFile;
import dev.jangada.storage.JobIdentity;
import dev.jangada.storage.OutputArea;
import dev.jangada.storage.Storage;
import dev.jangada.storage.StorageException;
import java.util.List;

/** The part of a storage that is the same for all external systems: their tables are no directories. */
public abstract class ExternalStorage implements Storage {

    @Override
    public OutputArea output(String outputPath, JobIdentity job) throws StorageException {
        throw StorageException.permanent("Cannot use " + ExternalTable.nameOf(outputPath)
                + " as a directory: only a job in Java, Python or SQL can write this table.");
    }

    @Override
    public void checkDisjoint(List<String> inputs, List<InputFile> files, String output) {}
}
