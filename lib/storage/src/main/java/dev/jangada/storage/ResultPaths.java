package dev.jangada.storage;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.security.SecureRandom;
import java.util.HexFormat;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Names the temporary outputs in which jobs return records to their clients. Every user can see a job's output path, so
 * the directory is named by the hash of a secret. A worker reads a part only for a client that names it by the secret.
 */
public final class ResultPaths {

    private static final String DIRECTORY = "/_results/";
    private static final int SECRET_BYTES = 16;
    private static final Pattern PART =
            Pattern.compile("(?s)(.*)" + DIRECTORY + "([0-9a-f]{32})(/part-[mr]-[0-9]{5,9})");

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

    /** Returns the name by which a client asks a worker for a part. */
    public static String request(String warehouse, String secret, String part) {
        return warehouse + DIRECTORY + secret + "/" + part;
    }

    /** Returns the path of the part that a client asks for, or empty if the request is not for a result. */
    public static Optional<String> resolve(String request) {
        Matcher parts = PART.matcher(request);
        return parts.matches()
                ? Optional.of(output(parts.group(1), parts.group(2)) + parts.group(3))
                : Optional.empty();
    }
}
