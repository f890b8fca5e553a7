package dev.jangada.storage.s3;

import dev.jangada.api.internal.text.PrintableText;
import dev.jangada.common.InputMarkers;
import dev.jangada.storage.InputFile;
import dev.jangada.storage.OutputArea;
import dev.jangada.storage.StorageException;
import dev.jangada.storage.s3.client.S3Errors;
import dev.jangada.storage.s3.client.S3Location;
import dev.jangada.storage.s3.client.S3Objects;
import dev.jangada.storage.s3.client.S3Version;
import dev.jangada.storage.s3.output.S3OutputLayout;
import dev.jangada.storage.support.GlobPattern;
import dev.jangada.storage.support.ParallelRequests;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import software.amazon.awssdk.core.exception.SdkException;
import software.amazon.awssdk.services.s3.model.HeadObjectResponse;
import software.amazon.awssdk.services.s3.model.S3Object;

/**
 * Lists the objects of one input as if they were files. A slash in a key separates directories, and names that start
 * with a dot or an underscore are skipped. So are the objects with which programs mark a directory {@code d}:
 * {@code d/}, {@code d_$folder$}, and an empty {@code d}. Used once, by one thread.
 */
final class S3Listing {

    /** The maximum number of listings of an input whose outputs keep changing. */
    private static final int TRIES = 5;

    /** The pause before the second listing. It doubles for each further one. */
    private static final long FIRST_PAUSE_MILLIS = 100;

    /** The most keys that are read from one prefix in search of a marker. They fit into one response. */
    private static final int PROBED_KEYS = 1_000;

    private final S3Objects objects;
    private final S3Location location;
    private final String displayAs;
    /** The files found so far, by key. */
    private final Map<String, InputFile> found = new LinkedHashMap<>();

    private final InputMarkers markers;

    /** The directory that contains everything that the input can match. */
    private String top = "";

    private boolean matched;
    private boolean leftOut;
    private boolean isResult;
    /** Whether the store has refused to say if an object has the name of the input. */
    private boolean isDenied;
    /** The directories in which a job has started to publish. */
    private final Set<String> claimed = new HashSet<>();
    /** The claimed directories in which a glob could match parts. One is empty for a time while it is replaced. */
    private final Set<String> reached = new HashSet<>();

    S3Listing(S3Objects objects, String pattern, String displayAs) throws StorageException {
        this.objects = objects;
        this.location = S3Location.of(pattern);
        this.displayAs = displayAs;
        this.markers = new InputMarkers(displayAs);
    }

    List<InputFile> run() throws StorageException {
        try {
            if (!takeObject()) {
                takePublished();
            }
            checkMarkers();
        } catch (SdkException e) {
            throw unreadable(e);
        } catch (InvalidPathException e) {
            throw StorageException.permanent(
                    "Cannot match the pattern " + displayAs + " with the name " + PrintableText.quoted(e.getInput())
                            + ": name its directory instead, or rename the object.",
                    e);
        }
        if (found.isEmpty() && !matched) {
            throw StorageException.permanent("The input " + displayAs + " does not exist"
                    + (isDenied ? ", or access to it is denied" : "")
                    + "; check its name, and that it is in the bucket " + location.bucket() + ".");
        }
        if (found.isEmpty() && leftOut && !isResult) {
            throw StorageException.permanent("No object matches the input " + displayAs
                    + "; names that start with a dot or an underscore are skipped unless you name them explicitly.");
        }
        return InputFile.skipping(new ArrayList<>(found.values()), markers.skipped(found.keySet()));
    }

    private StorageException unreadable(SdkException e) {
        return S3Errors.failure("Cannot read the input " + displayAs, location, e);
    }

    /** Refuses the input if a key that the listing has met, or one above the input, is a marker. */
    private void checkMarkers() throws StorageException {
        probe(matched ? InputMarkers.probes(top, found.keySet()) : List.of());
        Optional<String> refusal = matched ? markers.refusal(found.keySet()) : Optional.empty();
        if (refusal.isPresent()) {
            throw StorageException.permanent(refusal.get());
        }
    }

    private void probe(List<String> probes) throws StorageException {
        List<List<String>> keys = ParallelRequests.each(probes, ParallelRequests.DEFAULT_PARALLELISM, this::probedKeys);
        for (int i = 0; i < probes.size(); i++) {
            for (String key : keys.get(i)) {
                markers.seeProbe(probes.get(i), key.substring(probes.get(i).length()));
            }
        }
    }

