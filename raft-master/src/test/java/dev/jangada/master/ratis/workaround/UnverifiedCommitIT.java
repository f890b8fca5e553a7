package dev.jangada.master.ratis.workaround;

import static org.assertj.core.api.Assertions.assertThat;

import dev.jangada.master.ratis.config.RaftTuning;
import java.nio.file.Path;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests {@link CommitIndexLimiter} on a real follower. */
class UnverifiedCommitIT {
    /**
     * The follower gets the first entry of a leader that is deposed immediately. The next leader commits a different
     * first entry, and sends a heartbeat before it sends that entry.
     */
    @Test
    void aHeartbeatThatNamesNoEntryCommitsNone(@TempDir Path base) throws Exception {
        try (LoneReplica replica = new LoneReplica(base, RaftTuning.cluster())) {
            replica.append(replica.from("m1", 1, LoneReplica.NONE).addEntries(LoneReplica.entry(1, 0)));

            AppendEntriesReplyProto heard = replica.append(replica.from("m2", 2, 7));
            assertThat(heard.getFollowerCommit()).isEqualTo(LoneReplica.NONE);

            AppendEntriesReplyProto taken =
                    replica.append(replica.from("m2", 2, 7).addEntries(LoneReplica.entry(2, 0)));
            assertThat(taken.getFollowerCommit()).isZero();
        }
    }
}
