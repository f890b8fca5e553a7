package dev.jangada.storage.s3.output;

import dev.jangada.storage.Manifest;
import dev.jangada.storage.OutputArea;
import dev.jangada.storage.PartFiles;
import dev.jangada.storage.PartNames;
import dev.jangada.storage.PartTree;
import dev.jangada.storage.PartWriter;
import dev.jangada.storage.Storage;
import dev.jangada.storage.StorageException;
import dev.jangada.storage.StoredFiles;
import dev.jangada.storage.s3.client.OpenUpload;
import dev.jangada.storage.s3.client.S3Errors;
import dev.jangada.storage.s3.client.S3Location;
import dev.jangada.storage.s3.client.S3Objects;
import dev.jangada.storage.s3.client.S3Uploads;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import software.amazon.awssdk.core.exception.SdkException;
import software.amazon.awssdk.services.s3.model.S3Object;

/** A job's output in an S3 bucket. All state is in the store, so any number of processes may create an instance. */
public final class S3OutputArea implements OutputArea {

    /** An ETag that no object has. */
    private static final String WRONG_ETAG = "\"00000000000000000000000000000000\"";

    private static final int LONGEST_KEY_BYTES = 1_024;

    /** The length of the name of a write-once value, below the private prefix. */
    private static final int LONGEST_PRIVATE_NAME = "write-once/".length() + 64;

    /** The keys that show an output, or a job that is writing one. */
    private static final Pattern NESTED = Pattern.compile("(?s).*/(_manifest|_claim|\\.jangada-[^/]+/job)");

    private final S3OutputLayout layout;
    private final S3Objects objects;
    private final S3Uploads uploads;
    private final PendingUploadStore pendingUploads;
    private final S3PublishStep.Observer observer;
    private final boolean allowsOtherFiles;

    public S3OutputArea(S3OutputLayout layout, S3Objects objects, S3PublishStep.Observer observer) {
        this(layout, objects, observer, false);
    }

    private S3OutputArea(
            S3OutputLayout layout, S3Objects objects, S3PublishStep.Observer observer, boolean allowsOtherFiles) {
        this.allowsOtherFiles = allowsOtherFiles;
        this.layout = layout;
        this.objects = objects;
        this.uploads = new S3Uploads(objects);
        this.pendingUploads = new PendingUploadStore(layout, objects);
        this.observer = observer;
    }

    @Override
    public OutputArea withOtherFiles() {
        return new S3OutputArea(layout, objects, observer, true);
    }

    @Override
    public void prepare(boolean overwrite) throws StorageException {
        if (overwrite && allowsOtherFiles) {
            throw new IllegalArgumentException("an output with other files cannot be overwritten");
        }
        checkPlace();
        boolean exists = checkVacant(overwrite);
        try {
            start(exists);
        } catch (StorageException e) {
            throw S3Uploads.isNotImplemented(e)
                    ? StorageException.permanent(
                            "Cannot write " + layout.displayAs() + ": this store does not support conditional writes"
                                    + " and deletes (it answers 501 Not Implemented), so two jobs could mix their"
                                    + " outputs; choose an output elsewhere.",
                            e)
                    : e;
        }
    }

    void checkPlace() throws StorageException {
        layout.output().checkWritable();
        int excess = layout.privatePrefix().key().getBytes(StandardCharsets.UTF_8).length
                + LONGEST_PRIVATE_NAME
                - LONGEST_KEY_BYTES;
        if (excess > 0) {
            throw StorageException.permanent("Cannot write " + layout.displayAs() + ": a key in S3 has at most "
                    + LONGEST_KEY_BYTES + " bytes, which leaves no room for the job's own objects; shorten the path by "
                    + excess + " bytes.");
        }
    }

    /** Starts the job, and tests that the store applies the conditions on which its publication relies. */
    private void start(boolean exists) throws StorageException {
        Optional<byte[]> noted = objects.get(layout.jobRecord());
        byte[] pending =
                noted.isPresent() ? noted.get() : begin(exists ? new S3ReplacedOutput(layout, objects).note() : null);
        JobUploads job = JobUploads.of(PendingUploads.decode(pending, layout.jobRecord()));
        if (objects.overwrites(layout.jobRecord(), pending)
                || uploads.overwrites(layout.jobRecord(), layout.mark(), pending, null)) {
            throw refuseStore(job, "If-None-Match", "choose an output elsewhere");
        }
        if (job.replaces() != null && ignoresIfMatch(pending)) {
            throw refuseStore(job, "If-Match", "remove the old output yourself, or choose another");
        }
    }

    /** Parts are uploaded to their final keys, and S3 has one permission for starting and for completing an upload. */
    @Override
    public Storage.Access attemptAccess() throws StorageException {
        return objects.head(layout.jobRecord()).isEmpty()
                ? Storage.Access.NONE
                : new Storage.Access(
                        List.of(),
                        List.of(layout.privatePrefix().toString()),
                        List.of(layout.output().toString()));
    }

    private boolean ignoresIfMatch(byte[] pending) throws StorageException {
        objects.deleteVersion(layout.jobRecord(), WRONG_ETAG);
        return objects.head(layout.jobRecord()).isEmpty()
                || uploads.overwrites(layout.jobRecord(), layout.mark(), pending, WRONG_ETAG);
    }

