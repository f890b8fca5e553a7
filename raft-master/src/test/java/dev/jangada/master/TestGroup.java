package dev.jangada.master;

import dev.jangada.core.LogFormat;
import dev.jangada.master.leader.LeaderSettings;
import dev.jangada.master.ratis.config.StartMode;
import dev.jangada.master.replication.FatalErrorHandler;
import dev.jangada.master.replication.Leadership.MasterAddress;
import dev.jangada.security.Security;
import dev.jangada.testsupport.Timeouts;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.awaitility.Awaitility;

/** Masters in this JVM that form one group. */
public final class TestGroup implements AutoCloseable {
    private static final FatalErrorHandler FATAL = (code, message, cause) -> {
        throw new AssertionError(message, cause);
    };

    private final List<Master> masters = new ArrayList<>();

    private TestGroup() {}

    public static TestGroup start(int size, Path directory) throws Exception {
        return start(addresses(size, directory, false), directory, parts -> MasterExtension.NONE);
    }

    /** Starts masters that have HTTP addresses, with the extension that serves them. */
    public static TestGroup startWithConsoles(int size, Path directory, Function<MasterParts, MasterExtension> extend)
            throws Exception {
        return start(addresses(size, directory, true), directory, extend);
    }

    private static TestGroup start(
            List<MasterAddress> founders, Path directory, Function<MasterParts, MasterExtension> extend)
            throws Exception {
        TestGroup group = new TestGroup();
        for (MasterAddress self : founders) {
            group.masters.add(Master.start(
                    new MasterConfiguration(
                            "test-cluster",
                            self,
                            founders,
                            directory.resolve(self.id()),
                            StartMode.BOOTSTRAP,
                            null,
                            Security.NONE,
                            LeaderSettings.DEFAULT,
                            null,
                            LogFormat.latest(),
                            FATAL,
                            "",
                            "",
                            ""),
                    extend));
        }
        Awaitility.await().atMost(Timeouts.SHORT).until(group::hasLeader);
        return group;
    }

    private static List<MasterAddress> addresses(int size, Path directory, boolean hasConsoles) {
        List<Integer> ports = FreePorts.find(3 * size, directory);
        return IntStream.range(0, size)
                .mapToObj(i -> new MasterAddress(
                        "m" + (i + 1),
                        "127.0.0.1:" + ports.get(2 * i),
                        "127.0.0.1:" + ports.get(2 * i + 1),
                        hasConsoles ? "127.0.0.1:" + ports.get(2 * size + i) : ""))
                .toList();
    }

    /** Returns whether a master is the leader and has caught up. */
    public boolean hasLeader() {
        return masters.stream().anyMatch(TestGroup::answers);
    }

    public Master leader() {
        return masters.stream().filter(TestGroup::answers).findFirst().orElseThrow();
    }

    public List<Master> followers() {
        return masters.stream().filter(master -> !answers(master)).toList();
    }

    private static boolean answers(Master master) {
        try {
            return master.awaitLeading(Duration.ZERO);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("interrupted while the masters elect", e);
        }
    }

    public List<String> addresses() {
        return masters.stream().map(master -> master.address().apiAddress()).toList();
    }

    @Override
    public void close() {
        masters.forEach(Master::close);
    }
}
