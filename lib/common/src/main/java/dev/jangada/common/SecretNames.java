package dev.jangada.common;

import dev.jangada.api.internal.text.PrintableText;
import java.util.Collection;
import java.util.Optional;
import java.util.regex.Pattern;

/** Validates the names of secrets. Each is the name of a file in its user's folder. Thread-safe. */
public final class SecretNames {
    private static final int MAX_SECRETS = 32;

    /** A name cannot leave its folder, or match the entry {@code ..data} of Kubernetes. */
    private static final Pattern NAME = Pattern.compile("[A-Za-z0-9][A-Za-z0-9._-]{0,99}");

    private SecretNames() {}

    /** Returns the reason why a job cannot use secrets with these names, or empty if it can. */
    public static Optional<String> rejectionReason(Collection<String> names) {
        if (names.size() > MAX_SECRETS) {
            return Optional.of("a job can use at most " + MAX_SECRETS + " secrets: put related values into one");
        }
        return names.stream()
                .filter(name -> !NAME.matcher(name).matches())
                .findFirst()
                .map(name -> PrintableText.quoted(name) + " is not a valid name for a secret: use up to 100 letters,"
                        + " digits, dots, hyphens and underscores, and start with a letter or a digit");
    }
}
