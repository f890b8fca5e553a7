package dev.jangada.storage;

import static org.assertj.core.api.Assertions.assertThat;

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

    @Test
    void colonInANameMeansNothing() {
        assertThat(AbsolutePaths.of("notes:x"))
                .isEqualTo(Path.of("notes:x").toAbsolutePath().toString());
    }
}
