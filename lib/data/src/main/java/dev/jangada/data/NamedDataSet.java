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
 * Reads and adds objects of a named data set right in its storage, without a job. Each call sees the latest version. Methods throw
 * {@link StorageException}, with a sentence for people, if the data set has other types, the storage fails, or, when reading, there is no
 * such data set. Thread-safe.
 *
 * @param <K> the keys
 * @param <V> the values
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

    /** Whether there is such a data set. */
    public boolean exists() throws StorageException {
        return log.latest().exists();
    }

    /** The value of a key; empty if there is no such key. Reads about 160 KiB of each run, however large it is. */
    public Optional<V> get(K key) throws StorageException {
        return log.snapshot().as(schemas).get(Encoding.encode(keyType, key)).map(Encoding.decoder(valueType));
    }

    /** Calls a function for all objects of one version, in no order. */
    public void forEach(BiConsumer<? super K, ? super V> action) throws StorageException {
        Function<Utf8, K> keys = Encoding.decoder(keyType);
        Function<Utf8, V> values = Encoding.decoder(valueType);
        log.snapshot()
                .as(schemas)
                .forEach(object -> action.accept(keys.apply(object.key()), values.apply(object.value())));
    }

    /** Adds objects or gives their keys new values, all at once, and makes the data set if there is none. Each call is a version: give many at a time. */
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

    /** Removes the data set and deletes its objects; jobs that still read them fail. */
    public void remove() throws StorageException {
        new Maintenance(log).remove();
    }
}
