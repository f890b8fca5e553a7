package dev.jangada.master.privacy;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.Descriptors.MethodDescriptor;
import com.google.protobuf.Message;
import dev.jangada.core.event.HistoryEntry;
import dev.jangada.core.event.JobHistoryEvent;
import dev.jangada.core.journal.ClusterEvent;
import dev.jangada.master.codec.Codecs;
import dev.jangada.master.codec.RecordFiller;
import dev.jangada.master.text.HistoryText;
import dev.jangada.master.text.JournalText;
import dev.jangada.protocol.v1.EventInfo;
import dev.jangada.protocol.v1.ExplainJobResponse;
import dev.jangada.protocol.v1.GetCallerRequest;
import dev.jangada.protocol.v1.JobInfo;
import dev.jangada.protocol.v1.ListEventsResponse;
import dev.jangada.protocol.v1.ListJobsResponse;
import dev.jangada.protocol.v1.Problem;
import dev.jangada.protocol.v1.StatusResponse;
import dev.jangada.protocol.v1.StepResponse;
import dev.jangada.protocol.v1.TaskStage;
import dev.jangada.security.Access;
import dev.jangada.security.Identity;
import dev.jangada.security.Role;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

class RedactionTest {
    private static final String PLANTED = "planted";

    /** The fields of facts that hold what a worker has reported, as the text of a message shows them. */
    private static final Pattern REPORTED =
            Pattern.compile("\\b(error|message|where|description|change|log_tail|diagnosis|example): \"text ");

    private static Message seenBy(String user, Message response) {
        Identity caller = Identity.parse("spiffe://blue/user/" + user, 0).orElseThrow();
        return new Redaction(caller, job -> Optional.of("ana").filter(any -> job.equals("job-1")), "job-1")
                .of(response);
    }

    private static void assertOnlyOwnersSeePlanted(Message response) {
        assertThat(response.toString()).contains(PLANTED);
        assertThat(seenBy("ana/submit", response)).isEqualTo(response);
        assertThat(seenBy("olga/operate", response)).isEqualTo(response);
        assertThat(seenBy("bob/submit", response).toString()).doesNotContain(PLANTED);
        assertThat(seenBy("ana/view", response).toString()).doesNotContain(PLANTED);
    }

    /** Decide what other users may see of a new response before you add it here. */
    @Test
    void everyResponseToAViewerHasARule() {
        assertThat(GetCallerRequest.getDescriptor().getFile().findServiceByName("Client").getMethods().stream()
                        .filter(method -> Access.table()
                                .getOrDefault("Client/" + method.getName(), Set.of(Role.VIEW))
                                .contains(Role.VIEW))
                        .map(MethodDescriptor::getName))
                .containsExactlyInAnyOrder(
                        "GetJob",
                        "ListJobs",
                        "WatchJob",
                        "ExplainJob",
                        "ListAttempts",
                        "GetJobGraph",
                        "ListSteps",
                        "GetStep",
                        "GetMetricHistory",
                        "GetCaller",
                        "GetStatus",
                        "ListEvents",
                        "GetUsage",
                        "ListWorkers",
                        "ListMasters",
                        "ListGrants");
    }

    @Test
    void jobKeepsItsNumbersAndLosesWhatItHasRead() {
        JobInfo.Builder job = JobInfo.newBuilder()
                .setId("job-1")
                .setSubmitter("ana")
                .setTaskError(PLANTED)
                .setFailureRecord(PLANTED)
                .setFailureLogTail(PLANTED)
                .putCounters("map.input.records", 3)
                .putCounters("country." + PLANTED, 1)
                .putCounters("jangada.input." + PLANTED, 1);
        job.addArgumentsBuilder().setKey(PLANTED).setValue(PLANTED);
        job.addPartsBuilder().setName("customer=" + PLANTED + "/part-r-00000").setRecords(3);
        job.getFailureExceptionBuilder().addExceptionsBuilder().setExceptionMessage(PLANTED);
        job.getSuspensionBuilder().addArtifacts(PLANTED);
        Message list = ListJobsResponse.newBuilder().addJobs(job).build();

        assertOnlyOwnersSeePlanted(list);
        JobInfo seen = ((ListJobsResponse) seenBy("bob/submit", list)).getJobs(0);
        assertThat(seen.getCountersMap()).containsOnlyKeys("map.input.records");
        assertThat(seen.getParts(0).getRecords()).isEqualTo(3);
    }

