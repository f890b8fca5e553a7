package dev.jangada.storage.support;

import dev.jangada.storage.StorageException;
import java.nio.file.FileSystems;
import java.nio.file.Path;
import java.nio.file.PathMatcher;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import java.util.regex.PatternSyntaxException;
import org.jspecify.annotations.Nullable;

/**
 * A glob split at its first wildcard: a literal base, and one matcher for each segment after it. {@code **} as a whole
 * segment stands for any number of directories.
 *
 * @param base the part before the first segment with a wildcard, possibly empty
 * @param segments what follows, one path segment each
 */
public record GlobPattern(String base, List<Segment> segments) {

    private static final String WILDCARDS = "*?[{\\";

    /** Copies the segments. */
    public GlobPattern {
        segments = List.copyOf(segments);
    }

    /**
     * One segment of the pattern.
     *
     * @param text as written
     * @param matcher matches the names that the segment stands for; null for {@code **}
     */
    public record Segment(String text, @Nullable PathMatcher matcher) {

        /** Whether it stands for any number of directories. */
        public boolean deep() {
            return matcher == null;
        }

        /** Whether it matches a name; hidden names only if it says so by its first character. */
        public boolean matches(Path name) {
            if (matcher == null) {
                return !hidden(name);
            }
            boolean named = text.charAt(0) == name.toString().charAt(0);
            return (named || !hidden(name)) && matcher.matches(name);
        }

        /**
         * Refuses a name that is spelled like this segment and does not match it, as {@code g[1]}, which stands for {@code g1}.
         *
         * @throws StorageException since nobody can tell which is meant
         */
        public void checkDiffersFrom(Path name, String displayAs) throws StorageException {
            if (matcher != null && text.equals(name.toString()) && !matcher.matches(name)) {
                throw StorageException.permanent("The input " + displayAs + " is a pattern in which " + text
                        + " stands for other names, though there is one like it; to read that, write "
                        + text.replaceAll("[*?\\[\\]{}\\\\]", "\\\\$0") + ".");
            }
        }
    }

    /** Whether a path has a wildcard. */
    public static boolean isGlob(String path) {
        return path.chars().anyMatch(c -> WILDCARDS.indexOf(c) >= 0);
    }

    /** Whether a name is left out of directories: it starts with a dot or an underscore. */
    public static boolean hidden(Path name) {
        String text = name.toString();
        return text.startsWith(".") || text.startsWith("_");
    }

    /**
     * Splits a pattern that has a wildcard.
     *
     * @throws StorageException if it is none
     */
    public static GlobPattern parse(String pattern, String displayAs) throws StorageException {
        return parse(pattern, displayAs, directory -> false);
    }

    /**
     * The same, where directories that exist stand for themselves though they have wildcards in their names, as the working directory may.
     *
     * @param isDirectory is asked for beginnings of the pattern that end in a slash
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

    /** What comes before the first segment with a wildcard, with its slash; all of a path without wildcards. */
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
                            + "; brackets and braces close within one path segment.",
                    e);
        }
    }

    /** Whether this glob matches a path below its base, a directory above it, or may match something inside it. */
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
