package dev.jangada.storage.s3;

import dev.jangada.storage.Storage;
import dev.jangada.storage.StorageException;
import dev.jangada.storage.StorageProvider;
import dev.jangada.storage.s3.client.S3Clients;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Provides the storage for {@code s3:} and {@code s3a:}, configured by the standard AWS settings. Thread-safe. */
public final class S3Provider implements StorageProvider {

    private @Nullable S3Storage storage;

    @Override
    public Set<String> schemes() {
        return Set.of("s3", "s3a");
    }

    @Override
    public synchronized Storage storage() throws StorageException {
        if (storage == null) {
            storage = new S3Storage(S3Clients.create());
        }
        return storage;
    }

    @Override
    public boolean isSetting(String variable) {
        return variable.startsWith("AWS_") || variable.equals(S3Clients.PATH_STYLE);
    }
}
