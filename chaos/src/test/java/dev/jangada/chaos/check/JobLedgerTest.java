package dev.jangada.chaos.check;

import static org.assertj.core.api.Assertions.assertThat;

import dev.jangada.api.Priority;
import dev.jangada.chaos.check.CheckResults.Violation;
import dev.jangada.client.AttemptCounts;
import dev.jangada.client.JobState;
import dev.jangada.client.JobStatus;
import dev.jangada.client.OutputPart;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class JobLedgerTest {
    private final CheckResults findings = new CheckResults(violation -> {});
    private final JobLedger ledger = new JobLedger(findings);

    private static JobStatus job(String id, String token, JobState state, long words) {
        return new JobStatus(
                id,
                token,
                new JobStatus.Program(JobStatus.Program.Kind.BUILT_IN, "wordcount"),
                state,
                Priority.NORMAL,
                "",
                Optional.empty(),
                false,
                1,
                Optional.empty(),
                Optional.empty(),
                List.of(),
                new TreeMap<>(Map.of("words", words)),
                List.of(),
                Optional.of("/out"),
                List.of(),
                Map.of(),
                new JobStatus.Times(Instant.EPOCH, Optional.empty(), Optional.empty(), Optional.empty()),
                new AttemptCounts(1, 0, 0, 0),
                0,
                1,
                1,
                "",
                Optional.empty(),
                Optional.empty());
    }

    private void acknowledged(String token, Expectation expectation) {
        ledger.expect(token, expectation, Optional.of(Path.of("/out")));
        ledger.acknowledged(token, "job-1");
    }

    private List<Character> broken() {
        return findings.violations().stream()
                .map(Violation::check)
                .map(Check::letter)
                .toList();
    }

    @Test
    void aJobThatEndsAsItShouldBreaksNothing() {
        acknowledged("t", Expectation.success(output -> Optional.empty()));
        ledger.compare(ledger.snapshot(), List.of(job("job-1", "t", JobState.RUNNING, 0)));
        assertThat(ledger.open()).containsExactly("job-1 (t)");
        ledger.compare(ledger.snapshot(), List.of(job("job-1", "t", JobState.SUCCEEDED, 7)));
        ledger.compare(ledger.snapshot(), List.of(job("job-1", "t", JobState.SUCCEEDED, 7)));
        assertThat(ledger.open()).isEmpty();
        assertThat(broken()).isEmpty();
        assertThat(ledger.ends()).containsExactly(Map.entry("SUCCEEDED", 1));
        for (Check check : List.of(
                Check.JOBS_KEPT,
                Check.OUTPUT_CORRECT,
                Check.ONE_JOB_PER_TOKEN,
                Check.RESULTS_ARE_FINAL,
                Check.OTHERS_UNHARMED)) {
            assertThat(findings.timesPerformed(check)).as(check.toString()).isPositive();
        }
    }

    @Test
    void aListWithoutPartsIsNoChangeAndOtherPartsAre() {
        acknowledged("t", Expectation.anyEnd());
        JobStatus listed = job("job-1", "t", JobState.SUCCEEDED, 7);
        ledger.compare(ledger.snapshot(), List.of(listed));
        ledger.observe(withPart(listed, 1));
        ledger.compare(ledger.snapshot(), List.of(listed));
        ledger.observe(withPart(listed, 1));
        assertThat(broken()).isEmpty();
        ledger.observe(withPart(listed, 2));
        assertThat(broken()).containsExactly('D');
    }

    private static JobStatus withPart(JobStatus job, long records) {
        return new JobStatus(
                job.id(),
                job.name(),
                job.program(),
                job.state(),
                job.priority(),
                job.reason(),
                job.failedTask(),
                job.isOutcomeUnknown(),
                job.progress(),
                job.remaining(),
                job.steps(),
                job.stages(),
                job.counters(),
                List.of(new OutputPart("part-r-00000", records, 10, 11)),
                job.output(),
                job.inputs(),
                job.arguments(),
                job.times(),
                job.attempts(),
                job.failovers(),
                job.inputFiles(),
                job.inputBytes(),
                job.failureLogTail(),
                Optional.empty(),
                Optional.empty());
    }

    @Test
    void aJobThatIsAcknowledgedAfterTheListWasMadeIsNotMissed() {
        JobLedger.Snapshot before = ledger.snapshot();
        acknowledged("t", Expectation.anyEnd());
        ledger.compare(before, List.of());
        assertThat(broken()).isEmpty();
    }

    @Test
    void aJobThatIsSeenToEndAfterAListWasAskedForMayBeRunningInIt() {
        acknowledged("t", Expectation.anyEnd());
        JobLedger.Snapshot before = ledger.snapshot();
        ledger.observe(job("job-1", "t", JobState.SUCCEEDED, 7));
        ledger.compare(before, List.of(job("job-1", "t", JobState.PUBLISHING, 0)));
        assertThat(broken()).isEmpty();
        ledger.compare(ledger.snapshot(), List.of(job("job-1", "t", JobState.PUBLISHING, 0)));
        assertThat(broken()).containsExactly('D');
    }

    @Test
    void aForgottenJobBreaksA() {
        acknowledged("t", Expectation.anyEnd());
        ledger.compare(ledger.snapshot(), List.of());
        assertThat(broken()).containsExactly('A');
    }

    @Test
    void aWrongOutputBreaksB() {
        acknowledged("t", Expectation.success(output -> Optional.of("one word too many in " + output)));
        ledger.compare(ledger.snapshot(), List.of(job("job-1", "t", JobState.SUCCEEDED, 7)));
        assertThat(findings.violations()).hasToString("[B: job-1 (t): one word too many in /out]");
    }

    @Test
    void twoJobsForATokenBreakC() {
        acknowledged("t", Expectation.anyEnd());
        ledger.acknowledged("t", "job-2");
        assertThat(broken()).containsExactly('C');
    }

    @Test
    void twoListedJobsForATokenBreakC() {
        acknowledged("t", Expectation.anyEnd());
        ledger.compare(
                ledger.snapshot(),
                List.of(job("job-1", "t", JobState.RUNNING, 0), job("job-2", "t", JobState.RUNNING, 0)));
        assertThat(broken()).containsExactly('C');
    }

    @Test
    void anotherResultBreaksD() {
        acknowledged("t", Expectation.anyEnd());
        ledger.compare(ledger.snapshot(), List.of(job("job-1", "t", JobState.SUCCEEDED, 7)));
        ledger.compare(ledger.snapshot(), List.of(job("job-1", "t", JobState.SUCCEEDED, 8)));
        ledger.compare(ledger.snapshot(), List.of(job("job-1", "t", JobState.RUNNING, 8)));
        assertThat(broken()).containsExactly('D', 'D');
    }

    @Test
    void unexpectedFailureBreaksH() {
        acknowledged("t", Expectation.cancelled());
        ledger.compare(ledger.snapshot(), List.of(job("job-1", "t", JobState.FAILED, 0)));
        assertThat(broken()).containsExactly('H');
    }
}
