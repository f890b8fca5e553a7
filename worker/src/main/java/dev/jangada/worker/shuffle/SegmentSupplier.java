package dev.jangada.worker.shuffle;

import dev.jangada.engine.task.SegmentSource;
import dev.jangada.protocol.v1.FetchErrorKind;
import dev.jangada.protocol.v1.LostOutput;
import java.io.Closeable;
import java.util.List;
import java.util.Optional;

/**
 * Supplies an attempt with segments from one kind of source, and identifies the lost output if a segment is unreadable.
 */
public interface SegmentSupplier extends SegmentSource, Closeable {

    /** Returns the report for a task's unreadable segment, or empty if that segment was never requested. */
    Optional<LostOutput> lost(int index, FetchErrorKind problem, String cause);

    /** Returns one lost output for each other worker that is also unreachable. */
    List<LostOutput> unreachableOthers(int index);

    @Override
    void close();
}
