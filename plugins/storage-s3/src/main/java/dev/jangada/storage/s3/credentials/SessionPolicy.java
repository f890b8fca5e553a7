package dev.jangada.storage.s3.credentials;

import dev.jangada.storage.Storage;
import dev.jangada.storage.StorageException;
import dev.jangada.storage.s3.client.S3Location;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Writes the IAM policy that limits a session to the S3 locations of one job. Used once, by one thread. */
public final class SessionPolicy {
    /** The limit of AWS and MinIO. */
    private static final int MAX_LENGTH = 2_048;

    /** A reader checks a listing against these objects, which may be above its input. */
    private static final List<String> MARKERS = List.of("*/_claim", "*/_manifest", "*/_SUCCESS");

    /**
     * The publisher trusts these objects. A job that wrote them could forge an owner, or have other objects deleted.
     */
    private static final List<String> OF_THE_PUBLISHER =
            List.of("*/_claim", "*/_manifest", "*/.jangada-*/job", "*/.jangada-*/replaced/*", "*/.jangada-after-*");

    private final String arn;
    private final List<String> statements = new ArrayList<>();

    /** The prefixes that may be listed, by bucket. */
    private final Map<String, Set<String>> listed = new TreeMap<>();

    private SessionPolicy(String partition) {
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
     * Returns the policy. If it would be too long, it lets the job read the directories above its inputs.
     *
     * @param partition the partition of AWS, such as {@code aws} or {@code aws-cn}
     * @param usesKms whether objects may be encrypted with keys of AWS KMS
     * @throws StorageException if no policy can describe the locations
     */
    static String of(Storage.Access access, String partition, boolean usesKms) throws StorageException {
        List<S3Location> reads = locations(access.reads());
        while (true) {
            String policy = new SessionPolicy(partition)
                    .write(reads, literal(access.writes()), literal(access.uploads()), usesKms);
            if (policy.length() <= MAX_LENGTH) {
                return policy;
            } else if (reads.stream().allMatch(read -> read.key().isEmpty())) {
                throw StorageException.permanent("The job's locations in S3 do not fit into the policy of its temporary"
                        + " credentials; choose a shorter output path, or use fewer buckets.");
            }
            S3Location longest = Collections.max(
                    reads, Comparator.comparingInt(read -> read.key().length()));
            String parent = longest.key()
                    .substring(0, longest.key().lastIndexOf('/', longest.key().length() - 2) + 1);
            reads.removeIf(
                    read -> read.bucket().equals(longest.bucket()) && read.key().startsWith(parent));
            reads.add(longest.with(parent));
        }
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
            List<String> keys = new ArrayList<>(List.of(read.with(key).directory() + "*"));
            if (!key.isEmpty() && !key.endsWith("/")) {
                keys.add(key);
            }
            Stream.concat(keys.stream(), MARKERS.stream()).forEach(each -> readable.add(read.bucket() + "/" + each));
            if (key.matches("(?s).*[*?].*")) {
                keys.add(key.replaceFirst("(?s)[*?].*", "")); // A glob is listed by its literal start.
            }
            listed.computeIfAbsent(read.bucket(), bucket -> new TreeSet<>()).addAll(keys);
        }
        writes.forEach(write -> listed.computeIfAbsent(write.bucket(), bucket -> new TreeSet<>())
                .add(write.directory() + "*"));
        add("Allow", readable, "", "s3:GetObject");
        add("Allow", below(writes), "", "s3:GetObject", "s3:PutObject", "s3:DeleteObject", "s3:AbortMultipartUpload");
        add("Allow", below(uploads), "", "s3:PutObject", "s3:AbortMultipartUpload");
        add("Deny", OF_THE_PUBLISHER, "", "s3:PutObject", "s3:DeleteObject");
        listed.forEach((bucket, prefixes) -> add(
                "Allow",
                List.of(bucket),
                ",\"Condition\":{\"StringLike\":{\"s3:prefix\":" + array(prefixes.stream()) + "}}",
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
                    + array(resources.stream().map(arn::concat)) + condition + "}");
        }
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
