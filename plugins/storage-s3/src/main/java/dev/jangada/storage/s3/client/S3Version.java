package dev.jangada.storage.s3.client;

import dev.jangada.common.Checksums;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;

/** Derives an object's version number from the first 8 bytes of the SHA-256 of its ETag. */
public final class S3Version {

    private S3Version() {}

    public static long of(String etag) {
        byte[] digest = Checksums.sha256().digest(etag.replace("\"", "").getBytes(StandardCharsets.UTF_8));
        return ByteBuffer.wrap(digest).getLong() | 1; // 0 means any version
    }
}
