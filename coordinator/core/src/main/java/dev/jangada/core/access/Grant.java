package dev.jangada.core.access;

import dev.jangada.core.Limits;
import java.util.Comparator;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * A right of a user, or of {@link #EVERYONE}.
 *
 * @param location an absolute path or a URI, which stands for all that is below it too; empty unless the right is to
 *     read or to write
 */
public record Grant(String user, Right right, String location) implements Comparable<Grant> {
    /** The name that stands for all users. */
    public static final String EVERYONE = "everyone";

    private static final Pattern USER = Pattern.compile("[A-Za-z0-9][A-Za-z0-9._-]{0,99}");
    private static final Pattern ABSOLUTE = Pattern.compile("/.*|[a-z][a-z0-9+.-]+://([^/:]+(:[0-9]+)?(/.*)?|/.*)");

    /** A wildcard would mean one thing to the operator, and another to the workers. */
    private static final Pattern UNCLEAR = Pattern.compile("[*?\\p{Cntrl}]|/\\.\\.?(/|$)");

    private static final Comparator<Grant> ORDER =
            Comparator.comparing(Grant::user).thenComparing(Grant::right).thenComparing(Grant::location);

    /** What a grant allows. */
    public enum Right {
        /** To read the files at a location. */
        READ,
        /** To create outputs at a location. It does not allow reading or changing those of other users. */
        WRITE,
        /** To run code on workers that cannot confine it. */
        TRUST,
        /** To name any path, and to run code on any worker. */
        ALL;

        /** Returns whether a grant of this right has a location. */
        public boolean hasLocation() {
            return this == READ || this == WRITE;
        }

        /** Returns the word for this right in commands and messages. */
        public String word() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    /** Returns what is wrong with this grant, with the remedy. */
    public Optional<String> problem() {
        if (!USER.matcher(user).matches()) {
            return Optional.of("a grant needs the name of a user, or " + EVERYONE);
        } else if (!right.hasLocation()) {
            return location.isEmpty()
                    ? Optional.empty()
                    : Optional.of("the right '" + right.word() + "' applies everywhere: leave out the path");
        } else if (location.length() > Limits.GRANT_LOCATION_LENGTH) {
            return Optional.of("the path of a grant may have at most " + Limits.GRANT_LOCATION_LENGTH + " characters");
        }
        return ABSOLUTE.matcher(location).matches()
                        && !UNCLEAR.matcher(location).find()
                ? Optional.empty()
                : Optional.of("a grant needs an absolute path or a URI without wildcards, '..' and passwords, such as"
                        + " /data/sales or s3://shop/sales. It covers all that is below");
    }

    /** Returns whether this grant allows all that another one does, as far as the texts of their locations show. */
    public boolean includes(Grant other) {
        boolean isAbove = (other.location + "/").startsWith(location.endsWith("/") ? location : location + "/");
        return (user.equals(EVERYONE) || user.equals(other.user))
                && (right == Right.ALL || (right == other.right && isAbove));
    }

    @Override
    public int compareTo(Grant other) {
        return ORDER.compare(this, other);
    }
}
