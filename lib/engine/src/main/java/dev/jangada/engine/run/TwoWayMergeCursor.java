package dev.jangada.engine.run;

import dev.jangada.engine.task.TaskException;
import java.io.IOException;

/**
 * Merges two sorted cursors and reports which one each record is from. For equal keys, the first cursor comes first.
 */
public final class TwoWayMergeCursor extends RecordCursor {
    private final RecordCursor first;
    private final RecordCursor second;
    private boolean hasFirst;
    private boolean hasSecond;
    private boolean isStarted;
    private boolean isFromFirst;

    /** Merges cursors that have not been advanced yet. */
    public TwoWayMergeCursor(RecordCursor first, RecordCursor second) {
        this.first = first;
        this.second = second;
    }

    @Override
    public boolean advance() throws IOException, TaskException {
        if (!isStarted || isFromFirst) {
            hasFirst = first.advance();
        }
        if (!isStarted || !isFromFirst) {
            hasSecond = second.advance();
        }
        isStarted = true;
        if (!hasFirst && !hasSecond) {
            return false;
        }
        isFromFirst = !hasSecond || (hasFirst && isFirstNext());
        copyPositionFrom(isFromFirst ? first : second);
        return true;
    }

    private boolean isFirstNext() {
        return first.word == second.word
                ? compareBeyondWord(first, second) <= 0
                : Long.compareUnsigned(first.word, second.word) < 0;
    }

    @Override
    public boolean isFromFirst() {
        return isFromFirst;
    }
}
