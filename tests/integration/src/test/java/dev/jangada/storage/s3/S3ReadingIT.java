package dev.jangada.storage.s3;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.jangada.storage.InputFile;
import dev.jangada.storage.ReadableFile;
import dev.jangada.storage.StorageException;
import dev.jangada.storage.local.MarkerContract;
import dev.jangada.storage.s3.client.S3Location;
import dev.jangada.storage.s3.client.S3Objects;
import dev.jangada.storage.s3.client.TestStore;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import software.amazon.awssdk.core.interceptor.Context;
import software.amazon.awssdk.core.interceptor.ExecutionAttributes;
import software.amazon.awssdk.core.interceptor.ExecutionInterceptor;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.model.S3Object;

/** Tests reading inputs from a real store. */
class S3ReadingIT {

    private static final S3Client CLIENT = TestStore.client();
    private final S3Storage storage = new S3Storage(CLIENT);

    @BeforeAll
    static void fill() {
        for (String key : List.of(
                "in/a.txt",
                "in/b.log",
                "in/deep/c.txt",
                "in/deep/er/d.txt",
                "in/_hidden/e.txt",
                "in/.f",
                "in/é +%20&[1].txt",
                "in2/g.txt",
                "g[1]/a",
                "g1/b",
                "hidden/_x",
                "done/_SUCCESS",
                "begun/_claim",
                "begun/part-r-00000")) {
            TestStore.put(CLIENT, key, key);
        }
    }

    private List<String> names(String pattern, String displayAs) throws StorageException {
        return storage.list(pattern, displayAs).stream()
                .map(InputFile::displayName)
                .toList();
    }

    private List<String> list(String key) throws StorageException {
        return storage.list(TestStore.path(key)).stream()
                .map(file -> file.path().substring(TestStore.path("").length()))
                .toList();
    }

    @Test
    void directoriesAndPatternsAreReadAsOnDisk() throws StorageException {
        assertThat(list("in"))
                .containsExactly("in/a.txt", "in/b.log", "in/deep/c.txt", "in/deep/er/d.txt", "in/é +%20&[1].txt");
        assertThat(list("in/")).isEqualTo(list("in"));
        assertThat(list("in/deep/c.txt")).containsExactly("in/deep/c.txt");
        assertThat(list("in/*.txt")).containsExactly("in/a.txt", "in/é +%20&[1].txt");
        assertThat(list("in/**/*.txt"))
                .containsExactly("in/a.txt", "in/deep/c.txt", "in/deep/er/d.txt", "in/é +%20&[1].txt");
        assertThat(list("in/d*")).containsExactly("in/deep/c.txt", "in/deep/er/d.txt");
        assertThat(list("g\\[1\\]/*")).containsExactly("g[1]/a");
        assertThat(list("i?2")).containsExactly("in2/g.txt");
        assertThat(list("in/é +%20&[1].txt")).hasSize(1);
        assertThat(list("in/_hidden")).containsExactly("in/_hidden/e.txt");
        assertThat(list("in/_*/*")).containsExactly("in/_hidden/e.txt");
        assertThat(list("done")).isEmpty();
        assertThat(names(TestStore.path("in/deep"), "x")).containsExactly("x/c.txt", "x/er/d.txt");
    }

    @Test
    void errorNamesTheMissingInput() {
        assertRefused("s3://bucket/none", "s3://bucket/none", "does not exist");
        assertRefused("s3://bucket/none/*.txt", "does not exist");
        assertRefused("s3://bucket/g[1]/*", "write g\\[1\\].");
        assertRefused("s3://bucket/hidden", "dot or an underscore");
        assertRefused("s3://no-bucket/in", "there is no bucket no-bucket");
        assertRefused("s3://bucket/begun", "no job has published yet", "s3://bucket/begun/");
        assertRefused("s3:bucket/x", "write s3://BUCKET/KEY");
        assertThatThrownBy(() -> new S3Storage(TestStore.client("wrong")).list("s3://bucket/none"))
                .isInstanceOf(StorageException.class)
                .hasMessageContaining("credentials")
                .matches(e -> !((StorageException) e).retryable());
    }

    @Test
    void directoryWhoseVisibleFilesAreNotItsContentIsRefused() throws IOException {
        MarkerContract.check(new MarkerContract.Tree() {
            @Override
            public void create(String path) {
                TestStore.put(CLIENT, "markers/" + path, "x");
            }

            @Override
            public List<?> list(String path) throws StorageException {
                return storage.list(TestStore.path("markers/" + path));
            }
        });
    }

    @Test
    void encodedListingIsContinued() {
        S3Objects objects = new S3Objects(CLIENT);
        List.of("pages/k=1/a b", "pages/k=1/c+%", "pages/k=2/é").forEach(key -> TestStore.put(CLIENT, key, "x"));

        assertThat(objects
                        .pages(
                                new S3Location("bucket", ""),
                                request -> request.prefix("pages/").maxKeys(1))
                        .stream()
                        .limit(10)
                        .flatMap(page -> page.contents().stream())
                        .map(S3Object::key))
                .containsExactly("pages/k=1/a b", "pages/k=1/c+%", "pages/k=2/é");
    }

