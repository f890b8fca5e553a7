package dev.jangada.master.ratis.workaround;

import dev.jangada.master.ratis.config.RaftSettings;
import dev.jangada.master.ratis.config.RaftTuning;
import java.io.IOException;
import java.util.concurrent.TimeUnit;
import org.apache.ratis.conf.RaftProperties;
import org.apache.ratis.grpc.GrpcConfigKeys;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.RaftServerConfigKeys;
import org.apache.ratis.statemachine.StateMachine;
import org.apache.ratis.util.TimeDuration;

/** Builds the Ratis server with the settings whose defaults are unsafe, or can stop a slow group. */
public final class ServerSettings {
    /** Ratis has no value that turns a timer off. */
    private static final TimeDuration NEVER = TimeDuration.valueOf(36_500, TimeUnit.DAYS);

    private ServerSettings() {}

    /** Builds a server without starting it. {@code properties} are changed, and the server keeps them. */
    public static RaftServer build(
            RaftServer.Builder builder, RaftProperties properties, StateMachine machine, RaftTuning tuning)
            throws IOException {
        setReplication(properties);
        ignorePauses(properties);
        // One setting is the deadline of votes and of appends. Ratis reads it for votes when the server is built, and
        // for appends in each term. A vote needs no deadline, because a candidate cancels it when it gives up.
        RaftServerConfigKeys.Rpc.setRequestTimeout(properties, NEVER);
        RaftServer server = builder.setProperties(properties)
                .setStateMachineRegistry(group -> {
                    // The pause monitor has read this setting by now, and the replica reads it next.
                    RaftServerConfigKeys.LeaderElection.setLeaderStepDownWaitTime(
                            properties, RaftSettings.millis(tuning.waitAfterStepDown()));
                    return machine;
                })
                .build();
        RaftServerConfigKeys.Rpc.setRequestTimeout(
                properties, RaftSettings.millis(tuning.electionTimeoutMin().multipliedBy(2)));
        return server;
    }

    private static void setReplication(RaftProperties properties) {
        // The default waits 5 s after 30 failures, which delays a follower that has just returned. After 1,030 failures
        // it does not wait at all.
        RaftServerConfigKeys.Log.Appender.setRetryPolicy(properties, "1ms,10, 200ms,2000000000");
        // By default, Ratis 3.3.0 chains a follower's appends in a future, with AtomicReference.updateAndGet:
        //  1. Two requests arrive together, so the update function of one runs twice.
        //  2. Its entries are appended twice at once, and the second append fails.
        //  3. Every later append is chained to that failure. The follower still votes, but accepts no entry.
        // Without the chain, only the colliding request fails, and the leader sends it again.
        RaftServerConfigKeys.Log.setAppendEntriesComposeEnabled(properties, false);
        // Heartbeats and entries share a connection. With two, one can work while the other is dead:
        //  1. The connection for heartbeats fails, and the leader opens new streams on both at every retry.
        //  2. The follower answers requests on streams that the leader has already abandoned.
        //  3. These late answers move the index that the leader sends next.
        GrpcConfigKeys.Server.setHeartbeatChannel(properties, false);
    }

    /**
     * By default, a pause of the process closes the replica or deposes its leader, even in a group of one. A follower
     * that wakes up late also does not stand for election, so a group that is always short of CPU elects nobody. Safety
     * needs none of this, because no read relies on a lease.
     */
    private static void ignorePauses(RaftProperties properties) {
        RaftServerConfigKeys.setCloseThreshold(properties, NEVER);
        RaftServerConfigKeys.LeaderElection.setLeaderStepDownWaitTime(properties, NEVER);
        RaftServerConfigKeys.setSleepDeviationThreshold(properties, NEVER);
    }
}
