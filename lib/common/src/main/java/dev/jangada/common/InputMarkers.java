package dev.jangada.common;

import dev.jangada.api.internal.text.PrintableText;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Finds the names which show that the visible files of a directory are not its content. A table format keeps deleted
 * rows in visible files, and an unfinished copy lacks rows. A slash separates the names in a path, and ends the path of
 * a directory. Owned by the thread that lists one input.
 */
public final class InputMarkers {

    private static final String UNCOMMITTED = "_temporary";

    private static final List<String> PROBED =
            List.of("_delta_log", ".hoodie", "_spark_metadata", "metadata", "snapshot", UNCOMMITTED);

    private static final String HIVE = "(?:(?:delete_)?delta_[0-9]{7,}_[0-9]{7,}|base_[0-9]{7})(?:_v?[0-9]+)*/";

    /** The paths that each table format has in the directory of a table. */
    private static final List<Map.Entry<String, String>> TABLES = List.of(
            Map.entry("Delta Lake", "_delta_log/"),
            Map.entry("Hudi", "\\.hoodie(?:/|_partition_metadata)"),
            Map.entry(
                    "Iceberg",
                    "metadata/(?:v?[0-9][^/]*\\.metadata\\.json|snap-[0-9][^/]*\\.avro|version-hint\\.text"
                            + "|[0-9a-f-]{36}-m[0-9]+\\.avro)"),
            Map.entry("Paimon", "snapshot/snapshot-[0-9]+$"),
            Map.entry("Spark Structured Streaming", "_spark_metadata/"),
            Map.entry("transactional Hive", HIVE),
            Map.entry("DuckLake", "ducklake-[0-9a-f-]{36}(?:-delete)?\\.parquet$"));

    /**
     * Group N matches the table format N. The last group matches the directories of a job or a copy that is running.
     */
    private static final Pattern DIRECTORY = Pattern.compile("(?<![^/])(?:("
            + String.join(")|(", TABLES.stream().map(Map.Entry::getValue).toList())
            + ")|((?:_temporary|__magic[^/]*|\\.~tmp~)/))");

    /**
     * The names of files that are being written. The first group that matches is the final name. The temporary name of
     * rsync ends with six random characters, which a name such as {@code .env.sample} is unlikely to be.
     */
    private static final Pattern UNFINISHED = Pattern.compile(
            "(.+?)(?:\\._COPYING_|\\.crdownload|\\.part|(?:\\.[0-9a-f]{8})?\\.partial|\\.filepart|\\.aria2|_\\.gstmp)"
                    + "|([^._].*\\..+\\.tmp)|\\.(.+\\..+|.+(?=\\..*[^a-z]))\\.[A-Za-z0-9]{6}");

    private static final Pattern COLUMNAR = Pattern.compile("\\.(parquet|orc|avro)$");

    private static final int MAX_SKIPPED = 5;

    private final String input;

    /** The refusal for the files below each directory. */
    private final Map<String, String> tables = new TreeMap<>();

    /** The first names that the input would include if they did not start with an underscore, by extension. */
    private final Map<String, SortedSet<String>> underscored = new TreeMap<>();

    private Optional<String> refusal = Optional.empty();

    /** Starts with no names. {@code input} names the input in messages. */
    public InputMarkers(String input) {
        this.input = input;
    }

    /** Returns whether the entries of a directory with this name must be seen to know whether it is a marker. */
    public static boolean needsEntries(String name) {
        return name.equals("metadata") || name.equals("snapshot");
    }

    /** Returns whether an entry makes a marker of a directory that {@linkplain #needsEntries needs entries}. */
    public static boolean isMarker(String name, String entry) {
        return DIRECTORY.matcher(name + "/" + entry).lookingAt();
    }

    /**
     * Returns how the entries start that make a marker of a directory with this name. Every table with data has such an
     * entry, so a store that can list by prefix need not list a large directory.
     */
    public static List<String> entryPrefixes(String name) {
        return name.equals("metadata") ? List.of("snap-", "v") : List.of("snapshot-");
    }

    /**
     * Returns whether a name is that of the empty object with which EMR marks a directory in S3. Copies of a bucket
     * have such files too.
     */
    public static boolean isFolderMarker(String file) {
        return file.endsWith("_$folder$");
    }

    /**
     * Returns whether a directory of this name may be a marker. A listing need not ask for the type of other entries.
     */
    public static boolean mayBeDirectory(String name) {
        return needsEntries(name) || DIRECTORY.matcher(name + "/").matches();
    }

