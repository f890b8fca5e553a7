package dev.jangada.master.artifact;

import dev.jangada.core.state.ClusterState;
import dev.jangada.core.state.Job;
import dev.jangada.master.replication.Leadership;
import dev.jangada.master.replication.ReplicatedCore;
import dev.jangada.protocol.Errors;
import dev.jangada.protocol.v1.ErrorCode;
import dev.jangada.protocol.v1.ErrorDetail;
import dev.jangada.protocol.v1.Resources;
import dev.jangada.protocol.v1.UploadInfo;
import dev.jangada.protocol.v1.UploadShortage;
import io.grpc.StatusRuntimeException;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Decides which artifacts one master stores. It keeps them out of the space of the log, enforces each user's quota, and
 * evicts unused ones. A follower applies the same rules to its own disk.
 *
 * <p>An artifact is <em>in use</em> by the submitters of the live jobs that name it, and by a user who is about to
 * submit such a job. Only those artifacts count against a quota. The others are a cache. Owners thus follow from the
 * replicated state, and need no storage of their own.
 *
 * <p>Thread-safe. This object's lock is taken before those of the state and of the store. Refusals are thrown as
 * {@link StatusRuntimeException}.
 */
public final class UploadSpace {
    /** How long an artifact is kept for a submission that does not come. */
    static final Duration CLAIM_TIME = Duration.ofMinutes(10);

    /**
     * A submission commits within this time of its last check. Not even the owner can delete its artifacts meanwhile.
     */
    static final Duration COMMIT_TIME = Duration.ofSeconds(5);

    /** Each artifact counts as at least this size, which bounds the number of files. */
    static final long MIN_BYTES = 64 << 10;

    private static final Logger LOG = LoggerFactory.getLogger(UploadSpace.class);
    private static final int MAX_TRANSFERS = 32;
    private static final int MAX_TRANSFERS_PER_USER = 16;
    private static final int MAX_LAG_ENTRIES = 100;
    private static final int JOBS_LISTED = 5;

    private final ReplicatedCore core;
    private final ArtifactRepository store;
    private final ArtifactLimits limits;
    private final Supplier<Resources> disk;
    private final LongSupplier nanoTime;
    private final Map<String, Claim> claims = new HashMap<>();
    private final List<Transfer> transfers = new ArrayList<>();
    private volatile UploadShortage shortage = UploadShortage.getDefaultInstance();

    /** Keeps an artifact for a user until a job after the first {@code jobsBefore} names it. */
    private record Claim(String user, long jobsBefore, long sinceNanos) {}

    /** A stored artifact, with the users who need it now and those who are known to have needed it. */
    private record Upload(String digest, long length, Set<String> holders, Set<String> users, Set<String> jobs) {
        long bytes() {
            return Math.max(MIN_BYTES, length);
        }

        boolean isUnused() {
            return holders.isEmpty();
        }
    }

    /** Creates the space. {@code disk} measures the file system of the master's directory. */
    public UploadSpace(
            ReplicatedCore core,
            ArtifactRepository store,
            ArtifactLimits limits,
            Supplier<Resources> disk,
            LongSupplier nanoTime) {
        this.core = core;
        this.store = store;
        this.limits = limits;
        this.disk = disk;
        this.nanoTime = nanoTime;
    }

