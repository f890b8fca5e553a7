package dev.jangada.storage.s3.output;

import dev.jangada.storage.JobIdentity;
import dev.jangada.storage.OutputArea;
import dev.jangada.storage.StorageException;
import dev.jangada.storage.s3.client.S3Location;
import dev.jangada.storage.s3.client.S3Version;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import software.amazon.awssdk.services.s3.model.S3Object;

/**
 * The keys of one job's output and private objects. {@code docs/internals/formats/output-s3.md} shows the layout.
 *
 * @param output the output's key prefix, ending with a slash
 * @param displayAs the output path as the user gave it
 * @param job the job that writes the output
 */
public record S3OutputLayout(S3Location output, String displayAs, JobIdentity job) {

    public static final String CLAIM = "_claim";
    /** The prefix of names that are private to a job and not part of the output. */
    private static final String PRIVATE = ".jangada-";

    /** Splits a tag into an incarnation and a job id. Any split will do, because keys and marks have the whole tag. */
    private static final Pattern TAG = Pattern.compile("(?=.{1,200}$)([A-Za-z0-9][A-Za-z0-9._-]*)-([A-Za-z0-9._-]+)");

    /** The directory of the private objects that the credentials of attempts cannot write. */
    private static final String TRUSTED = "/replaced/";

    public static S3OutputLayout of(String outputPath, JobIdentity job) throws StorageException {
        S3Location location = S3Location.of(outputPath);
        if (location.key().replace("/", "").isEmpty()) {
            throw StorageException.permanent("The output cannot be " + outputPath
                    + " itself: choose a name below it, such as s3://" + location.bucket() + "/out.");
        }
        return new S3OutputLayout(location.with(location.directory()), outputPath, job);
    }

    /** Returns the layout of another job at the same output, or empty if the text is not the tag of one. */
    Optional<S3OutputLayout> ofOtherJob(String tag) {
        Matcher parts = TAG.matcher(tag);
        return parts.matches() && !tag.equals(mark())
                ? Optional.of(
                        new S3OutputLayout(output, displayAs, new JobIdentity("", parts.group(1), parts.group(2))))
                : Optional.empty();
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

    /** Returns the key prefix of this job's private objects. */
    S3Location privatePrefix() {
        return part(PRIVATE + job.tag() + "/");
    }

    /** Returns the record of the job's own uploads. It exists from the start of the job to its end. */
    S3Location jobRecord() {
        return part(PRIVATE + job.tag() + "/job");
    }

    S3Location attemptRecord(String partName, int attempt) {
        return part(PRIVATE + job.tag() + "/" + partName + "." + attempt);
    }

    /**
     * Returns the job's copy of the manifest that it replaces. The key depends on the ETag, because plan attempts may
     * find different manifests.
     */
    S3Location oldManifest(String etag) {
        return part(PRIVATE + job.tag() + TRUSTED + Long.toHexString(S3Version.of(etag)));
    }

    /** Returns the object that decides which job may replace the claim with this ETag. */
    S3Location successor(String etag) {
        return part(PRIVATE + "after-" + Long.toHexString(S3Version.of(etag)));
    }

    /** Returns the suffix of part names when the job replaces an output. */
    String suffix() {
        return "." + job.tag();
    }

    /**
     * Returns whether an object holds no records: it is a private object, the claim, manifest or success marker, or a
     * directory marker.
     */
    boolean isAuxiliary(S3Object object) {
        return isPrivate(object.key())
                || (object.key().endsWith("/") && object.size() == 0)
                || List.of(claim(), manifest(), success()).contains(output.with(object.key()));
    }

    S3Location writeOnce(String name) {
        return part(PRIVATE + job.tag() + "/write-once/" + name);
    }

    /** Returns the object that marks the job as a removal, which an abort must finish if the job has the claim. */
    S3Location removal() {
        return part(PRIVATE + job.tag() + TRUSTED + "removal");
    }

    /** Returns the object that holds the {@link PublishPlan}. */
    S3Location plan() {
        return part(PRIVATE + job.tag() + TRUSTED + "plan");
    }

    /** Returns the object that says what the job is to change in a table. It exists while the job may commit. */
    S3Location intent() {
        return part(PRIVATE + job.tag() + TRUSTED + "intent");
    }

    /** Returns the object that holds a plan to change a table. */
    S3Location change(String id) {
        return part(PRIVATE + job.tag() + TRUSTED + "change." + id);
    }

    /** Returns the list of all objects of the table that the job replaces, whose manifest has this ETag. */
    S3Location oldTable(String etag) {
        return output.with(oldManifest(etag).key() + ".table");
    }

    /** Returns the record of an upload of {@code _SUCCESS} that a publisher has started. */
    S3Location successRecord(int number) {
        return part(successRecords() + number);
    }

    private String successRecords() {
        return PRIVATE + job.tag() + TRUSTED + "success.";
    }

    /** Returns whether a private object of this job is an upload record. */
    boolean isUploadRecord(S3Location location) {
        return location.key().indexOf('/', privatePrefix().key().length()) < 0
                || location.key().startsWith(output.key() + successRecords());
    }

    /** Returns content that no other job writes, so that an object's ETag is unique. */
    byte[] uniqueContent() {
        return mark().getBytes(StandardCharsets.UTF_8);
    }

    /** Returns whether a key is private to this or another job, and so is not part of the output. */
    boolean isPrivate(String key) {
        return key.startsWith(output.key() + PRIVATE);
    }

    /** Returns the mark of the objects that the job itself writes. */
    String mark() {
        return job.tag();
    }

    /** Returns the mark of the objects that an attempt writes. */
    String mark(int attempt) {
        return job.tag() + "/" + attempt;
    }

    /** Returns whether a mark belongs to this job or one of its attempts. */
    boolean isOurs(String mark) {
        return mark.equals(mark()) || mark.startsWith(mark() + "/");
    }

    StorageException failed(String reason) {
        return StorageException.permanent("Cannot publish the output " + displayAs + ": " + reason);
    }

    /** Returns the exception for a job that has ended or was never prepared. */
    StorageException gone() {
        return StorageException.permanent("The job that was to write " + displayAs + " has ended: " + jobRecord()
                + " does not exist; if the job is still running, find out what removed it, and run the job again.");
    }

    /** Returns the key prefix of the job's stored outputs. */
    S3Location storedPrefix() {
        return privatePrefix().with(privatePrefix().key() + "stored/");
    }
}
