package dev.jangada.storage;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class JobIdentityTest {
    private static final String FIRST = "0123456789abcdef";

    private final JobIdentity job = new JobIdentity("c", FIRST, "job-9");

    @Test
    void jobsAreOrderedAcrossRecoveries() {
        assertThat(job.isBeforeJobWithTag(FIRST + "-job-10")).isTrue();
        assertThat(job.isBeforeJobWithTag(FIRST + "fedcba9876543210-job-5000012"))
                .isTrue();
        assertThat(job.isBeforeJobWithTag(FIRST + "-job-8")).isFalse();
        assertThat(job.isBeforeJobWithTag(job.tag())).isFalse();
    }

    @Test
    void jobsOfAnotherBootstrapAndOtherWritersHaveNoOrder() {
        assertThat(job.isBeforeJobWithTag("fedcba9876543210-job-10")).isFalse();
        assertThat(job.isBeforeJobWithTag("5e0c-compact")).isFalse();
        assertThat(job.isBeforeJobWithTag("")).isFalse();
    }
}
