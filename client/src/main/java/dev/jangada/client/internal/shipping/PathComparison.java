package dev.jangada.client.internal.shipping;

import dev.jangada.client.InterruptedCallException;
import dev.jangada.client.RefusedException;
import dev.jangada.client.internal.rpc.MasterClient;
import dev.jangada.protocol.v1.ClientGrpc;
import dev.jangada.protocol.v1.PathList;
import dev.jangada.protocol.v1.QueryStorageRequest;
import dev.jangada.protocol.v1.QueryStorageResponse;
import dev.jangada.protocol.v1.StorageAnswer;
import dev.jangada.protocol.v1.StorageQuery;
import dev.jangada.storage.HostName;
import dev.jangada.storage.StorageException;
import dev.jangada.storage.fingerprint.DirectoryFingerprint;
import dev.jangada.storage.fingerprint.InputFingerprint;
import dev.jangada.storage.routing.Storages;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.BiFunction;
import java.util.function.BiPredicate;
import java.util.function.Function;

/**
 * Compares what the client and the workers see at local paths. Hosts inspect a path at different moments, so a
 * difference counts only if a second sample gives the same views. Not thread-safe.
 */
final class PathComparison {
    /** The leader's limit on paths per request. */
    private static final int BATCH = 200;

    private static final int MAX_SAMPLES = 4;
    private static final int MAX_REMOTE_LISTINGS = 3;
    private static final int MAX_SILENT_TRIES = 3;
    private static final long SILENT_PAUSE_MILLIS = 200;

    private static final Kind<InputFingerprint> INPUTS = new Kind<>(
            InputFingerprint::of,
            InputFingerprint.UNLISTED,
            InputFingerprint::decode,
            InputFingerprint::isSame,
            StorageQuery.Builder::setInputs);

    private static final Kind<DirectoryFingerprint> DIRECTORIES = new Kind<>(
            DirectoryFingerprint::of,
            new DirectoryFingerprint(Integer.MAX_VALUE, 0, 0),
            DirectoryFingerprint::decode,
            DirectoryFingerprint::equals,
            StorageQuery.Builder::setDirectories);

    /** The client need not have credentials for other storages, and looking for them can take long. */
    private static final Kind<String> OUTPUTS = new Kind<>(
            path -> Storages.isLocal(path) ? Storages.publisherTag(path) : "",
            "",
            view -> new String(view, StandardCharsets.UTF_8),
            String::equals,
            StorageQuery.Builder::setOutputs);

    private static final Kind<OptionalLong> VERSIONS = new Kind<>(
            path -> Storages.isLocal(path) ? Storages.versionSum(path) : OptionalLong.empty(),
            OptionalLong.empty(),
            view -> view.length < Long.BYTES
                    ? OptionalLong.empty()
                    : OptionalLong.of(ByteBuffer.wrap(view).getLong()),
            OptionalLong::equals,
            StorageQuery.Builder::setVersions);

    private final Function<QueryStorageRequest, QueryStorageResponse> leader;

    /** The workers that responded last. Only they are asked again, so an unresponsive worker costs one timeout. */
    private List<String> responsive = List.of();

    private Optional<String> refusal = Optional.empty();
    private boolean isUnanswered;
    private int maxSilentTries = MAX_SILENT_TRIES;

    /** The id of each worker that has responded, by its name in the views. */
    private final Map<String, String> ids = new LinkedHashMap<>();

    /** The names of the workers that saw other files than the chosen ones. They are not asked again. */
    private final Set<String> rejected = new LinkedHashSet<>();

    @FunctionalInterface
    private interface Sampler<V> {
        V at(String path) throws StorageException;
    }

    /** How one kind of view is taken, decoded and compared. {@code unseen} is used if the client cannot take it. */
    private record Kind<V>(
            Sampler<V> sample,
            V unseen,
            Function<byte[], V> decode,
            BiPredicate<V, V> isSame,
            BiFunction<StorageQuery.Builder, PathList, StorageQuery.Builder> question) {}

    PathComparison(Function<QueryStorageRequest, QueryStorageResponse> leader) {
        this.leader = leader;
    }