    /** Returns enough keys of a directory to show whether it is a marker. */
    private List<String> probedKeys(String directory) throws StorageException {
        List<String> keys = new ArrayList<>();
        try {
            firstKeys(directory).forEach(keys::add);
            String name = directory.replaceFirst("(?s)(?:.*/)?([^/]+)/", "$1");
            if (keys.size() == PROBED_KEYS && InputMarkers.needsEntries(name)) {
                InputMarkers.entryPrefixes(name)
                        .forEach(prefix -> firstKeys(directory + prefix).forEach(keys::add));
            }
        } catch (SdkException e) {
            if (!S3Errors.isForbidden(e)) { // Permission to read an input need not cover the keys above it.
                throw unreadable(e);
            }
        }
        return keys;
    }

    private Stream<String> firstKeys(String prefix) {
        return objects.list(location, prefix).stream().limit(PROBED_KEYS).map(S3Object::key);
    }

    private void takePublished() throws StorageException {
        ListingConsistencyCheck outputs = new ListingConsistencyCheck(objects, location, displayAs);
        for (int tries = 0; tries < TRIES; tries++) {
            if (tries > 0) {
                LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(FIRST_PAUSE_MILLIS << (tries - 1)));
            }
            found.clear();
            claimed.clear();
            reached.clear();
            matched = false;
            Predicate<String> isIncluded = takeAll(
                    location.directory(),
                    location.directory(),
                    List.of(),
                    displayAs.endsWith("/") ? displayAs : displayAs + "/");
            if (!matched && GlobPattern.isGlob(location.key())) {
                GlobPattern glob = GlobPattern.parse(location.key(), displayAs);
                isIncluded = takeAll(
                        literalStart(location.key()), glob.base(), glob.segments(), GlobPattern.base(displayAs));
            }
            Optional<Set<String>> surplus = outputs.surplus(top, found.keySet(), claimed, reached, isIncluded);
            if (surplus.isPresent()) {
                if (found.keySet().removeAll(surplus.get()) && found.isEmpty()) {
                    matched = !claimed.isEmpty();
                }
                isResult |= !claimed.isEmpty();
                return;
            }
        }
        throw StorageException.temporary(
                "The input " + displayAs
                        + " holds an output whose parts do not match its manifest: wait until no job is replacing"
                        + " it. If that job was killed, run it again.",
                null);
    }

    /** Adds the object that the input names. Returns false if there is none, or if it only marks a directory. */
    private boolean takeObject() throws StorageException {
        Optional<HeadObjectResponse> head =
                location.key().isEmpty() || location.key().endsWith("/") ? Optional.empty() : head();
        if (head.isEmpty() || isDirectory(head.get())) {
            return false;
        }
        top = location.key().substring(0, location.key().lastIndexOf('/') + 1);
        markers.see(location.key(), top.length(), key -> true);
        add(location.key(), displayAs, head.get().contentLength(), head.get().eTag());
        return true;
    }

    private Optional<HeadObjectResponse> head() throws StorageException {
        try {
            return objects.head(location);
        } catch (StorageException e) {
            if (!S3Errors.isForbidden(e)) {
                throw e;
            }
            isDenied = true; // The permission to read the keys below d/ need not cover d.
            return Optional.empty();
        }
    }

    /**
     * Returns whether the object that the input names marks a directory.
     *
     * @throws StorageException if both it and a directory of that name have content
     */
    private boolean isDirectory(HeadObjectResponse object) throws StorageException {
        String directory = location.directory();
        Stream<String> below = objects.list(location, directory).stream().map(S3Object::key);
        if (object.contentLength() == 0) {
            return below.findFirst().isPresent();
        }
        try {
            if (below.anyMatch(key -> isFile(key) && isIncluded(List.of(), names(key, directory)))) {
                throw StorageException.permanent("The input " + displayAs + " is both an object and a directory: write "
                        + displayAs + "/ to read the directory, or rename the object.");
            }
        } catch (SdkException e) {
            if (!S3Errors.isForbidden(e)) { // Reading one object takes no permission to list.
                throw e;
            }
        }
        return false;
    }

    private static boolean isFile(String key) {
        return !key.endsWith("/") && !InputMarkers.isFolderMarker(key);
    }

    /**
     * Adds the objects below {@code base} that match the segments. Returns a predicate that tests a key in the same
     * way.
     */
    private Predicate<String> takeAll(
            String prefix, String base, List<GlobPattern.Segment> segments, String displayBase)
            throws StorageException {
        top = base;
        GlobPattern glob = new GlobPattern(base, segments);
        Set<String> directories = new HashSet<>();
        for (S3Object object : objects.list(location, prefix)) {
            int slash = object.key().lastIndexOf('/');
            while (slash > 0 && directories.add(object.key().substring(0, slash))) {
                slash = object.key().lastIndexOf('/', slash - 1);
            }
            markers.see(object.key(), base.length(), key -> isReached(glob, key));
            List<String> names = names(object.key(), base);
            checkUnambiguous(segments, names);
            String directory = object.key().substring(0, object.key().lastIndexOf('/') + 1);
            if (object.key().equals(directory + S3OutputLayout.CLAIM) && isReached(glob, directory)) {
                reached.add(directory);
            }
            int matching = matching(segments, 0, names, 0);
            if (matching >= 0) {
                take(object, names, matching, displayBase, base);
            }
        }
        found.entrySet().removeIf(file -> file.getValue().length() == 0 && directories.contains(file.getKey()));
        return key -> key.startsWith(prefix) && isIncluded(segments, names(key, base));
    }

    /** Returns whether a glob includes an object, or may include objects of a directory. */
    private static boolean isReached(GlobPattern glob, String key) {
        List<String> names = names(key, glob.base());
        if (!names.get(names.size() - 1).isEmpty()) {
            return isIncluded(glob.segments(), names);
        }
        return names.size() == 1
                || (names.stream().noneMatch(GlobPattern::hidden) && glob.touches(Path.of(String.join("/", names))));
    }

    /** Returns whether the segments match a key, and no name below the match is hidden. */
    private static boolean isIncluded(List<GlobPattern.Segment> segments, List<String> names) {
        int named = matching(segments, 0, names, 0);
        return named >= 0 && names.stream().skip(named).noneMatch(GlobPattern::hidden);
    }

    /**
     * Rejects a name that is spelled like a glob segment but does not match it. Stops at the first mismatch or
     * {@code **}.
     */
    private void checkUnambiguous(List<GlobPattern.Segment> segments, List<String> names) throws StorageException {
        for (int i = 0; i < Math.min(segments.size(), names.size()); i++) {
            GlobPattern.Segment segment = segments.get(i);
            segment.checkDiffersFrom(Path.of(names.get(i)), displayAs);
            if (segment.deep() || !matches(segment, names.get(i))) {
                return;
            }
        }
    }

    /** Returns whether a segment matches a name. The last name of a key that ends with a slash is empty. */
    private static boolean matches(GlobPattern.Segment segment, String name) {
        return !name.isEmpty() && segment.matches(Path.of(name));
    }

    /** Splits a key after its base. As in a file system, several slashes count as one. */
    private static List<String> names(String key, String base) {
        List<String> names =
                new ArrayList<>(List.of(key.substring(base.length()).split("/", -1)));
        names.subList(0, names.size() - 1).removeIf(String::isEmpty);
        return names;
    }

    /** Returns the prefix before the first wildcard. The store can filter only by prefix. */
    private static String literalStart(String pattern) {
        int length = 0;
        while (!GlobPattern.isGlob(pattern.substring(0, length + 1))) {
            length++;
        }
        return pattern.substring(0, length);
    }

    /**
     * Returns how many leading names the segments match, or -1 if they match neither the object nor a directory above
     * it.
     */
    private static int matching(List<GlobPattern.Segment> segments, int segment, List<String> names, int name) {
        if (segment == segments.size()) {
            return name;
        }
        if (name == names.size()) {
            return -1;
        }
        GlobPattern.Segment here = segments.get(segment);
        boolean matches = matches(here, names.get(name));
        if (!here.deep()) {
            return matches ? matching(segments, segment + 1, names, name + 1) : -1;
        }
        if (segment + 1 == segments.size()) {
            return name;
        }
        int after = matching(segments, segment + 1, names, name);
        return after >= 0 || !matches ? after : matching(segments, segment, names, name + 1);
    }

    /**
     * Adds an object unless it is hidden.
     *
     * @param names the components of its key after the base
     * @param named how many of these components the input names explicitly
     */
    private void take(S3Object object, List<String> names, int named, String displayBase, String base)
            throws StorageException {
        matched = true;
        String last = names.get(names.size() - 1);
        String directory = object.key().substring(0, object.key().length() - last.length());
        for (String name : names.subList(named, names.size())) {
            if (GlobPattern.hidden(name)) {
                if (name.equals(S3OutputLayout.CLAIM) && name.equals(last)) {
                    claimed.add(directory);
                }
                leftOut = true;
                isResult |= name.equals(OutputArea.SUCCESS);
                return;
            }
        }
        if (isFile(object.key())) {
            add(object.key(), displayBase + object.key().substring(base.length()), object.size(), object.eTag());
        }
    }

    private void add(String key, String displayName, long length, @Nullable String etag) throws StorageException {
        if (etag == null) {
            throw StorageException.permanent("The store gives no ETag for " + displayName
                    + ", so a change of it would go unnoticed: upload it again.");
        }
        matched = true;
        String path = location.with(key).toString();
        found.put(key, new InputFile(path, displayName, length, S3Version.of(etag), path));
    }
}
