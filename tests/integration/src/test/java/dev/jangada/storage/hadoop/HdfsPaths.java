package dev.jangada.storage.hadoop;

import dev.jangada.storage.StorageException;
import dev.jangada.storage.fs.PathResolver;
import dev.jangada.storage.support.HadoopInstallation;
import java.nio.file.Path;

/** Gives tests access to the HDFS paths that the storage uses. */
public final class HdfsPaths {

    public static final PathResolver PATHS = resolver();

    private HdfsPaths() {}

    private static PathResolver resolver() {
        try {
            return HadoopClassLoader.paths(new HadoopInstallation(System.getenv()));
        } catch (StorageException e) {
            throw new IllegalStateException(e);
        }
    }

    /** Returns the path of a file in HDFS. */
    public static Path of(String path) throws StorageException {
        return PATHS.absolute(path, path);
    }
}