    /**
     * Reserves the space for an artifact and starts receiving it.
     *
     * @param user the uploader; empty if a worker needs the artifact for a job that was already accepted
     * @param seenIndex a log index that the sender knows to be applied
     */
    public synchronized ArtifactRepository.Incoming receive(
            String digest, long length, Optional<String> user, long seenIndex) throws IOException {
        List<Transfer> own =
                transfers.stream().filter(other -> other.user.equals(user)).toList();
        if (transfers.size() >= MAX_TRANSFERS || own.size() >= MAX_TRANSFERS_PER_USER) {
            throw Errors.exception(
                    ErrorCode.OVERLOADED,
                    "this master is already receiving " + transfers.size() + " artifacts: try again later");
        }
        long bytes = Math.max(MIN_BYTES, length);
        Collection<Upload> uploads = survey().values();
        Optional<ErrorDetail> problem =
                user.isPresent() ? quotaProblem(uploads, user.get(), bytes, bytes) : Optional.empty();
        if (problem.isPresent()) {
            // Once the earlier copy has arrived, this one needs no space.
            boolean isRepeated = own.stream().anyMatch(other -> other.digest.equals(digest));
            throw Errors.exception(
                    isRepeated ? ErrorCode.OVERLOADED : problem.get().getCode(),
                    problem.get().getMessage());
        }
        long lacking = bytes - room(uploads);
        if (lacking > 0 && !isCurrent(seenIndex)) {
            throw Errors.exception(ErrorCode.NOT_READY, name() + " must catch up before it can make room: try again");
        }
        // The disk is measured again, because a tiny file, or one that is still open, frees less than it counts.
        for (; lacking > 0; lacking = bytes - room(uploads)) {
            if (uploads.stream().noneMatch(Upload::isUnused)) {
                throw Errors.exception(ErrorCode.NO_SPACE, noRoom(uploads, bytes));
            }
            evict(uploads, lacking);
            uploads = survey().values();
        }
        Transfer transfer = new Transfer(store.receive(digest, length), digest, bytes, user);
        transfers.add(transfer);
        return transfer;
    }

    /** Like {@link #claim}, but refuses a job that would exceed the quota with artifacts that are already stored. */
    public synchronized void claimWithinQuota(String user, List<String> digests) {
        Collection<Upload> uploads = survey().values();
        Set<String> wanted = new HashSet<>(digests);
        long added = sum(uploads, upload -> wanted.contains(upload.digest) && !upload.holders.contains(user));
        long unused = sum(uploads, upload -> wanted.contains(upload.digest) && upload.isUnused());
        Optional<ErrorDetail> problem = added == 0 ? Optional.empty() : quotaProblem(uploads, user, added, unused);
        if (problem.isPresent()) {
            throw Errors.exception(problem.get().getCode(), problem.get().getMessage());
        }
        claim(user, digests);
    }

    /**
     * Keeps the stored ones among {@code digests} for a job that {@code user} is about to submit. Otherwise:
     *
     * <ol>
     *   <li>The leader finds a jar on a majority of the masters, and proposes the job.
     *   <li>Another upload arrives before the job is applied, and the masters evict the jar as unused.
     *   <li>The job is accepted, but no master has its code.
     * </ol>
     */
    public synchronized void claim(String user, List<String> digests) {
        Claim claim = new Claim(user, core.read(ClusterState::lastJobNumber), nanoTime.getAsLong());
        digests.stream().filter(store::holds).forEach(digest -> claims.put(digest, claim));
    }

    /**
     * Returns why a user may not keep {@code added} more bytes, of which {@code fresh} are not in use by anyone yet. A
     * user always leaves a quarter of what the others leave, so that a small disk is shared too.
     */
    private Optional<ErrorDetail> quotaProblem(Collection<Upload> uploads, String user, long added, long fresh) {
        long own = sum(uploads, upload -> upload.holders.contains(user))
                + transfers.stream()
                        .filter(other -> other.user.equals(Optional.of(user)))
                        .mapToLong(other -> other.bytes)
                        .sum();
        long available = available(uploads);
        if (fresh > Math.max(0, available)) {
            return Optional.of(Errors.detail(ErrorCode.NO_SPACE, noRoom(uploads, fresh)));
        }
        long allowed = fresh == 0 ? limits.userBytes() : Math.min(limits.userBytes(), (available + own) / 4 * 3);
        return own + added <= allowed
                ? Optional.empty()
                : Optional.of(Errors.detail(
                        ErrorCode.LIMIT,
                        "the uploads of " + user + " would take " + megabytes(own + added) + " on " + name()
                                + ", but the quota is " + megabytes(allowed)
                                + (allowed < limits.userBytes() ? " while space is short" : "")
                                + ": put large inputs in shared storage, wait for or cancel the jobs that jangada"
                                + " uploads list"
                                + " shows, or run jangada uploads remove --unused"));
    }

