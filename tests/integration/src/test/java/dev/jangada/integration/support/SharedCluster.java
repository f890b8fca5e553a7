package dev.jangada.integration.support;

import dev.jangada.cli.TestTerminal;
import dev.jangada.cli.cluster.LocalCluster;
import dev.jangada.testsupport.TestProcesses;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.extension.AfterAllCallback;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

/**
 * Provides one master and one worker with two slots to the test classes that inject no fault. A class declares
 * {@code @ExtendWith(SharedCluster.class)}. It must not assume that the cluster has run no other jobs.
 *
 * <p>The cluster stops when no class has used it for a while, because even an idle cluster takes CPU time. The lock of
 * this class guards all state.
 */
public final class SharedCluster implements BeforeAllCallback, AfterAllCallback {
    private static final long IDLE_SECONDS = 120;

    private static @Nullable Path directory;
    private static String masters = "";
    private static int uses;

    /** Returns the value for {@code --masters}. */
    public static synchronized String masters() {
        if (directory == null) {
            throw new IllegalStateException("the test class lacks @ExtendWith(SharedCluster.class)");
        }
        return masters;
    }

    /** Returns the value for {@code --dir} of {@code jangada cluster}. */
    public static synchronized Path directory() {
        return Objects.requireNonNull(directory, "the test class lacks @ExtendWith(SharedCluster.class)");
    }

    @Override
    public void beforeAll(ExtensionContext context) throws IOException {
        acquire();
    }

    @Override
    public void afterAll(ExtensionContext context) {
        release();
    }

    private static synchronized void acquire() throws IOException {
        uses++;
        if (directory == null) {
            Path created = Files.createTempDirectory(Path.of("target").toAbsolutePath(), "cluster-");
            masters = TestProcesses.startShared(() -> TestTerminal.startCluster(created, 1, 1, 2));
            directory = created;
        }
    }

    private static synchronized void release() {
        int lastUse = uses;
        CompletableFuture.delayedExecutor(IDLE_SECONDS, TimeUnit.SECONDS).execute(() -> stopIfUnusedSince(lastUse));
    }

    private static synchronized void stopIfUnusedSince(int lastUse) {
        if (uses == lastUse && directory != null) {
            LocalCluster.open(directory, line -> {}).stop();
            directory = null;
        }
    }
}
