package dev.jangada.scripts;

import dev.jangada.api.function.TaskContext;
import dev.jangada.pipe.CommandScope;
import java.util.Arrays;
import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Remembers the file and offset of the records that a process may still be working on, so that a failure can name its
 * record. Owned by the task's thread.
 */
final class RecordPlaces {
    /** More records than fit into the queue, the pipe and the buffer of a process. */
    private static final int MAX_RECORDS = 1 << 18;

    private final boolean hasOffsets;
    private long[] offsets = new long[1 << 10];

    /** The name of each file by the number of its first record. */
    private final NavigableMap<Long, String> files = new TreeMap<>();

    private String file = "";
    private long count;

    RecordPlaces(List<CommandScope.Input> inputs) {
        this.hasOffsets = inputs.stream().allMatch(CommandScope.Input::hasOffsets);
    }

    /** Adds the location of the current record. */
    void add(TaskContext context) {
        if (!context.file().equals(file)) {
            file = context.file();
            files.put(count, file);
            Long oldestNeeded = files.floorKey(count - MAX_RECORDS);
            files.headMap(oldestNeeded == null ? 0 : oldestNeeded).clear();
        }
        if (count == offsets.length && count < MAX_RECORDS) {
            offsets = Arrays.copyOf(offsets, 2 * offsets.length);
        }
        offsets[(int) (count++ % MAX_RECORDS)] = hasOffsets ? context.offset() : 0;
    }

    /** Describes the location of a record, counted from 0, if it is known. */
    Optional<String> describe(long record) {
        return Optional.ofNullable(files.floorEntry(record))
                .filter(known -> record < count && record >= count - MAX_RECORDS)
                .map(known -> "file " + known.getValue()
                        + (hasOffsets ? ", offset " + offsets[(int) (record % MAX_RECORDS)] : ""));
    }
}
