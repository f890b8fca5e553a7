package dev.jangada.data;

import dev.jangada.api.internal.Encoding;
import dev.jangada.api.text.Utf8;
import dev.jangada.api.type.Type;
import dev.jangada.storage.JobIdentity;
import dev.jangada.storage.Manifest;
import dev.jangada.storage.StorageException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Function;

/**
 * Reads and writes a named data set directly in its storage, without running a job. Each call uses the latest version.
 * Thread-safe.
 *
 * <p>Methods throw {@link StorageException} if the data set has different types or the storage fails. Methods that read
 * objects also throw it if the data set does not exist.
 *
 * @param <K> the key type
 * @param <V> the value type
 */
public final class NamedDataSet<K, V> {
    private final VersionLog log;
    private final Type<K> keyType;
    private final Type<V> valueType;
    private final Schemas schemas;

    NamedDataSet(VersionLog log, Type<K> keyType, Type<V> valueType) {
        this.log = log;
        this.keyType = keyType;
        this.valueType = valueType;
        this.schemas = Schemas.of(keyType, valueType);
    }

    /** Returns whether the data set exists. */
    public boolean exists() throws StorageException {
        return log.latest().exists();
    }

    /**
     * Returns the value of a key, or empty if the key is absent. Reads about 160 KiB per run, regardless of the run's
     * size.
     */
    public Optional<V> get(K key) throws StorageException {
        return log.snapshot().as(schemas).get(Encoding.encode(keyType, key)).map(Encoding.decoder(valueType));
    }

    /** Calls a function for each object of the latest version, in no particular order. */
    public void forEach(BiConsumer<? super K, ? super V> action) throws StorageException {
        Function<Utf8, K> keys = Encoding.decoder(keyType);
        Function<Utf8, V> values = Encoding.decoder(valueType);
        log.snapshot()
                .as(schemas)
                .forEach(object -> action.accept(keys.apply(object.key()), values.apply(object.value())));
    }

    /**
     * Atomically adds objects or replaces their values, and creates the data set if necessary. Each call creates a
     * version, so pass many objects at once.
     */
    public void putAll(Map<? extends K, ? extends V> objects) throws StorageException {
        List<StoredObject> sorted = new ArrayList<>();
        objects.forEach((key, value) ->
                sorted.add(new StoredObject(Encoding.encode(keyType, key), Encoding.encode(valueType, value))));
        sorted.sort(Comparator.comparing(StoredObject::key));
        JobIdentity writer = Transaction.writer("put");
        Transaction transaction = new Transaction(log, writer);
        transaction.runOrAbort(() -> {
            transaction.prepare(Transaction.Mode.APPEND, schemas);
            try (TableWriter table = new TableWriter(transaction.area(), 0, HashPartition.WHOLE, schemas)) {
                for (StoredObject object : sorted) {
                    table.add(object.key(), object.value());
                }
                transaction.publish(new Manifest(writer, "put", List.of(table.commit())));
            }
        });
    }

    /** Removes the data set and deletes its objects. Jobs that are still reading it fail. */
    public void remove() throws StorageException {
        new Maintenance(log).remove();
    }
}
