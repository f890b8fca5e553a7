package dev.jangada.hadoop.gateway;

import dev.jangada.common.InputMarkers;
import dev.jangada.hadoop.protocol.Field;
import dev.jangada.hadoop.protocol.Message;
import dev.jangada.storage.OutputArea;
import dev.jangada.storage.PartSummary;
import dev.jangada.storage.StorageException;
import dev.jangada.storage.support.GlobPattern;
import dev.jangada.storage.support.ManifestDirectory;
import dev.jangada.storage.support.ManifestJson;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/** Applies the rules of Jangada's own inputs to a directory that a driver has listed. Thread-safe. */
final class InputRules {
    private InputRules() {}

    /**
     * Answers {@link Message.Kind#CHECK_INPUT} with the directories whose entries it also needs.
     *
     * @throws IOException if the job must not read the directory; the message is for the user
     */
    static Message check(Message request) throws IOException {
        String directory = request.text(Field.DIRECTORY);
        Map<String, String> entries = request.pairs(Field.ENTRY);
        Predicate<String> isRead = reads(request);
        InputMarkers markers = new InputMarkers(request.text(Field.INPUT));
        List<String> probes = new ArrayList<>();
        for (String entry : entries.keySet()) {
            String name = entry.replace("/", "");
            if (entry.endsWith("/") && (InputMarkers.needsEntries(name) || name.equals(OutputArea.MANIFEST))) {
                probes.add(directory + entry);
            }
            markers.see(
                    directory + entry,
                    directory.length(),
                    path -> path.endsWith("/") || isRead.test(path.substring(directory.length())));
        }
        if (request.find(Field.SAMPLE).isPresent()) {
            InputMarkers.probes(directory.substring(1), request.all(Field.SAMPLE))
                    .forEach(probe -> probes.add("/" + probe));
        }
        List<String> found = request.all(Field.FOUND);
        List<String> pieces = new ArrayList<>();
        for (int i = 0; i < found.size(); i += 2) {
            markers.seeProbe(found.get(i), found.get(i + 1));
            if (found.get(i).equals(directory + OutputArea.MANIFEST + "/")) {
                pieces.add(found.get(i + 1));
            }
        }
        Optional<String> refusal = markers.refusal(List.of());
        if (refusal.isPresent()) {
            throw new IOException(refusal.get());
        }
        for (PartSummary part : parts(request, pieces)) {
            String length = entries.get(part.name());
            if (!part.name().contains("/")
                    && isRead.test(part.name())
                    && !Long.toString(part.bytes()).equals(length)) {
                throw new IOException("The input " + directory + part.name()
                        + (length == null ? " is missing" : " has " + length + " bytes") + ", and a job wrote "
                        + part.bytes() + " bytes there: restore it, or delete " + directory + OutputArea.MANIFEST
                        + " to read the remaining parts.");
            }
        }
        return new Message(Message.Kind.DONE).addAll(Field.PROBE, probes);
    }

    /** Returns the test whether the job reads a file of the directory, or would do so if it existed. */
    private static Predicate<String> reads(Message request) {
        Predicate<String> isSplit = Set.copyOf(request.all(Field.FILE_NAME))::contains;
        String glob = request.text(Field.GLOB);
        if (!GlobPattern.isGlob(glob)) {
            return isSplit.or(glob::equals);
        }
        try {
            return isSplit.or(GlobPattern.parse(glob, glob).segments().get(0)::matches);
        } catch (StorageException e) {
            return isSplit; // Hadoop's globs have another syntax.
        }
    }

    private static List<PartSummary> parts(Message request, List<String> pieces) {
        try {
            byte[] manifest = pieces.isEmpty()
                    ? request.find(Field.MANIFEST).orElse("").getBytes(StandardCharsets.UTF_8)
                    : ManifestDirectory.decode(pieces, OutputArea.MANIFEST);
            return manifest.length == 0
                    ? List.of()
                    : ManifestJson.decode(manifest, OutputArea.MANIFEST).parts();
        } catch (StorageException e) {
            return List.of(); // Another program has written the file.
        }
    }
}
