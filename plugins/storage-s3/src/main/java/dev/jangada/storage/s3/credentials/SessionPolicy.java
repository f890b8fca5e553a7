package dev.jangada.storage.s3.credentials;

import dev.jangada.storage.Storage;
import dev.jangada.storage.StorageException;
import dev.jangada.storage.s3.client.S3Location;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Writes the IAM policy that limits a session to the S3 locations of one job. Used once, by one thread. */
public final class SessionPolicy {
    /** The limit of AWS and MinIO. */
    static final int MAX_LENGTH = 2_048;

    /** A reader checks a listing against these objects, which may be above its input. */
    private static final List<String> MARKERS = List.of("_claim", "_manifest", "_SUCCESS");

    /**
     * The publisher trusts these objects. A job that wrote them could forge an owner, or have other objects deleted.
     */
    private static final List<String> OF_THE_PUBLISHER = List.of(
            "*/_claim",
            "*/_manifest",
            "*/_changes/*",
            "*/.jangada-*/job",
            "*/.jangada-*/replaced/*",
            "*/.jangada-after-*");

    private final String arn;
    private final boolean isBounded;
    private final List<String> statements = new ArrayList<>();

    /** The prefixes that may be listed, by bucket. */
    private final Map<String, Set<String>> listed = new TreeMap<>();

    private SessionPolicy(String partition, boolean isBounded) {
        this.isBounded = isBounded;
        this.arn = "arn:" + partition + ":s3:::";
    }

    /** Returns whether any location is in S3. */
    public static boolean isNeededFor(Storage.Access access) {
        return Stream.of(access.reads(), access.writes()).flatMap(List::stream).anyMatch(SessionPolicy::isInS3);
    }

    private static boolean isInS3(String path) {
        return path.matches("(?is)s3a?://[^/].*");
    }

    /**
     * Returns the policy. If it would be too long, it lets the job read the directories above its inputs, but
     * nothing outside the {@linkplain Storage.Access#bounds bounds}.
     *
     * @param partition the partition of AWS, such as {@code aws} or {@code aws-cn}
     * @param usesKms whether objects may be encrypted with keys of AWS KMS
     * @param wantedLength the length down to which inputs are replaced by the directories that they share. A bucket as
     *     a whole is allowed only to stay within {@link #MAX_LENGTH}.
     * @throws StorageException if no policy can describe the locations
     */
    static String of(Storage.Access access, String partition, boolean usesKms, int wantedLength)
            throws StorageException {
        List<S3Location> reads = locations(access.reads());
        Predicate<S3Location> isInBounds = inBounds(access);
        Optional<S3Location> outside =
                reads.stream().filter(isInBounds.negate()).findFirst();
        if (outside.isPresent()) {
            throw StorageException.permanent("Cannot limit the job's credentials to " + outside.get()
                    + ", because a policy cannot express all of its characters; choose another name.");
        }
        while (true) {
            String policy = new SessionPolicy(partition, access.bounds().isPresent())
                    .write(reads, literal(access.writes()), literal(access.uploads()), usesKms);
            if (policy.length() <= MAX_LENGTH) {
                Optional<S3Location> shared =
                        policy.length() <= wantedLength ? Optional.empty() : deepestShared(reads, isInBounds);
                if (shared.isEmpty()) {
                    return policy;
                }
                widen(reads, shared.get());
                continue;
            }
            S3Location longest = reads.stream()
                    .filter(read -> !read.key().isEmpty() && isInBounds.test(parent(read)))
                    .max(Comparator.comparingInt(read -> read.key().length()))
                    .orElseThrow(() -> StorageException.permanent(
                            "The job's locations in S3 do not fit into the policy of its temporary credentials;"
                                    + " choose a shorter output path, or use fewer buckets"
                                    + (access.bounds().isPresent()
                                            ? ", or ask for a grant of a directory above the inputs."
                                            : ".")));
            widen(reads, parent(longest));
        }
    }

    private static S3Location parent(S3Location location) {
        String key = location.key();
        return location.with(key.substring(0, key.lastIndexOf('/', key.length() - 2) + 1));
    }

    /** Returns the test whether all that a policy allows for a location is within the bounds. */
    private static Predicate<S3Location> inBounds(Storage.Access access) throws StorageException {
        if (access.bounds().isEmpty()) {
            return read -> true;
        }
        List<S3Location> bounds = locations(access.bounds().get());
        return read -> {
            String start = literalStart(read.key());
            S3Location widest = read.with(start.equals(read.key()) ? read.directory() : start);
            return bounds.stream().anyMatch(bound -> isBelow(widest, bound.with(bound.directory())));
        };
    }

    /** Returns the part of a key before the first character that becomes a wildcard in a policy. */
    private static String literalStart(String key) {
        return key.replaceFirst("(?s)[*?\\[{\\\\$].*", "");
    }

    /** A manifest names the partitions of its output, so untrusted code gets only those on the way to its input. */
    private Stream<String> markers(String key) {
        List<String> directories = new ArrayList<>();
        String start = literalStart(key);
        for (int slash = start.indexOf('/'); slash >= 0; slash = start.indexOf('/', slash + 1)) {
            directories.add(start.substring(0, slash + 1));
        }
        if (!start.equals(key)) {
            directories.add(start + "*/");
        }
        return (isBounded ? directories : List.of("*/"))
                .stream().flatMap(directory -> MARKERS.stream().map(directory::concat));
    }

    private static void widen(List<S3Location> reads, S3Location directory) {
        reads.removeIf(read -> isBelow(read, directory));
        reads.add(directory);
    }

    private static boolean isBelow(S3Location location, S3Location directory) {
        return location.bucket().equals(directory.bucket()) && location.key().startsWith(directory.key());
    }

