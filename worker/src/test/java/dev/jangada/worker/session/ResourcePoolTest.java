package dev.jangada.worker.session;

import static dev.jangada.worker.session.WorkerCoreHarness.committed;
import static dev.jangada.worker.session.WorkerCoreHarness.map;
import static org.assertj.core.api.Assertions.assertThat;

import dev.jangada.protocol.v1.Assignment;
import dev.jangada.protocol.v1.AttemptRef;
import dev.jangada.protocol.v1.Directive;
import dev.jangada.protocol.v1.LeaderMessage;
import dev.jangada.protocol.v1.Welcome;
import dev.jangada.protocol.v1.WorkerDetails;
import dev.jangada.worker.attempt.Outcomes;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class ResourcePoolTest {
    private final WorkerCore core = new WorkerCore(
            new WorkerCore.Identity("w1", "a", WorkerDetails.getDefaultInstance()),
            "c1",
            new ResourcePool(Map.of("gpu", 2L, "memory", 10L), List.of("3", "5"), Map.of("CUDA_VISIBLE_DEVICES", "")));

    @BeforeEach
    void attach() {
        core.receive(LeaderMessage.newBuilder()
                .setWelcome(Welcome.newBuilder().setClusterId("c1").setEpoch(1))
                .build());
    }

    /** Returns the devices of the attempt, or an empty list if it does not start. */
    private List<String> assign(AttemptRef attempt, Map<String, Long> needs) {
        Directive.Builder directive = Directive.newBuilder()
                .addAssign(Assignment.newBuilder().setAttempt(attempt).putAllResources(needs));
        return core.receive(LeaderMessage.newBuilder().setDirective(directive).build()).stream()
                .map(start -> devices(((Instruction.Start) start).assignment()))
                .toList();
    }

    private static String devices(Assignment assignment) {
        return assignment.getVariablesOrThrow("CUDA_VISIBLE_DEVICES");
    }

    private void stop(AttemptRef attempt) {
        core.receive(LeaderMessage.newBuilder()
                .setDirective(Directive.newBuilder().addStop(attempt))
                .build());
    }

    @Test
    void attemptWaitsForTheDeviceOfOneThatIsStillStopping() {
        assertThat(assign(map(0), Map.of("gpu", 1L))).containsExactly("3");
        assertThat(assign(map(1), Map.of("gpu", 1L))).containsExactly("5");
        stop(map(1));

        assertThat(assign(map(2), Map.of("gpu", 1L))).isEmpty();
        assertThat(assign(map(3), Map.of()))
                .as("an attempt without needs sees no device")
                .containsExactly("");
        assertThat(core.finished(Outcomes.released(map(1), "stopped")))
                .map(ResourcePoolTest::devices)
                .containsExactly("5");
    }

    @Test
    void attemptThatIsStoppedWhileItWaitsNeverStarts() {
        assign(map(0), Map.of("memory", 8L));
        stop(map(0));
        assertThat(assign(map(1), Map.of("memory", 8L))).isEmpty();
        stop(map(1));

        assertThat(core.finished(Outcomes.released(map(0), "stopped"))).isEmpty();
        assertThat(assign(map(2), Map.of("memory", 10L))).hasSize(1);
    }

    @Test
    void stepGetsItsEarlierDeviceAgain() {
        AttemptRef other = map(0).toBuilder().setJob("job-2").build();
        assign(other, Map.of("gpu", 1L));
        assign(map(0), Map.of("gpu", 1L));
        core.finished(committed(other));
        core.finished(committed(map(0)));

        assertThat(assign(map(1), Map.of("gpu", 1L))).containsExactly("5");
    }
}