    /** Returns a survey for a caller that fails if no worker answers. It waits longer for workers that are slow. */
    static PathComparison waitingForWorkers(Function<QueryStorageRequest, QueryStorageResponse> leader) {
        PathComparison survey = new PathComparison(leader);
        survey.maxSilentTries = ClusterStorage.MAX_TRIES;
        return survey;
    }

    /** Returns a function that sends a storage query to the leader. */
    static Function<QueryStorageRequest, QueryStorageResponse> leaderOf(MasterClient masters) {
        return request -> masters.ask(ClientGrpc.getQueryStorageMethod(), request);
    }

    /** Returns the views of each input, in order. */
    List<HostViews<InputFingerprint>> inputs(List<String> patterns) {
        List<HostViews<InputFingerprint>> all = new ArrayList<>();
        for (int from = 0; from < patterns.size(); from += BATCH) {
            all.addAll(survey(INPUTS, patterns.subList(from, Math.min(patterns.size(), from + BATCH))));
        }
        return all;
    }

    HostViews<DirectoryFingerprint> directory(String path) {
        return survey(DIRECTORIES, List.of(path)).get(0);
    }

    /** Returns the tag of the job that published an output on this host's file system, or an empty string. */
    static String publisherHere(String path) {
        return here(OUTPUTS, path);
    }

    /** Returns the tag of the job that published an output, in any storage. A view is empty if there is no output. */
    HostViews<String> publisher(String path) {
        return sample(OUTPUTS, List.of(path)).get(0);
    }

    /** Returns the version of an input on this host, or empty if it is not on a local file system. */
    static OptionalLong versionHere(String pattern) {
        return here(VERSIONS, pattern);
    }

    /** Returns the version of each input, in any storage. Few workers list a storage that is the same for all. */
    List<HostViews<OptionalLong>> versions(List<String> patterns) {
        if (patterns.stream().noneMatch(Storages::isLocal)) {
            directory("/");
            responsive = responsive.stream().limit(MAX_REMOTE_LISTINGS).toList();
        }
        List<HostViews<OptionalLong>> all = new ArrayList<>();
        for (int from = 0; from < patterns.size(); from += BATCH) {
            all.addAll(sample(VERSIONS, patterns.subList(from, Math.min(patterns.size(), from + BATCH))));
        }
        return all;
    }

    /** Takes one sample of each directory. */
    List<HostViews<DirectoryFingerprint>> directories(List<String> paths) {
        return sample(DIRECTORIES, paths);
    }

    /**
     * Returns the views of the workers that have the directory that the user means, or all views if that is unclear.
     * These are the workers that agree with the client. If there are none, a host that has more of the path beats one
     * that has less, a directory with entries beats an empty one, and a majority beats a minority.
     *
     * @param isClientOptional whether the client may lack the mount itself; an empty directory there then proves little
     */
    HostViews<DirectoryFingerprint> choose(HostViews<DirectoryFingerprint> all, boolean isClientOptional) {
        // The change times of a busy directory differ, but its inode does not.
        HostViews<DirectoryFingerprint> views = all.isStable()
                ? all
                : new HostViews<>(all.here(), all.workers(), DirectoryFingerprint::hasSameInode, false);
        boolean isClientDecisive =
                !isClientOptional || (all.here().exists() && !all.here().isEmpty());
        return choose(
                views,
                Comparator.comparing((DirectoryFingerprint view) -> isClientDecisive && views.isHere(view))
                        .thenComparingInt(view -> -view.missingLevels())
                        .thenComparing(view -> !view.isEmpty())
                        .thenComparing(views::isHere));
    }

    /** Like {@link #choose(HostViews, boolean)}, for an input. Files beat no files. */
    HostViews<InputFingerprint> choose(HostViews<InputFingerprint> views) {
        return !views.isStable() || views.workers().values().stream().allMatch(view -> view.files() <= 0)
                ? views
                : choose(
                        views,
                        Comparator.comparing((InputFingerprint view) -> view.files() > 0)
                                .thenComparing(views::isHere));
    }

