package dev.jangada.storage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.jangada.storage.routing.Storages;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class AbsolutePathsTest {

    @ParameterizedTest
    @ValueSource(strings = {"hdfs://host:9000/out", "hdfs:///out", "hdfs:/out", "s3://bucket/out", "file:/out"})
    void pathWithASchemeIsNeverLocal(String path) {
        assertThat(AbsolutePaths.of(path)).isEqualTo(path);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "hdfs://host:9000/a@b",
                "hdfs://[::1]:9000/a@b",
                "s3://bucket/a:b@c",
                "hdfs://olga@host/a",
                "abfs://prod@account:443/a@b"
            })
    void atSignAloneIsNotAPassword(String path) {
        assertThat(AbsolutePaths.of(path)).isEqualTo(path);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "s3://key:secret@bucket/out",
                "s3a://key:/secret@bucket/out",
                "s3://key:7/secret@bucket/out",
                "ftp://olga@example.org:secret@bucket/out"
            })
    void passwordIsRefusedAndNotShown(String path) {
        assertThatThrownBy(() -> AbsolutePaths.of(path))
                .hasMessageContaining("://...@bucket/out")
                .hasMessageNotContaining("secret");
        assertThatThrownBy(() -> Storages.byPath().list(path, path))
                .isInstanceOf(StorageException.class)
                .hasMessageContaining("://...@bucket/out")
                .hasMessageNotContaining("secret");
    }

    @Test
    void colonInANameMeansNothing() {
        assertThat(AbsolutePaths.of("notes:x"))
                .isEqualTo(Path.of("notes:x").toAbsolutePath().toString());
    }
}
