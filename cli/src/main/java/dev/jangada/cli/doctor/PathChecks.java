package dev.jangada.cli.doctor;

import dev.jangada.cli.doctor.Finding.Check;
import dev.jangada.client.RefusedException;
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

/** Asks the workers whether they share a directory and may write there, or whether they can list a place in S3 or HDFS. */
final class PathChecks {
    /** Hosts look at different moments, so a difference counts only if two looks in a row find the same views. */
    private static final int MAX_LOOKS = 4;

    private static final int MAX_WORKERS_NAMED = 10;

    /** A listing is asked of one worker at a time. */
    private static final int MAX_LISTINGS = 20;

    private final Function<QueryStorageRequest, QueryStorageResponse> leader;
    private final List<String> workers;

    /** What the workers that answered see at a path, and what this host sees. */
    private record Look(
            Map<DirectoryFingerprint, List<String>> views,
            List<StorageAnswer> answers,
            Optional<DirectoryFingerprint> here) {
        boolean allAgree() {
            return views.size() == 1 && here.filter(views::containsKey).isPresent();
        }
    }

    /** {@code workers} are the ids of the active workers that are connected. */
    PathChecks(Function<QueryStorageRequest, QueryStorageResponse> leader, List<String> workers) {
        this.leader = leader;
        this.workers = workers;
    }

    /** Checks the homes of the masters, of which an empty one means none, and further paths. */
    List<Finding> all(Set<String> homes, List<String> paths) {
        List<Finding> findings = new ArrayList<>();
        if (homes.size() > 1) {
            findings.add(Finding.failure(
                    Check.PATHS,
                    "The masters have different homes: '" + String.join("', '", homes) + "'.",
                    "Give all masters the same --home, and restart them one after the other."));
        }
        List<String> places = Stream.concat(homes.stream(), paths.stream())
                .filter(place -> !place.isEmpty())
                .map(AbsolutePaths::of)
                .distinct()
                .toList();
        if (places.isEmpty()) {
            findings.add(Finding.skipped(Check.PATHS, "The cluster has no home. Name a shared directory with --path."));
        }
        try {
            for (String place : workers.isEmpty() ? List.<String>of() : places) {
                findings.addAll(Storages.isLocal(place) ? directory(place) : listing(place));
            }
        } catch (RefusedException e) {
            findings.add(
                    Finding.skipped(Check.PATHS, "The leader refused to ask the workers: " + e.getMessage() + "."));
        }
        return findings;
    }

    private List<Finding> directory(String path) {
        Look look = look(path);
        for (int looks = 1; !look.allAgree(); looks++) {
            if (looks == MAX_LOOKS) {
                return List.of(Finding.skipped(
                        Check.PATHS,
                        path + " keeps changing, so hosts cannot compare it. Try again when no job writes there."));
            }
            Look before = look;
            look = look(path);
            if (look.views.equals(before.views) && look.here.equals(before.here)) {
                break;
            }
        }
        List<Finding> findings = new ArrayList<>();
        List<String> blind = new ArrayList<>(workers);
        look.views.values().forEach(blind::removeAll);
        if (!blind.isEmpty()) {
            findings.add(Finding.failure(
                    Check.PATHS,
                    "There is no result for " + path + " from " + names(blind)
                            + look.answers.stream()
                                    .map(StorageAnswer::getError)
                                    .filter(error -> !error.isEmpty())
                                    .findFirst()
                                    .map(error -> ": " + error)
                                    .orElse("."),
                    "Check that the file system is mounted there and does not hang, for example with 'ls " + path
                            + "'."));
        }
        if (!look.views.isEmpty()) {
            findings.addAll(compare(path, look));
        }
        return findings;
    }

    private static List<Finding> compare(String path, Look look) {
        if (look.views.size() > 1) {
            return List.of(Finding.failure(
                    Check.PATHS,
                    path + " is not the same directory on all workers. These see the same: "
                            + look.views.values().stream()
                                    .limit(MAX_WORKERS_NAMED)
                                    .map(group -> "[" + names(group) + "]")
                                    .collect(Collectors.joining(", "))
                            + ".",
                    "Mount one shared file system at this path on all workers. Compare 'findmnt -T " + path
                            + "' on their hosts."));
        }
        DirectoryFingerprint shared = look.views.keySet().iterator().next();
        List<String> readOnly = workers(look, answer -> answer.getWritableList().contains(false));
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
                    workers(look, answer -> answer.getWritableList().contains(true));
            findings.add(Finding.ok(
                    Check.PATHS,
                    path + (shared.exists() ? " is" : " does not exist yet, and the directory above it is")
                            + " the same directory on "
                            + names(look.views.values().iterator().next())
                            + (writers.isEmpty() ? "." : ", and writable.")));
        }
        if (!look.allAgree()) {
            findings.add(Finding.warning(
                    Check.PATHS,
                    "This host does not see the workers' " + path + ".",
                    "Mount it here too, or move data with 'jangada data put' and 'jangada data get'."));
        }
        return findings;
    }

    private static List<String> workers(Look look, Predicate<StorageAnswer> condition) {
        return look.answers.stream()
                .filter(condition)
                .map(StorageAnswer::getWorker)
                .toList();
    }

    private Look look(String path) {
        List<StorageAnswer> answers = leader.apply(QueryStorageRequest.newBuilder()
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
            return new Look(views, answers, Optional.of(DirectoryFingerprint.of(path)));
        } catch (StorageException e) {
            return new Look(views, answers, Optional.empty()); // This host need not have access to the storage.
        }
    }

    private List<Finding> listing(String place) {
        Map<String, List<String>> byError = new LinkedHashMap<>();
        for (String worker : workers.subList(0, Math.min(workers.size(), MAX_LISTINGS))) {
            QueryStorageResponse response = leader.apply(QueryStorageRequest.newBuilder()
                    .setQuery(StorageQuery.newBuilder().setList(place))
                    .addWorkers(worker)
                    .build());
            String error = response.getAnswersCount() == 0
                    ? "there was no answer in time."
                    : response.getAnswers(0).getError();
            byError.computeIfAbsent(error, first -> new ArrayList<>()).add(worker);
        }
        return byError.entrySet().stream()
                .map(
                        each -> each.getKey().isEmpty()
                                ? Finding.ok(
                                        Check.PATHS,
                                        names(each.getValue()) + " can list " + place + ". Writing was not tried.")
                                : Finding.failure(
                                        Check.PATHS,
                                        names(each.getValue()) + " could not list " + place + ": " + each.getKey(),
                                        "Check the address, the credentials and the permissions of the storage in the"
                                                + " environment of these workers; see docs/guides/s3.md or docs/guides/hdfs.md."))
                .toList();
    }

    private static String names(List<String> ids) {
        return String.join(", ", ids.subList(0, Math.min(ids.size(), MAX_WORKERS_NAMED)))
                + (ids.size() > MAX_WORKERS_NAMED ? " and " + (ids.size() - MAX_WORKERS_NAMED) + " more" : "");
    }
}
