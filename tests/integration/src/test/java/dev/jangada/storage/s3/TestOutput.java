package dev.jangada.storage.s3;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.jangada.storage.JobIdentity;
import dev.jangada.storage.Manifest;
import dev.jangada.storage.OutputArea;
import dev.jangada.storage.PartFiles;
import dev.jangada.storage.PartWriter;
import dev.jangada.storage.StorageException;
import dev.jangada.storage.s3.client.TestStore;
import dev.jangada.storage.s3.output.S3PublishStep;
import dev.jangada.storage.table.Tables;
import java.io.IOException;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import software.amazon.awssdk.core.interceptor.ExecutionInterceptor;
import software.amazon.awssdk.services.s3.S3Client;

/** One day of a new table in the test store, which jobs write and replace. Each job writes its id to two parts. */
public final class TestOutput {

    public static final S3Client CLIENT = TestStore.client();
    public static final S3Storage STORAGE = new S3Storage(CLIENT);

    private static final AtomicInteger NUMBERS = new AtomicInteger();

    private final String table = "table-" + NUMBERS.incrementAndGet() + "/";

    /** Returns the key of a name in the output. */
    public String key(String name) {
        return table + "day=1/" + name;
    }

    public String path() {
        return TestStore.path(key(""));
    }

    /** Returns a glob that reaches the parts from above the output. */
    public String glob() {
        return TestStore.path(table + "**/part-*");
    }

    public List<String> names() {
        return TestStore.keys(CLIENT, key(""));
    }

    public List<String> visibleNames() {
        return names().stream().filter(name -> !name.startsWith(".")).toList();
    }

    /** Returns a job that has not begun. */
    public static Manifest nextJob() {
        return new Manifest(new JobIdentity("c", "life", "job-" + NUMBERS.incrementAndGet()), "", List.of());
    }

    /** Prepares a job that has written a plain part, and a part of a table in a named output. */
    public Manifest written() throws IOException {
        return written(nextJob().owner());
    }

    public Manifest written(JobIdentity job) throws IOException {
        OutputArea area = STORAGE.output(path(), job);
        area.prepare(true);
        byte[] id = job.job().getBytes(UTF_8);
        try (PartWriter plain = area.createPart("part-r-00000", 1);
                PartFiles named = area.createFiles("part-r-00001", 1)) {
            plain.write(id, 0, id.length);
            named.append("BR", ".parquet", 1, id, id.length);
            return new Manifest(job, "test", List.of(plain.commit(1), named.commit()));
        }
    }

    public Manifest published() throws IOException {
        Manifest job = written();
        area(job).publish(job);
        return job;
    }

    /** Returns a job whose publisher has died after a step. */
    public Manifest killedAfter(S3PublishStep last) throws IOException {
        Manifest job = written();
        OutputArea area = STORAGE.output(path(), job.owner(), step -> {
            if (step == last) {
                throw new Before.Crash();
            }
        });
        assertThat(Before.succeeds(() -> area.publish(job))).isFalse();
        return job;
    }

    /** Removes the output as {@code jangada output remove} does. */
    public void remove() throws IOException {
        OutputArea area = area(nextJob());
        area.prepare(true);
        assertThat(area.remove()).isTrue();
    }

    public OutputArea area(Manifest job, ExecutionInterceptor... between) throws StorageException {
        return (between.length == 0 ? STORAGE : new S3Storage(TestStore.client(between))).output(path(), job.owner());
    }

    /**
     * Checks what other programs find: the parts of at most one job, all of them if there is a {@code _SUCCESS}, and no
     * hidden object that a glob for a table would match.
     */
    public void assertUnmixed() {
        List<String> names = names();
        List<String> parts =
                names.stream().filter(name -> name.matches("(BR/)?part-.*")).toList();
        assertThat(parts.stream()
                        .map(name -> name.replaceAll(".*part-r-[0-9]+|\\.parquet", ""))
                        .distinct())
                .as("the jobs of %s", names)
                .hasSizeLessThan(2);
        if (names.contains("_SUCCESS")) {
            assertThat(parts).as("the parts of %s", names).hasSize(2);
        }
        assertThat(names)
                .filteredOn(name -> !parts.contains(name))
                .allMatch(name -> name.matches("[._].*") && !name.endsWith(".parquet"));
    }

    /** Checks that every form of the input path reads the output of this job. */
    public void assertRead(Manifest job) throws IOException {
        for (String input : List.of(path(), glob(), path() + "BR", path() + "part-*")) {
            assertThat(STORAGE.list(input))
                    .map(file -> TestStore.get(
                            CLIENT, file.path().substring(TestStore.path("").length())))
                    .isEqualTo(Collections.nCopies(
                            input.equals(path()) || input.equals(glob()) ? 2 : 1,
                            job.owner().job()));
        }
    }

    /** Checks that the output is complete, and that of this job. */
    public void assertIs(Manifest job) throws IOException {
        assertThat(visibleNames()).hasSize(5).contains("_SUCCESS", "_claim", "_manifest");
        assertThat(new Tables(STORAGE).verify(path())).satisfies(verified -> {
            assertThat(verified.damages()).isEmpty();
            assertThat(verified.job()).isEqualTo(job.owner().job());
        });
    }

    /** Checks also that no job has left an object. */
    public void assertAlone(Manifest job) throws IOException {
        assertIs(job);
        assertThat(names()).hasSize(5);
    }

    /** Deletes the objects and the uploads, which would slow down the store. */
    public void clear() {
        TestStore.clear(CLIENT, table);
        TestStore.abortUploads(CLIENT, table);
    }
}
