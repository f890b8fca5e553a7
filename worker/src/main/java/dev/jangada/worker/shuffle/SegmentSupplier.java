package dev.jangada.worker.shuffle;

import dev.jangada.engine.task.SegmentSource;
import dev.jangada.protocol.v1.FetchErrorKind;
import dev.jangada.protocol.v1.LostOutput;
import java.io.Closeable;
import java.util.List;
import java.util.Optional;

/** Supplies an attempt with segments from one kind of place, and knows whom to blame if one can't be read. */
public interface SegmentSupplier extends SegmentSource, Closeable {

    /** Says which output is lost when the segment of a task could not be read; empty when it was not asked for. */
    Optional<LostOutput> lost(int index, FetchErrorKind problem, String cause);

    /** Tells of an output of each other holder that can't be reached either. */
    List<LostOutput> unreachableOthers(int index);

    @Override
    void close();
}
