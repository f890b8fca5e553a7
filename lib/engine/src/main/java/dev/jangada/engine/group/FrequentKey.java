package dev.jangada.engine.group;

import dev.jangada.api.text.ByteSink;
import dev.jangada.common.KeyBytes;
import dev.jangada.engine.run.RecordCursor;
import dev.jangada.engine.run.RecordRange;
import dev.jangada.engine.task.CancellationCheck;
import dev.jangada.engine.task.TaskException;
import java.io.IOException;

/**
 * A key of a bucket. If one key has more than half of the records, it is that key (Boyer and Moore, "MJRTY: a fast
 * majority vote algorithm", 1981). Owned by one thread.
 */
final class FrequentKey {
    private static final int CHECK_MASK = (1 << 12) - 1;

    private final ByteSink key = new ByteSink(64);
    private long lead;
    private long records;

    private FrequentKey() {}

    /** Reads a bucket once. */
    static FrequentKey of(Bucket bucket, CancellationCheck cancellation) throws IOException, TaskException {
        FrequentKey frequent = new FrequentKey();
        try (RecordCursor in = RecordRange.open(bucket.all())) {
            while (in.advance()) {
                frequent.vote(in);
                if ((frequent.records & CHECK_MASK) == 0) {
                    cancellation.check();
                }
            }
        }
        return frequent;
    }

    private void vote(RecordCursor record) {
        if (lead == 0) {
            key.clear();
            key.write(record.bytes(), record.keyOffset(), record.keyLength());
        }
        lead += isKeyOf(record) ? 1 : -1;
        records++;
    }

    /** Returns whether all records of the bucket have this key. */
    boolean isOnlyKey() {
        return lead == records;
    }

    /** Returns whether the current record of a cursor has this key. */
    boolean isKeyOf(RecordCursor record) {
        return record.keyLength() == key.length()
                && KeyBytes.areEqual(record.bytes(), record.keyOffset(), key.bytes(), 0, key.length());
    }
}