    private String noRoom(Collection<Upload> uploads, long bytes) {
        Resources now = disk.get();
        return name() + " has no room for an upload of " + megabytes(bytes) + ". Its disk has "
                + megabytes(now.getDiskFreeBytes()) + " free, of which " + megabytes(limits.reserveBytes(now))
                + " are reserved for the log, and uploads in use take "
                + megabytes(sum(uploads, upload -> !upload.isUnused()))
                + " of at most " + megabytes(limits.totalBytes())
                + ": put large inputs in shared storage, wait for other jobs to end, or free space on that disk";
    }

    /** Returns how many bytes fit without an eviction. It is negative if the log lacks some of its reserve. */
    private long room(Collection<Upload> uploads) {
        // The transfers are read first. Bytes that arrive in between are then counted twice, instead of not at all.
        long unwritten = transfers.stream()
                .mapToLong(other -> other.bytes - other.written.get())
                .sum();
        long taken = sum(uploads, upload -> true)
                + transfers.stream().mapToLong(other -> other.bytes).sum();
        Resources now = disk.get();
        return Math.min(limits.totalBytes() - taken, now.getDiskFreeBytes() - unwritten - limits.reserveBytes(now));
    }

    private long available(Collection<Upload> uploads) {
        return room(uploads) + sum(uploads, Upload::isUnused);
    }

    /**
     * Returns whether this master's state is recent enough to tell which artifacts are unused. Otherwise:
     *
     * <ol>
     *   <li>A job is accepted because the leader and this master store its jar.
     *   <li>This master restarts, which ends its claims, and evicts the jar before it has applied the job.
     *   <li>The leader's disk fails, and no master has the job's code.
     * </ol>
     */
    private boolean isCurrent(long seenIndex) {
        Leadership here = core.leadership();
        return here.leader().isPresent()
                && Math.max(seenIndex, here.commitIndex()) - here.appliedIndex() <= MAX_LAG_ENTRIES;
    }

    private void evict(Collection<Upload> uploads, long bytes) throws IOException {
        long left = bytes;
        for (Upload upload : uploads) {
            if (left > 0 && upload.isUnused()) {
                store.delete(upload.digest);
                left -= upload.bytes();
                LOG.info("evicted artifact={} bytes={}", upload.digest, upload.length);
            }
        }
    }

    /** Evicts unused artifacts if the log, or anything else on the disk, has grown into the reserve. Never throws. */
    public synchronized void trim() {
        try {
            claims.values().removeIf(claim -> isOlder(claim, CLAIM_TIME));
            Resources now = disk.get();
            long lacking = limits.reserveBytes(now) - now.getDiskFreeBytes();
            Collection<Upload> uploads = lacking > 0 ? survey().values() : List.of();
            shortage = UploadShortage.newBuilder()
                    .setMissingBytes(Math.max(0, lacking - sum(uploads, Upload::isUnused)))
                    .setUsedBytes(sum(uploads, upload -> !upload.isUnused()))
                    .build();
            if (isCurrent(0)) {
                evict(uploads, lacking);
            }
        } catch (IOException | RuntimeException e) {
            LOG.warn("evicting artifacts failed", e);
        }
    }

    /** Returns what the last {@link #trim} could not free. Never blocks. */
    public UploadShortage shortage() {
        return shortage;
    }

    /** Returns the uploads of {@code user}, or of all users if it is empty. */
    public synchronized List<UploadInfo> list(Optional<String> user) {
        return survey().values().stream()
                .filter(upload -> user.map(upload.users::contains).orElse(true))
                .map(this::describe)
                .toList();
    }

    /**
     * Deletes the uploads whose digests start with {@code prefix} and that no job needs, and returns them.
     *
     * @param user the caller, who may not delete what others have used too; empty for an operator
     */
    public synchronized List<UploadInfo> remove(String prefix, Optional<String> user, long seenIndex)
            throws IOException {
        List<UploadInfo> removed = new ArrayList<>();
        for (Upload upload : isCurrent(seenIndex) ? survey().values() : List.<Upload>of()) {
            Claim claim = claims.get(upload.digest);
            if (upload.digest.startsWith(prefix)
                    && upload.jobs.isEmpty()
                    && (claim == null || isOlder(claim, COMMIT_TIME))
                    && user.map(name -> upload.users.equals(Set.of(name))).orElse(true)) {
                store.delete(upload.digest);
                claims.remove(upload.digest);
                removed.add(describe(upload));
            }
        }
        return removed;
    }

