package dev.jangada.core.lifecycle;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.jangada.core.InvariantViolation;
import org.junit.jupiter.api.Test;

class TransitionsTest {
    @Test
    void allowedEdgeIsFound() {
        assertThat(Transitions.JOB.edge(JobState.SUBMITTED, JobState.PLANNING, "job-1"))
                .hasToString("Job SUBMITTED -> PLANNING");
    }

    @Test
    void forbiddenEdgeIsAnInvariantViolation() {
        assertThatThrownBy(() -> Transitions.JOB.edge(JobState.SUCCEEDED, JobState.RUNNING, "job-1"))
                .isInstanceOf(InvariantViolation.class)
                .hasMessage("Job job-1 cannot change from SUCCEEDED to RUNNING");
    }
}
