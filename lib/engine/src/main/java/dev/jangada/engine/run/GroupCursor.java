package dev.jangada.engine.run;

import dev.jangada.common.KeyBytes;
import dev.jangada.engine.task.TaskException;
import dev.jangada.planner.shuffle.OrderedKeyType;
import java.io.IOException;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Iterates over groups of adjacent records with equal keys, and counts the records. The key of a group is a copy of its
 * first key and stays valid while the values are read. Not thread-safe.
 */
public final class GroupCursor {

    private final RecordCursor records;
    private final @Nullable OrderedKeyType secondarySort;
    private byte[] key = new byte[64];
    private int keyLength;
    private int prefixLength;
    private long keyWord;
    /** True if the underlying cursor is at a record that has not been returned yet. */
    private boolean pending;

    private boolean atEnd;
    private boolean inGroup;

    private long fetched;
    private long fetchedBytes;
    private long alarmAt = Long.MAX_VALUE;
    private Runnable alarm = () -> {};

    /** Groups the records of a cursor by their whole keys. The cursor must not have been advanced. */
    public GroupCursor(RecordCursor records) {
        this(records, Optional.empty());
    }

    /** Groups the records by their grouping key if there is a secondary sort, and by their whole keys otherwise. */
    public GroupCursor(RecordCursor records, Optional<OrderedKeyType> secondarySort) {
        this.records = records;
        this.secondarySort = secondarySort.orElse(null);
    }

    /** Skips the unread values of the current group and moves to the next group. Returns false at the end. */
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
        KeyBytes.append(records.bytes, records.keyOffset, key, 0, keyLength);
        keyWord = records.word;
        prefixLength = secondarySort == null ? keyLength : secondarySort.groupLength(key, 0, keyLength);
        inGroup = true;
        return true;
    }

    /** Returns whether the current group has another value. */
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

    /** Moves to the next value of the group, which {@link #record()} then returns. Returns false if there is none. */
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
        } else if (records.startsGroup) {
            return false;
        }
        if (secondarySort != null) {
            return records.keyLength >= prefixLength
                    && KeyBytes.areEqual(records.bytes, records.keyOffset, key, 0, prefixLength);
        }
        return records.word == keyWord
                && records.keyLength == keyLength
                && (keyLength <= Long.BYTES || KeyBytes.areEqual(records.bytes, records.keyOffset, key, 0, keyLength));
    }

    /** Returns the record with the current value. It is valid until the next call that looks for a value or a group. */
    public RecordCursor record() {
        return records;
    }

    /** Returns the array that holds the group's key, starting at index 0. */
    public byte[] key() {
        return key;
    }

    /** Returns the length of the group's key. */
    public int keyLength() {
        return keyLength;
    }

    /** Returns the number of records read so far, excluding a record of the next group that was read ahead. */
    public long records() {
        return pending && !inGroup ? fetched - 1 : fetched;
    }

    /** Returns the approximate number of bytes read so far. */
    public long bytesRead() {
        return fetchedBytes;
    }

    /** Runs a callback once after {@code more} further records have been read. Replaces any pending callback. */
    public void alarmAfter(long more, Runnable call) {
        alarmAt = fetched + more;
        alarm = call;
    }
}
