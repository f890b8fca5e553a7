package dev.jangada.storage.s3;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.jangada.storage.StorageException;
import dev.jangada.storage.s3.client.S3Location;
import dev.jangada.storage.s3.client.S3Objects;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Lists inputs among the keys, and under the rules, that real stores have. */
class S3ListingTest {

    private final FlatStore store = new FlatStore();
    private final S3Storage storage = new S3Storage(store.client());

    private List<String> list(String key) throws StorageException {
        return storage.list("s3://b/" + key).stream()
                .map(file -> file.path().substring("s3://b/".length()))
                .toList();
    }

    private void assertRefused(String key, String... words) {
        assertThatThrownBy(() -> list(key))
                .isInstanceOf(StorageException.class)
                .hasMessageContainingAll(words)
                .matches(e -> !((StorageException) e).retryable());
    }

    @ParameterizedTest
    @ValueSource(strings = {"v1.metadata.json", "snap-1-1-a.avro", "0aaaaaaa-0000-4000-8000-000000000000-m0.avro"})
    void tableIsFoundBehindOtherKeys(String marker) {
        IntStream.range(0, 1_100).forEach(i -> store.with("t/metadata/" + i + ".stats"));
        store.with("t/data/a.parquet", "t/metadata/" + marker);

        assertRefused("t/data", "Iceberg");
    }

    @Test
    void largeDirectoryBesideTheInputIsNotListed() throws StorageException {
        IntStream.range(0, 10_000).forEach(i -> store.with("metadata/" + i + ".json"));
        store.with("a.txt");

        assertThat(list("a.txt")).hasSize(1);
        assertThat(store.listings).hasValueLessThan(12);
    }

    @Test
    void emptyPagesEndNoListing() throws StorageException {
        store.with("in/a", "in/b", "in/c", "t/_delta_log/0.json", "t/k=1/a").withEmpty("in");
        store.startsEmpty = true;
        store.pageSize = 2;

        assertRefused("t/k=1", "Delta Lake");
        assertThat(list("in")).containsExactly("in/a", "in/b", "in/c");
    }

    @Test
    void listingThatCannotBeContinuedIsRefused() {
        store.with("in/a", "in/b", "in/c");
        store.pageSize = 2;
        store.continues = false;

        assertRefused("in", "ListObjectsV2");
        assertThatThrownBy(() -> storage.metadata("s3://b").names("s3://b/in")).hasMessageContaining("ListObjectsV2");
    }

    @ParameterizedTest
    @ValueSource(strings = {"d", "d/", "d*", "d/*", "d/**", "d/k=*", "d/*/*", "**", "d/**/*.csv"})
    void markersOfDirectoriesAreNotFiles(String input) throws StorageException {
        store.with("d/k=1/a.csv", "d/k=1-2/b.csv", "d/k=2/c.csv")
                .withEmpty("d", "d/", "d/k=1", "d/k=1-2/", "d/k=2_$folder$", "d/k=3_$folder$", "d_$folder$");

        assertThat(list(input)).containsExactly("d/k=1-2/b.csv", "d/k=1/a.csv", "d/k=2/c.csv");
    }

    @Test
    void emptyObjectAloneIsAFile() throws StorageException {
        store.withEmpty("d/e").with("d/e.csv", "d/ef/a");

        assertThat(list("d/e")).containsExactly("d/e");
        assertThat(list("d")).containsExactly("d/e", "d/e.csv", "d/ef/a");
    }

    @Test
    void nameOfBothAFileAndADirectoryIsRefused() throws StorageException {
        store.with("p/d", "p/d/a", "p/e", "p/e/.hidden").withEmpty("p/e/");

        assertRefused("p/d", "both an object and a directory", "s3://b/p/d/");
        assertThat(list("p/d/")).containsExactly("p/d/a");
        assertThat(list("p/e")).containsExactly("p/e");
        assertThat(list("p")).containsExactly("p/d", "p/d/a", "p/e").isEqualTo(list("p/*"));
    }

    @Test
    void withoutPermissionToListOnlyAnObjectWithContentIsRead() throws StorageException {
        store.with("a", "d/a").withEmpty("d");
        store.mayList = prefix -> false;

        assertThat(list("a")).containsExactly("a");
        assertRefused("d", "denied");
    }

    @Test
    void keysMayHaveAnyCharacter() throws StorageException {
        store.with("in//a", "in/b\u0001", "in/c\r+ %41");

        assertThat(list("in"))
                .containsExactly("in//a", "in/b\u0001", "in/c\r+ %41")
                .isEqualTo(list("in/?*"));
        assertThat(storage.metadata("s3://b").names("s3://b/in")).contains("b\u0001", "c\r+ %41");
    }

    @Test
    void forbiddenKeyIsMissingIfTheListingLacksIt() throws StorageException {
        store.with("in/a", "in/secret", "in/ab", "other");
        store.forbidsMissingKeys = true;
        store.mayList = prefix -> prefix.startsWith("in/") || prefix.startsWith("none/");
        store.mayRead = key -> key.startsWith("in/") && !key.equals("in/secret");
        S3Objects objects = new S3Objects(store.client());

        assertThat(list("in")).hasSize(3);
        assertThat(list("in/a*")).hasSize(2);
        assertThat(objects.head(new S3Location("b", "in/s"))).isEmpty();
        assertThat(objects.get(new S3Location("b", "in/s"))).isEmpty();
        assertRefused("in/none", "does not exist");
        assertRefused("none", "does not exist");
        assertRefused("in/secret", "denied");
        assertRefused("other", "denied");
    }
}