    /** Returns the deepest directory, other than a bucket, that holds several of the locations. */
    private static Optional<S3Location> deepestShared(List<S3Location> reads, Predicate<S3Location> isInBounds) {
        Map<S3Location, Integer> counts = new LinkedHashMap<>();
        for (S3Location read : reads) {
            for (int slash = read.key().indexOf('/');
                    slash >= 0;
                    slash = read.key().indexOf('/', slash + 1)) {
                counts.merge(read.with(read.key().substring(0, slash + 1)), 1, Integer::sum);
            }
        }
        counts.values().removeIf(count -> count == 1);
        return counts.keySet().stream()
                .filter(isInBounds)
                .max(Comparator.comparingInt(each -> each.key().length()));
    }

    private static List<S3Location> locations(List<String> paths) throws StorageException {
        List<S3Location> locations = new ArrayList<>();
        for (String path : paths) {
            if (isInS3(path)) {
                locations.add(S3Location.of(path));
            }
        }
        return locations;
    }

    /** An output named {@code s3://bucket/*} would otherwise let its job write to the whole bucket. */
    private static List<S3Location> literal(List<String> paths) throws StorageException {
        for (String path : paths) {
            if (isInS3(path) && path.matches("(?s).*([*?]|\\$\\{).*")) {
                throw StorageException.permanent("Cannot limit the job's credentials to " + path
                        + ", because *, ? and ${ have a special meaning in a policy; choose another name.");
            }
        }
        return locations(paths);
    }

    private String write(List<S3Location> reads, List<S3Location> writes, List<S3Location> uploads, boolean usesKms) {
        Set<String> readable = new TreeSet<>();
        for (S3Location read : reads) {
            // A policy has only the wildcards * and ?. The others become *, which matches more.
            String key = read.key().replaceAll("(?s)[\\[{\\\\].*|\\$", "*");
            String below = key.endsWith("*") ? key : read.with(key).directory() + "*";
            Stream.concat(Stream.of(below, key.isEmpty() || key.endsWith("/") ? below : key), markers(key))
                    .forEach(each -> readable.add(read.bucket() + "/" + each));
            Set<String> prefixes = listed.computeIfAbsent(read.bucket(), bucket -> new TreeSet<>());
            prefixes.add(below);
            // A glob is listed by its literal start. The prefix "in" would also show the keys of "in2".
            if (key.matches("(?s).*[*?].*")) {
                prefixes.add(key.replaceFirst("(?s)[*?].*", ""));
            }
        }
        writes.forEach(write -> listed.computeIfAbsent(write.bucket(), bucket -> new TreeSet<>())
                .add(write.directory() + "*"));
        add("Allow", readable, "", "s3:GetObject");
        add("Allow", below(writes), "", "s3:GetObject", "s3:PutObject", "s3:DeleteObject", "s3:AbortMultipartUpload");
        add("Allow", below(uploads), "", "s3:PutObject", "s3:AbortMultipartUpload");
        if (!writes.isEmpty() || !uploads.isEmpty()) {
            add("Deny", OF_THE_PUBLISHER, "", "s3:PutObject", "s3:DeleteObject");
        }
        listed.forEach((bucket, prefixes) -> add(
                "Allow",
                List.of(bucket),
                ",\"Condition\":{\"StringLike\":{\"s3:prefix\":" + array(uncovered(prefixes)) + "}}",
                "s3:ListBucket"));
        if (usesKms) {
            statements.add(
                    "{\"Effect\":\"Allow\",\"Action\":[\"kms:Decrypt\",\"kms:GenerateDataKey\"],\"Resource\":\"*\","
                            + "\"Condition\":{\"StringLike\":{\"kms:ViaService\":\"s3.*\"}}}");
        }
        return "{\"Version\":\"2012-10-17\",\"Statement\":[" + String.join(",", statements) + "]}";
    }

    private static List<String> below(List<S3Location> directories) {
        return directories.stream()
                .map(each -> each.bucket() + "/" + each.directory() + "*")
                .toList();
    }

    private void add(String effect, Collection<String> resources, String condition, String... actions) {
        if (!resources.isEmpty()) {
            statements.add("{\"Effect\":\"" + effect + "\",\"Action\":" + array(Stream.of(actions)) + ",\"Resource\":"
                    + array(uncovered(resources).map(arn::concat)) + condition + "}");
        }
    }

    /** Leaves out each pattern that another one includes, as {@code a/*} does {@code a/b}. */
    private static Stream<String> uncovered(Collection<String> patterns) {
        List<String> kept = new ArrayList<>();
        String start = null;
        // In this order, a pattern that ends with a star directly precedes those that it includes.
        for (String pattern : patterns.stream()
                .distinct()
                .sorted(Comparator.comparing(SessionPolicy::withoutStar).thenComparing(Comparator.reverseOrder()))
                .toList()) {
            if (start == null || !pattern.startsWith(start)) {
                kept.add(pattern);
                start = pattern.endsWith("*") ? withoutStar(pattern) : null;
            }
        }
        return kept.stream();
    }

    private static String withoutStar(String pattern) {
        return pattern.endsWith("*") ? pattern.substring(0, pattern.length() - 1) : pattern;
    }

    private static String array(Stream<String> texts) {
        return texts.map(SessionPolicy::quoted).collect(Collectors.joining(",", "[", "]"));
    }

    /** Returns a JSON string in ASCII. AWS rejects most other characters in a policy unless they are escaped. */
    static String quoted(String text) {
        return text.chars()
                .mapToObj(c ->
                        c < ' ' || c > '~' || c == '"' || c == '\\' ? "\\u%04x".formatted(c) : Character.toString(c))
                .collect(Collectors.joining("", "\"", "\""));
    }
}
