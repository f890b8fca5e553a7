package dev.jangada.embedded;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.jangada.client.Jangada;
import dev.jangada.testsupport.Timeouts;
import java.io.File;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Starts a cluster with one class missing, as a conflict between libraries would cause. */
class FailedStartIT {
    /** Daemon threads that the JDK and the libraries share among all their users. They end when they are idle. */
    private static final String SHARED =
            "(grpc-(default|nio|timer|shared)|CompletableFutureDelay|globalEventExecutor|ForkJoinPool|Timer-|"
                    + "ratis-Timeout|TimeoutTimer|process reaper|awaitility|junit).*";

    @ParameterizedTest
    @ValueSource(
            strings = {
                "dev.jangada.master.grpc.InProcessServer",
                "dev.jangada.master.replication.DirectReplica",
                "dev.jangada.worker.session.Session",
                "dev.jangada.client.internal.rpc.MasterChannels"
            })
    void leavesNoThreadBehind(String missing) throws IOException {
        Set<Thread> before = Thread.getAllStackTraces().keySet();
        try (URLClassLoader loader = without(missing)) {
            assertThatThrownBy(() -> loader.loadClass(Jangada.class.getName())
                            .getMethod("embedded")
                            .invoke(null))
                    .hasStackTraceContaining(missing);

            await().atMost(Timeouts.SHORT)
                    .untilAsserted(() -> assertThat(Thread.getAllStackTraces().keySet().stream()
                                    .filter(thread -> !before.contains(thread))
                                    .filter(thread ->
                                            !thread.getName().matches(thread.isDaemon() ? SHARED : "awaitility.*"))
                                    .map(Thread::getName))
                            .isEmpty());
        }
    }

    private static URLClassLoader without(String missing) throws IOException {
        List<URL> urls = new ArrayList<>();
        for (String entry : System.getProperty("java.class.path").split(File.pathSeparator)) {
            urls.add(Path.of(entry).toUri().toURL());
        }
        return new URLClassLoader(urls.toArray(URL[]::new), ClassLoader.getPlatformClassLoader()) {
            @Override
            protected Class<?> findClass(String name) throws ClassNotFoundException {
                if (name.equals(missing)) {
                    throw new ClassNotFoundException(name);
                }
                return super.findClass(name);
            }
        };
    }
}
