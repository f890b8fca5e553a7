package dev.jangada.engine.source;

import dev.jangada.common.Checksums;
import dev.jangada.engine.input.RecordReader;
import dev.jangada.engine.input.Split;
import dev.jangada.engine.task.TaskEnvironment;
import dev.jangada.engine.task.TaskException;
import dev.jangada.planner.graph.SourceKind;
import dev.jangada.storage.StorageException;
import java.io.Closeable;
import java.io.IOException;
import java.security.MessageDigest;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Divides a split into its {@link Unit}s. Owned by one thread. */
public final class UnitSource implements Closeable {
    private final SourceKind source;
    private final Split split;
    private final TaskEnvironment environment;
    private final @Nullable StepResultReader result;
    private Unit marked = Unit.UNKNOWN;
    private int index = -1;

    public UnitSource(SourceKind source, Split split, TaskEnvironment environment) throws IOException, TaskException {
        this.source = source;
        this.split = split;
        this.environment = environment;
        this.result = source instanceof SourceKind.StepResult earlier
                ? StepResultReader.open(earlier, split.number(), environment)
                : null;
    }

    /** Returns a hash of all records of a materialized result, without their locations. */
    public static String digest(SourceKind.StepResult result, TaskEnvironment environment)
            throws IOException, TaskException {
        MessageDigest hash = Checksums.sha256();
        for (int part = 0; part < environment.steps().count(result.step()); part++) {
            try (StepResultReader reader = StepResultReader.open(result, part, environment)) {
                while (reader.next()) {
                    reader.addTo(hash);
                }
            }
        }
        return HexFormat.of().formatHex(hash.digest());
    }

    /** Moves to the next unit, and returns false at the end. */
    public boolean next() throws IOException, TaskException {
        index++;
        if (result == null) {
            return index < Math.max(1, split.ranges().size());
        }
        Optional<byte[]> mark = result.nextUnit();
        mark.ifPresent(bytes -> marked = Unit.ofMark(bytes));
        return mark.isPresent();
    }

    /** Returns the index of the current unit. */
    public int index() {
        return index;
    }

    /** Returns whether the split has nothing to read. An empty input still gets a task. */
    public boolean isEmpty() {
        return source.isInput() && split.ranges().isEmpty() && split.data().isEmpty();
    }

    /** Returns the identity that the current unit has now. */
    public Unit identity() throws StorageException {
        if (source instanceof SourceKind.Generated) {
            return Unit.ofTask(split.number());
        }
        return split.ranges().isEmpty() ? marked : Unit.of(split.ranges().get(index), environment.storage());
    }

    /** Returns the current unit as a split. */
    public Split split() {
        return split.ranges().isEmpty()
                ? split
                : new Split(
                        split.number(), split.source(), List.of(split.ranges().get(index)));
    }

    /** Returns the reader of the current unit, if it cannot be opened from its split. */
    public Optional<RecordReader> reader() {
        return Optional.ofNullable(result);
    }

    @Override
    public void close() throws IOException {
        if (result != null) {
            result.release();
        }
    }
}