    private UploadInfo describe(Upload upload) {
        return UploadInfo.newBuilder()
                .setDigest(upload.digest)
                .setBytes(upload.length)
                .addAllUsers(upload.users)
                .addAllJobs(upload.jobs.stream().limit(JOBS_LISTED).toList())
                .setPending(claims.containsKey(upload.digest))
                .build();
    }

    /** Returns the stored artifacts with their users, the least recently requested first, and drops finished claims. */
    private Map<String, Upload> survey() {
        Map<String, Upload> uploads = new LinkedHashMap<>();
        store.lengths()
                .forEach((digest, length) -> uploads.put(
                        digest, new Upload(digest, length, new HashSet<>(), new TreeSet<>(), new LinkedHashSet<>())));
        core.read(state -> {
            state.jobs().forEach(job -> addUses(job, uploads));
            return uploads;
        });
        claims.values().removeIf(claim -> isOlder(claim, CLAIM_TIME));
        claims.forEach(
                (digest, claim) -> Optional.ofNullable(uploads.get(digest)).ifPresent(upload -> {
                    upload.holders.add(claim.user);
                    upload.users.add(claim.user);
                }));
        return uploads;
    }

    private void addUses(Job job, Map<String, Upload> uploads) {
        List<String> digests = new ArrayList<>(job.spec().artifacts());
        job.resume()
                .pending()
                .ifPresent(pending -> digests.addAll(pending.request().artifacts()));
        String user = job.spec().origin().submitter();
        for (String digest : digests) {
            claims.computeIfPresent(digest, (key, claim) -> job.id().number() > claim.jobsBefore ? null : claim);
            Upload upload = uploads.get(digest);
            if (upload != null) {
                upload.users.add(user);
                if (!job.isEnded()) {
                    upload.holders.add(user);
                    upload.jobs.add(job.id().value());
                }
            }
        }
    }

    private boolean isOlder(Claim claim, Duration age) {
        return nanoTime.getAsLong() - claim.sinceNanos >= age.toNanos();
    }

    private String name() {
        return "master " + core.leadership().self();
    }

    private static long sum(Collection<Upload> uploads, Predicate<Upload> counts) {
        return uploads.stream().filter(counts).mapToLong(Upload::bytes).sum();
    }

    private static String megabytes(long bytes) {
        return Math.max(0, bytes + 999_999) / 1_000_000 + " MB";
    }

    /** An upload in progress. Its space is reserved until it is closed. */
    private final class Transfer implements ArtifactRepository.Incoming {
        private final ArtifactRepository.Incoming file;
        private final String digest;
        private final long bytes;
        private final Optional<String> user;
        /** Counted at the start, because the copy to a slow follower can end after its job has been submitted. */
        private final long jobsBefore = core.read(ClusterState::lastJobNumber);

        private final AtomicLong written = new AtomicLong();

        Transfer(ArtifactRepository.Incoming file, String digest, long bytes, Optional<String> user) {
            this.file = file;
            this.digest = digest;
            this.bytes = bytes;
            this.user = user;
        }

        @Override
        public void write(byte[] piece) throws IOException {
            file.write(piece);
            written.addAndGet(piece.length);
        }

        @Override
        public void complete() throws IOException {
            // The sync is slow, so it runs without the lock. If the artifact is evicted before it is claimed, the
            // submission finds it missing, and the client uploads it again.
            file.complete();
            synchronized (UploadSpace.this) {
                transfers.remove(this);
                user.ifPresent(name -> claims.putIfAbsent(digest, new Claim(name, jobsBefore, nanoTime.getAsLong())));
            }
        }

        @Override
        public void close() {
            file.close();
            synchronized (UploadSpace.this) {
                transfers.remove(this);
            }
        }
    }
}
