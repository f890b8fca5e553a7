package dev.jangada.simulator;

import dev.jangada.protocol.v1.WorkerToken;
import dev.jangada.simulator.check.Coverage;
import dev.jangada.simulator.model.DataPlane.Pair;
import dev.jangada.simulator.model.SimStoredFiles;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/**
 * The simulated shared storage, with a staging directory for each job and the published outputs. Like the local file
 * system storage, it publishes by assembling the committed parts and renaming them. Publishing the same job twice has
 * no effect.
 */
final class SimStorage {
    private final Simulation sim;
    private final Map<String, Staging> stagings = new LinkedHashMap<>();
    private final Map<String, Published> published = new TreeMap<>();
    private final Set<String> cleaned = new HashSet<>();
    private final SimStoredFiles storedFiles = new SimStoredFiles();

    SimStorage(Simulation sim) {
        this.sim = sim;
    }

    private static final class Staging {
        private final Map<String, List<Pair>> parts = new TreeMap<>();
        private final Map<String, List<Pair>> assembled = new TreeMap<>();
    }

    /** Identifies a committed part by its name, attempt number and step. */
    record Winner(String name, int attempt, String step) {
        private String file() {
            return name + "@" + step + "@" + attempt;
        }
    }

    /**
     * A published output.
     *
     * @param job the job that published it
     * @param parts the records of each part, by name
     */
    record Published(String job, Map<String, List<Pair>> parts) {}

    /** Creates a job's staging directory for a PLAN attempt, unless it exists. */
    void prepare(String job, WorkerToken planner) {
        sim.checker().prepared(job, planner, cleaned.contains(job));
        stagings.computeIfAbsent(job, name -> new Staging());
    }

    /** Writes an attempt's part. Returns false if the staging directory is gone. */
    boolean write(String job, Winner part, List<Pair> records) {
        Staging staging = stagings.get(job);
        if (staging == null) {
            return false;
        }
        staging.parts.put(part.file(), List.copyOf(records));
        return true;
    }

    SimStoredFiles storedFiles() {
        return storedFiles;
    }

    /** Removes a job's staged files, and returns whether its output is published. */
    boolean abort(String job) {
        stagings.remove(job);
        cleaned.add(job);
        storedFiles.delete(job, file -> true);
        return published.values().stream().anyMatch(output -> output.job.equals(job));
    }

    /**
     * Publishes the committed parts as a job's output.
     *
     * @param isBroken whether to fail halfway
     * @return the error, or empty if the output is published
     */
    Optional<String> publish(String job, String output, List<Winner> winners, boolean isBroken) {
        Published known = published.get(output);
        if (known != null && known.job.equals(job)) {
            sim.cover(Coverage.PUBLISHED_AGAIN);
            return Optional.empty();
        }
        Staging staging = stagings.get(job);
        if (staging == null) {
            return Optional.of("the staging directory of " + job + " is gone");
        }
        int moved = 0;
        for (Winner winner : winners) {
            if (isBroken && moved++ == winners.size() / 2) {
                return Optional.of("the publisher broke");
            }
            List<Pair> part = staging.parts.get(winner.file());
            if (part == null) {
                return Optional.of("the part " + winner.file() + " is missing");
            }
            staging.assembled.put(winner.name, part);
        }
        Published now = new Published(job, Map.copyOf(new TreeMap<>(staging.assembled)));
        sim.checker().published(job, output, winners, now);
        published.put(output, now);
        storedFiles.delete(job, file -> true);
        stagings.remove(job);
        return Optional.empty();
    }

    Optional<Published> at(String output) {
        return Optional.ofNullable(published.get(output));
    }
}
