package dev.jangada.storage;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.jangada.common.Checksums;
import java.security.SecureRandom;
import java.util.HexFormat;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Names the temporary outputs in which jobs return records to their clients. Every user can see a job's output path, so
 * the directory is named by the hash of a secret. A worker reads a part only for a client that sends the secret.
 */
public final class ResultPaths {

    private static final String DIRECTORY = "/_results/";
    private static final int SECRET_BYTES = 16;
    private static final Pattern PART = Pattern.compile("(?s)(.*)" + DIRECTORY + "[0-9a-f]{32}(/part-[mr]-[0-9]{5,9})");

    private ResultPaths() {}

    /** Returns a new secret. */
    public static String newSecret() {
        byte[] secret = new byte[SECRET_BYTES];
        new SecureRandom().nextBytes(secret);
        return HexFormat.of().formatHex(secret);
    }

    /** Returns the output directory below a warehouse. */
    public static String output(String warehouse, String secret) {
        byte[] hash = Checksums.sha256().digest(secret.getBytes(UTF_8));
        return warehouse + DIRECTORY + HexFormat.of().formatHex(hash, 0, SECRET_BYTES);
    }

    /** Returns whether a path is a part of the result that has this secret. */
    public static boolean isPart(String path, String secret) {
        Matcher parts = PART.matcher(path);
        return parts.matches() && path.equals(output(parts.group(1), secret) + parts.group(2));
    }
}
