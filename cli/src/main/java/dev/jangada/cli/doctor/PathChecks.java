package dev.jangada.cli.doctor;

import dev.jangada.api.internal.text.PrintableText;
import dev.jangada.cli.doctor.Finding.Check;
import dev.jangada.client.RefusedException;
import dev.jangada.common.ShellWords;
import dev.jangada.protocol.v1.PathList;
import dev.jangada.protocol.v1.QueryStorageRequest;
import dev.jangada.protocol.v1.QueryStorageResponse;
import dev.jangada.protocol.v1.StorageAnswer;
import dev.jangada.protocol.v1.StorageQuery;
import dev.jangada.storage.AbsolutePaths;
import dev.jangada.storage.StorageException;
import dev.jangada.storage.fingerprint.DirectoryFingerprint;
import dev.jangada.storage.routing.Storages;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Checks that all workers share a directory and can write to it, or that they can list an S3 or HDFS location. */
final class PathChecks {
    /** Hosts inspect a path at different moments, so a difference counts only if two consecutive samples agree. */
    private static final int MAX_SAMPLES = 4;

    private static final int MAX_WORKERS_NAMED = 10;

    /** The maximum number of workers to ask for a listing. They are asked one at a time. */
    private static final int MAX_LISTINGS = 20;

    /** The leader waits only briefly for a worker, and the first query of a storage must load its client. */
    private static final int MAX_TRIES = 3;

    private final Function<QueryStorageRequest, QueryStorageResponse> leader;

    /** The ids of the active workers that are connected. */
    private final List<String> workers;

    PathChecks(Function<QueryStorageRequest, QueryStorageResponse> leader, List<String> workers) {
        this.leader = leader;
        this.workers = workers;
    }

    /** One sample of a path: the views of the responding workers and of this host. */
    private record Sample(
            Map<DirectoryFingerprint, List<String>> views,
            List<StorageAnswer> answers,
            Optional<DirectoryFingerprint> here) {
        boolean allAgree() {
            return views.size() == 1 && here.filter(views::containsKey).isPresent();
        }
    }

    /**
     * Checks the masters' warehouses and the additional paths. An empty string stands for a master without a warehouse.
     */
    List<Finding> all(Set<String> warehouses, List<String> paths) {
        List<Finding> findings = new ArrayList<>();
        if (warehouses.size() > 1) {
            findings.add(Finding.failure(
                    Check.PATHS,
                    "The masters have different warehouses: '" + String.join("', '", warehouses) + "'.",
                    "Give all masters the same --warehouse, and restart them one at a time."));
        }
        List<String> places = Stream.concat(warehouses.stream(), paths.stream())
                .filter(location -> !location.isEmpty())
                .map(AbsolutePaths::of)
                .distinct()
                .toList();
        if (places.isEmpty()) {
            findings.add(
                    Finding.skipped(Check.PATHS, "The cluster has no warehouse. Name a shared directory with --path."));
        }
        try {
            for (String location : workers.isEmpty() ? List.<String>of() : places) {
                findings.addAll(Storages.isLocal(location) ? directory(location) : listing(location));
            }
        } catch (RefusedException e) {
            findings.add(
                    Finding.skipped(Check.PATHS, "The leader refused to ask the workers: " + e.getMessage() + "."));
        }
        return findings;
    }

    /** Sends a query, and repeats it while a worker does not answer. */
    private QueryStorageResponse ask(QueryStorageRequest request) {
        QueryStorageResponse response = leader.apply(request);
        for (int tries = 1; tries < MAX_TRIES && response.getSilent() > 0; tries++) {
            response = leader.apply(request);
        }
        return response;
    }

    private List<Finding> directory(String path) {
        Sample sample = sample(path);
        for (int samples = 1; !sample.allAgree(); samples++) {
            if (samples == MAX_SAMPLES) {
                return List.of(Finding.skipped(
                        Check.PATHS,
                        path + " keeps changing, so hosts cannot compare it. Try again when no job writes there."));
            }
            Sample before = sample;
            sample = sample(path);
            if (sample.views.equals(before.views) && sample.here.equals(before.here)) {
                break;
            }
        }
        List<Finding> findings = new ArrayList<>();
        List<String> withoutResult = new ArrayList<>(workers);
        sample.views.values().forEach(withoutResult::removeAll);
        if (!withoutResult.isEmpty()) {
            findings.add(Finding.failure(
                    Check.PATHS,
                    "There is no result for " + path + " from " + names(withoutResult)
                            + sample.answers.stream()
                                    .map(StorageAnswer::getError)
                                    .filter(error -> !error.isEmpty())
                                    .findFirst()
                                    .map(error -> ": " + error)
                                    .orElse("."),
                    "Check that the file system is mounted there and does not hang, for example with: ls "
                            + ShellWords.quote(path)));
        }
        if (!sample.views.isEmpty()) {
            findings.addAll(compare(path, sample));
        }
        return findings;
    }

