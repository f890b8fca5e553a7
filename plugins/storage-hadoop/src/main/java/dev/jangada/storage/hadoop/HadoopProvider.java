package dev.jangada.storage.hadoop;

import dev.jangada.storage.Storage;
import dev.jangada.storage.StorageException;
import dev.jangada.storage.StorageProvider;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Provides the storage for {@code hdfs:}, and for any other scheme that the local Hadoop installation supports.
 * Thread-safe.
 */
public final class HadoopProvider implements StorageProvider {

    private final Map<String, String> environment = System.getenv();
    private @Nullable Storage storage;

    @Override
    public Set<String> schemes() {
        return Set.of(HadoopStorage.HDFS);
    }

    /** Returns true only if Hadoop is installed. Otherwise the error about an unknown scheme is more helpful. */
    @Override
    public boolean servesOtherSchemes() {
        return HadoopInstallation.isNamed(environment);
    }

    @Override
    public synchronized Storage storage() throws StorageException {
        if (storage == null) {
            storage = new HadoopStorage(HadoopInstallation.of(environment).paths());
        }
        return storage;
    }

    @Override
    public boolean isSetting(String variable) {
        return variable.startsWith("HADOOP_") || variable.startsWith("KRB5");
    }
}
