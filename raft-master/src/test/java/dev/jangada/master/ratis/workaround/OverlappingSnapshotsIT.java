package dev.jangada.master.ratis.workaround;

import static dev.jangada.master.ratis.workaround.LoneReplica.entry;
import static dev.jangada.master.ratis.workaround.LoneReplica.position;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.jangada.master.ratis.config.RaftTuning;
import java.io.IOException;
import java.nio.file.Path;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Sends a real replica a snapshot that ends before its log does. */
class OverlappingSnapshotsIT {
    private static final int SNAPSHOT_INDEX = 5;

    private LoneReplica replica;

    @BeforeEach
    void startWithTenEntriesOfWhichOneIsCommitted(@TempDir Path base) throws Exception {
        replica = new LoneReplica(base, RaftTuning.cluster().scaled(10));
        AppendEntriesRequestProto.Builder append =
                replica.from("m1", 1, 0).addEntries(replica.members(1, 0, "m1", "m2", "m3"));
        for (int index = 1; index < 10; index++) {
            append.addEntries(entry(1, index));
        }
        replica.append(append);
    }

    @AfterEach
    void stop() throws IOException {
        replica.close();
    }

    private void install(String leader, long term) throws Exception {
        replica.sendSnapshot(leader, term, SNAPSHOT_INDEX).join();
        await().until(() -> replica.division().getInfo().getLastAppliedIndex() == SNAPSHOT_INDEX);
    }

    @Test
    void logThatContradictsTheSnapshotIsDiscarded() throws Exception {
        replica.append(replica.from("m2", 2, 0));
        install("m2", 2);
        replica.append(replica.from("m2", 2, SNAPSHOT_INDEX)
                .setPreviousLog(position(2, SNAPSHOT_INDEX))
                .addEntries(entry(2, SNAPSHOT_INDEX + 1)));

        // As a leader, this master would send any entry that it still has.
        assertThat(replica.division().getRaftLog().getStartIndex()).isEqualTo(SNAPSHOT_INDEX + 1);
    }

    @Test
    void logThatAgreesWithADelayedSnapshotGoesOn() throws Exception {
        install("m1", 1);

        replica.append(replica.from("m1", 1, 9).setPreviousLog(position(1, 9)).addEntries(entry(1, 10)));
        assertThat(replica.group.fatal.ends()).isEmpty();
    }
}
