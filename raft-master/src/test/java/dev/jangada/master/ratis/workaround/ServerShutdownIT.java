package dev.jangada.master.ratis.workaround;

import static org.assertj.core.api.Assertions.assertThat;

import dev.jangada.master.ratis.TestGroup;
import dev.jangada.master.ratis.config.RaftTuning;
import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.util.concurrent.CountDownLatch;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.util.LifeCycle;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests that a master stops although {@code RaftServer.close} does not return. */
class ServerShutdownIT {
    private final CountDownLatch testHasEnded = new CountDownLatch(1);

    @TempDir
    private Path base;

    @AfterEach
    void release() {
        testHasEnded.countDown();
    }

    /** Returns a server whose {@code close} hangs, either before or after it has done its work. */
    private RaftServer hanging(RaftServer server, boolean closes) {
        return (RaftServer) Proxy.newProxyInstance(
                getClass().getClassLoader(), new Class<?>[] {RaftServer.class}, (proxy, method, arguments) -> {
                    boolean isClose = method.getName().equals("close");
                    Object result = isClose && !closes ? null : method.invoke(server, arguments);
                    if (isClose) {
                        testHasEnded.await();
                    }
                    return result;
                });
    }

    @Test
    void shutdownEndsOnceTheReplicaIsClosed() throws Exception {
        try (TestGroup group = TestGroup.started(base, 1, RaftTuning.single())) {
            RaftServer.Division replica = group.leader().division();

            ServerShutdown.complete(hanging(replica.getRaftServer(), true), replica);

            assertThat(replica.getInfo().getLifeCycleState()).isEqualTo(LifeCycle.State.CLOSED);
        }
    }

    @Test
    void shutdownGivesUpOnADeadlock() throws Exception {
        try (TestGroup group = TestGroup.started(base, 1, RaftTuning.single())) {
            RaftServer.Division replica = group.leader().division();

            ServerShutdown.complete(hanging(replica.getRaftServer(), false), replica);

            assertThat(replica.getInfo().getLifeCycleState()).isEqualTo(LifeCycle.State.RUNNING);
        }
    }
}