    private static List<Finding> compare(String path, Sample sample) {
        if (sample.views.size() > 1) {
            return List.of(Finding.failure(
                    Check.PATHS,
                    path + " is not the same directory on all workers. These see the same: "
                            + sample.views.values().stream()
                                    .limit(MAX_WORKERS_NAMED)
                                    .map(group -> "[" + names(group) + "]")
                                    .collect(Collectors.joining(", "))
                            + ".",
                    "Mount one shared file system at this path on all workers. Compare 'findmnt -T " + path
                            + "' on their hosts."));
        }
        DirectoryFingerprint shared = sample.views.keySet().iterator().next();
        List<String> readOnly =
                workers(sample, answer -> answer.getWritableList().contains(false));
        List<Finding> findings = new ArrayList<>();
        if (!readOnly.isEmpty()) {
            findings.add(Finding.failure(
                    Check.PATHS,
                    "The user of " + names(readOnly) + " cannot " + (shared.exists() ? "write to " : "create ") + path
                            + ".",
                    "Let the workers' user own the directory, give that user the same numeric id on all hosts, and"
                            + " export and mount the file system writable."));
        } else {
            List<String> writers =
                    workers(sample, answer -> answer.getWritableList().contains(true));
            findings.add(Finding.ok(
                    Check.PATHS,
                    path + (shared.exists() ? " is" : " does not exist yet, and the directory above it is")
                            + " the same directory on "
                            + names(sample.views.values().iterator().next())
                            + (writers.isEmpty() ? "." : ", and writable.")));
        }
        if (!sample.allAgree()) {
            findings.add(Finding.warning(
                    Check.PATHS,
                    "This host does not see the workers' " + path + ".",
                    "Mount it here too, or move data with 'jangada data put' and 'jangada data get'."));
        }
        return findings;
    }

    private static List<String> workers(Sample sample, Predicate<StorageAnswer> condition) {
        return sample.answers.stream()
                .filter(condition)
                .map(StorageAnswer::getWorker)
                .toList();
    }

    private Sample sample(String path) {
        List<StorageAnswer> answers = ask(QueryStorageRequest.newBuilder()
                        .setQuery(StorageQuery.newBuilder()
                                .setDirectories(PathList.newBuilder().addPaths(path)))
                        .build())
                .getAnswersList();
        Map<DirectoryFingerprint, List<String>> views = new LinkedHashMap<>();
        for (StorageAnswer answer : answers) {
            if (answer.getViewsCount() == 1) {
                views.computeIfAbsent(
                                DirectoryFingerprint.decode(answer.getViews(0).toByteArray()),
                                view -> new ArrayList<>())
                        .add(answer.getWorker());
            }
        }
        try {
            return new Sample(views, answers, Optional.of(DirectoryFingerprint.of(path)));
        } catch (StorageException e) {
            return new Sample(views, answers, Optional.empty()); // This host need not have access to the storage.
        }
    }

    private List<Finding> listing(String location) {
        Map<String, List<String>> byError = new LinkedHashMap<>();
        for (String worker : workers.subList(0, Math.min(workers.size(), MAX_LISTINGS))) {
            QueryStorageResponse response = ask(QueryStorageRequest.newBuilder()
                    .setQuery(StorageQuery.newBuilder().setList(location))
                    .addWorkers(worker)
                    .build());
            String error = response.getAnswersCount() == 0
                    ? "there was no answer in time."
                    : response.getAnswers(0).getError();
            byError.computeIfAbsent(error, first -> new ArrayList<>()).add(worker);
        }
        return byError.entrySet().stream()
                .map(each -> each.getKey().isEmpty()
                        ? Finding.ok(
                                Check.PATHS,
                                names(each.getValue()) + " can list " + location + ". Writing was not tried.")
                        : Finding.failure(
                                Check.PATHS,
                                names(each.getValue()) + " could not list " + location + ": " + each.getKey(),
                                "Check the address, the credentials and the permissions of the storage in the"
                                        + " environment of these workers; see docs/guides/s3.md or"
                                        + " docs/guides/hdfs.md."))
                .toList();
    }

    private static String names(List<String> ids) {
        return PrintableText.list(ids, MAX_WORKERS_NAMED, ", ");
    }
}
