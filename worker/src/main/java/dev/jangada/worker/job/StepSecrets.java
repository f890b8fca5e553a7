package dev.jangada.worker.job;

import dev.jangada.api.internal.text.SecretMask;
import dev.jangada.planner.JobGraph;
import dev.jangada.planner.graph.BroadcastValue;
import dev.jangada.planner.graph.CounterNames;
import dev.jangada.protocol.JobRequests;
import dev.jangada.protocol.v1.AttemptOutcome;
import dev.jangada.protocol.v1.JobRequest;
import dev.jangada.protocol.v1.JobSecrets;
import dev.jangada.storage.InputFile;
import dev.jangada.storage.StorageException;
import dev.jangada.storage.fs.LocalPaths;
import dev.jangada.storage.routing.Storages;
import dev.jangada.storage.upload.UploadedFiles;
import dev.jangada.worker.attempt.Outcomes;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** The secrets that the worker has passed to an executor for one step. Immutable. */
public final class StepSecrets {
    private static final int MAX_COUNTER_LENGTH = 100;

    private final JobSecrets secrets;
    private final SecretMask mask;

    StepSecrets(JobSecrets secrets) {
        this.secrets = secrets;
        this.mask = SecretMask.of(secrets.getValuesMap().values());
    }

    /** Returns the secrets of a newer description. Building a mask is the expensive part. */
    StepSecrets replacedBy(JobSecrets newer) {
        return newer.equals(secrets) ? this : new StepSecrets(newer);
    }

    public SecretMask mask() {
        return mask;
    }

    Optional<String> value(String name) {
        return Optional.ofNullable(secrets.getValuesMap().get(name));
    }

    /** Gives the secrets of a new graph their values, and returns the graph. */
    public JobGraph bind(JobGraph graph) {
        graph.traits()
                .secrets()
                .bind(
                        secrets.getValuesMap(),
                        "it was submitted without that name: repeat the command that submitted it with --resume JOB,"
                                + " and name the same secrets in every call of define");
        return graph;
    }

    /**
     * Masks the names of counters. Those of the engine and those from {@code define} cannot contain a value, and stay
     * as they are: a loop that did not find its counter would end too early.
     */
    public AttemptOutcome maskCounters(AttemptOutcome outcome, JobGraph graph) {
        if (mask.isEmpty()) {
            return outcome;
        }
        List<String> declared = graph.broadcastValues().stream()
                .flatMap(value ->
                        value instanceof BroadcastValue.JobCounter counter ? Stream.of(counter.name()) : Stream.empty())
                .toList();
        Map<String, Long> counters = new HashMap<>();
        outcome.getCountersMap().forEach((name, count) -> {
            boolean isFixed = CounterNames.isReserved(name) || declared.contains(name);
            counters.merge(isFixed ? name : Outcomes.head(mask.apply(name), MAX_COUNTER_LENGTH), count, Long::sum);
        });
        return outcome.toBuilder().clearCounters().putAllCounters(counters).build();
    }

    /**
     * Throws if a path of the job leads into the directory of secrets. Without a sandbox, a built-in job would
     * otherwise copy the secrets of all users.
     */
    public void checkPaths(JobRequest request) throws IOException {
        String directory = secrets.getForbiddenDirectory();
        // A sandbox makes the directory inaccessible, so a large input is listed twice only without one.
        if (directory.isEmpty() || !Files.isExecutable(Path.of(directory))) {
            return;
        }
        Path forbidden = LocalPaths.canonical(Path.of(directory));
        String output = JobRequests.location(request.getOutput());
        check(output, output, forbidden);
        List<String> inputs = Stream.concat(
                        request.getInputsList().stream().map(JobRequests::location),
                        JobRequests.workerOptions(request).getSideInputsList().stream())
                .filter(StepSecrets::isLocal)
                .toList();
        for (String input : inputs) {
            check(input, input, forbidden);
            for (InputFile file : filesOf(input)) {
                check(input, file.path(), forbidden);
            }
        }
    }

    private static List<InputFile> filesOf(String input) throws StorageException {
        try {
            return Storages.byPath().list(input, input);
        } catch (StorageException e) {
            if (e.retryable()) {
                throw e;
            }
            return List.of(); // The job's own listing reports it, under the name that the user gave.
        }
    }

    private static void check(String named, String path, Path forbidden) throws IOException {
        if (isLocal(path) && LocalPaths.canonical(Storages.localPath(path)).startsWith(forbidden)) {
            throw StorageException.permanent("The path " + named + " leads into the worker's directory of secrets;"
                    + " choose another. A job gets a secret by its name.");
        }
    }

    private static boolean isLocal(String path) {
        return !path.isEmpty() && Storages.isLocal(path) && !UploadedFiles.isUploaded(path);
    }
}
