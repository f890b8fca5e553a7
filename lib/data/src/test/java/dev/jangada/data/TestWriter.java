package dev.jangada.data;

import static org.assertj.core.api.Assertions.assertThat;

import dev.jangada.api.text.Utf8;
import dev.jangada.common.type.SchemaCodec;
import dev.jangada.storage.JobIdentity;
import dev.jangada.storage.Manifest;
import dev.jangada.storage.PartSummary;
import dev.jangada.storage.StorageException;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Writes strings to the data set {@code x} like the tasks of a job. The test decides when and by whom they are
 * published.
 */
record TestWriter(Manifest manifest) {
    static final Schemas TEXTS = new Schemas(SchemaCodec.TEXT, SchemaCodec.TEXT);

    static TestWriter write(Warehouse warehouse, Transaction.Mode mode, int parts, Map<String, String> objects)
            throws IOException {
        return write(Transaction.writer("job-1"), warehouse, mode, parts, objects);
    }

    static TestWriter write(
            JobIdentity job, Warehouse warehouse, Transaction.Mode mode, int parts, Map<String, String> objects)
            throws IOException {
        Transaction transaction = new Transaction(warehouse.versions("x"), job);
        transaction.prepare(mode, TEXTS);
        List<PartSummary> written = new ArrayList<>();
        List<Utf8> keys = objects.keySet().stream().map(Utf8::of).sorted().toList();
        for (HashPartition partition : HashPartition.all(parts)) {
            try (TableWriter table = new TableWriter(transaction.area(), 0, partition, TEXTS)) {
                for (Utf8 key : keys.stream().filter(partition::contains).toList()) {
                    table.add(key, Utf8.of(objects.getOrDefault(key.toString(), "")));
                }
                written.add(table.commit());
            }
        }
        return new TestWriter(new Manifest(job, "test", written));
    }

    void publish(Warehouse warehouse) throws IOException {
        new Transaction(warehouse.versions("x"), manifest.owner()).publish(manifest);
    }

    boolean tryPublish(Warehouse warehouse) throws IOException {
        try {
            publish(warehouse);
            return true;
        } catch (StorageException e) {
            return false;
        }
    }

    boolean abort(Warehouse warehouse) throws IOException {
        return new Transaction(warehouse.versions("x"), manifest.owner()).abort();
    }

    static NamedDataSet<String, String> texts(Warehouse warehouse) throws IOException {
        return warehouse.data("x", String.class, String.class);
    }

    static Map<String, String> all(Warehouse warehouse) throws IOException {
        return all(warehouse.versions("x").snapshot());
    }

    static Map<String, String> all(Snapshot snapshot) throws IOException {
        Map<String, String> all = new TreeMap<>();
        snapshot.forEach(object -> assertThat(
                        all.put(object.key().toString(), object.value().toString()))
                .isNull());
        return all;
    }
}
