package dev.jangada.storage.table;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.jangada.common.TableWrite;
import dev.jangada.storage.InputFile;
import dev.jangada.storage.JobIdentity;
import dev.jangada.storage.Manifest;
import dev.jangada.storage.OutputArea;
import dev.jangada.storage.PartFiles;
import dev.jangada.storage.PartNames;
import dev.jangada.storage.ReadableFile;
import dev.jangada.storage.Storage;
import dev.jangada.storage.StorageException;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;

/** A table whose parts each hold the text of their job. A day is a directory, such as {@code day=1}. */
public record TestTable(Storage storage, String root) {
    static final ColumnCheck ANY_COLUMNS = (table, file) -> Optional.empty();

    private static final AtomicInteger JOBS = new AtomicInteger();

    static JobIdentity nextJob() {
        return new JobIdentity("c", "life", "job-" + JOBS.incrementAndGet());
    }

    TableCommit commit(JobIdentity job) throws StorageException {
        return new TableCommit(storage.table(root), job, root);
    }

    private static Manifest write(OutputArea area, JobIdentity job, String text, String... days) throws IOException {
        try (PartFiles files = area.createFiles("part-r-00000", 1)) {
            for (String day : days) {
                files.append(day, ".parquet", 1, text.getBytes(UTF_8), text.length());
            }
            return new Manifest(job, "test", List.of(files.commit()));
        }
    }

    /** Publishes an ordinary output at a path below the root, as the released version does. */
    void writeWhole(String below, String text, String... days) throws IOException {
        JobIdentity job = nextJob();
        OutputArea area = storage.output(root + below, job);
        area.prepare(true);
        area.publish(write(area, job, text, days));
    }

    /** Returns a job that has written some days, and has yet to publish. */
    Manifest written(JobIdentity job, List<String> named, boolean readsTable, String text, String... days)
            throws IOException {
        commit(job).prepare(List.of(new TableWrite("", named)), readsTable);
        return write(commit(job).area(), job, text, days);
    }

    Manifest written(String text, String... days) throws IOException {
        return written(nextJob(), List.of(), false, text, days);
    }

    List<PartitionChange> publish(Manifest job) throws StorageException {
        return commit(job.owner()).publish(job, ANY_COLUMNS);
    }

    List<PartitionChange> replace(String text, String... days) throws IOException {
        return publish(written(text, days));
    }

    List<PartitionChange> remove(String directory) throws IOException {
        return publish(written(nextJob(), List.of(directory), false, ""));
    }

    /** Lists the table as a job does, and returns {@code DAY TEXT} for each part. Checks that the table verifies. */
    List<String> read() throws IOException {
        List<String> rows = new ArrayList<>();
        for (InputFile part : SettledListing.of(storage, root, root)) {
            try (ReadableFile file = storage.open(part.path())) {
                byte[] text = new byte[(int) part.length()];
                file.readFully(0, text, 0, text.length);
                rows.add(PartNames.output(part.path().substring(root.length() + 1)) + " " + new String(text, UTF_8));
            }
        }
        assertThat(new Tables(storage).verify(root).damages()).isEmpty();
        return rows;
    }
}
