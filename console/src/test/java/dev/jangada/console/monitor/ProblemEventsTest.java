package dev.jangada.console.monitor;

import static org.assertj.core.api.Assertions.assertThat;

import dev.jangada.core.command.Command;
import dev.jangada.core.journal.EventKind;
import dev.jangada.core.journal.Observation;
import dev.jangada.master.leader.SampleCluster;
import dev.jangada.master.text.JournalText;
import dev.jangada.protocol.v1.Problem;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class ProblemEventsTest {
    private static final Problem DOWN = problem(EventKind.MASTER_UNREACHABLE, "master/m2");

    private final SampleCluster cluster = new SampleCluster();
    private ProblemEvents conditions = new ProblemEvents();

    private static Problem problem(EventKind kind, String subject) {
        return Problem.newBuilder()
                .setKind(kind.name())
                .setSubject(subject)
                .setMessage("It began.")
                .build();
    }

    private List<String> look(int times, Problem... problems) {
        List<String> told = new ArrayList<>();
        for (int i = 0; i < times; i++) {
            for (Observation event :
                    conditions.update(List.of(problems), cluster.state().journal())) {
                cluster.apply(new Command.RecordEvent(event));
                told.add(JournalText.of(event));
            }
        }
        return told;
    }

    @Test
    void problemIsRecordedAfterTwoConsecutiveChecks() {
        assertThat(look(1, DOWN)).isEmpty();
        assertThat(look(1)).isEmpty();
        assertThat(look(1, DOWN)).isEmpty();
        assertThat(look(1, DOWN)).containsExactly("It began.");
    }

    @Test
    void newLeaderClosesOpenProblemsWithoutRepeatingThem() {
        assertThat(look(5, DOWN)).hasSize(1);
        conditions = new ProblemEvents();

        assertThat(look(5, DOWN)).isEmpty();
        assertThat(look(5)).containsExactly("Master m2 is no longer unreachable.");
        assertThat(look(5, DOWN)).hasSize(1);
    }

    @Test
    void severalProblemsOfOneSubjectAreRecordedOnce() {
        Problem link = problem(EventKind.LINK_DOWN, "worker/w1");

        assertThat(look(9, link, link)).hasSize(1);
        assertThat(look(5, link)).isEmpty();
        assertThat(look(5)).hasSize(1);
    }

    @Test
    void hotKeyHasNoEndEventAndCoreEventsAreNotDuplicated() {
        assertThat(look(5, problem(EventKind.JOB_SKEWED, "job/job-1"), problem(EventKind.WORKER_LOST, "worker/w1")))
                .hasSize(1);
        assertThat(look(5)).isEmpty();
    }
}
