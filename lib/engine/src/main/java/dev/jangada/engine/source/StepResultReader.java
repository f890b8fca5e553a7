package dev.jangada.engine.source;

import dev.jangada.api.type.Type;
import dev.jangada.common.type.ElementTypes;
import dev.jangada.engine.group.Grouper;
import dev.jangada.engine.input.RecordReader;
import dev.jangada.engine.run.RecordCursor;
import dev.jangada.engine.run.RecordRange;
import dev.jangada.engine.run.StoredLocation;
import dev.jangada.engine.shuffle.ResultSegments;
import dev.jangada.engine.task.CounterTally;
import dev.jangada.engine.task.Counters;
import dev.jangada.engine.task.StepResultParts;
import dev.jangada.engine.task.TaskEnvironment;
import dev.jangada.engine.task.TaskException;
import dev.jangada.engine.user.TypedValues;
import dev.jangada.planner.graph.SourceKind;
import dev.jangada.planner.transform.Pair;
import java.io.IOException;
import java.security.MessageDigest;
import java.util.Arrays;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** Reads the records or pairs of consecutive parts of a materialized result. Owned by one thread. */
final class StepResultReader extends RecordReader {
    private final Type.@Nullable Decoder<Object> keys;
    private final Type.Decoder<Object> values;
    private final Grouper grouper;
    private final Iterator<RecordCursor> laterParts;
    private final boolean hasLocations;
    private RecordCursor cursor;
    private StoredLocation location = new StoredLocation();
    private long count;
    private long bytes;

    /** Whether {@link #next} ends at each unit, and {@link #close} leaves the part open. */
    private boolean readsUnits;

    private boolean isAtBoundary;
    private byte @Nullable [] mark;

    private StepResultReader(ElementTypes types, List<RecordCursor> parts, Grouper grouper) {
        this.keys = types.keyType().map(TypedValues::copyingDecoder).orElse(null);
        this.values = TypedValues.copyingDecoder(types.valueType());
        this.hasLocations = types.hasLocations();
        this.grouper = grouper;
        this.laterParts = parts.iterator();
        this.cursor = laterParts.next();
    }

    /** Opens a part, and fetches it if it is on another worker. */
    static StepResultReader open(SourceKind.StepResult result, int part, TaskEnvironment environment)
            throws IOException, TaskException {
        return open(result, part, 1, environment);
    }

    /** Opens several parts, which the reader must not have to sort. */
    static StepResultReader open(SourceKind.StepResult result, int first, int count, TaskEnvironment environment)
            throws IOException, TaskException {
        List<StepResultParts.Part> parts = IntStream.range(first, first + count)
                .mapToObj(part -> new StepResultParts.Part(result.step(), part))
                .toList();
        Grouper grouper = new Grouper(environment, new CounterTally());
        try {
            ResultSegments segments = grouper.own(ResultSegments.open(parts, environment));
            List<RecordCursor> cursors = result.isSorted()
                    ? List.of(grouper.sorted(segments.parts().get(0)))
                    : segments.parts().stream()
                            .map(part -> grouper.own(RecordRange.open(part)))
                            .toList();
            return new StepResultReader(result.types(), cursors, grouper);
        } catch (Throwable e) {
            grouper.close();
            throw e;
        }
    }

    @Override
    public boolean next() throws IOException, TaskException {
        boolean isThere = !isAtBoundary && advance();
        while (isThere && hasLocations && !location.read(cursor)) {
            mark = Arrays.copyOfRange(cursor.bytes(), cursor.keyOffset(), cursor.keyOffset() + cursor.keyLength());
            isThere = !readsUnits && advance();
        }
        isThere = isThere && (!hasLocations || cursor.advance());
        isAtBoundary = !isThere && readsUnits;
        if (isThere) {
            count++;
            bytes += (long) cursor.keyLength() + cursor.valueLength();
        }
        return isThere;
    }

    /** Moves to the next stored record. The locations of each part start from zero. */
    private boolean advance() throws IOException, TaskException {
        while (!cursor.advance()) {
            if (!laterParts.hasNext()) {
                return false;
            }
            cursor = laterParts.next();
            location = new StoredLocation();
        }
        return true;
    }

    /** Skips the rest of the current unit, and returns the identity of the next one, or empty at the end. */
    Optional<byte[]> nextUnit() throws IOException, TaskException {
        readsUnits = true;
        while (next()) {
            // The unit came from the cache.
        }
        Optional<byte[]> found = Optional.ofNullable(mark);
        mark = null;
        isAtBoundary = found.isEmpty();
        count = 0;
        bytes = 0;
        return found;
    }

    /** Adds the encoding of the current record to a hash. */
    void addTo(MessageDigest hash) {
        byte[] record = new byte[cursor.recordLength()];
        cursor.copyTo(record, 0);
        hash.update(record);
    }

    @Override
    public Object record() {
        Object value = values.decode(cursor.bytes(), cursor.valueOffset(), cursor.valueLength());
        return keys == null
                ? value
                : new Pair(keys.decode(cursor.bytes(), cursor.keyOffset(), cursor.keyLength()), value);
    }

    @Override
    public Counters counters() {
        return readsUnits ? Counters.NONE : grouper.counters();
    }

    @Override
    public long bytesRead() {
        return bytes;
    }

    @Override
    public boolean hasLocation() {
        return location.hasLocation();
    }

    @Override
    public @Nullable String fileOrNull() {
        return location.fileOrNull();
    }

    @Override
    public long offset() {
        return hasLocation() ? location.offset() : count - 1;
    }

    @Override
    public long lineNumber() {
        return location.lineNumber();
    }

    @Override
    public Optional<String> object() {
        return hasLocation()
                ? Optional.empty()
                : Optional.of("record " + offset() + " of the result of an earlier step");
    }

    @Override
    public void close() throws IOException {
        if (!readsUnits) {
            release();
        }
    }

    /** Closes the part, also after {@link #nextUnit}. */
    void release() throws IOException {
        grouper.close();
    }
}
