package dev.jangada.client.internal.shipping;

import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import dev.jangada.client.InvalidJobException;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** Tests the messages for a built-in job that cannot be found. */
class BuiltInJobsTest {

    @Test
    void missingExamplesJarNamesTheDependencyToAdd() {
        assertThatExceptionOfType(InvalidJobException.class)
                .isThrownBy(() -> BuiltInJobs.load("wordcount", new TreeMap<>()))
                .withMessageContaining("'wordcount'")
                .withMessageContaining("dev.jangada:jangada-examples");
    }

    @Test
    void unknownNameListsTheAvailableJobs() {
        assertThatExceptionOfType(InvalidJobException.class)
                .isThrownBy(() -> BuiltInJobs.load("wordcuont"))
                .withMessageContaining("wordcount");
    }
}