    private void assertRefused(String pattern, String... words) {
        assertThatThrownBy(() -> storage.list(pattern))
                .isInstanceOf(StorageException.class)
                .hasMessageContainingAll(words)
                .matches(e -> !((StorageException) e).retryable());
    }

    @Test
    void outputsMayNotOverlapWithInputs() throws StorageException {
        assertOverlap("in", "in/out");
        assertOverlap("in/a.txt", "in");
        assertOverlap("in/*", "in/out");
        assertOverlap("in/*.txt", "in");
        storage.checkDisjoint(
                List.of(TestStore.path("in"), TestStore.path("other/*")), List.of(), TestStore.path("in2"));
        storage.checkDisjoint(List.of("s3://elsewhere/in"), List.of(), TestStore.path("in"));
    }

    private void assertOverlap(String input, String output) {
        assertThatThrownBy(
                        () -> storage.checkDisjoint(List.of(TestStore.path(input)), List.of(), TestStore.path(output)))
                .hasMessageContaining("overlap");
    }

    @Test
    void announcedRangeTakesOneRequest() throws IOException {
        String text = "0123456789".repeat(100_000);
        TestStore.put(CLIENT, "big.txt", text);
        InputFile listed = storage.list(TestStore.path("big.txt")).get(0);
        Requested requested = new Requested();
        try (ReadableFile file = new S3Storage(TestStore.client(requested)).open(listed.path())) {
            file.expect(99, 900_000);
            assertThat(file.isVersion(listed.version())).isTrue();
            assertThat(file.isVersion(listed.version() + 2)).isFalse();
            assertThat(read(file, 100, 850_000)).isEqualTo(text.substring(100, 850_100));
            assertThat(file.length()).isEqualTo(1_000_000);
            assertThat(requested.count.get()).isEqualTo(1);

            assertThat(read(file, 10, 20)).isEqualTo(text.substring(10, 30));
            assertThat(read(file, 999_990, 20)).isEqualTo("0123456789");
            assertThat(file.read(1_000_000, new byte[1], 0, 1)).isEqualTo(-1);
        }
    }

    @Test
    void emptyObjectIsRead() throws IOException {
        TestStore.put(CLIENT, "empty", "");
        InputFile listed = storage.list(TestStore.path("empty")).get(0);
        try (ReadableFile file = storage.open(listed.path())) {
            file.expect(0, 0);
            assertThat(file.read(0, new byte[1], 0, 1)).isEqualTo(-1);
            assertThat(file.isVersion(listed.version())).isTrue();
            assertThat(file.length()).isZero();
        }
    }

    @Test
    void replacedObjectIsNoticedAndNeverMixed() throws IOException {
        TestStore.put(CLIENT, "changing", "a".repeat(1_000_000));
        InputFile listed = storage.list(TestStore.path("changing")).get(0);
        try (ReadableFile file = storage.open(listed.path())) {
            assertThat(read(file, 0, 10)).isEqualTo("a".repeat(10));
            TestStore.put(CLIENT, "changing", "b".repeat(1_000_000));
            assertThatThrownBy(() -> read(file, 500_000, 10))
                    .isInstanceOf(StorageException.class)
                    .hasMessageContaining("s3://bucket/changing changed");
        }
        try (ReadableFile file = storage.open(listed.path())) {
            file.expect(0, 10);
            assertThat(file.isVersion(listed.version())).isFalse();
        }
        TestStore.put(CLIENT, "changing", "b");
        try (ReadableFile file = storage.open(listed.path())) {
            file.expect(500_000, 600_000);
            assertThat(file.isVersion(listed.version())).isFalse();
            assertThat(file.read(500_000, new byte[1], 0, 1)).isEqualTo(-1);
        }
        TestStore.clear(CLIENT, "changing");
        try (ReadableFile file = storage.open(listed.path())) {
            assertThatThrownBy(() -> read(file, 0, 10)).hasMessageContaining("no longer exists");
        }
    }

    private static String read(ReadableFile file, long from, int count) throws StorageException {
        byte[] bytes = new byte[count];
        int done = 0;
        while (done < count) {
            int read = file.read(from + done, bytes, done, count - done);
            if (read < 0) {
                break;
            }
            done += read;
        }
        return new String(bytes, 0, done, StandardCharsets.UTF_8);
    }

    /** Counts requests. */
    private static final class Requested implements ExecutionInterceptor {
        private final AtomicInteger count = new AtomicInteger();

        @Override
        public void beforeTransmission(Context.BeforeTransmission context, ExecutionAttributes attributes) {
            count.incrementAndGet();
        }
    }
}
