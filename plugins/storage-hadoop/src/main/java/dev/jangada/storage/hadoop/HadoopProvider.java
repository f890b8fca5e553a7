package dev.jangada.storage.hadoop;

import dev.jangada.storage.Storage;
import dev.jangada.storage.StorageException;
import dev.jangada.storage.StorageProvider;
import dev.jangada.storage.support.HadoopInstallation;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Provides the storage for {@code hdfs:}, and for any other scheme that the local Hadoop installation supports.
 * Thread-safe.
 */
public final class HadoopProvider implements StorageProvider {

    private final HadoopInstallation installation = new HadoopInstallation(System.getenv());
    private @Nullable Storage storage;

    @Override
    public Set<String> schemes() {
        return Set.of(HadoopStorage.HDFS);
    }

    /** Returns true only if Hadoop is installed. Otherwise the error about an unknown scheme is more helpful. */
    @Override
    public boolean servesOtherSchemes() {
        return installation.isNamed();
    }

    @Override
    public synchronized Storage storage() throws StorageException {
        if (storage == null) {
            storage = new HadoopStorage(HadoopClassLoader.paths(installation));
        }
        return storage;
    }

    /** Hadoop has no credentials that are limited to some paths, so the code of every job could use the worker's. */
    @Override
    public Optional<String> exposure(List<String> locations) throws StorageException {
        Optional<String> ofJob = StorageProvider.super.exposure(locations);
        return ofJob.isPresent() ? ofJob : HadoopIdentity.exposure(System.getenv(), installation.configuration());
    }

    @Override
    public boolean isSetting(String variable) {
        return variable.startsWith("HADOOP_") || variable.startsWith("KRB5");
    }
}
