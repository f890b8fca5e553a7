package dev.jangada.worker;

import dev.jangada.security.Credentials;
import dev.jangada.security.Security;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/**
 * The settings of a worker.
 *
 * @param id the worker's id, which stays the same across restarts; letters, digits, dots, dashes and underscores
 * @param masters the addresses of some or all masters, as host:port
 * @param directory the directory for the worker's files
 * @param slots the number of attempts that run concurrently
 * @param dataPort the port from which other workers fetch map outputs
 * @param executors how user code runs
 * @param drainGrace how long a draining worker waits before it releases its running attempts
 * @param hostId the host id, or empty to detect it; workers with the same host id read each other's files directly
 * @param keepsOutputsInMemory whether to store map outputs in a memory file system while it has space
 * @param cacheBytes the disk space for caching named data sets
 * @param isPreemptible whether the machine may disappear without notice, so that each output is stored at once
 * @param resources the declared resources, such as {@code gpu=4,memory=64GiB}
 * @param isEmbedded whether attempts without a GPU of their own still see those of the user
 */
public record WorkerConfiguration(
        String id,
        List<String> masters,
        Path directory,
        int slots,
        DataPortSettings dataPort,
        ExecutorSettings executors,
        Duration drainGrace,
        String hostId,
        boolean keepsOutputsInMemory,
        long cacheBytes,
        boolean isPreemptible,
        String resources,
        boolean isEmbedded) {
    /** The system property with the resources of an embedded worker. It overrides {@code JANGADA_RESOURCE}. */
    public static final String RESOURCE_PROPERTY = "jangada.resource";

    static final int HIGHEST_PORT = 65_535;

    private static final Pattern ID = Pattern.compile("[A-Za-z0-9][A-Za-z0-9._-]{0,99}");
    private static final Pattern ADDRESS = Pattern.compile("(\\[[0-9a-fA-F:.]+]|[^\\s:/]+):(\\d{1,5})");
    private static final int MAX_SLOTS = 10_000;
    private static final Duration DRAIN_GRACE = Duration.ofSeconds(30);

    /** Copies the list. */
    public WorkerConfiguration {
        masters = List.copyOf(masters);
    }

    /** Returns the default settings: one slot per processor, a loopback data port, and one child JVM per job. */
    public static WorkerConfiguration of(String id, List<String> masters, Path directory) {
        int slots = Math.max(1, Runtime.getRuntime().availableProcessors());
        ExecutorSettings executors = ExecutorSettings.childJvms(slots);
        return new WorkerConfiguration(
                id,
                masters,
                directory,
                slots,
                DataPortSettings.ofLoopback(),
                executors,
                DRAIN_GRACE,
                "",
                false,
                0,
                false,
                System.getProperty(RESOURCE_PROPERTY, System.getenv().getOrDefault("JANGADA_RESOURCE", "")),
                true);
    }

    /** Returns a copy that runs attempts in this process, for embedded use. */
    public WorkerConfiguration inProcess(int slotCount) {
        ExecutorSettings own = ExecutorSettings.ownProcess(slotCount);
        return with(slotCount, dataPort, own);
    }

    /** Returns the approximate heap that one attempt's buffers may use. The same amount is left for user code. */
    public long attemptMemoryBytes() {
        return Math.max(1 << 20, executors.memoryBytes() / 2 / slots);
    }

    /** Returns one message per invalid setting. */
    public List<String> problems() {
        List<String> problems = new ArrayList<>();
        if (!ID.matcher(id).matches()) {
            problems.add("The worker's id '" + id + "' must be 1 to 100 letters, digits, dots, dashes or underscores.");
        }
        if (masters.isEmpty()) {
            problems.add("No masters are named: give at least one as host:port.");
        }
        for (String master : masters) {
            var address = ADDRESS.matcher(master);
            if (!address.matches() || Integer.parseInt(address.group(2)) > HIGHEST_PORT) {
                problems.add("The master '" + master + "' must be given as host:port, such as 127.0.0.1:7500.");
            }
        }
        if (slots < 1 || slots > MAX_SLOTS) {
            problems.add("A worker has 1 to " + MAX_SLOTS + " slots, not " + slots + ".");
        }
        dataPort.security()
                .credentials()
                .map(Credentials::identity)
                .filter(who -> !who.isWorker(id))
                .ifPresent(who -> problems.add("The certificate of " + who + " is not that of worker " + id
                        + ": make one with jangada security issue worker " + id + "."));
        try {
            OfferedResources.of(this, System.getenv());
        } catch (IllegalArgumentException e) {
            problems.add("--resource " + resources + " is invalid: " + e.getMessage() + ".");
        }
        problems.addAll(dataPort.problems());
        problems.addAll(executors.problems());
        return problems;
    }

    /** Returns a copy with other security settings. */
    public WorkerConfiguration securedBy(Security security) {
        DataPortSettings port =
                new DataPortSettings(dataPort.host(), dataPort.port(), dataPort.advertisedHost(), security);
        return with(slots, port, executors);
    }

    /** Returns a copy for a worker that is alone in its cluster, and therefore opens no port. */
    public WorkerConfiguration withoutDataPort() {
        return with(slots, DataPortSettings.none(dataPort.security()), executors);
    }

    private WorkerConfiguration with(int slots, DataPortSettings dataPort, ExecutorSettings executors) {
        return new WorkerConfiguration(
                id,
                masters,
                directory,
                slots,
                dataPort,
                executors,
                drainGrace,
                hostId,
                keepsOutputsInMemory,
                cacheBytes,
                isPreemptible,
                resources,
                isEmbedded);
    }
}
