package dev.jangada.master.ratis.workaround;

import static org.assertj.core.api.Assertions.assertThat;

import dev.jangada.master.ratis.TestGroup;
import dev.jangada.master.ratis.config.RaftTuning;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import org.apache.ratis.conf.RaftProperties;
import org.apache.ratis.grpc.GrpcConfigKeys;
import org.apache.ratis.server.RaftServerConfigKeys;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Checks the settings that avoid races which no test can provoke reliably. */
class ServerSettingsIT {
    @Test
    void runningReplicaAvoidsTheFaultyDefaults(@TempDir Path base) throws Exception {
        try (TestGroup group = TestGroup.started(base, 1, RaftTuning.single())) {
            RaftProperties properties =
                    group.leader().division().getRaftServer().getProperties();

            assertThat(RaftServerConfigKeys.Log.appendEntriesComposeEnabled(properties))
                    .isFalse();
            assertThat(GrpcConfigKeys.Server.heartbeatChannel(properties)).isFalse();
            assertThat(RaftServerConfigKeys.Log.Appender.retryPolicy(properties))
                    .isNotEqualTo(RaftServerConfigKeys.Log.Appender.RETRY_POLICY_DEFAULT);
            assertThat(RaftServerConfigKeys.closeThreshold(properties).toLong(TimeUnit.DAYS))
                    .isGreaterThan(365);
            assertThat(RaftServerConfigKeys.sleepDeviationThreshold(properties).toLong(TimeUnit.DAYS))
                    .isGreaterThan(365);
        }
    }
}
