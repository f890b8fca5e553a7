package dev.jangada.storage.s3;

import dev.jangada.storage.OutputArea;
import dev.jangada.storage.PartNames;
import dev.jangada.storage.StorageException;
import dev.jangada.storage.s3.client.S3Location;
import dev.jangada.storage.s3.client.S3Objects;
import dev.jangada.storage.s3.output.S3OutputLayout;
import dev.jangada.storage.support.ManifestJson;
import dev.jangada.storage.support.ParallelRequests;
import dev.jangada.storage.table.TablePaths;
import dev.jangada.storage.table.Tables;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Checks a listing against the manifests of the outputs in it. An S3 listing is not a snapshot, and it lacks parts
 * while one job replaces the output of another. {@code docs/internals/formats/output-s3.md} has the rules. One thread
 * uses an instance, for all listings of one input.
 */
final class ListingConsistencyCheck {

    private static final Pattern PART = Pattern.compile("part-[mr]-[0-9]+.*");

    private final S3Objects objects;
    private final S3Location input;
    private final String displayAs;
    /** The tag of the job that had settled each output after the previous listing. */
    private final Map<String, String> settled = new ConcurrentHashMap<>();

    ListingConsistencyCheck(S3Objects objects, S3Location input, String displayAs) {
        this.objects = objects;
        this.input = input;
        this.displayAs = displayAs;
    }

    /**
     * Returns the listed keys that belong to no published output, or empty if the input must be listed again.
     *
     * @param top the directory that contains everything that the input can match
     * @param claimed the directories whose claims the input matches
     * @param reached the other directories in which the listing showed a claim, and the input could match parts
     * @param isIncluded tests whether the input includes a key
     */
    Optional<Set<String>> surplus(
            String top, Set<String> keys, Set<String> claimed, Set<String> reached, Predicate<String> isIncluded)
            throws StorageException {
        Map<String, Set<String>> outputs = byOutput(top, keys, claimed, reached);
        Set<String> surplus = new HashSet<>();
        for (Optional<Set<String>> ofOne : ParallelRequests.each(
                outputs.entrySet(),
                ParallelRequests.DEFAULT_PARALLELISM,
                output -> compare(
                        output.getKey(),
                        output.getValue(),
                        claimed.contains(output.getKey()),
                        keys,
                        key -> isIncluded.test(key) && !isInPartition(key, output.getKey(), outputs.keySet())))) {
            if (ofOne.isEmpty()) {
                return Optional.empty();
            }
            surplus.addAll(ofOne.get());
        }
        return Optional.of(surplus);
    }

    /** A partition with a claim of its own takes the place of what a manifest above it lists there. */
    private static boolean isInPartition(String key, String output, Set<String> outputs) {
        return possibleOutputs(key).stream()
                .anyMatch(directory -> directory.length() > output.length() && outputs.contains(directory));
    }

    /** Groups the listed parts by output. A part is directly in its output, or one directory below it. */
    private Map<String, Set<String>> byOutput(String top, Set<String> keys, Set<String> claimed, Set<String> reached)
            throws StorageException {
        List<String> parts = keys.stream()
                .filter(key -> PART.matcher(key.substring(parent(key).length())).matches())
                .toList();
        Map<String, Set<String>> outputs = new TreeMap<>();
        Stream.concat(claimed.stream(), reached.stream()).forEach(output -> outputs.put(output, new HashSet<>()));
        Set<String> candidates = new HashSet<>();
        if (keys.isEmpty()) { // The input may be inside an output whose old parts are deleted.
            candidates.addAll(possibleOutputs(top + "part"));
        }
        for (String part : parts) {
            if (!outputs.containsKey(parent(part))) {
                candidates.addAll(possibleOutputs(part));
            }
        }
        candidates.removeAll(outputs.keySet());
        for (Optional<String> found :
                ParallelRequests.each(candidates, ParallelRequests.DEFAULT_PARALLELISM, this::ifClaimed)) {
            found.ifPresent(output -> outputs.put(output, new HashSet<>()));
        }
        for (String part : parts) {
            possibleOutputs(part).stream()
                    .filter(outputs::containsKey)
                    .findFirst()
                    .map(outputs::get)
                    .ifPresent(listed -> listed.add(part));
        }
        return outputs;
    }

    /**
     * Returns the directories that may be a part's output, the nearest first. Below it are a name and {@code key=value}
     * levels.
     */
    private static List<String> possibleOutputs(String part) {
        List<String> directories = new ArrayList<>(List.of(parent(part)));
        boolean isPartition = true;
        for (String directory = parent(part); isPartition && !directory.isEmpty(); directory = parent(directory)) {
            isPartition = directory.indexOf('=', parent(directory).length()) >= 0;
            directories.add(parent(directory));
        }
        return directories;
    }

    private static String parent(String key) {
        return key.substring(0, key.lastIndexOf('/', key.length() - 2) + 1);
    }

    private Optional<String> ifClaimed(String directory) throws StorageException {
        try {
            return mark(directory, S3OutputLayout.CLAIM).map(job -> directory);
        } catch (StorageException e) {
            if (e.retryable()) {
                throw e;
            }
            return Optional.empty(); // Permission to read an input need not cover the keys above it.
        }
    }

    private Optional<String> mark(String directory, String name) throws StorageException {
        return objects.mark(input.with(directory + name));
    }

    private Optional<Set<String>> compare(
            String output, Set<String> parts, boolean isNamed, Set<String> keys, Predicate<String> isIncluded)
            throws StorageException {
        S3Location manifest = input.with(output + OutputArea.MANIFEST);
        Optional<byte[]> stored = objects.get(manifest);
        if (stored.isEmpty() && parts.isEmpty() && !isNamed) {
            return Optional.of(Set.of());
        }
        byte[] bytes = stored.orElseThrow(() -> StorageException.permanent("The input " + displayAs
                + " holds parts of an output that no job has published yet, in " + input.with(output)
                + ": wait for the job that writes there to finish, or run it again if it was killed."));
        Set<String> published = ManifestJson.decode(bytes, manifest.toString()).parts().stream()
                .map(part -> output + part.name())
                .filter(isIncluded)
                .collect(Collectors.toSet());
        Set<String> listed = new HashSet<>(parts);
        published.stream().filter(keys::contains).forEach(listed::add); // A file need not be named like a part.
        if (listed.equals(published)) {
            return Optional.of(Set.of());
        }
        Optional<String> job = mark(output, OutputArea.SUCCESS);
        if (job.isPresent() && job.equals(mark(output, S3OutputLayout.CLAIM))) {
            boolean wasSettledAllTheTime = job.get().equals(settled.put(output, job.get()));
            Optional<String> missing =
                    published.stream().filter(key -> !listed.contains(key)).min(String::compareTo);
            if (wasSettledAllTheTime && missing.isPresent()) {
                String directory = PartNames.output(missing.get());
                throw StorageException.permanent("The input " + displayAs + " lacks " + input.with(missing.get())
                        + ", which a job wrote there: "
                        + (directory.length() > output.length() && TablePaths.isPartition(directory)
                                ? Tables.remedyForLoss(input.with(directory).toString())
                                : "restore it, or delete " + input.with(output + S3OutputLayout.CLAIM)
                                        + " to read the remaining parts."));
            }
            return wasSettledAllTheTime ? Optional.of(Set.of()) : Optional.empty();
        }
        Set<String> surplus = new HashSet<>(listed);
        surplus.removeAll(published);
        return listed.containsAll(published) ? Optional.of(surplus) : Optional.empty();
    }
}
