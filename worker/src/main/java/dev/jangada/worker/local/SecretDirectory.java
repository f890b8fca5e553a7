package dev.jangada.worker.local;

import dev.jangada.api.internal.text.PrintableText;
import dev.jangada.common.SecretNames;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The directory of a worker's secrets, with one folder for each user and one file for each secret. Links are followed,
 * because Kubernetes fills such a directory with links. Immutable.
 */
public final class SecretDirectory {
    /** The variable that names the directory. */
    public static final String VARIABLE = "JANGADA_SECRET_DIR";

    /** The directory of a worker that has no secrets. */
    public static final SecretDirectory NONE = new SecretDirectory(null);

    /** A chain of certificates with its key fits. Linux limits an environment variable to 128 KiB. */
    private static final int MAX_BYTES = 32 << 10;

    /** Without certificates, a client sends any text as the submitter. It must stay a single name in a path. */
    private static final Pattern USER = Pattern.compile("[\\p{L}\\p{N}_][\\p{L}\\p{N}_.@$ -]*");

    private final @Nullable Path path;

    /** A worker cannot provide a secret. The message never contains a value. */
    public static final class UnavailableException extends Exception {
        private static final long serialVersionUID = 1;

        UnavailableException(String message) {
            super(message);
        }
    }

    private SecretDirectory(@Nullable Path path) {
        this.path = path;
    }

    /** Returns the directory at a path, which need not exist yet. */
    public static SecretDirectory at(Path path) {
        return new SecretDirectory(path.toAbsolutePath().normalize());
    }

    /** Returns the directory of an embedded or local cluster: that in {@link #VARIABLE}, or ~/.jangada/secrets. */
    public static SecretDirectory ofUser(Map<String, String> environment) {
        String named = environment.getOrDefault(VARIABLE, "");
        String home = environment.getOrDefault("HOME", "");
        return at(
                named.isBlank()
                        ? Path.of(home.isBlank() ? System.getProperty("user.home") : home, ".jangada", "secrets")
                        : Path.of(named));
    }

    public Optional<Path> path() {
        return Optional.ofNullable(path);
    }

    /**
     * Returns the current values of some secrets of a user.
     *
     * @param host names this worker in messages
     */
    public Map<String, String> read(String user, List<String> names, String host) throws UnavailableException {
        // The client has checked the names, but a user can write another client.
        Optional<String> invalid = SecretNames.rejectionReason(names);
        if (invalid.isPresent()) {
            throw new UnavailableException(invalid.get());
        }
        Map<String, String> values = new HashMap<>();
        for (String name : names) {
            if (!USER.matcher(user).matches()) {
                throw new UnavailableException("the submitter " + PrintableText.quoted(user)
                        + " cannot have secrets, because that is no name for a folder: submit as another user");
            }
            String subject = "the secret " + name + " of " + user;
            if (path == null) {
                throw new UnavailableException(subject + " is missing on " + host + ": start the workers with"
                        + " --secret-dir DIR, and put the value into the file DIR/" + user + "/" + name);
            }
            values.put(name, read(path.resolve(user).resolve(name), subject, host));
        }
        return values;
    }

    private static String read(Path file, String subject, String host) throws UnavailableException {
        String unusable = subject + " cannot be used on " + host + ": ";
        String text;
        try {
            // Opening a named pipe would block the worker.
            if (!Files.readAttributes(file, BasicFileAttributes.class).isRegularFile()) {
                throw new UnavailableException(unusable + "make " + file + " a regular file");
            }
            try (InputStream in = Files.newInputStream(file)) {
                byte[] bytes = in.readNBytes(MAX_BYTES + 1);
                if (bytes.length > MAX_BYTES) {
                    throw new UnavailableException(unusable + "shorten " + file + " to " + (MAX_BYTES >> 10) + " KiB");
                }
                text = decode(bytes);
            }
        } catch (NoSuchFileException e) {
            throw new UnavailableException(
                    subject + " is missing on " + host + ": put its value into the file " + file);
        } catch (AccessDeniedException e) {
            throw new UnavailableException(unusable + "let the worker's user read " + file);
        } catch (CharacterCodingException e) {
            throw new UnavailableException(unusable + file + " is not text in UTF-8; encode a binary value in Base64");
        } catch (IOException e) {
            throw new UnavailableException(unusable + "reading " + file + " has failed with " + e);
        }
        return text.replaceFirst("\\r?\\n\\z", "");
    }

    private static String decode(byte[] bytes) throws CharacterCodingException {
        String text = StandardCharsets.UTF_8
                .newDecoder()
                .decode(ByteBuffer.wrap(bytes))
                .toString();
        if (text.indexOf('\0') >= 0) { // No environment variable can hold it.
            throw new CharacterCodingException();
        }
        return text;
    }
}
