package dev.jangada.engine.input;

import dev.jangada.storage.ReadableFile;
import dev.jangada.storage.Storage;
import java.io.Closeable;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Opens the files of a split in order. It starts opening small files in advance, because each one costs a round trip in
 * S3. Owned by one thread.
 */
final class RangeOpener implements Closeable {

    private static final int MAX_AHEAD = 8;
    private static final int SMALL_BYTES = 1 << 20;

    private final List<FileRange> ranges;
    private final Storage storage;
    /** The files that were opened in advance, by the index of their range. */
    private final Map<Integer, ReadableFile> ahead = new HashMap<>();

    private int current = -1;
    private int announced;

    RangeOpener(List<FileRange> ranges, Storage storage) {
        this.ranges = ranges;
        this.storage = storage;
    }

    boolean hasNext() {
        return current + 1 < ranges.size();
    }

    FileRange next() {
        return ranges.get(++current);
    }

    /** Opens the file of the range that {@link #next} last returned. The caller must close it. */
    ReadableFile open() throws IOException {
        while (announced < Math.min(current + MAX_AHEAD, ranges.size() - 1)) {
            FileRange range = ranges.get(++announced);
            if (range.offset() == 0 && range.length() <= SMALL_BYTES) {
                storage.openAhead(range.path(), range.length()).ifPresent(file -> ahead.put(announced, file));
            }
        }
        ReadableFile file = ahead.remove(current);
        return file == null ? storage.open(ranges.get(current).path()) : file;
    }

    @Override
    public void close() throws IOException {
        for (ReadableFile file : ahead.values()) {
            file.close();
        }
        ahead.clear();
    }
}
