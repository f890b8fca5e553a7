package dev.jangada.core;

import static org.assertj.core.api.Assertions.assertThat;

import dev.jangada.core.command.Reply;
import dev.jangada.core.decide.Coordinator;
import dev.jangada.core.journal.ClusterEvent;
import dev.jangada.core.journal.EventKind;
import dev.jangada.core.journal.Observation;
import dev.jangada.core.state.ClusterState;
import dev.jangada.core.state.Invariants;
import dev.jangada.core.state.SlotUsage;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests the limits on the journal, slot usage, submitters and labels. */
class JournalAndUsageBoundsTest {
    private final ClusterState state = new ClusterState();
    private final Coordinator coordinator = new Coordinator(state);
    private long index;
    private long millis = 1_000;

    private Reply apply(String command) {
        return coordinator
                .apply(
                        new EntryPosition(1, ++index, millis, LogFormat.latest()),
                        TranscriptCommands.parse(List.of(command.split(" "))))
                .reply();
    }

    private void holdASlot(String whose, long length) {
        JobId job = state.nextJobId();
        apply("register w1 a");
        apply("submit " + job + " output=- " + whose);
        apply("assign " + job + "/plan/0 w1@1");
        apply("start " + job + "/plan/0/0 w1@1");
        millis += length;
        apply("cancel " + job);
    }

    private void assertSound() {
        Invariants.check(state);
        assertThat(ClusterState.of(state.image()).hash()).isEqualTo(state.hash());
    }

    @Test
    void floodOfOneKindPushesOutOnlyItsOwn() {
        apply("register w1 a");
        for (int i = 0; i <= Limits.EVENTS_PER_KIND; i++) {
            apply("record CALL_REFUSED " + "s".repeat(301) + " " + "t".repeat(501));
        }

        var refused = state.journal().entries(EventKind.CALL_REFUSED);
        assertThat(refused).hasSize(Limits.EVENTS_PER_KIND);
        assertThat(refused.firstKey()).isEqualTo(3);
        assertThat(refused.lastEntry().getValue().event())
                .isEqualTo(new ClusterEvent.Observed(
                        new Observation.ProblemBegan(EventKind.CALL_REFUSED, "s".repeat(300), "t".repeat(500))));
        assertThat(refused.lastEntry().getValue().event().toString()).doesNotContain("s".repeat(301), "t".repeat(501));
        assertThat(state.journal().entries(EventKind.WORKER_JOINED)).hasSize(1);
        assertSound();
    }

    @Test
    void crowdedHourLosesDetailButNoTime() {
        for (int i = 0; i < 500; i++) {
            holdASlot("by=u" + i % 250, 10);
        }

        List<SlotUsage.Row> rows = state.usage().rows();
        assertThat(rows.stream().mapToLong(SlotUsage.Row::slotMillis).sum()).isEqualTo(5_000);
        assertThat(rows)
                .hasSize(201)
                .extracting(
                        row -> row.account().submitter() + "/" + row.account().name() + " " + row.slotMillis())
                .contains("u99/count 20", "u100/ 20", "u199/ 20", "/ 1000");
        assertSound();
    }

    @Test
    void hoursAreDroppedAfterFiveWeeks() {
        holdASlot("by=ana", 10);
        millis += Limits.JOURNAL_RETENTION_MILLIS;
        holdASlot("by=bob", 10);
        assertThat(state.usage().rows()).hasSize(2);

        millis += SlotUsage.HOUR_MILLIS;
        holdASlot("by=bob", 10);
        assertThat(state.usage().rows())
                .extracting(row -> row.account().submitter())
                .containsOnly("bob");
        assertSound();
    }

    @Test
    void oldestHoursMakeRoomForMoreRows() {
        apply("register w1 a");
        for (int i = 1; i <= 20; i++) {
            apply("submit t" + i + " by=u" + i);
            apply("assign job-" + i + "/plan/0 w1@1");
            apply("start job-" + i + "/plan/0/0 w1@1");
        }
        millis = 510 * SlotUsage.HOUR_MILLIS;
        apply("fence w1@1 silent");

        assertThat(state.usage().rows()).hasSize(Limits.USAGE_ROWS);
        assertThat(state.usage().rows().get(0).hour()).isEqualTo(10);
        assertSound();
    }

    @Test
    void originsMayBeAsLongAsTheirBoundsAndNoLonger() {
        String word = "x".repeat(63);
        for (String longest : List.of(
                "by=" + "x".repeat(100),
                "label=k=" + word,
                "label=a=" + word + " label=b=" + word + " label=c=" + word + " label=d=" + "x".repeat(50))) {
            assertThat(apply("submit t" + index + " " + longest)).isInstanceOf(Reply.JobAccepted.class);
            assertThat(TranscriptFormatter.tell(apply("submit t" + index + " " + longest + "x")))
                    .startsWith("= refused INVALID");
        }
    }

    @Test
    void liveJobsOfOnePersonHaveHalfOfTheBytes() {
        for (int i = 0; i < 32; i++) {
            assertThat(apply("submit t" + i + " by=ana long-arguments=16")).isInstanceOf(Reply.JobAccepted.class);
        }
        apply("register w1 a");
        apply("assign job-1/plan/0 w1@1");
        String splits = "splits job-1/plan/0/0 w1@1 0 " + "x".repeat(500_000);

        assertThat(TranscriptFormatter.tell(apply("submit more by=ana long-arguments=16")))
                .contains("LIMIT", "jobs of ana");
        assertThat(TranscriptFormatter.tell(apply(splits))).contains("LIMIT", "jobs of ana");
        assertThat(apply("submit more by=bob long-arguments=16")).isInstanceOf(Reply.JobAccepted.class);
        apply("cancel job-2");
        assertThat(apply(splits)).isInstanceOf(Reply.Accepted.class);
    }
}
