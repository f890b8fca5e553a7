package dev.jangada.engine.input;

import dev.jangada.engine.task.CancellationCheck;
import dev.jangada.engine.task.TaskException;
import dev.jangada.formats.Newlines;
import dev.jangada.storage.ReadableFile;
import dev.jangada.storage.Storage;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Computes the number of the first line of each range by counting the newlines before it. Only files that are split are
 * read, and each only once if its ranges are consecutive. Owned by one thread.
 */
public final class LineNumbering {

    private static final int CHUNK = 1 << 20;

    private final Storage storage;
    private final CancellationCheck cancellation;
    private final byte[] buffer = new byte[CHUNK];
    private @Nullable FileRange last;
    /** The number of newlines in the current file before the offset {@link #counted}. */
    private long newlines;

    private long counted;

    private LineNumbering(Storage storage, CancellationCheck cancellation) {
        this.storage = storage;
        this.cancellation = cancellation;
    }

    /** Returns copies of the splits in which each range has its first line number. */
    public static List<Split> number(List<Split> splits, Storage storage, CancellationCheck cancellation)
            throws IOException, TaskException {
        LineNumbering numbering = new LineNumbering(storage, cancellation);
        List<Split> numbered = new ArrayList<>(splits.size());
        for (Split split : splits) {
            List<FileRange> ranges = new ArrayList<>(split.ranges().size());
            for (FileRange range : split.ranges()) {
                ranges.add(numbering.number(range));
            }
            numbered.add(new Split(split.number(), split.source(), ranges));
        }
        return numbered;
    }

    private FileRange number(FileRange range) throws IOException, TaskException {
        long firstLine = 1;
        if (range.offset() > 0) {
            if (last == null || !last.path().equals(range.path()) || counted > range.offset() - 1) {
                newlines = 0;
                counted = 0;
            }
            countTo(range.path(), range.offset() - 1);
            // The range's first line follows the next newline, which ends line number newlines + 1.
            firstLine = newlines + 2;
        }
        last = range;
        return range.withFirstLine(firstLine);
    }

    private void countTo(String path, long end) throws IOException, TaskException {
        try (ReadableFile file = storage.open(path)) {
            file.expect(counted, end);
            while (counted < end) {
                cancellation.check();
                int read = file.read(counted, buffer, 0, (int) Math.min(CHUNK, end - counted));
                if (read < 0) {
                    return; // The file has changed. The map task that reads this range reports it.
                }
                newlines += Newlines.count(buffer, 0, read);
                counted += read;
            }
        }
    }
}
