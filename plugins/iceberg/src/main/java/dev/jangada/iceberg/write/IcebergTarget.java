package dev.jangada.iceberg.write;

import dev.jangada.common.ExternalTable;
import dev.jangada.common.TableWrite;
import dev.jangada.common.type.ExternalRows;
import dev.jangada.iceberg.catalog.JsonText;
import dev.jangada.iceberg.catalog.OpenCatalog;
import dev.jangada.iceberg.catalog.TableName;
import dev.jangada.iceberg.catalog.TablePlace;
import dev.jangada.storage.PartSummary;
import dev.jangada.storage.StorageException;
import dev.jangada.storage.external.ExternalTarget;
import dev.jangada.storage.support.ParallelRequests;
import dev.jangada.storage.table.PartitionChange;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.iceberg.BaseTable;
import org.apache.iceberg.Table;
import org.apache.iceberg.TableProperties;

/** Commits the parts of one job to an Iceberg table, as one snapshot. Thread-safe. */
public final class IcebergTarget implements ExternalTarget {

    /** Each attempt needs its job's directory, and a catalog should not be asked that often. By tag and table. */
    private static final Map<String, String> DIRECTORIES = Collections.synchronizedMap(new LinkedHashMap<>() {
        @Override
        protected boolean removeEldestEntry(Map.Entry<String, String> eldest) {
            return size() > 256;
        }
    });

    private final Request request;
    private final TableName name;

    private IcebergTarget(Request request, TableName name) {
        this.request = request;
        this.name = name;
    }

    public static ExternalTarget of(Request request) throws StorageException {
        return new IcebergTarget(request, TableName.parse(request.table().name()));
    }

    @Override
    public String directory() throws StorageException {
        String key = request.job().tag() + " " + name;
        String known = DIRECTORIES.get(key);
        if (known == null) {
            known = TablePlace.toWrite(name).data();
            DIRECTORIES.put(key, known);
        }
        return known;
    }

    @Override
    public boolean keepsParts() {
        return true;
    }

    @Override
    public String pin() throws StorageException {
        request.table().checkOptions(ExternalTable.APPEND, "only append");
        if (!name.snapshot().isEmpty()) {
            throw StorageException.permanent(
                    "A job writes only to the main branch of " + name + ": remove @" + name.snapshot() + ".");
        }
        return JsonText.write(OpenCatalog.with(name, catalog -> {
            Optional<BaseTable> table = catalog.load();
            if (table.isPresent()) {
                checkWritable(table.get());
            } else if (!catalog.futureLocation().equals(catalog.futureLocation())) {
                throw StorageException.permanent("The catalog of " + name + " chooses a random directory for a new"
                        + " table, so a job cannot create it: create the table first, and add --append.");
            }
            return table.map(Pin::of).orElse(Pin.MISSING);
        }));
    }

    private void checkWritable(Table table) throws StorageException {
        if (!request.table().appends()
                && !request.overwrites()
                && request.replaced().isEmpty()) {
            throw StorageException.permanent("The table " + name + " exists. To add rows, give --append. "
                    + TableWrite.ADVICE + ". To replace all rows, give --overwrite.");
        } else if (table.properties().containsKey(TableProperties.ENCRYPTION_TABLE_KEY)) {
            throw StorageException.permanent(name + " is encrypted, which is not supported.");
        } else if (request.replaced().isPresent() && table.spec().isUnpartitioned()) {
            throw StorageException.permanent(name + " has no partitions to replace: give --append or --overwrite.");
        }
        request.replaced().orElse(List.of()).forEach(new Partitions(table.spec())::named);
    }

    @Override
    public ExternalRows rows(String pin) {
        return new IcebergRows(
                name.toString(),
                JsonText.read(pin, Pin.class).layout(),
                request.replaced().orElse(List.of()));
    }

    @Override
    public boolean hasCommitted() throws StorageException {
        return OpenCatalog.with(
                name,
                catalog -> catalog.load()
                        .flatMap(
                                table -> IcebergCommit.find(table, request.job().tag()))
                        .isPresent());
    }

    @Override
    public void commit(Load load) throws StorageException {
        Optional<String> refusal = tryCommit(load);
        if (refusal.isPresent()) {
            throw StorageException.permanent("Nothing was committed to " + name + ": " + refusal.get() + ".");
        }
    }

    @Override
    public List<PartitionChange> changes() throws StorageException {
        return !request.overwrites() && request.replaced().isEmpty()
                ? List.of()
                : OpenCatalog.with(
                        name,
                        catalog -> catalog.load()
                                .map(table ->
                                        ReplacedRows.of(table, request.job().tag()))
                                .orElse(List.of()));
    }

    /**
     * A request that is on its way cannot be recalled, least of all one that creates the table. So the commit is
     * carried out, unless the table has changed in a way that refuses every publisher.
     */
    @Override
    public boolean settle(Load load) throws StorageException {
        return tryCommit(load).isEmpty();
    }

    private Optional<String> tryCommit(Load load) throws StorageException {
        List<PartSummary> parts =
                load.parts().stream().filter(part -> part.bytes() > 0).toList();
        List<WrittenFile> files = ParallelRequests.each(
                parts, ParallelRequests.DEFAULT_PARALLELISM, part -> WrittenFile.read(load.path(part), part.bytes()));
        return OpenCatalog.with(name, new IcebergCommit(request, JsonText.read(load.pin(), Pin.class), files)::run);
    }
}
