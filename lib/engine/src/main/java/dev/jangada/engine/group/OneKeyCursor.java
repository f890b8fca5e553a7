package dev.jangada.engine.group;

import dev.jangada.engine.run.RecordCursor;
import dev.jangada.engine.run.RecordRange;
import dev.jangada.engine.task.TaskException;
import java.io.IOException;
import org.jspecify.annotations.Nullable;

/**
 * Streams a bucket that has only one key. A group has a part of the first input, and then all of the second, as in a
 * block nested loop join. Owned by one thread.
 */
final class OneKeyCursor extends RecordCursor {
    private final Bucket bucket;
    private final long maxPartBytes;
    private final RecordCursor first;

    /** Null while the first input is read. */
    private @Nullable RecordCursor second;

    /** Whether {@link #first} is at a record that belongs to the next group. */
    private boolean isAhead;

    private boolean isInGroup;
    private long partBytes;

    /** Creates a cursor whose groups end their first input once that needs {@code maxPartBytes} of memory. */
    OneKeyCursor(Bucket bucket, long maxPartBytes) {
        this.bucket = bucket;
        this.maxPartBytes = maxPartBytes;
        this.first = RecordRange.open(bucket.first());
    }

    @Override
    public boolean advance() throws IOException, TaskException {
        if (second == null) {
            isAhead = first.advance();
            if (isAhead && partBytes < maxPartBytes) {
                return takeFirst();
            }
            second = RecordRange.open(bucket.second());
        }
        if (second.advance()) {
            return take(second);
        } else if (!isAhead) {
            return false;
        }
        second.close();
        second = null;
        isInGroup = false;
        partBytes = 0;
        return takeFirst();
    }

    /** A decoded value has about twice the overhead of an indexed record. */
    private boolean takeFirst() {
        partBytes += first.recordLength() + 2L * Bucket.INDEX_BYTES;
        return take(first);
    }

    private boolean take(RecordCursor input) {
        copyPositionFrom(input);
        startsGroup = !isInGroup;
        isInGroup = true;
        return true;
    }

    boolean startsGroup() {
        return startsGroup;
    }

    @Override
    public boolean isFromFirst() {
        return second == null;
    }

    @Override
    public void close() throws IOException {
        try (RecordCursor open = second) {
            first.close();
        }
    }
}
