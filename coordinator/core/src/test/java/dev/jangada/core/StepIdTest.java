package dev.jangada.core;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class StepIdTest {
    @Test
    void jobIdsAreSafeInPaths() {
        assertThat(new JobId("job-17")).hasToString("job-17").isEqualTo(new JobId("job-17"));
        assertThat(new JobId("a".repeat(64)).value()).hasSize(64);
        for (String bad :
                new String[] {"", "Job-1", "1", "-a", "a/b", "..", "a--b", "a-", "j\u00f6b", "a\n", "a".repeat(65)}) {
            assertThatExceptionOfType(IllegalArgumentException.class)
                    .isThrownBy(() -> new JobId(bad))
                    .withMessageContaining("'" + bad + "'");
        }
    }

    /** Two different texts must never name the same step, because workers use the text as a directory name. */
    @ParameterizedTest
    @CsvSource({
        "job-7, job-7, 1",
        "job-7-2, job-7, 2",
        "job-7-10, job-7, 10",
        "job-7-1, job-7-1, 1",
        "job-7-02, job-7-02, 1",
        "job-7-99999999999, job-7-99999999999, 1"
    })
    void textSurvivesParsing(String text, String job, int number) {
        assertThat(StepId.parse(text))
                .isEqualTo(new StepId(new JobId(job), number))
                .hasToString(text);
    }
}
