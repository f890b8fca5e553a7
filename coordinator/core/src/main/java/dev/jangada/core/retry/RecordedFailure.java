package dev.jangada.core.retry;

import dev.jangada.core.Blob;
import dev.jangada.core.Limits;
import dev.jangada.core.cause.Cause;
import dev.jangada.core.report.Failure;
import dev.jangada.core.report.PoisonRecord;
import java.util.Optional;

/**
 * A failure of an attempt as the core records it. Unlike a worker's {@link Failure}, it has a bounded size, and its
 * cause may be a finding of the core.
 *
 * @param kind the category, which selects the retry budget
 * @param logTail the last output of the attempt
 * @param record the record that user code was processing, if known
 * @param exception what the attempt threw, in a form that the core does not read; empty if it threw nothing
 */
public record RecordedFailure(
        Failure.Kind kind, Cause cause, String logTail, Optional<PoisonRecord> record, Blob exception) {

    /** Creates a failure that is tied to neither a record nor an exception. */
    public RecordedFailure(Failure.Kind kind, Cause cause, String logTail) {
        this(kind, cause, logTail, Optional.empty(), Blob.EMPTY);
    }

    /** Returns what a worker has reported, within the {@link Limits}. */
    public static RecordedFailure of(Failure failure) {
        return new RecordedFailure(
                failure.kind(),
                new Cause.Failed(Limits.truncate(failure.message(), Limits.MESSAGE_LENGTH)),
                Limits.truncateStart(failure.logTail(), Limits.LOG_TAIL_LENGTH),
                failure.record()
                        .map(record -> new PoisonRecord(
                                record.position(), Limits.truncate(record.where(), Limits.LOCATION_LENGTH))),
                failure.exception().size() <= Limits.EXCEPTION_BYTES ? failure.exception() : Blob.EMPTY);
    }
}
