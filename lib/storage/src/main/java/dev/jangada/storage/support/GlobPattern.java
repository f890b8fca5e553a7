package dev.jangada.storage.support;

import dev.jangada.storage.StorageException;
import java.nio.file.FileSystems;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.nio.file.PathMatcher;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import java.util.regex.PatternSyntaxException;
import org.jspecify.annotations.Nullable;

/**
 * A glob, split into a literal base and one matcher for each following path segment. The segment {@code **} matches any
 * number of directories.
 *
 * @param base the part before the first segment with a wildcard, possibly empty
 * @param segments the remaining path segments
 */
public record GlobPattern(String base, List<Segment> segments) {

    private static final String WILDCARDS = "*?[{\\";

    /** Copies the segments. */
    public GlobPattern {
        segments = List.copyOf(segments);
    }

    /**
     * One path segment of a glob.
     *
     * @param text the segment as written
     * @param matcher the matcher for file names; null for {@code **}
     */
    public record Segment(String text, @Nullable PathMatcher matcher) {

        /** Returns whether this segment is {@code **}. */
        public boolean deep() {
            return matcher == null;
        }

        /** Returns whether a name matches. A hidden name matches only if the segment starts with the same character. */
        public boolean matches(Path name) {
            if (matcher == null) {
                return !hidden(name);
            }
            boolean named = text.charAt(0) == name.toString().charAt(0);
            return (named || !hidden(name)) && matcher.matches(name);
        }

        /** Does the same as {@link #matches(Path)}. A name that cannot be a path does not match. */
        public boolean matches(String name) {
            try {
                return !name.isEmpty() && matches(Path.of(name));
            } catch (InvalidPathException e) {
                return false;
            }
        }

        /**
         * Rejects a name that is spelled like this segment but does not match it. For example, {@code g[1]} matches
         * only {@code g1}.
         *
         * @throws StorageException if the name is such a name, because the user's intent is unclear
         */
        public void checkDiffersFrom(Path name, String displayAs) throws StorageException {
            if (matcher != null && text.equals(name.toString()) && !matcher.matches(name)) {
                throw StorageException.permanent("The input " + displayAs + " is a pattern in which " + text
                        + " contains wildcards, but a file also has exactly that name; to read that file, write "
                        + text.replaceAll("[*?\\[\\]{}\\\\]", "\\\\$0") + ".");
            }
        }
    }

    /** Returns whether a path contains a wildcard. */
    public static boolean isGlob(String path) {
        return path.chars().anyMatch(c -> WILDCARDS.indexOf(c) >= 0);
    }

    /**
     * Returns whether a name starts with a dot or an underscore. Directory listings skip such names. A partition such
     * as {@code _year=2020} is not hidden.
     */
    public static boolean hidden(Path name) {
        return hidden(name.toString());
    }

    /** Does the same as {@link #hidden(Path)}. */
    public static boolean hidden(String text) {
        return text.startsWith(".") || (text.startsWith("_") && !text.matches("(?s)[^.=]+=.*"));
    }

    /**
     * Parses a pattern that contains a wildcard.
     *
     * @throws StorageException if the pattern is malformed
     */
    public static GlobPattern parse(String pattern, String displayAs) throws StorageException {
        return parse(pattern, displayAs, directory -> false);
    }

    /**
     * Parses a pattern, but treats existing directories as literal even if their names contain wildcards. The working
     * directory may have such a name.
     *
     * @param isDirectory tests prefixes of the pattern that end with a slash
     */
    public static GlobPattern parse(String pattern, String displayAs, Predicate<String> isDirectory)
            throws StorageException {
        List<Segment> segments = new ArrayList<>();
        String base = base(pattern);
        for (int end = pattern.indexOf('/', base.length()) + 1;
                end > 0 && isDirectory.test(pattern.substring(0, end));
                end = pattern.indexOf('/', base.length()) + 1) {
            String rest = pattern.substring(end);
            base = pattern.substring(0, end) + (isGlob(rest) ? base(rest) : "");
        }
        for (String text : pattern.substring(base.length()).split("/+")) {
            if (!text.isEmpty() && !text.equals(".")) {
                segments.add(segment(text, displayAs));
            }
        }
        return new GlobPattern(base, segments);
    }

    /**
     * Returns the part before the first segment with a wildcard, including its trailing slash. A path without wildcards
     * is returned whole.
     */
    public static String base(String pattern) {
        for (int i = 0; i < pattern.length(); i++) {
            if (WILDCARDS.indexOf(pattern.charAt(i)) >= 0) {
                return pattern.substring(0, pattern.lastIndexOf('/', i) + 1);
            }
        }
        return pattern;
    }

    private static Segment segment(String text, String displayAs) throws StorageException {
        if (text.equals("**")) {
            return new Segment(text, null);
        }
        try {
            return new Segment(text, FileSystems.getDefault().getPathMatcher("glob:" + text));
        } catch (PatternSyntaxException e) {
            throw StorageException.permanent(
                    "Cannot read the pattern " + displayAs + ": " + e.getDescription()
                            + "; brackets and braces must close within one path segment.",
                    e);
        }
    }

    /**
     * Returns whether this glob matches a path (relative to the base), one of its ancestors, or possibly something
     * inside it.
     */
    public boolean touches(Path relative) {
        return touches(relative, 0, 0);
    }

    private boolean touches(Path relative, int name, int segment) {
        if (name == relative.getNameCount() || segment == segments.size()) {
            return true;
        }
        Segment here = segments.get(segment);
        if (here.deep() && touches(relative, name, segment + 1)) {
            return true;
        }
        int next = here.deep() ? segment : segment + 1;
        return here.matches(relative.getName(name)) && touches(relative, name + 1, next);
    }
}
