package dev.jangada.data;

import dev.jangada.api.text.Utf8;
import dev.jangada.storage.StorageException;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Looks up a sequence of keys, searching the runs from newest to oldest. Skips absent keys. Owned by one thread. */
final class LookupCursor implements ObjectCursor {
    private final Snapshot snapshot;
    private final Iterator<Utf8> keys;
    private final List<Optional<EarlierRun.Conversion>> conversions;
    private final Map<Table, TableReader> tables = new HashMap<>();

    private record Table(int run, HashPartition partition) {}

    LookupCursor(Snapshot snapshot, Iterator<Utf8> keys) {
        this.snapshot = snapshot;
        this.keys = keys;
        this.conversions =
                snapshot.version().runs().stream().map(snapshot::conversion).toList();
    }

    @Override
    public @Nullable StoredObject next() throws StorageException {
        List<Run> runs = snapshot.version().runs();
        while (keys.hasNext()) {
            Utf8 key = keys.next();
            for (int i = runs.size() - 1; i >= 0; i--) {
                Optional<Utf8> stored =
                        conversions.get(i).map(to -> to.keys().downgrade(key)).orElse(Optional.of(key));
                Optional<Utf8> value = stored.isEmpty() ? Optional.empty() : find(i, stored.get());
                if (value.isPresent()) {
                    return new StoredObject(key, value.get());
                }
            }
        }
        return null;
    }

    private Optional<Utf8> find(int number, Utf8 key) throws StorageException {
        Run run = snapshot.version().runs().get(number);
        return tables.computeIfAbsent(
                        new Table(number, HashPartition.of(key, run.parts().size())),
                        table -> snapshot.table(run, table.partition(), PartCache.NONE))
                .find(key);
    }

    @Override
    public void close() throws StorageException {
        TableReader.closeAll(tables.values());
    }
}
