package dev.jangada.engine.input;

import dev.jangada.engine.task.TaskException;
import dev.jangada.planner.transform.JoinValue;
import dev.jangada.planner.transform.KeyGroup;
import dev.jangada.planner.transform.Pair;
import java.io.IOException;
import java.util.List;
import java.util.Optional;

/** Reads a merge join of two named data sets. It produces a {@link KeyGroup} for each key that occurs in either one. */
public final class JoinedObjects extends RecordReader {
    private final ObjectReader probe;
    private final ObjectReader build;
    private boolean hasProbe;
    private boolean hasBuild;

    /**
     * Negative if only the probe side has the current key, positive if only the build side has it, and 0 if both do.
     */
    private int order;

    /** Merges two readers of {@link ObjectReader#pairs pairs} from the same partition. */
    public JoinedObjects(ObjectReader probe, ObjectReader build) {
        this.probe = probe;
        this.build = build;
    }

    @Override
    public boolean next() throws IOException, TaskException {
        if (order <= 0) {
            hasProbe = probe.next();
        }
        if (order >= 0) {
            hasBuild = build.next();
        }
        order = hasProbe && hasBuild
                ? probe.current().key().compareTo(build.current().key())
                : hasProbe ? -1 : 1;
        return hasProbe || hasBuild;
    }

    private ObjectReader first() {
        return order < 0 ? probe : build;
    }

    @Override
    public Object record() {
        Pair pair = (Pair) first().record();
        JoinValue value = new JoinValue(order >= 0, pair.value(), 0);
        List<Object> values =
                order == 0 ? List.of(value, new JoinValue(false, ((Pair) probe.record()).value(), 0)) : List.of(value);
        return new KeyGroup(pair.key(), values::iterator);
    }

    @Override
    public Optional<String> object() {
        return first().object();
    }

    @Override
    public boolean hasLocation() {
        return false;
    }

    @Override
    public long offset() {
        return 0;
    }

    @Override
    public long bytesRead() {
        return probe.bytesRead() + build.bytesRead();
    }

    @Override
    public long fetchedBytes() {
        return probe.fetchedBytes() + build.fetchedBytes();
    }

    @Override
    public void close() throws IOException {
        try (build) {
            probe.close();
        }
    }
}