    /**
     * Examines a path that the listing has met, whether or not the input includes it.
     *
     * @param from the index of the first name to examine; the user has named what precedes it
     * @param isReached tests whether the input includes a file, or may include files of a directory
     */
    public void see(String path, int from, Predicate<String> isReached) {
        Matcher marker = DIRECTORY.matcher(path);
        if (marker.find(from)) {
            String directory = path.substring(0, marker.start());
            if (marker.group(marker.groupCount()) == null) {
                tables.computeIfAbsent(directory, unused -> describe(path, marker));
            } else if (refusal.isEmpty() && isReached.test(directory)) {
                refusal = Optional.of(describe(path, marker));
            }
        }
        int name = path.lastIndexOf('/') + 1;
        if (path.startsWith("_", name)
                && !isReached.test(path)
                && isReached.test(path.substring(0, name) + path.substring(name).replaceFirst("^_+", ""))) {
            SortedSet<String> names = underscored.computeIfAbsent(extension(path), unused -> new TreeSet<>());
            if (names.add(path.substring(name)) && names.size() > MAX_SKIPPED) {
                names.remove(names.last());
            }
        }
        Matcher file = UNFINISHED.matcher(path.substring(name));
        for (int group = 1; refusal.isEmpty() && group <= file.groupCount() && file.matches(); group++) {
            if (file.group(group) != null
                    && (isReached.test(path) || isReached.test(path.substring(0, name) + file.group(group)))) {
                refusal = Optional.of(unfinished(path));
            }
        }
    }

    /** Returns the first names that were left out for their underscore, although some files have their extension. */
    public List<String> skipped(Collection<String> files) {
        return underscored.entrySet().stream()
                .filter(names ->
                        !names.getKey().isEmpty() && files.stream().anyMatch(file -> file.endsWith(names.getKey())))
                .flatMap(names -> names.getValue().stream())
                .limit(MAX_SKIPPED)
                .toList();
    }

    private static String extension(String path) {
        int dot = path.lastIndexOf('.');
        return dot > path.lastIndexOf('/') ? path.substring(dot) : "";
    }

    /**
     * Returns the directories in and above the directory of an input that would be markers. The search ends at the
     * first directory that is not a partition, unless the files are columnar: some formats name the directories of
     * those freely.
     *
     * @param directory the path from the root, without a leading slash
     * @param files the files of the input
     */
    public static List<String> probes(String directory, Collection<String> files) {
        boolean isColumnar = files.stream().anyMatch(COLUMNAR.asPredicate());
        List<String> probes = new ArrayList<>();
        if (directory
                .substring(directory.lastIndexOf('/', directory.length() - 2) + 1)
                .matches(HIVE)) {
            probes.add(directory);
        }
        boolean isPartition = true;
        for (String at = directory; isPartition || isColumnar; ) {
            for (String name : PROBED) {
                if (!directory.startsWith(at + name + "/") && (isPartition || !name.equals(UNCOMMITTED))) {
                    probes.add(at + name + "/");
                }
            }
            if (at.isEmpty()) {
                break;
            }
            String parent = at.substring(0, at.lastIndexOf('/', at.length() - 2) + 1);
            isPartition &= at.substring(parent.length()).matches("(?s).+=.*|data/|bucket-[0-9]+/");
            at = parent;
        }
        return probes;
    }

    /** Examines a {@linkplain #probes probe} that exists, with the name of one of its entries or an empty string. */
    public void seeProbe(String probe, String entry) {
        Matcher marker = DIRECTORY.matcher(probe + entry);
        marker.region(probe.lastIndexOf('/', probe.length() - 2) + 1, probe.length() + entry.length());
        if (refusal.isEmpty() && marker.lookingAt()) {
            refusal = Optional.of(describe(probe + entry, marker));
        }
    }

    /** Returns why these files must not be read as the input, or empty if they may. */
    public Optional<String> refusal(Collection<String> files) {
        return tables.entrySet().stream()
                .filter(table -> files.isEmpty() || files.stream().anyMatch(file -> file.startsWith(table.getKey())))
                .map(Map.Entry::getValue)
                .findFirst()
                .or(() -> refusal);
    }

    private String describe(String path, Matcher marker) {
        String shown = path.substring(0, marker.end());
        for (int i = 0; i < TABLES.size(); i++) {
            if (marker.group(i + 1) != null) {
                return "The input " + input + " has files of a table in the format "
                        + TABLES.get(i).getKey() + ", as "
                        + PrintableText.ofLine(shown)
                        + " shows. Only the table's metadata says which files and rows are"
                        + (TABLES.get(i).getKey().equals("Iceberg")
                                ? " current: name it as iceberg://CATALOG/NAMESPACE/TABLE, or export the table to plain"
                                        + " files."
                                : " current, and Jangada does not read it: export the table to plain files with a"
                                        + " program that does.");
            }
        }
        return unfinished(shown);
    }

    private String unfinished(String path) {
        return "The input " + input + " is incomplete: " + PrintableText.ofLine(path)
                + " belongs to an unfinished copy, download or job. Wait until that has finished, or else remove"
                + " or rename it.";
    }
}
