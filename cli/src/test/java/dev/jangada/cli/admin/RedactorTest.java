package dev.jangada.cli.admin;

import static org.assertj.core.api.Assertions.assertThat;

import dev.jangada.core.JobId;
import dev.jangada.core.TaskId;
import dev.jangada.core.TaskKind;
import dev.jangada.core.WorkerId;
import dev.jangada.core.WorkerRef;
import dev.jangada.core.cause.Cause;
import dev.jangada.core.cause.FailureCause;
import dev.jangada.core.cause.StopReason;
import dev.jangada.master.codec.Codecs;
import dev.jangada.master.text.CauseText;
import dev.jangada.protocol.v1.ExplainJobResponse;
import dev.jangada.protocol.v1.JobInfo;
import dev.jangada.protocol.v1.Problem;
import java.util.List;
import org.junit.jupiter.api.Test;

class RedactorTest {

    /** It has no word that marks it as an error. */
    private static final String ERROR = "the card 4111 1111 of Ana Lima is not a number.";

    private final TaskId map = new TaskId(new JobId("job-1"), TaskKind.MAP, 0);
    private final WorkerRef worker = new WorkerRef(new WorkerId("w1"), 1);
    private final FailureCause cause = FailureCause.of(new StopReason.TaskFailed(
            StopReason.Limit.PERMANENT_FAILURE, map.attempt(0), worker, 1, new Cause.Failed(ERROR)));

    @Test
    void errorOfATaskIsRemovedFromFieldsAndFromSentences() {
        ExplainJobResponse response = ExplainJobResponse.newBuilder()
                .setJob(JobInfo.newBuilder()
                        .setReason(CauseText.DETAILED.of(cause))
                        .setFailure(Codecs.FAILURE_CAUSE.encode(cause))
                        .setFailureRecord("key Lima"))
                .setSummary(Problem.newBuilder().setMessage("job-1 failed: " + CauseText.PLAIN.of(cause)))
                .addFindings("Task map 0 failed once: " + ERROR.substring(0, 30))
                .build();

        String clean = new Redactor(List.of(), List.of(response)).of(response).toString();

        assertThat(clean).doesNotContain("4111", "Lima").contains("job-1 failed: (redacted)", "PERMANENT_FAILURE");
    }

    @Test
    void errorInALogIsRemovedEvenIfItsJobIsForgotten() {
        String line = "2027-01-03T10:00:00Z level=INFO job=job-1 state=FAILING error=" + CauseText.DETAILED.of(cause);

        assertThat(new Redactor(List.of(), List.of()).ofLog(line))
                .contains("state=FAILING")
                .doesNotContain("4111");
    }
}
