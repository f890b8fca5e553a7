package dev.jangada.storage.s3.client;

import dev.jangada.storage.StorageException;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The location of an object, or a key prefix, in a bucket.
 *
 * @param bucket the bucket name
 * @param key the key or key prefix; it is not percent-decoded
 */
public record S3Location(String bucket, String key) {

    private static final Pattern FORM = Pattern.compile("(?i:s3a?)://([^/]+)(?:/(.*))?", Pattern.DOTALL);

    public static S3Location of(String path) throws StorageException {
        Matcher matcher = FORM.matcher(path);
        if (!matcher.matches()) {
            throw StorageException.permanent("Cannot use " + path + ": write s3://BUCKET/KEY.");
        }
        String key = matcher.group(2);
        return new S3Location(matcher.group(1), key == null ? "" : key);
    }

    /**
     * Refuses a directory bucket, or an access point of one. Amazon reserves these suffixes for them.
     *
     * @throws StorageException if Jangada cannot write here
     */
    public void checkWritable() throws StorageException {
        if (bucket.endsWith("--x-s3") || bucket.endsWith("--xa-s3")) {
            throw StorageException.permanent("Cannot write " + this + ": " + bucket
                    + " is a directory bucket (S3 Express One Zone), which does not accept the MD5 checksums that"
                    + " protect each upload; choose a general purpose bucket.");
        }
    }

    public S3Location with(String otherKey) {
        return new S3Location(bucket, otherKey);
    }

    /** Returns the key as a directory prefix, which is empty or ends with a slash. */
    public String directory() {
        return key.isEmpty() || key.endsWith("/") ? key : key + "/";
    }

    @Override
    public String toString() {
        return "s3://" + bucket + "/" + key;
    }
}
