package dev.jangada.console.view;

import static dev.jangada.master.leader.SampleCluster.W1;
import static org.assertj.core.api.Assertions.assertThat;

import dev.jangada.core.Limits;
import dev.jangada.core.cause.WorkerLoss;
import dev.jangada.core.command.Command;
import dev.jangada.core.journal.Observation;
import dev.jangada.master.leader.SampleCluster;
import dev.jangada.protocol.v1.EventInfo;
import dev.jangada.protocol.v1.ListEventsRequest;
import dev.jangada.protocol.v1.ListEventsResponse;
import dev.jangada.protocol.v1.Severity;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class EventsViewTest {
    private final SampleCluster cluster = new SampleCluster();

    private static ListEventsRequest.Builder all() {
        return ListEventsRequest.newBuilder();
    }

    private ListEventsResponse page(ListEventsRequest.Builder request) {
        return EventsView.page(cluster.state(), request.build(), cluster.now()).build();
    }

    private List<Long> found(ListEventsRequest.Builder request) {
        return page(request).getEventsList().stream()
                .map(EventInfo::getSequence)
                .toList();
    }

    @Test
    void pagesGoBackwardsOrForwards() {
        assertThat(found(all().setLimit(2))).containsExactly(3L, 2L);
        assertThat(found(all().setBefore(3))).containsExactly(2L, 1L);
        assertThat(found(all().setAfter(0).setLimit(2))).containsExactly(1L, 2L);
        assertThat(page(all().setLimit(2)).getMore()).isTrue();
        assertThat(page(all().setLimit(3)).getMore()).isFalse();
    }

    @Test
    void filtersNarrowTheListAndTheSummary() {
        cluster.pass(1_000);
        cluster.apply(new Command.FenceWorker(W1, WorkerLoss.silentFor(5_000)));

        assertThat(found(all().setSubject("worker"))).containsExactly(4L, 3L, 2L);
        assertThat(found(all().setSubject("worker/w1"))).containsExactly(4L, 2L);
        assertThat(found(all().setSubject("worker/w"))).isEmpty();
        assertThat(found(all().setProblemsOnly(true))).containsExactly(4L);
        assertThat(found(all().setFromMillis(2_000))).containsExactly(4L);
        assertThat(found(all().setKind("election"))).containsExactly(1L);
        assertThat(page(all().setBefore(2)).getSummary().getMessage())
                .isEqualTo("In this period: worker lost (1); 0 jobs succeeded.");
        assertThat(page(all().setSubject("w1")).getSummary().getMessage())
                .isEqualTo("In the matching events: worker lost (1).");
        assertThat(page(all().setSubject("w2")).getSummary().getMessage())
                .isEqualTo("No problems in the matching events.");
        assertThat(page(all().setToMillis(1_999)).getSummary().getSeverity()).isEqualTo(Severity.HEALTHY);
    }

    @Test
    void searchFindsPartsOfNamesButNotTheSentences() {
        cluster.job("ana", Map.of(), 1);
        cluster.apply(new Command.FenceWorker(W1, WorkerLoss.silentFor(5_000)));
        cluster.apply(new Command.RecordEvent(new Observation.CallsRefused("", "limit", 1, "private")));

        assertThat(found(all().setSearch(" Lost  W1 "))).containsExactly(5L);
        assertThat(page(all().setSearch("coun ana")).getEventsList())
                .extracting(EventInfo::getSubject)
                .containsExactly("job/job-1");
        assertThat(found(all().setSearch("refused"))).hasSize(1);
        assertThat(found(all().setSearch("private"))).isEmpty();
    }

    @Test
    void handOverExplainsOneElection() {
        cluster.apply(new Command.RecordEvent(new Observation.LeaderStopping("m1")));
        cluster.elect("m2");
        cluster.elect("m3");

        assertThat(page(all()).getEvents(1).getText()).endsWith("handed over.");
        assertThat(page(all()).getEvents(0).getText()).contains("No handover was recorded");
        assertThat(page(all()).getEvents(1).getSeverity()).isEqualTo(Severity.HEALTHY);
        assertThat(found(all().setProblemsOnly(true))).containsExactly(6L);
    }

    @Test
    void evictedEventsAreReportedAsMissing() {
        assertThat(page(all()).getGapsList()).isEmpty();
        for (int i = 0; i <= Limits.EVENTS_PER_KIND; i++) {
            cluster.apply(new Command.RecordEvent(new Observation.CallsRefused("", "limit", 1, "")));
        }

        assertThat(page(all()).getGaps(0)).contains("1,000 'call refused' events");
        assertThat(found(all().setLimit(9_999))).hasSize(500);
    }
}
