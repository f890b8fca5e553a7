package dev.jangada.storage.s3.client;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;

/** Derives an object's version number from the first 8 bytes of the SHA-256 of its ETag. */
public final class S3Version {

    private S3Version() {}

    public static long of(String etag) {
        try {
            byte[] digest = MessageDigest.getInstance("SHA-256")
                    .digest(etag.replace("\"", "").getBytes(StandardCharsets.UTF_8));
            return ByteBuffer.wrap(digest).getLong() | 1; // 0 means any version
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("every Java has SHA-256", e);
        }
    }
}
