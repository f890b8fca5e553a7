package dev.jangada.master.text;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.Message;
import dev.jangada.core.WorkerId;
import dev.jangada.core.WorkerRef;
import dev.jangada.core.cause.AssignmentReason;
import dev.jangada.core.cause.Cause;
import dev.jangada.core.cause.ResumeAnswer;
import dev.jangada.core.cause.WorkerLoss;
import dev.jangada.core.event.HistoryEntry;
import dev.jangada.core.event.JobHistoryEvent;
import dev.jangada.core.journal.ClusterEvent;
import dev.jangada.master.codec.Codec;
import dev.jangada.master.codec.Codecs;
import dev.jangada.master.codec.RecordFiller;
import java.util.function.Function;
import org.junit.jupiter.api.Test;

/** Every kind of fact can be stored and described. */
class FactsTest {

    /** Enough for the filler to reach every case of the types that a fact contains. */
    private static final int ROUNDS = 100;

    private final RecordFiller filler = new RecordFiller();

    @Test
    void everyCauseSurvivesItsCodecAndHasASentence() throws Exception {
        check(Cause.class, Codecs.CAUSE, CauseText.DETAILED::of);
        check(AssignmentReason.class, Codecs.ASSIGNMENT_REASON, CauseText.DETAILED::of);
        check(ResumeAnswer.class, Codecs.RESUME_ANSWER, ResumeText::of);
    }

    @Test
    void everyEntrySurvivesItsCodecAndHasASentence() throws Exception {
        check(ClusterEvent.class, Codecs.CLUSTER_EVENT, JournalText::of);
        check(
                JobHistoryEvent.class,
                Codecs.HISTORY_EVENT,
                event -> HistoryText.of(new HistoryEntry(1, 1, 1, event)).getText());
    }

    @Test
    void onlyHistoriesNameEpochs() {
        WorkerRef worker = new WorkerRef(new WorkerId("w1"), 3);
        Cause cause = new Cause.WorkerLost(worker, Cause.Handling.FENCED, WorkerLoss.silentFor(5_001));

        assertThat(CauseText.DETAILED.of(cause)).isEqualTo("worker w1@3 was lost for good: silent for 5001 ms");
        assertThat(CauseText.PLAIN.of(cause)).isEqualTo("worker w1 was lost for good: silent for 5001 ms");
    }

    private <V, M extends Message> void check(Class<V> type, Codec<V, M> codec, Function<V, String> text)
            throws Exception {
        for (Class<?> kind : type.getPermittedSubclasses()) {
            for (int round = 0; round < ROUNDS; round++) {
                V fact = type.cast(filler.fill(kind));
                assertThat(codec.decode(codec.encode(fact))).isEqualTo(fact);
                assertThat(text.apply(fact)).as("%s", fact).isNotBlank().doesNotContain("Optional", "=");
            }
        }
    }
}
