package dev.jangada.engine.run;

import dev.jangada.engine.task.TaskException;
import dev.jangada.planner.shuffle.OrderedKeyType;
import java.io.IOException;
import java.util.Arrays;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Walks over sorted records by groups of equal keys, or of keys with equal beginnings. The key of the group, which is the
 * first one in it, is a copy, so it stays while its values pass. Counts the records.
 */
public final class GroupCursor {

    private final RecordCursor records;
    private final @Nullable OrderedKeyType secondarySort;
    private byte[] key = new byte[64];
    private int keyLength;
    private int prefixLength;
    private long keyWord;
    /** The cursor is at a record that nobody has taken yet. */
    private boolean pending;

    private boolean atEnd;
    private boolean inGroup;

    private long fetched;
    private long fetchedBytes;
    private long alarmAt = Long.MAX_VALUE;
    private Runnable alarm = () -> {};

    /** Groups the records of a cursor that has not been advanced yet, by whole keys. */
    public GroupCursor(RecordCursor records) {
        this(records, Optional.empty());
    }

    /** Groups them by the beginnings of keys behind which there is more, if it is so. */
    public GroupCursor(RecordCursor records, Optional<OrderedKeyType> secondarySort) {
        this.records = records;
        this.secondarySort = secondarySort.orElse(null);
    }

    /** Goes to the next group, past values of this one that were not taken; returns false at the end. */
    public boolean nextGroup() throws IOException, TaskException {
        while (inGroup && hasNextValue()) {
            pending = false;
        }
        if (!pending && !atEnd) {
            fetch();
        }
        if (atEnd) {
            return false;
        }
        keyLength = records.keyLength;
        if (keyLength > key.length) {
            key = new byte[(int) Math.min(Integer.MAX_VALUE - 8, Math.max(keyLength, key.length * 2L))];
        }
        System.arraycopy(records.bytes, records.keyOffset, key, 0, keyLength);
        keyWord = records.word;
        prefixLength = secondarySort == null ? keyLength : secondarySort.groupLength(key, 0, keyLength);
        inGroup = true;
        return true;
    }

    /** Whether the group has another value. */
    public boolean hasNextValue() throws IOException, TaskException {
        if (!inGroup) {
            return false;
        }
        if (pending) {
            return true;
        }
        fetch();
        inGroup = !atEnd && sameKey();
        return inGroup;
    }

    /** Goes to the next value of the group, which {@link #record()} then shows; returns false when there is none. */
    public boolean nextValue() throws IOException, TaskException {
        boolean there = hasNextValue();
        pending &= !there;
        return there;
    }

    private void fetch() throws IOException, TaskException {
        pending = records.advance();
        atEnd = !pending;
        if (pending) {
            fetchedBytes += 2L + records.keyLength + records.valueLength;
            if (++fetched == alarmAt) {
                alarm.run();
            }
        }
    }

    private boolean sameKey() {
        if (records.isRepeated) {
            return true;
        }
        if (secondarySort != null) {
            int end = records.keyOffset + prefixLength;
            return records.keyLength >= prefixLength
                    && Arrays.equals(records.bytes, records.keyOffset, end, key, 0, prefixLength);
        }
        return records.word == keyWord
                && records.keyLength == keyLength
                && Arrays.equals(records.bytes, records.keyOffset, records.keyOffset + keyLength, key, 0, keyLength);
    }

    /** The record that holds the current value; valid until the next question for a value or a group. */
    public RecordCursor record() {
        return records;
    }

    /** Holds the key of the group from index 0. */
    public byte[] key() {
        return key;
    }

    /** How long the key is. */
    public int keyLength() {
        return keyLength;
    }

    /** How many records the groups have had so far; one that was read ahead, of the next group, is not among them. */
    public long records() {
        return pending && !inGroup ? fetched - 1 : fetched;
    }

    /** About how many bytes of a segment they took. */
    public long bytesRead() {
        return fetchedBytes;
    }

    /** Calls back, once, when so many more records have been read; forgets the call that was wanted before. */
    public void alarmAfter(long more, Runnable call) {
        alarmAt = fetched + more;
        alarm = call;
    }
}
