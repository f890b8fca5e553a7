package dev.jangada.embedded;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Checks the dependencies of a user's program. This module's class path has those of both the client and the embedded
 * cluster.
 */
class ClassPathTest {

    @ParameterizedTest
    @ValueSource(
            strings = {"software/amazon", "org/apache/hadoop", "dev/jangada/storage/s3", "dev/jangada/storage/hadoop"})
    void programHasNoJarOfS3OrHadoop(String directory) {
        assertThat(ClassLoader.getSystemResource("org/apache/ratis"))
                .as("a package of a jar that it has")
                .isNotNull();
        assertThat(ClassLoader.getSystemResource(directory)).isNull();
    }
}
