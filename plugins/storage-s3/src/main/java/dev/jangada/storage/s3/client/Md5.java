package dev.jangada.storage.s3.client;

import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Base64;

/** Computes the {@code Content-MD5} header, with which the store verifies a request body. */
final class Md5 {

    private Md5() {}

    /** Returns the Base64-encoded MD5 of the first {@code length} bytes. */
    static String of(byte[] bytes, int length) {
        try {
            MessageDigest digest = MessageDigest.getInstance("MD5");
            digest.update(bytes, 0, length);
            return Base64.getEncoder().encodeToString(digest.digest());
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("every Java has MD5", e);
        }
    }
}
