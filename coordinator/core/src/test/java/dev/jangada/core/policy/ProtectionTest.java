package dev.jangada.core.policy;

import static org.assertj.core.api.Assertions.assertThat;

import dev.jangada.core.AttemptId;
import dev.jangada.core.JobId;
import dev.jangada.core.LogFormat;
import dev.jangada.core.TaskId;
import dev.jangada.core.TaskKind;
import dev.jangada.core.WorkerId;
import dev.jangada.core.WorkerRef;
import dev.jangada.core.access.Grant;
import dev.jangada.core.access.Grants;
import dev.jangada.core.command.Command;
import dev.jangada.core.report.Failure;
import dev.jangada.core.state.ClusterState;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class ProtectionTest {
    private final TestCluster world = new TestCluster();
    private final WorkerRef w1 = world.worker("w1");
    private final WorkerRef w2 = world.worker("w2");

    private void upgrade() {
        world.apply(new Command.RaiseFormat(LogFormat.SECOND));
    }

    private void grant(String user, Grant.Right right, String location) {
        world.apply(new Command.ChangeAccess("olga", new Grant(user, right, location), true));
    }

    private Optional<Grants.Rights> rightsOf(JobId job) {
        ClusterState restored = ClusterState.of(world.state().image());
        return restored.rightsOf(restored.job(job).orElseThrow());
    }

    private List<WorkerRef> workersOf(JobId job, Protection first, Protection second) {
        Map<WorkerId, Protection> protections = Map.of(w1.worker(), first, w2.worker(), second);
        Exclusion exclusion = Exclusion.of(world.state(), 0, Availability.ALL, protections);
        return Stream.of(w1, w2)
                .filter(worker -> exclusion.from(job, worker.worker()).isEmpty())
                .toList();
    }

    @Test
    void grantsRestrictOnlyTheLaterJobsOfUsersWhoAreNoOperators() {
        JobId older = world.submitCode("ana", false);
        assertThat(rightsOf(older)).isEmpty();
        upgrade();
        grant("ana", Grant.Right.READ, "/in");
        grant("bob", Grant.Right.READ, "/other");
        grant("everyone", Grant.Right.WRITE, "/out");
        JobId later = world.submitCode("ana", false);

        assertThat(rightsOf(later)).contains(new Grants.Rights(List.of("/in"), List.of("/out"), false));
        assertThat(rightsOf(older)).isEmpty();
        assertThat(rightsOf(world.submitCode("olga", true))).isEmpty();
        assertThat(rightsOf(world.submit())).isEmpty();

        grant("everyone", Grant.Right.ALL, "");
        assertThat(rightsOf(later)).isEmpty();
    }

    @Test
    void untrustedCodeAvoidsAWorkerWithoutASandboxUnlessItIsTheLast() {
        upgrade();
        JobId job = world.submitCode("ana", false);

        assertThat(workersOf(job, Protection.PATHS, Protection.SANDBOX)).containsExactly(w2);
        assertThat(workersOf(job, Protection.PATHS, Protection.PATHS)).containsExactly(w1, w2);
        grant("ana", Grant.Right.TRUST, "");
        assertThat(workersOf(job, Protection.PATHS, Protection.SANDBOX)).containsExactly(w1, w2);
    }

    @Test
    void workerThatIgnoresGrantsNeverGetsARestrictedJob() {
        upgrade();
        JobId job = world.submitCode("ana", false);

        assertThat(workersOf(job, Protection.NONE, Protection.NONE)).isEmpty();
        assertThat(workersOf(job, Protection.NONE, Protection.PATHS)).containsExactly(w2);
        assertThat(workersOf(world.submitCode("olga", true), Protection.NONE, Protection.NONE))
                .containsExactly(w1, w2);
    }

    @Test
    void jobFailsOnceEveryWorkerHasRefusedItsPlan() {
        upgrade();
        TaskId plan = new TaskId(world.submitCode("ana", false), TaskKind.PLAN, 0);

        AttemptId first = world.run(plan, w1);
        assertThat(Protection.isLastRefusal(world.state(), first)).isFalse();
        world.fail(first, w1, Failure.Kind.UNSHARED);
        assertThat(Protection.isLastRefusal(world.state(), world.run(plan, w2))).isTrue();
    }
}
