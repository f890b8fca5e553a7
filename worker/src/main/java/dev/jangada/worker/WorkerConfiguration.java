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
 * @param id the worker's id, the same at each start; letters, digits, dots, dashes and underscores
 * @param masters addresses of masters, host:port; not all need be named
 * @param directory where it keeps its files
 * @param slots how many attempts run at once
 * @param dataPort where other workers fetch map outputs
 * @param executors where user code runs
 * @param drainGrace how long a draining worker waits for what runs before it gives it back
 * @param machine the name of the machine: workers of the same name read each other's files; empty to find out
 * @param keepsOutputsInMemory whether map outputs are in a memory file system while it has room
 * @param cacheBytes what copies of named data sets may take of its disk
 */
public record WorkerConfiguration(
        String id,
        List<String> masters,
        Path directory,
        int slots,
        DataPortSettings dataPort,
        ExecutorSettings executors,
        Duration drainGrace,
        String machine,
        boolean keepsOutputsInMemory,
        long cacheBytes) {

    static final int HIGHEST_PORT = 65_535;

    private static final Pattern ID = Pattern.compile("[A-Za-z0-9][A-Za-z0-9._-]{0,99}");
    private static final Pattern ADDRESS = Pattern.compile("(\\[[0-9a-fA-F:.]+]|[^\\s:/]+):(\\d{1,5})");
    private static final int MAX_SLOTS = 10_000;
    private static final Duration DRAIN_GRACE = Duration.ofSeconds(30);

    /** Copies the list. */
    public WorkerConfiguration {
        masters = List.copyOf(masters);
    }

    /** The usual settings: a slot per processor, loopback, a child JVM per job. */
    public static WorkerConfiguration of(String id, List<String> masters, Path directory) {
        int slots = Math.max(1, Runtime.getRuntime().availableProcessors());
        ExecutorSettings executors = ExecutorSettings.childJvms(slots);
        return new WorkerConfiguration(
                id, masters, directory, slots, DataPortSettings.ofLoopback(), executors, DRAIN_GRACE, "", false, 0);
    }

    /** The same in the caller's process: for embedded use. */
    public WorkerConfiguration inProcess(int slotCount) {
        ExecutorSettings own = ExecutorSettings.ownProcess();
        return new WorkerConfiguration(
                id,
                masters,
                directory,
                slotCount,
                dataPort,
                own,
                drainGrace,
                machine,
                keepsOutputsInMemory,
                cacheBytes);
    }

    /** The same with another grace for draining. */
    public WorkerConfiguration drainGrace(Duration grace) {
        return new WorkerConfiguration(
                id, masters, directory, slots, dataPort, executors, grace, machine, keepsOutputsInMemory, cacheBytes);
    }

    /** The same with map outputs in memory while there is room. */
    public WorkerConfiguration outputsInMemory() {
        return new WorkerConfiguration(
                id, masters, directory, slots, dataPort, executors, drainGrace, machine, true, cacheBytes);
    }

    /** About how much heap the buffers of one attempt may take; as much is left to user code. */
    public long attemptMemoryBytes() {
        return Math.max(1 << 20, executors.memoryBytes() / 2 / slots);
    }

    /** What is wrong with the settings, a sentence each; empty if nothing. */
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
        problems.addAll(dataPort.problems());
        problems.addAll(executors.problems());
        return problems;
    }

    /** The same with other security. */
    public WorkerConfiguration securedBy(Security security) {
        DataPortSettings port =
                new DataPortSettings(dataPort.host(), dataPort.port(), dataPort.advertisedHost(), security);
        return new WorkerConfiguration(
                id, masters, directory, slots, port, executors, drainGrace, machine, keepsOutputsInMemory, cacheBytes);
    }
}
