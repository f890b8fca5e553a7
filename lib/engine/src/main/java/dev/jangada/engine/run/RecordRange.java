package dev.jangada.engine.run;

import dev.jangada.engine.task.TaskException;
import java.io.IOException;
import java.util.Iterator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Encoded records that can be read any number of times. Their size does not depend on where they are stored, so
 * decisions that follow from it are the same on every worker.
 *
 * @param bytes the size of the records in run file format, or an upper bound of it
 * @param records their number, or an upper bound of it
 * @param opener reads them
 */
public record RecordRange(long bytes, long records, Opener opener) {
    /** Opens the records of a range. */
    @FunctionalInterface
    public interface Opener {
        /** Returns a new cursor, which the caller closes. */
        RecordCursor open() throws IOException, TaskException;
    }

    /** Returns a cursor over the records of some ranges in order, which the caller closes. */
    public static RecordCursor open(List<RecordRange> ranges) {
        return new Concatenation(ranges.iterator());
    }

    /** Returns a new cursor, which the caller closes. */
    public RecordCursor open() throws IOException, TaskException {
        return opener.open();
    }

    private static final class Concatenation extends RecordCursor {
        private final Iterator<RecordRange> ranges;
        private @Nullable RecordCursor current;

        Concatenation(Iterator<RecordRange> ranges) {
            this.ranges = ranges;
        }

        @Override
        public boolean advance() throws IOException, TaskException {
            while (current == null || !current.advance()) {
                close();
                if (!ranges.hasNext()) {
                    return false;
                }
                current = ranges.next().open();
            }
            copyPositionFrom(current);
            return true;
        }

        @Override
        public void close() throws IOException {
            try (RecordCursor open = current) {
                current = null;
            }
        }
    }
}
