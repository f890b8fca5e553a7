package dev.jangada.chaos.fault;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * A cluster into which a chaos run injects faults. The jobs, schedule, checks and report are the same for every kind of
 * target. Used by one thread, except for {@link #masterAddresses} and the paths.
 */
public interface ChaosTarget extends AutoCloseable {
    /** Returns a short description for the report. */
    String description();

    /** Starts the cluster and waits until all workers are connected to a leader. */
    void start() throws Exception;

    /** Returns the ids of the masters. */
    List<String> masters();

    /** Returns the ids of the workers. */
    List<String> workers();

    /** Returns the masters' addresses for clients in this process. */
    String masterAddresses();

    /** Returns a directory for inputs and outputs that this process and all workers can access. */
    Path data();

    /** Returns the path by which workers access a file under {@link #data}. */
    default String inCluster(Path file) {
        return file.toString();
    }

    /** Returns the fault kinds that this target cannot inject on this machine, each with the reason. */
    Map<FaultKind, String> unavailable();

    /** Returns the kinds in one round of the schedule. A kind that is listed twice occurs twice as often. */
    default List<FaultKind> round(Set<FaultKind> kinds) {
        return kinds.stream().sorted().toList();
    }

    /**
     * Starts a fault.
     *
     * @param roles the current roles of the nodes
     * @return the active fault, or empty if there is currently no suitable target
     */
    Optional<Injection> inject(PlannedFault fault, Roles roles) throws Exception;

    /** Describes each leaked staging directory, map output or executor process. Call it only while no job is live. */
    List<String> findLeaks() throws IOException;

    /** Makes each running master write a thread dump to its log, if the target supports that. */
    default void printStacksOfMasters() {}

    /** Copies the logs of all nodes into a directory. */
    void collectLogs(Path directory) throws IOException;

    /** Stops the cluster. It throws if a part of the cluster cannot be stopped. */
    @Override
    void close() throws Exception;

    /** Implements {@link #unavailable} for a target that supports a fixed set of kinds. */
    static Map<FaultKind, String> allExcept(Set<FaultKind> supported, String reason) {
        Map<FaultKind, String> reasons = new EnumMap<>(FaultKind.class);
        for (FaultKind kind : FaultKind.values()) {
            if (!supported.contains(kind)) {
                reasons.put(kind, reason);
            }
        }
        return reasons;
    }

    /** Implements {@link #collectLogs} for a target whose logs are local files. Missing files are skipped. */
    static void copyLogs(List<Path> logs, Path directory) throws IOException {
        Files.createDirectories(directory);
        for (Path log : logs) {
            if (Files.exists(log)) {
                Files.copy(log, directory.resolve(log.getFileName()), StandardCopyOption.REPLACE_EXISTING);
            }
        }
    }
}
