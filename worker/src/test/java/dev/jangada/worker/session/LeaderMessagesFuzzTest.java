package dev.jangada.worker.session;

import static org.assertj.core.api.Assertions.assertThat;

import com.code_intelligence.jazzer.junit.FuzzTest;
import com.google.protobuf.InvalidProtocolBufferException;
import dev.jangada.protocol.HeldOutputsCodec;
import dev.jangada.protocol.v1.Assignment;
import dev.jangada.protocol.v1.AttemptRef;
import dev.jangada.protocol.v1.Directive;
import dev.jangada.protocol.v1.JobDescription;
import dev.jangada.protocol.v1.LeaderMessage;
import dev.jangada.protocol.v1.MapOutputs;
import dev.jangada.protocol.v1.TaskStage;
import dev.jangada.protocol.v1.Welcome;
import dev.jangada.protocol.v1.WorkerDetails;
import dev.jangada.protocol.v1.WorkerLocation;
import dev.jangada.protocol.v1.WorkerToken;
import dev.jangada.worker.shuffle.MapOutputTable;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.params.provider.MethodSource;

/** For any message from a leader, the worker either obeys or rejects the message as invalid. */
class LeaderMessagesFuzzTest {
    private static final String JOB = "job-1";

    private static LeaderMessage directive(Directive.Builder directive) {
        return LeaderMessage.newBuilder().setTerm(3).setDirective(directive).build();
    }

    static Stream<byte[]> messages() {
        WorkerToken holder =
                WorkerToken.newBuilder().setWorker("w2").setEpoch(1).build();
        HeldOutputsCodec.Encoder held = new HeldOutputsCodec.Encoder(holder);
        held.add(0, 0);
        held.add(300, 1);
        MapOutputs outputs = MapOutputs.newBuilder()
                .setJob(JOB)
                .setToVersion(3)
                .addHeld(held.encode())
                .addLost(1)
                .addWorkers(WorkerLocation.newBuilder().setWorker(holder).setAddress("h:1"))
                .build();
        AttemptRef reduce =
                AttemptRef.newBuilder().setJob(JOB).setStage(TaskStage.REDUCE).build();
        return Stream.of(
                new byte[0],
                directive(Directive.newBuilder().addMapOutputs(outputs)).toByteArray(),
                directive(Directive.newBuilder()
                                .addAssign(Assignment.newBuilder().setAttempt(reduce))
                                .addStop(reduce)
                                .addForgetJobs(JOB))
                        .toByteArray());
    }

    @MethodSource("messages")
    @FuzzTest(maxDuration = "2m")
    void message(byte[] bytes) {
        WorkerCore core = new WorkerCore(
                new WorkerCore.Identity("w1", "a", WorkerDetails.getDefaultInstance()),
                "c1",
                new ResourcePool(Map.of(), List.of(), Map.of()));
        core.hello();
        core.receive(LeaderMessage.newBuilder()
                .setTerm(3)
                .setWelcome(Welcome.newBuilder().setClusterId("c1").setEpoch(1))
                .build());
        core.receive(directive(
                Directive.newBuilder().addJobs(JobDescription.newBuilder().setJob(JOB))));
        List<Instruction> instructions;
        try {
            instructions = core.receive(LeaderMessage.parseFrom(bytes));
        } catch (InvalidProtocolBufferException | IllegalArgumentException e) {
            return;
        }
        for (Instruction instruction : instructions) {
            if (instruction instanceof Instruction.UpdateMapOutputs learn) {
                learn(learn.changes());
            }
        }
    }

    private static void learn(MapOutputs changes) {
        MapOutputTable table = new MapOutputTable(JOB);
        try {
            table.apply(changes);
        } catch (IllegalArgumentException e) {
            return;
        }
        MapOutputTable copy = new MapOutputTable(JOB);
        copy.apply(table.snapshot());
        assertThat(copy.version()).isEqualTo(table.version());
        assertThat(copy.snapshot()).isEqualTo(table.snapshot());
    }
}
