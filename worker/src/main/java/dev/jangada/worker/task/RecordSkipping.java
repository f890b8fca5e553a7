package dev.jangada.worker.task;

import dev.jangada.engine.task.SkipMode;
import dev.jangada.protocol.v1.Assignment;
import dev.jangada.worker.job.JobRuntime;
import dev.jangada.worker.local.CurrentRecordFile;
import java.io.Closeable;
import java.io.IOException;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Sets up bad-record skipping for one attempt: the records that its assignment says to skip, and the file that tracks
 * its current record.
 */
final class RecordSkipping implements Closeable {
    private final Assignment assignment;
    private final @Nullable CurrentRecordFile mark;

    RecordSkipping(Assignment assignment, @Nullable CurrentRecordFile mark) {
        this.assignment = assignment;
        this.mark = mark;
    }

    static RecordSkipping of(JobRuntime job, Assignment assignment) throws IOException {
        boolean mayEverSkip = job.request().getOptions().getSkippableRecords() > 0;
        return new RecordSkipping(
                assignment,
                mayEverSkip ? CurrentRecordFile.create(job.directory().mark(assignment.getAttempt())) : null);
    }

    SkipMode mode() {
        return mark == null ? SkipMode.OFF : new SkipMode(Set.copyOf(assignment.getSkipList()), mark);
    }

    @Override
    public void close() throws IOException {
        if (mark != null) {
            mark.close();
        }
    }
}
