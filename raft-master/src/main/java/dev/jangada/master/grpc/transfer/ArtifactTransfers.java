package dev.jangada.master.grpc.transfer;

import com.google.protobuf.ByteString;
import dev.jangada.common.Causes;
import dev.jangada.common.DaemonThreads;
import dev.jangada.master.artifact.ArtifactRepository;
import dev.jangada.master.artifact.UploadSpace;
import dev.jangada.master.codec.SnapshotCodec;
import dev.jangada.master.grpc.RequestGuard;
import dev.jangada.master.grpc.peer.PeerCalls;
import dev.jangada.master.replication.Leadership.MasterAddress;
import dev.jangada.master.replication.ReplicatedCore;
import dev.jangada.protocol.Errors;
import dev.jangada.protocol.v1.ArtifactChunk;
import dev.jangada.protocol.v1.ErrorCode;
import dev.jangada.protocol.v1.ErrorDetail;
import dev.jangada.protocol.v1.FetchArtifactRequest;
import dev.jangada.protocol.v1.RemoveUploadsRequest;
import dev.jangada.protocol.v1.RequestHeader;
import dev.jangada.protocol.v1.UploadArtifactResponse;
import dev.jangada.protocol.v1.UploadInfo;
import dev.jangada.protocol.v1.UploadsResponse;
import io.grpc.stub.ServerCallStreamObserver;
import io.grpc.stub.StreamObserver;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.regex.Pattern;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Transfers artifacts between clients, masters and workers. Thread-safe. */
public final class ArtifactTransfers implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(ArtifactTransfers.class);
    private static final Pattern DIGEST = Pattern.compile("[0-9a-f]{64}");
    private static final int COPYING_THREADS = 4;
    private static final int UPLOADS_LISTED = 1_000;
    private static final long STRAGGLER_MILLIS = 1_000;

    private final RequestGuard guard;
    private final ArtifactRepository disk;
    private final PeerCalls peers;
    private final UploadSpace space;
    private final ExecutorService copying =
            Executors.newFixedThreadPool(COPYING_THREADS, DaemonThreads.named("artifact-copies"));

    public ArtifactTransfers(RequestGuard guard, ArtifactRepository disk, UploadSpace space, PeerCalls peers) {
        this.space = space;
        this.guard = guard;
        this.disk = disk;
        this.peers = peers;
    }

    /** Returns the {@code digests} that this master does not store. If there is a submitter, it keeps the others. */
    public List<String> missingLocally(List<String> digests, Optional<String> submitter) {
        submitter.ifPresent(user -> space.claim(user, digests));
        return digests.stream().filter(digest -> !disk.holds(checked(digest))).toList();
    }

    /**
     * Returns the {@code digests} that are not stored on a majority of the masters. A master that does not respond
     * counts as storing none.
     *
     * <p>Jars are too large for log entries, so Raft does not protect them. A job is accepted only if none is missing.
     * Otherwise:
     *
     * <ol>
     *   <li>The leader stores a jar on its own disk and commits the job.
     *   <li>That disk fails.
     *   <li>The next leader has a job whose code no master can provide.
     * </ol>
     *
     * @param submitter the user who is about to submit a job with the artifacts, if any; the masters then keep them
     */
    public CompletableFuture<List<String>> missing(List<String> digests, Optional<String> submitter) {
        if (digests.isEmpty()) {
            return CompletableFuture.completedFuture(List.of());
        }
        List<CompletableFuture<List<String>>> answers = new ArrayList<>();
        submitter.ifPresent(user -> space.claimWithinQuota(user, digests));
        answers.addAll(askOthers(digests, master -> peers.missingAt(master, digests, submitter)));
        return CompletableFuture.allOf(answers.toArray(CompletableFuture[]::new))
                .thenApply(done -> {
                    // This comes last, because a short job of another client may have ended the first claim by now.
                    answers.add(CompletableFuture.completedFuture(missingLocally(digests, submitter)));
                    Map<String, Integer> lacking = new HashMap<>();
                    answers.forEach(answer -> answer.join().forEach(digest -> lacking.merge(digest, 1, Integer::sum)));
                    int mayLack = answers.size() - majority(answers.size());
                    return digests.stream()
                            .filter(digest -> lacking.getOrDefault(digest, 0) > mayLack)
                            .toList();
                });
    }

    /**
     * Asks the other masters which digests they lack. A slow master counts as lacking all of them, but only once a
     * majority has answered. Otherwise a busy cluster would refuse a job whose artifacts it has just stored.
     */
    private List<CompletableFuture<List<String>>> askOthers(
            List<String> digests, Function<MasterAddress, CompletableFuture<List<String>>> ask) {
        List<MasterAddress> others = peers.others();
        AtomicInteger answered = new AtomicInteger(1);
        CompletableFuture<List<String>> late = new CompletableFuture<>();
        List<CompletableFuture<List<String>>> answers = new ArrayList<>();
        for (MasterAddress master : others) {
            answers.add(ask.apply(master)
                    .thenApply(missing -> {
                        if (answered.incrementAndGet() == majority(others.size() + 1)) {
                            var unused = late.completeOnTimeout(digests, STRAGGLER_MILLIS, TimeUnit.MILLISECONDS);
                        }
                        return missing;
                    })
                    .exceptionally(failure -> digests)
                    .applyToEitherAsync(late, missing -> missing));
        }
        return answers;
    }

    private static int majority(int masters) {
        return masters / 2 + 1;
    }

    static String checked(String digest) {
        if (!DIGEST.matcher(digest).matches()) {
            throw Errors.exception(
                    ErrorCode.INVALID, "'" + digest + "' is not an artifact digest (a SHA-256 in lower-case hex)");
        }
        return digest;
    }

    /**
     * Receives an artifact.
     *
     * @param check throws if the caller may not upload to this master
     * @param then is given the digest and the user once the artifact is stored, and returns the number of copies
     */
    public StreamObserver<ArtifactChunk> upload(
            ServerCallStreamObserver<UploadArtifactResponse> call,
            Consumer<RequestHeader> check,
            BiFunction<String, String, CompletableFuture<Integer>> then) {
        return new ArtifactUpload(guard, disk, space, call, check, then);
    }

    /** Copies a local artifact to the other masters. Completes with the number of copies once a majority stores it. */
    public CompletableFuture<Integer> replicate(String digest, String user) {
        List<MasterAddress> others = peers.others();
        int needed = majority(others.size() + 1);
        CompletableFuture<Integer> enough = new CompletableFuture<>();
        AtomicInteger copies = new AtomicInteger(1);
        AtomicInteger open = new AtomicInteger(others.size());
        AtomicReference<ErrorDetail> noRoom = new AtomicReference<>();
        if (needed <= 1) {
            enough.complete(1);
        }
        for (MasterAddress master : others) {
            var unused = ArtifactCopy.begin(peers.storing(master), header(), digest, user, disk)
                    .whenComplete((stored, failure) -> {
                        if (failure == null && copies.incrementAndGet() >= needed) {
                            enough.complete(copies.get());
                        } else if (failure != null) {
                            Errors.detailOf(failure)
                                    .filter(why ->
                                            why.getCode() == ErrorCode.LIMIT || why.getCode() == ErrorCode.NO_SPACE)
                                    .ifPresent(noRoom::set);
                            LOG.warn(
                                    "artifact={} could not be copied to master={}: {}",
                                    digest,
                                    master.id(),
                                    failure.getMessage());
                        }
                        if (open.decrementAndGet() == 0) {
                            enough.completeExceptionally(
                                    noRoom.get() != null
                                            ? Errors.exception(noRoom.get())
                                            : Errors.exception(
                                                    ErrorCode.NOT_READY,
                                                    "only " + copies.get() + " of " + (others.size() + 1)
                                                            + " masters could store the artifact: try again when"
                                                            + " more masters are running"));
                        }
                    });
        }
        return enough;
    }

    /** Returns a header that tells another master how recent its state must be to delete artifacts. */
    private RequestHeader header() {
        return peers.header().toBuilder()
                .setSeenIndex(Math.max(0, guard.core().applied().index()))
                .build();
    }

    /** Lists the uploads of {@code user} on this master, or those of all users if it is empty. */
    public UploadsResponse list(Optional<String> user) {
        return response(space.list(user));
    }

    /**
     * Deletes the unused uploads whose digests start with {@code prefix} from all masters. A master that does not
     * respond keeps its copies until it needs the space or collects them.
     *
     * @param user the caller; empty for an operator
     */
    public CompletableFuture<UploadsResponse> remove(String prefix, Optional<String> user) {
        if (!prefix.isEmpty()) {
            checkRemovable(prefix, user);
        }
        RemoveUploadsRequest.Builder request =
                RemoveUploadsRequest.newBuilder().setHeader(header()).setDigest(prefix);
        user.ifPresent(request::setUser);
        UploadsResponse removed = removeLocally(request.build());
        if (!prefix.isEmpty() && removed.getCount() == 0) {
            throw Errors.exception(
                    ErrorCode.WRONG_STATE,
                    "a job is being submitted with the upload " + prefix + ": try again in a few seconds");
        }
        return CompletableFuture.allOf(peers.others().stream()
                        .map(master -> peers.removeAt(master, request.build()))
                        .toArray(CompletableFuture[]::new))
                .handle((done, failure) -> removed);
    }

    private void checkRemovable(String prefix, Optional<String> user) {
        List<UploadInfo> found = space.list(user).stream()
                .filter(upload -> upload.getDigest().startsWith(prefix))
                .toList();
        if (found.size() != 1) {
            throw Errors.exception(
                    ErrorCode.INVALID,
                    (found.isEmpty() ? "no upload has" : "several uploads have") + " a digest that starts with "
                            + prefix + ": see jangada uploads list");
        } else if (found.get(0).getJobsCount() > 0) {
            throw Errors.exception(
                    ErrorCode.WRONG_STATE,
                    "the upload " + prefix + " is needed by "
                            + String.join(", ", found.get(0).getJobsList())
                            + ": wait until no job needs it, or cancel them");
        } else if (user.isPresent() && found.get(0).getUsersCount() > 1) {
            throw Errors.exception(
                    ErrorCode.FORBIDDEN, "other users have used the upload " + prefix + " too: ask an operator");
        }
    }

    /** Deletes unused uploads from this master. */
    public UploadsResponse removeLocally(RemoveUploadsRequest request) {
        try {
            Optional<String> user = request.hasUser() ? Optional.of(request.getUser()) : Optional.empty();
            return response(
                    space.remove(request.getDigest(), user, request.getHeader().getSeenIndex()));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private UploadsResponse response(List<UploadInfo> uploads) {
        return UploadsResponse.newBuilder()
                .setHeader(guard.header())
                .addAllUploads(uploads.stream()
                        .sorted(Comparator.comparingLong(upload -> -upload.getBytes()))
                        .limit(UPLOADS_LISTED)
                        .toList())
                .setCount(uploads.size())
                .setBytes(uploads.stream().mapToLong(UploadInfo::getBytes).sum())
                .build();
    }

    /** Sends an artifact to a worker or master. If this master lacks it, it is first fetched from another master. */
    public void send(String digest, ServerCallStreamObserver<ArtifactChunk> call) {
        ArtifactDownload download = new ArtifactDownload(guard, digest, call);
        try {
            if (disk.holds(checked(digest))) {
                download.begin(disk);
            } else {
                copying.execute(() -> fetchAndSend(digest, download));
            }
        } catch (IOException | RuntimeException e) {
            download.fail(e);
        }
    }

    /** Streams a snapshot that includes every change acknowledged before this call. */
    public void sendSnapshot(ServerCallStreamObserver<ArtifactChunk> call) {
        ArtifactDownload download = new ArtifactDownload(guard, "", call);
        ReplicatedCore core = guard.core();
        var unused = core.readPoint()
                .thenAcceptAsync(
                        index -> {
                            // Only the copy is made under the lock of the state.
                            var copy = core.read(state -> Map.entry(core.applied(), state.image()));
                            ByteString snapshot = SnapshotCodec.encode(
                                            guard.clusterId(),
                                            copy.getKey().term(),
                                            copy.getKey().index(),
                                            copy.getValue())
                                    .toByteString();
                            download.begin(snapshot.size(), snapshot.newInput());
                        },
                        copying)
                .exceptionally(failure -> {
                    download.fail(new CompletionException(Causes.unwrap(failure)));
                    return null;
                });
    }

    private void fetchAndSend(String digest, ArtifactDownload download) {
        try {
            fetch(digest);
            download.begin(disk);
        } catch (IOException | RuntimeException e) {
            download.fail(e);
        }
    }

    private void fetch(String digest) throws IOException {
        for (MasterAddress master : peers.others()) {
            try {
                if (!disk.holds(digest)
                        && peers.missingAt(master, List.of(digest), Optional.empty())
                                .orTimeout(STRAGGLER_MILLIS, TimeUnit.MILLISECONDS)
                                .join()
                                .isEmpty()) {
                    fetch(digest, master);
                }
            } catch (RuntimeException e) {
                LOG.info("artifact={} could not be fetched from master={}: {}", digest, master.id(), e.getMessage());
            }
        }
        if (!disk.holds(digest)) {
            throw Errors.exception(
                    ErrorCode.MISSING_ARTIFACT, "no reachable master has artifact " + digest + ": upload it again");
        }
    }

    private void fetch(String digest, MasterAddress master) throws IOException {
        Iterator<ArtifactChunk> chunks = peers.fetching(master)
                .fetchArtifact(FetchArtifactRequest.newBuilder()
                        .setClusterId(guard.clusterId())
                        .setDigest(digest)
                        .build());
        ArtifactChunk chunk = chunks.next();
        try (ArtifactRepository.Incoming incoming = space.receive(digest, chunk.getLength(), Optional.empty(), 0)) {
            write(chunk.getBytes(), incoming);
            while (chunks.hasNext()) {
                write(chunks.next().getBytes(), incoming);
            }
            incoming.complete();
        }
    }

    static void write(ByteString bytes, ArtifactRepository.Incoming incoming) throws IOException {
        if (!bytes.isEmpty()) {
            incoming.write(bytes.toByteArray());
        }
    }

    @Override
    public void close() {
        copying.shutdownNow();
    }
}
