package dev.jangada.worker.shuffle;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.jangada.protocol.HeldOutputsCodec;
import dev.jangada.protocol.v1.HeldOutputs;
import dev.jangada.protocol.v1.MapOutputs;
import dev.jangada.protocol.v1.TaskStage;
import dev.jangada.protocol.v1.WorkerLocation;
import dev.jangada.protocol.v1.WorkerToken;
import dev.jangada.worker.attempt.AttemptNames;
import org.junit.jupiter.api.Test;

class MapOutputTableTest {

    private static final WorkerToken HOLDER =
            WorkerToken.newBuilder().setWorker("w1").setEpoch(1).build();

    private final MapOutputTable table = new MapOutputTable("job-1");

    private static MapOutputs.Builder changes(long from, long to) {
        return MapOutputs.newBuilder()
                .setJob("job-1")
                .setFromVersion(from)
                .setToVersion(to)
                .addWorkers(WorkerLocation.newBuilder().setWorker(HOLDER).setAddress("h:1"));
    }

    /** Returns the changes between two versions, in which the given attempt produced the output of map task 0. */
    private static MapOutputs made(long from, long to, int attempt) {
        return changes(from, to).addHeld(held(0, attempt)).build();
    }

    private static HeldOutputs held(int firstMap, int... attempts) {
        HeldOutputsCodec.Encoder held = new HeldOutputsCodec.Encoder(HOLDER);
        for (int i = 0; i < attempts.length; i++) {
            held.add(firstMap + i, attempts[i]);
        }
        return held.encode();
    }

    @Test
    void growsByChangesAndSkipsKnownOnes() {
        table.apply(changes(0, 2).addHeld(held(0, 0, 0)).build());
        table.apply(made(0, 1, 7));

        assertThat(table.version()).isEqualTo(2);
        assertThat(table.location(0).orElseThrow().attempt()).isEqualTo(AttemptNames.ref("job-1", TaskStage.MAP, 0, 0));
        assertThat(table.location(2)).isEmpty();
    }

    @Test
    void refusesToSkipChanges() {
        assertThatThrownBy(() -> table.apply(changes(1, 2).build())).hasMessageContaining("only version 0 is known");
    }

    @Test
    void lostOutputHasNoLocationInLaterVersions() {
        table.apply(changes(0, 2).addHeld(held(0, 0, 0)).build());
        table.apply(changes(2, 3).addLost(0).build());
        table.apply(made(3, 4, 1));

        assertThat(table.lastVersionOf(AttemptNames.ref("job-1", TaskStage.MAP, 0, 0)))
                .isEqualTo(2);
        assertThat(table.lastVersionOf(AttemptNames.ref("job-1", TaskStage.MAP, 0, 1)))
                .isEqualTo(4);
        assertThat(table.location(0).orElseThrow().attempt().getNumber()).isEqualTo(1);
    }

    @Test
    void outputReplacedWithinOneChangeIsNoPartOfLaterVersions() {
        table.apply(made(0, 1, 0));
        table.apply(made(1, 3, 1));

        assertThat(table.lastVersionOf(AttemptNames.ref("job-1", TaskStage.MAP, 0, 0)))
                .isEqualTo(1);
    }

    @Test
    void snapshotMakesAnEqualTable() {
        table.apply(changes(0, 3)
                .addHeld(held(0, 2))
                .addLost(1)
                .addHeld(held(70_000, 0))
                .build());
        MapOutputTable copy = new MapOutputTable("job-1");
        copy.apply(table.snapshot());

        assertThat(copy.version()).isEqualTo(3);
        assertThat(copy.location(0)).isPresent().isEqualTo(table.location(0));
        assertThat(copy.location(1)).isEmpty();
        assertThat(copy.location(70_000)).isPresent().isEqualTo(table.location(70_000));
    }

    @Test
    void refusesMapsThatNoJobHas() {
        assertThatThrownBy(() ->
                        table.apply(changes(0, 1).addHeld(held(1_000_000, 0)).build()))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining("there is no such map");
    }
}
