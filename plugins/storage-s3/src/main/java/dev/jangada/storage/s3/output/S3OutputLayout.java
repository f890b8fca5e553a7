package dev.jangada.storage.s3.output;

import dev.jangada.storage.JobIdentity;
import dev.jangada.storage.OutputArea;
import dev.jangada.storage.StorageException;
import dev.jangada.storage.s3.client.S3Location;
import dev.jangada.storage.s3.client.S3Version;
import java.util.List;
import software.amazon.awssdk.services.s3.model.S3Object;

/**
 * Locates the objects of one job's output. {@code docs/internals/formats/output-s3.md} has the picture.
 *
 * @param output what the keys of the output begin with, up to a slash
 * @param displayAs the output as it was given
 * @param job the job that writes it
 */
public record S3OutputLayout(S3Location output, String displayAs, JobIdentity job) {

    public static final String CLAIM = "_claim";
    /** What names begin with that belong to jobs and not to outputs. */
    private static final String PRIVATE = ".jangada-";

    public static S3OutputLayout of(String outputPath, JobIdentity job) throws StorageException {
        S3Location location = S3Location.of(outputPath);
        if (location.key().replace("/", "").isEmpty()) {
            throw StorageException.permanent("The output cannot be " + outputPath
                    + " itself: choose a name below it, such as s3://" + location.bucket() + "/out.");
        }
        return new S3OutputLayout(location.with(location.directory()), outputPath, job);
    }

    S3Location claim() {
        return part(CLAIM);
    }

    S3Location manifest() {
        return part(OutputArea.MANIFEST);
    }

    S3Location success() {
        return part(OutputArea.SUCCESS);
    }

    S3Location part(String name) {
        return output.with(output.key() + name);
    }

    /** What the keys of tickets begin with. */
    S3Location privatePrefix() {
        return part(PRIVATE + job.tag() + "/");
    }

    /** Where the uploads of the job itself are noted. It is there from the beginning of the job to its end. */
    S3Location jobRecord() {
        return part(PRIVATE + job.tag() + "/job");
    }

    S3Location attemptRecord(String partName, int attempt) {
        return part(PRIVATE + job.tag() + "/" + partName + "." + attempt);
    }

    /** Where the job keeps a copy of the manifest that it replaces: attempts that plan it may find different ones. */
    S3Location oldManifest(String etag) {
        return part(PRIVATE + job.tag() + "/replaced/" + Long.toHexString(S3Version.of(etag)));
    }

    /** Says which job may replace the claim with this ETag. */
    S3Location successor(String etag) {
        return part(PRIVATE + "after-" + Long.toHexString(S3Version.of(etag)));
    }

    /** What follows the names of parts that replace others. */
    String suffix() {
        return "." + job.tag();
    }

    /** Whether a key stands for no data: it is a job's own, says what the output is, or is the empty marker of a directory. */
    boolean isAuxiliary(S3Object object) {
        return isPrivate(object.key())
                || (object.key().endsWith("/") && object.size() == 0)
                || List.of(claim(), manifest(), success()).contains(output.with(object.key()));
    }

    S3Location writeOnce(String name) {
        return part(PRIVATE + job.tag() + "/notes/" + name);
    }

    /** Says that the job has claimed the output in order to remove it, so that an abort has to finish the removal. */
    S3Location removal() {
        return part(PRIVATE + job.tag() + "/replaced/removal");
    }

    /** Whether a private object of this job is a ticket: all else lies in directories below them. */
    boolean isUploadRecord(S3Location location) {
        return location.key().indexOf('/', privatePrefix().key().length()) < 0;
    }

    /** Whether an object belongs to a job, this one or another, rather than to the output. */
    boolean isPrivate(String key) {
        return key.startsWith(output.key() + PRIVATE);
    }

    /** What tells the objects that the job itself writes from all others. */
    String mark() {
        return job.tag();
    }

    /** What tells the objects of an attempt from all others. */
    String mark(int attempt) {
        return job.tag() + "/" + attempt;
    }

    /** Whether this job or one of its attempts has made an object with such a mark. */
    boolean isOurs(String mark) {
        return mark.equals(mark()) || mark.startsWith(mark() + "/");
    }

    StorageException failed(String reason) {
        return StorageException.permanent("Cannot publish the output " + displayAs + ": " + reason);
    }

    /** The job is over, or was never prepared. */
    StorageException gone() {
        return StorageException.permanent("The job that was to write " + displayAs + " is over: " + jobRecord()
                + " is not there; if it is not over, find out what removed it, and run the job again.");
    }
}