    private StorageException refuseStore(JobUploads job, String header, String remedy) throws StorageException {
        end(job);
        pendingUploads.discard(Set.of(), false);
        pendingUploads.endJob();
        return unconditional(header, remedy);
    }

    StorageException unconditional(String header, String remedy) {
        return StorageException.permanent("Cannot write " + layout.displayAs()
                + ": this store does not support conditional writes (it ignores " + header
                + "), so two jobs could mix their outputs; " + remedy + ".");
    }

    /** Starts the job's own uploads, unless another attempt does so first. Returns the stored upload record. */
    private byte[] begin(JobUploads.@Nullable Replaced old) throws StorageException {
        JobUploads mine = new JobUploads(
                uploads.begin(layout.claim(), layout.mark()),
                uploads.begin(layout.manifest(), layout.mark()),
                old == null ? uploads.begin(layout.success(), layout.mark()) : null,
                old);
        byte[] pending = mine.toPendingUploads().encode();
        byte[] there = objects.putOnce(layout.jobRecord(), pending);
        if (!Arrays.equals(there, pending)) {
            end(mine);
        }
        return there;
    }

    private void end(JobUploads mine) throws StorageException {
        for (OpenUpload upload : mine.all()) {
            uploads.abort(upload);
        }
    }

    void checkIsNoObject() throws StorageException {
        String key = layout.output().key();
        if (objects.head(layout.output().with(key.substring(0, key.length() - 1)))
                .isPresent()) {
            throw StorageException.permanent("The output " + layout.displayAs()
                    + " is an object, not a directory; remove it or choose another.");
        }
    }

    /** Returns whether an output exists at the path, and throws if it exists and may not be replaced. */
    private boolean checkVacant(boolean overwrite) throws StorageException {
        S3Location directory = layout.output();
        String key = directory.key();
        checkIsNoObject();
        if (allowsOtherFiles) {
            new S3Repair(layout, objects, false).run();
            for (S3Location taken : List.of(layout.manifest(), layout.claim())) {
                if (objects.head(taken).isPresent()) {
                    throw StorageException.permanent("The output " + layout.displayAs() + " holds the "
                            + taken.key().substring(key.length())
                            + " of another job; remove that output, or choose another.");
                }
            }
            // The job may upload to every key below its output, so it could replace the parts of an output there.
            Optional<String> nested = layout.job().principal().isRestricted()
                    ? firstObject(directory, name -> NESTED.matcher(name).matches())
                    : Optional.empty();
            if (nested.isPresent()) {
                throw StorageException.permanent("The output " + layout.displayAs() + " holds " + nested.get()
                        + ", which belongs to another job; choose another.");
            }
            return false;
        }
        Optional<String> there = firstObject(directory, name -> true);
        if (there.isPresent() && new S3Repair(layout, objects, overwrite).run()) {
            there = firstObject(directory, name -> true);
        }
        if (there.isPresent() && !overwrite) {
            throw StorageException.permanent("The output " + layout.displayAs() + " exists: it holds " + there.get()
                    + "; give --overwrite to replace it, or choose another.");
        }
        return there.isPresent();
    }

    private Optional<String> firstObject(S3Location directory, Predicate<String> matches) throws StorageException {
        try {
            for (S3Object object : objects.list(directory, directory.key())) {
                if (!layout.isPrivate(object.key())
                        && !object.key().equals(directory.key())
                        && matches.test(object.key())) {
                    return Optional.of(object.key().substring(directory.key().length()));
                }
            }
            return Optional.empty();
        } catch (SdkException e) {
            throw S3Errors.failure("Cannot list the output " + layout.displayAs(), directory, e);
        }
    }

    @Override
    public PartWriter createPart(String partName, int attempt) throws StorageException {
        return new S3PartWriter(layout, objects, PartNames.checkFile(partName), attempt);
    }

    @Override
    public PartFiles createFiles(String partName, int attempt) throws StorageException {
        return S3PartFiles.files(layout, objects, partName, attempt);
    }

    @Override
    public PartTree createTree(String partName, int attempt) throws StorageException {
        if (!pendingUploads.suffix().isEmpty()) {
            throw StorageException.permanent("Cannot replace the output " + layout.displayAs()
                    + ": in S3, this would change the names of the job's files; remove the old output first.");
        }
        return S3PartFiles.tree(layout, objects, partName, attempt);
    }

    @Override
    public Optional<byte[]> readWriteOnce(String name) throws StorageException {
        return objects.get(layout.writeOnce(name));
    }

    @Override
    public byte[] createWriteOnce(String name, byte[] content) throws StorageException {
        byte[] there = objects.putOnce(layout.writeOnce(name), content);
        if (objects.head(layout.jobRecord()).isEmpty()) { // The job's cleanup missed this object.
            objects.delete(layout.writeOnce(name));
            throw layout.gone();
        }
        return there;
    }

    @Override
    public void publish(Manifest manifest) throws StorageException {
        publication().publish(manifest);
    }

    @Override
    public boolean repair() throws StorageException {
        return new S3Repair(layout, objects, true).run();
    }

    @Override
    public boolean remove() throws StorageException {
        return publication().remove();
    }

    @Override
    public boolean abort() throws StorageException {
        return publication().abort();
    }

    private S3Publication publication() {
        return new S3Publication(layout, objects, observer, allowsOtherFiles);
    }

    @Override
    public StoredFiles storedFiles() {
        return new S3StoredFiles(layout, objects);
    }
}