    private <V> HostViews<V> choose(HostViews<V> views, Comparator<V> preference) {
        HostViews<V> best = views.without(rejected).best(preference);
        views.workers().keySet().stream()
                .filter(name -> !best.workers().containsKey(name))
                .forEach(rejected::add);
        responsive =
                responsive.stream().filter(id -> !rejectedIds().contains(id)).toList();
        return best;
    }

    /** Returns the ids of the workers that a choice has left out. */
    List<String> rejectedIds() {
        return rejected.stream().map(name -> ids.getOrDefault(name, name)).toList();
    }

    /** Returns why the user may not read one of the inputs on the workers, which then show it as missing. */
    Optional<String> refusal() {
        return refusal;
    }

    /** Returns the ids of the workers that responded to the last query. */
    List<String> responsive() {
        return responsive;
    }

    private <V> List<HostViews<V>> survey(Kind<V> kind, List<String> paths) {
        List<HostViews<V>> views = sample(kind, paths);
        for (int samples = 1;
                samples < MAX_SAMPLES && !views.stream().allMatch(each -> each.isStable() || each.allAgree());
                samples++) {
            List<HostViews<V>> again = sample(kind, paths);
            for (int i = 0; i < paths.size(); i++) {
                HostViews<V> before = views.get(i);
                HostViews<V> now = again.get(i);
                if (!before.isStable() && !before.allAgree() && !now.workers().isEmpty()) {
                    views.set(i, new HostViews<>(now.here(), now.workers(), kind.isSame, now.equals(before)));
                }
            }
        }
        return views;
    }

    private <V> List<HostViews<V>> sample(Kind<V> kind, List<String> paths) {
        PathList asked = PathList.newBuilder().addAllPaths(paths).build();
        List<StorageAnswer> answers =
                ask(kind.question.apply(StorageQuery.newBuilder(), asked).build(), paths.size());
        List<HostViews<V>> views = new ArrayList<>();
        for (int i = 0; i < paths.size(); i++) {
            Map<String, V> workers = new LinkedHashMap<>();
            for (StorageAnswer answer : answers) {
                String name = HostName.ofWorker(answer.getWorker(), answer.getHostId());
                ids.put(name, answer.getWorker());
                workers.put(name, kind.decode.apply(answer.getViews(i).toByteArray()));
            }
            views.add(new HostViews<>(here(kind, paths.get(i)), workers, kind.isSame, false));
        }
        return views;
    }

    private static <V> V here(Kind<V> kind, String path) {
        try {
            return kind.sample.at(path);
        } catch (StorageException e) {
            return kind.unseen; // The client need not have access to the storage.
        }
    }

    /**
     * Returns the complete responses. Workers that do not respond still compare their paths with the planner's when
     * they run a task.
     */
    private List<StorageAnswer> ask(StorageQuery query, int paths) {
        QueryStorageRequest request = QueryStorageRequest.newBuilder()
                .setQuery(query)
                .addAllWorkers(responsive)
                .build();
        for (int tries = 1; !isUnanswered; tries++) {
            QueryStorageResponse response = call(request);
            List<StorageAnswer> answers = response.getAnswersList().stream()
                    .filter(answer -> answer.getViewsCount() == paths)
                    .toList();
            if (!answers.isEmpty()) {
                responsive = answers.stream().map(StorageAnswer::getWorker).toList();
                refusal = refusal.or(
                        () -> Optional.of(answers.getFirst().getRefusal()).filter(why -> !why.isEmpty()));
                return answers;
            }
            if (response.getSilent() == 0 || tries == maxSilentTries) {
                isUnanswered = true;
            } else {
                pause(); // Workers may be reconnecting to a new leader.
            }
        }
        return List.of();
    }

    private QueryStorageResponse call(QueryStorageRequest request) {
        try {
            return leader.apply(request);
        } catch (RefusedException e) {
            // The check is advisory. A refusal that matters will recur on the caller's real request.
            return QueryStorageResponse.getDefaultInstance();
        }
    }

    static void pause() {
        try {
            TimeUnit.MILLISECONDS.sleep(SILENT_PAUSE_MILLIS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new InterruptedCallException("the workers");
        }
    }
}