    @Test
    void othersSeeNoComparisonWithEarlierRuns() {
        ExplainJobResponse.Builder explanation = ExplainJobResponse.newBuilder();
        explanation.getJobBuilder().setId("job-1").setSubmitter("ana");
        explanation.getComparisonBuilder().addCausesBuilder().setText(PLANTED).setMillis(1);

        assertOnlyOwnersSeePlanted(explanation.build());
        assertThat(((ExplainJobResponse) seenBy("bob/submit", explanation.build())).hasComparison())
                .isFalse();
    }

    @Test
    void othersSeeWhichStepIsSkewedButNotItsKey() {
        ExplainJobResponse.Builder explanation =
                ExplainJobResponse.newBuilder().addFindings(PLANTED).addMinorFindings(PLANTED);
        explanation.getJobBuilder().setId("job-1").setSubmitter("ana");
        explanation
                .getSummaryBuilder()
                .setKind("JOB_SKEWED")
                .setSubject("job/job-1")
                .setMessage(PLANTED);
        explanation
                .addDistributionsBuilder()
                .setStep("job-1-2")
                .setStage(TaskStage.REDUCE)
                .setSkewed(true)
                .setMessage(PLANTED);
        StepResponse.Builder step = StepResponse.newBuilder().addFindings(PLANTED);
        step.getDetailsBuilder()
                .addStagesBuilder()
                .getLargestBuilder()
                .getHotKeyBuilder()
                .setKey(PLANTED);

        assertOnlyOwnersSeePlanted(explanation.build());
        assertOnlyOwnersSeePlanted(step.build());
        assertThat(seenBy("bob/submit", explanation.build()).toString())
                .contains("job-1 has a hot key", "The reduce stage of step job-1-2 is skewed");
    }

    @Test
    void problemsOfAJobAreFilteredInTheStatusAndInEvents() {
        Problem stalled = Problem.newBuilder()
                .setKind("JOB_STALLED")
                .setSubject("job/job-1")
                .setMessage(PLANTED)
                .build();
        ListEventsResponse.Builder events = ListEventsResponse.newBuilder();
        events.addEventsBuilder()
                .setKind("JOB_SKEWED")
                .setSubject("job/job-1")
                .setText(PLANTED)
                .getFactBuilder()
                .getObservedBuilder()
                .getProblemBeganBuilder()
                .setDiagnosis(PLANTED);

        assertOnlyOwnersSeePlanted(StatusResponse.newBuilder()
                .setSummary(stalled)
                .addProblems(stalled)
                .build());
        assertOnlyOwnersSeePlanted(events.build());
    }

    @Test
    void everyKindOfFactKeepsASentenceAndLosesWhatWorkersReported() {
        RecordFiller filler = new RecordFiller();
        ExplainJobResponse.Builder explanation = ExplainJobResponse.newBuilder();
        ListEventsResponse.Builder events = ListEventsResponse.newBuilder();
        for (int i = 0; i < 40; i++) {
            for (Class<?> kind : JobHistoryEvent.class.getPermittedSubclasses()) {
                explanation.addHistory(HistoryText.of(new HistoryEntry(1, 1, 1, (JobHistoryEvent) filler.fill(kind))));
            }
            ClusterEvent event = (ClusterEvent) filler.fill(ClusterEvent.OfJob.class);
            events.addEvents(EventInfo.newBuilder()
                    .setFact(Codecs.CLUSTER_EVENT.encode(event))
                    .setText(JournalText.of(event)));
        }

        for (Message response : new Message[] {explanation.build(), events.build()}) {
            assertThat(response.toString()).containsPattern(REPORTED);
            assertThat(seenBy("bob/submit", response).toString()).doesNotContainPattern(REPORTED);
        }
        assertThat(((ExplainJobResponse) seenBy("bob/submit", explanation.build())).getHistoryList())
                .noneMatch(entry -> entry.getText().isBlank());
    }
}
