package dev.jangada.engine.input;

import dev.jangada.api.Document;
import dev.jangada.api.internal.Encoding;
import dev.jangada.api.text.Utf8;
import dev.jangada.data.HashPartition;
import dev.jangada.data.ObjectCursor;
import dev.jangada.data.Snapshot;
import dev.jangada.data.StoredObject;
import dev.jangada.engine.task.TaskException;
import dev.jangada.planner.graph.SourceKind;
import dev.jangada.planner.transform.Pair;
import java.io.IOException;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Reads the objects in one partition of a named data set. User code sees an object's key as the record's file name. */
public abstract class ObjectReader extends RecordReader {
    private final Snapshot snapshot;
    private final ObjectCursor objects;
    private @Nullable StoredObject current;
    private @Nullable String name;
    private long bytes;

    ObjectReader(Snapshot snapshot, ObjectCursor objects) {
        this.snapshot = snapshot;
        this.objects = objects;
    }

    /** Returns a reader that produces a {@link Document} for each object. */
    public static ObjectReader documents(Snapshot snapshot, HashPartition partition) {
        return new ObjectReader(snapshot, snapshot.scan(partition)) {
            @Override
            public Object record() {
                return new Document(
                        Objects.requireNonNull(fileOrNull()),
                        snapshot.schemas().values().render(current().value()));
            }
        };
    }

    /** Returns a reader that produces a {@link Pair} for each object that the source selects. */
    public static ObjectReader pairs(Snapshot snapshot, HashPartition partition, SourceKind.Stored source) {
        Function<Utf8, Object> keys = Encoding.decoder(source.types().keyType().orElseThrow());
        Function<Utf8, Object> values = Encoding.decoder(source.types().valueType());
        ObjectCursor wanted = source.keys()
                .map(all ->
                        snapshot.select(all.stream().filter(partition::contains).toList()))
                .orElseGet(() -> snapshot.scan(partition));
        return new ObjectReader(snapshot, wanted) {
            @Override
            public Object record() {
                return new Pair(
                        keys.apply(current().key()), values.apply(current().value()));
            }
        };
    }

    @Override
    public boolean next() throws IOException, TaskException {
        current = objects.next();
        name = null;
        if (current != null) {
            bytes += (long) current.key().length() + current.value().length();
        }
        return current != null;
    }

    final StoredObject current() {
        return Objects.requireNonNull(current);
    }

    @Override
    public final @Nullable String fileOrNull() {
        if (name == null && current != null) {
            name = snapshot.schemas().keys().render(current.key()).toString();
        }
        return name;
    }

    @Override
    public final Optional<String> object() {
        return Optional.ofNullable(current)
                .map(object -> "key " + snapshot.schemas().quoted(object.key()) + " of the data set '" + snapshot.name()
                        + "'");
    }

    @Override
    public long offset() {
        return 0;
    }

    @Override
    public final long bytesRead() {
        return bytes;
    }

    @Override
    public final long fetchedBytes() {
        return snapshot.fetchedBytes();
    }

    @Override
    public final void close() throws IOException {
        objects.close();
    }
}
