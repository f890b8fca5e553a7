package dev.jangada.master.leader.message;

import static org.assertj.core.api.Assertions.assertThat;

import dev.jangada.api.Resources;
import dev.jangada.core.AttemptId;
import dev.jangada.core.Blob;
import dev.jangada.core.CounterSet;
import dev.jangada.core.EntryPosition;
import dev.jangada.core.JobId;
import dev.jangada.core.LogFormat;
import dev.jangada.core.TaskId;
import dev.jangada.core.TaskKind;
import dev.jangada.core.WorkerId;
import dev.jangada.core.WorkerRef;
import dev.jangada.core.cause.AssignmentReason;
import dev.jangada.core.cause.WorkerLoss;
import dev.jangada.core.command.Command;
import dev.jangada.core.command.Reply;
import dev.jangada.core.decide.Coordinator;
import dev.jangada.core.plan.PlanSummary;
import dev.jangada.core.plan.ShuffleSize;
import dev.jangada.core.report.AttemptResult;
import dev.jangada.core.report.WorkerProfile;
import dev.jangada.core.spec.JobSpec;
import dev.jangada.core.state.ClusterState;
import dev.jangada.core.state.Step;
import dev.jangada.protocol.HeldOutputsCodec;
import dev.jangada.protocol.v1.HeldOutputs;
import dev.jangada.protocol.v1.LeaderMessage;
import dev.jangada.protocol.v1.MapOutputs;
import dev.jangada.protocol.v1.WorkerToken;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class MapOutputListsTest {
    private static final int MAPS = 300;
    private static final int HOLDERS = 3;

    private final Coordinator coordinator = new Coordinator(new ClusterState());
    private final JobId job = new JobId("job-1");
    private final Set<WorkerToken> located = new HashSet<>();
    private long index;

    /** Sets up a job whose map tasks are all committed. Worker {@code i % HOLDERS} ran task {@code i}. */
    MapOutputListsTest() {
        for (int i = 0; i < HOLDERS; i++) {
            WorkerProfile profile =
                    new WorkerProfile("host-" + i + ":1", "host-" + i, "/tmp", 2, "test", false, Resources.NONE);
            apply(new Command.RegisterWorker(worker(i).worker(), "process-" + i, profile, 0, List.of()));
        }
        apply(new Command.SubmitJob(
                "token",
                new JobSpec(
                        "count",
                        JobSpec.Program.builtIn("x"),
                        List.of(),
                        List.of(),
                        List.of(),
                        Optional.empty(),
                        JobSpec.Options.DEFAULT)));
        AttemptId plan = assign(TaskKind.PLAN, 0, worker(0), 0);
        apply(new Command.AddSplits(plan, worker(0), 0, Collections.nCopies(MAPS, Blob.EMPTY)));
        PlanSummary summary = new PlanSummary(MAPS, 1, true, false, Blob.EMPTY, 1, 1);
        apply(new Command.CommitAttempt(
                plan, worker(0), new AttemptResult.Planned(summary, Optional.empty(), CounterSet.EMPTY)));
        for (int map = 0; map < MAPS; map++) {
            commitMap(map, worker(map % HOLDERS), 0);
        }
    }

    private static WorkerRef worker(int number) {
        return new WorkerRef(new WorkerId("w" + number), 1);
    }

    private void apply(Command command) {
        Reply reply = coordinator
                .apply(new EntryPosition(1, ++index, 1_000, LogFormat.latest()), command)
                .reply();
        assertThat(reply).as("%s", command).isNotInstanceOf(Reply.Refused.class);
    }

    private AttemptId assign(TaskKind kind, int task, WorkerRef to, int number) {
        TaskId id = new TaskId(job, kind, task);
        apply(new Command.AssignAttempt(id, to, AssignmentReason.MAX_FREE_SLOTS));
        return id.attempt(number);
    }

    private void commitMap(int map, WorkerRef by, int number) {
        AttemptId attempt = assign(TaskKind.MAP, map, by, number);
        apply(new Command.CommitAttempt(
                attempt, by, new AttemptResult.Mapped(CounterSet.EMPTY, 1, Optional.empty(), ShuffleSize.NONE, 0)));
    }

    private Step state() {
        return coordinator.state().job(job).orElseThrow().firstStep();
    }

    private MapOutputs told(MapOutputLists lists, long since, Set<WorkerToken> known) {
        DirectiveBuilder out = new DirectiveBuilder(1);
        lists.addChanges(state(), since, known, out);
        List<LeaderMessage> messages = out.finish();
        assertThat(messages).hasSize(1);
        return messages.get(0).getDirective().getMapOutputs(0);
    }

    private static Map<Integer, String> holders(MapOutputs outputs) {
        Map<Integer, String> holders = new TreeMap<>();
        for (HeldOutputs held : outputs.getHeldList()) {
            HeldOutputsCodec.decode(
                    held, (map, attempt) -> holders.put(map, held.getHolder().getWorker() + "/" + attempt));
        }
        return holders;
    }

    @Test
    void newReaderIsToldOfEveryOutputInAboutAByteAndOfEachHolderOnce() {
        MapOutputLists lists = new MapOutputLists(coordinator.state());
        MapOutputs all = told(lists, 0, located);

        assertThat(holders(all)).hasSize(MAPS).containsEntry(0, "w0/0").containsEntry(299, "w2/0");
        assertThat(all.getFromVersion()).isZero();
        assertThat(all.getToVersion()).isEqualTo(MAPS);
        assertThat(all.getWorkersList()).extracting("address").containsExactly("host-0:1", "host-1:1", "host-2:1");
        assertThat(told(lists, 0, located).getWorkersList()).isEmpty();
        assertThat(all.toBuilder().clearWorkers().build().getSerializedSize()).isLessThan(MAPS + 100);
    }

    @Test
    void readersOfOneRoundShareTheirList() {
        MapOutputLists lists = new MapOutputLists(coordinator.state());
        MapOutputs first = told(lists, 0, located);
        MapOutputs second = told(lists, 0, new HashSet<>());

        assertThat(second).isEqualTo(first);
        assertThat(second.getHeld(0)).isSameAs(first.getHeld(0));
    }

    @Test
    void workerWithAKnownVersionReceivesOnlyChanges() {
        apply(new Command.FenceWorker(worker(1), WorkerLoss.silentFor(5_000)));
        commitMap(1, worker(2), 1);
        MapOutputs changes = told(new MapOutputLists(coordinator.state()), MAPS, located);

        assertThat(holders(changes)).containsOnly(Map.entry(1, "w2/1"));
        assertThat(changes.getLostList())
                .hasSize(MAPS / HOLDERS - 1)
                .startsWith(4, 7)
                .isSorted();
        assertThat(changes.getFromVersion()).isEqualTo(MAPS);
        assertThat(changes.getToVersion()).isEqualTo(state().mapOutputsVersion());
    }
}
