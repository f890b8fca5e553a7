package dev.jangada.storage.s3.credentials;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.jangada.storage.Storage;
import dev.jangada.storage.StorageException;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Tests the policies for the code of untrusted users. */
class BoundedPolicyTest {
    private static final List<String> DAYS = IntStream.range(0, 200)
            .mapToObj(day -> "s3://shop/data/sales/day=" + day)
            .toList();

    private static String policy(List<String> reads, List<String> bounds) throws StorageException {
        Storage.Access access = new Storage.Access(reads, List.of(), List.of()).within(bounds);
        return SessionPolicy.of(access, "aws", false, SessionPolicy.MAX_LENGTH);
    }

    @Test
    void manyInputsAreWidenedOnlyUpToTheirGrant() throws StorageException {
        assertThat(policy(DAYS, List.of("s3://shop/data/sales/")))
                .contains("shop/data/sales/*")
                .doesNotContain("shop/data/*", "shop/*");
        assertThatThrownBy(() -> policy(DAYS, DAYS)).hasMessageContaining("ask for a grant of a directory above");
    }

    @Test
    void onlyTheManifestsAboveAnInputAreReadable() throws StorageException {
        assertThat(policy(DAYS.subList(0, 1), DAYS))
                .contains("shop/data/sales/_manifest")
                .doesNotContain("shop/*/_manifest");
    }

    @Test
    void nameThatBecomesAWildcardIsRefused() {
        assertThatThrownBy(() -> policy(List.of("s3://shop/$"), List.of("s3://shop/$/")))
                .hasMessageContaining("Cannot limit");
    }
}
