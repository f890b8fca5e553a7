package dev.jangada.jdbc;

import dev.jangada.common.ExternalTable;
import dev.jangada.storage.InputFile;
import dev.jangada.storage.ReadableFile;
import dev.jangada.storage.Storage;
import dev.jangada.storage.StorageException;
import dev.jangada.storage.external.ExternalProvider;
import dev.jangada.storage.external.ExternalStorage;
import dev.jangada.storage.external.ExternalTarget;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/** Provides {@code postgresql://USER@HOST/DATABASE/TABLE}. It loads no driver until a job names such a table. */
public final class JdbcProvider implements ExternalProvider {
    private static final Storage STORAGE = new ExternalStorage() {
        @Override
        public List<InputFile> list(String pattern, String displayAs) throws StorageException {
            throw onlyInJobs(pattern);
        }

        @Override
        public ReadableFile open(String path) throws StorageException {
            throw onlyInJobs(path);
        }
    };

    private static StorageException onlyInJobs(String location) {
        return StorageException.permanent("Only a running job can read " + ExternalTable.nameOf(location)
                + ". To see its rows, use jangada sql \"FROM 'LOCATION'\".");
    }

    @Override
    public Set<String> schemes() {
        return Set.of("postgresql", "postgres");
    }

    @Override
    public Storage storage() {
        return STORAGE;
    }

    @Override
    public ExternalTarget target(ExternalTarget.Request request) throws StorageException {
        return JdbcTarget.of(request);
    }

    @Override
    public void export(ExternalTable table, Function<String, Optional<String>> secrets, Pieces pieces)
            throws StorageException {
        QueryExport.run(Database.of(table, secrets), pieces);
    }
}
