package dev.jangada.worker.job;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import dev.jangada.common.Checksums;
import dev.jangada.engine.source.InputPattern;
import dev.jangada.planner.JobGraph;
import dev.jangada.planner.physical.PlanCursor;
import dev.jangada.protocol.v1.CheckedInputs;
import dev.jangada.protocol.v1.InputListing;
import dev.jangada.protocol.v1.JobDescription;
import dev.jangada.protocol.v1.StoredListing;
import dev.jangada.storage.HostName;
import dev.jangada.storage.InputFile;
import dev.jangada.storage.OutputArea;
import dev.jangada.storage.Storage;
import dev.jangada.storage.StorageException;
import dev.jangada.storage.fingerprint.InputFingerprint;
import dev.jangada.storage.routing.Storages;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The input files that a job had at its start. Each attempt has its own instance. Thread-safe.
 *
 * <p>Only the plan task of the first step lists the inputs. The masters keep the listing of the attempt that commits,
 * and all other attempts get it through {@link #storage}. Only the check of a resume can replace it. If each step
 * listed the inputs:
 *
 * <ol>
 *   <li>Step 1 sums the amounts in a directory of logs.
 *   <li>A new log arrives.
 *   <li>Step 2 divides each amount by that sum, and the shares add up to more than the whole.
 * </ol>
 */
public final class JobListing {
    /** A listing of at most this size stays in the replicated state, which saves a durable write. */
    private static final int MAX_INLINE_BYTES = 4 << 10;

    /** The same for a job that has no write-once store. It holds a few thousand files. */
    private static final int MAX_INLINE_BYTES_WITHOUT_OUTPUT = 64 << 10;

    private static final int PAGE_BYTES = 4 << 20;
    private static final int MAX_NAMED_INPUTS = 3;

    private final JobRuntime job;
    private final JobGraph graph;

    /** Guarded by this. */
    private @Nullable ListedFiles files;

    public JobListing(JobRuntime job, JobGraph graph) {
        this.job = job;
        this.graph = graph;
    }

    /** Returns the job's storage, in which each input has the files of the listing. */
    public Storage storage() {
        return ListedFiles.storage(this::files, job.paths().storage());
    }

    private JobInputs live() {
        return JobInputs.of(job.request(), PlanCursor.START, job.paths().storage());
    }

    private Optional<InputListing> recorded() {
        CheckedInputs checked = job.checkedInputs();
        if (checked.hasListing()) {
            return Optional.of(checked.getListing());
        }
        JobDescription step = job.description();
        ByteString bytes =
                step.hasStep() ? step.getStep().getListing() : step.getPlan().getListing();
        try {
            return bytes.isEmpty() ? Optional.empty() : Optional.of(InputListing.parseFrom(bytes));
        } catch (InvalidProtocolBufferException e) {
            throw new IllegalArgumentException("the listing of " + job.job() + " is damaged", e);
        }
    }

    /** Returns whether the job has a listing. It has none before its first plan, or if it reads no files. */
    public boolean isRecorded() {
        return recorded().isPresent();
    }

    /** Returns false if the job has no output, and so many files that it keeps only a hash of them. */
    public boolean hasNames() {
        return recorded().filter(InputListing::hasState).isEmpty();
    }

    /** Returns whether a later listing has the hash of a job that keeps no names. */
    public boolean hasState(ListedFiles later) {
        return InputFile.isSameState(recorded().orElseThrow().getState(), InputFile.state(later.of(live().ofFiles())));
    }

    /** Returns the files of the job. The first plan task lists them here. */
    public synchronized ListedFiles files() throws StorageException {
        if (files == null) {
            Optional<InputListing> recorded = recorded();
            if (recorded.isEmpty()
                    && job.description().hasStep()
                    && !live().ofFiles().isEmpty()) {
                throw new IllegalStateException(job.job() + " was described without the listing of its job");
            }
            files = recorded.isPresent() ? load(recorded.get()) : ListedFiles.list(live(), graph);
        }
        return files;
    }

    /** Returns whether the attempt has asked for the files. */
    public synchronized boolean isInUse() {
        return files != null;
    }

    private ListedFiles load(InputListing listing) throws StorageException {
        if (listing.hasEncoded()) {
            return ListedFiles.decode(listing.getEncoded().newInput());
        } else if (listing.hasStored()) {
            return ListedFiles.decode(new ByteArrayInputStream(read(listing.getStored())));
        }
        ListedFiles now = ListedFiles.list(live(), graph);
        if (!hasState(now)) {
            throw StorageException.permanent("Files of the input " + names(live().ofFiles())
                    + " have been added, changed or removed since the job began. A job without an output cannot"
                    + " remember so many files: give it an output, or run it when no other program is writing there.");
        }
        return now;
    }

    private byte[] read(StoredListing stored) throws StorageException {
        OutputArea area = job.output().area();
        ByteArrayOutputStream pages = new ByteArrayOutputStream();
        for (int page = 0; page < stored.getPages(); page++) {
            area.readWriteOnce(pageName(stored.getDigest(), page)).ifPresent(pages::writeBytes);
        }
        byte[] encoded = pages.toByteArray();
        if (!digest(encoded).equals(stored.getDigest())) {
            throw StorageException.permanent("The list of input files " + pageName(stored.getDigest(), 0)
                    + " in the job's staging area is missing or damaged: run the job again.");
        }
        return encoded;
    }

    /** Returns what the masters keep of the listing that this attempt has made. The output must be prepared. */
    public ByteString forFirstPlan() throws StorageException {
        return live().ofFiles().isEmpty() ? ByteString.EMPTY : record(files()).toByteString();
    }

    /**
     * Returns a bounded record of files that this worker has just seen, and stores their names if they do not fit. The
     * job reads them once the masters have committed the record. Pages are named by a digest, so attempts that saw
     * different files cannot mix them up.
     */
    public InputListing record(ListedFiles listed) throws StorageException {
        List<InputFile> all = listed.of(live().ofFiles());
        InputListing.Builder listing = InputListing.newBuilder()
                .setWorker(job.context().worker().getWorker())
                .setHostId(job.context().hostId())
                .setFingerprint(
                        ByteString.copyFrom(InputFingerprint.of(local(all)).encode()));
        byte[] encoded = listed.encode();
        boolean hasStore = job.request().hasOutput();
        if (encoded.length <= (hasStore ? MAX_INLINE_BYTES : MAX_INLINE_BYTES_WITHOUT_OUTPUT)) {
            return listing.setEncoded(ByteString.copyFrom(encoded)).build();
        } else if (!hasStore) {
            return listing.setState(InputFile.state(all)).build();
        }
        OutputArea area = job.output().area();
        ByteString digest = digest(encoded);
        int pages = 0;
        for (int from = 0; from < encoded.length; from += PAGE_BYTES) {
            byte[] page = Arrays.copyOfRange(encoded, from, Math.min(encoded.length, from + PAGE_BYTES));
            area.createWriteOnce(pageName(digest, pages++), page);
        }
        return listing.setStored(StoredListing.newBuilder().setDigest(digest).setPages(pages))
                .build();
    }

    private static String pageName(ByteString digest, int page) {
        return "listing" + HexFormat.of().formatHex(digest.toByteArray()) + "p" + page;
    }

    private static ByteString digest(byte[] bytes) {
        return ByteString.copyFrom(Checksums.sha256().digest(bytes));
    }

    private static List<InputFile> local(List<InputFile> files) {
        return files.stream().filter(file -> Storages.isLocal(file.path())).toList();
    }

    /** Throws if a listed file has changed or disappeared. A task also checks each file that it reads. */
    public void checkUnchanged() throws StorageException {
        Optional<String> change = firstChange(live().ofFiles());
        if (change.isPresent()) {
            throw StorageException.permanent("The job reads the files that existed at its start, but " + change.get()
                    + ": run the job again, on a copy if another program changes its files.");
        }
    }

    private Optional<String> firstChange(List<InputPattern> inputs) throws StorageException {
        return files().compare(inputs, job.paths().storage()).changes().values().stream()
                .findFirst();
    }

    /** Returns false if the planner found no input file on a file system, as it does in an empty mount point. */
    boolean hasLocalFiles() {
        return recorded().filter(listing -> fingerprint(listing).files() > 0).isPresent();
    }

    private static InputFingerprint fingerprint(InputListing listing) {
        return InputFingerprint.decode(listing.getFingerprint().toByteArray());
    }

    /** Throws unless this worker sees the same files as the one that listed them. */
    void checkShared() throws IOException {
        InputListing listing = recorded().orElse(null);
        if (listing == null || listing.getHostId().equals(job.context().hostId())) {
            return;
        }
        List<InputPattern> inputs = live().ofFiles().stream()
                .filter(input -> Storages.isLocal(input.pattern()))
                .toList();
        InputFingerprint expected = fingerprint(listing);
        if (expected.files() > 0 && !listing.hasState() && seesTheVeryFiles(expected, inputs)) {
            return;
        }
        // Copies pass only if the directories are equal. Otherwise the planner may have had a stale copy.
        String planner = HostName.ofWorker(listing.getWorker(), listing.getHostId());
        List<InputFile> here = new ArrayList<>();
        for (InputPattern input : inputs) {
            try {
                here.addAll(job.paths().storage().list(input.pattern(), input.displayName()));
            } catch (StorageException e) {
                throw UnsharedPathException.ofMissing(input, planner, job.context(), changeHere(List.of(input)), e);
            }
        }
        if (!expected.isSeenIn(here)) {
            String seen = InputFingerprint.of(here).describe();
            throw new UnsharedPathException(
                    "The input " + names(inputs) + " is not the same on all workers, or changed after the job was"
                            + " planned: " + planner + " saw " + expected.describe() + ", and "
                            + UnsharedPathException.name(job.context()) + " sees " + seen
                            + (seen.equals(expected.describe()) ? " with other names, contents or times." : ".")
                            + changeHere(inputs) + UnsharedPathException.REMEDY,
                    null);
        }
    }

    /** Returns whether the listed files have their change times here, which no copy preserves. */
    private boolean seesTheVeryFiles(InputFingerprint expected, List<InputPattern> inputs) throws StorageException {
        List<InputFile> listed = files().of(inputs);
        try {
            return expected.equals(InputFingerprint.of(listed));
        } catch (StorageException e) {
            if (!ListedFiles.isGone(e)) {
                throw e;
            }
            return false; // A file is missing, which the caller names.
        }
    }

    private String changeHere(List<InputPattern> inputs) throws StorageException {
        return hasNames()
                ? firstChange(inputs).map(change -> " There, " + change + ".").orElse("")
                : "";
    }

    private static String names(List<InputPattern> inputs) {
        return inputs.stream()
                        .limit(MAX_NAMED_INPUTS)
                        .map(InputPattern::displayName)
                        .collect(Collectors.joining(", "))
                + (inputs.size() > MAX_NAMED_INPUTS ? ", ..." : "");
    }
}
