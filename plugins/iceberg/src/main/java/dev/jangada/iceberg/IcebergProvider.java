package dev.jangada.iceberg;

import dev.jangada.iceberg.catalog.CatalogSettings;
import dev.jangada.iceberg.catalog.TableName;
import dev.jangada.iceberg.catalog.TablePlace;
import dev.jangada.iceberg.read.IcebergStorage;
import dev.jangada.iceberg.write.IcebergTarget;
import dev.jangada.storage.Storage;
import dev.jangada.storage.StorageException;
import dev.jangada.storage.external.ExternalProvider;
import dev.jangada.storage.external.ExternalTarget;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Provides {@code iceberg://CATALOG/NAMESPACE/TABLE}. */
public final class IcebergProvider implements ExternalProvider {

    private static final class Holder {
        static final Storage STORAGE = new IcebergStorage();
    }

    @Override
    public Set<String> schemes() {
        return Set.of("iceberg");
    }

    @Override
    public Storage storage() {
        return Holder.STORAGE;
    }

    @Override
    public ExternalTarget target(ExternalTarget.Request request) throws StorageException {
        return IcebergTarget.of(request);
    }

    @Override
    public List<String> directoriesOf(String location) throws StorageException {
        return TablePlace.of(TableName.parse(location)).directories();
    }

    @Override
    public boolean isSetting(String variable) {
        return variable.equals(CatalogSettings.VARIABLE);
    }

    @Override
    public List<Path> credentialFiles() {
        return List.of(CatalogSettings.directory());
    }

    @Override
    public Runnable grant(Optional<Storage.Access> access, Map<String, String> environment) throws StorageException {
        List<String> tables = access.stream()
                .flatMap(granted -> granted.reads().stream())
                .filter(location -> location.startsWith("iceberg://"))
                .toList();
        if (!tables.isEmpty()) {
            TablePlace.pass(tables, environment);
        }
        return () -> {};
    }
}
