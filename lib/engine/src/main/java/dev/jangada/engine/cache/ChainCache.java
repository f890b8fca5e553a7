package dev.jangada.engine.cache;

import dev.jangada.common.CacheReport;
import dev.jangada.common.CacheReport.Miss;
import dev.jangada.engine.source.Unit;
import dev.jangada.engine.task.TaskException;
import dev.jangada.planner.JobGraph;
import dev.jangada.planner.OperatorCode;
import dev.jangada.planner.PlanIdentity.OfChain;
import dev.jangada.planner.PlanIdentity.Part;
import dev.jangada.planner.physical.PlanCursor;
import dev.jangada.storage.CacheFiles;
import dev.jangada.storage.ReadableFile;
import dev.jangada.storage.StoredFiles;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;

/** The entries of one chain of operators. They are in a directory whose name is a hash of its identity. Immutable. */
public final class ChainCache {
    /** A name has 128 bits. */
    private static final int NAME_DIGITS = 32;

    private static final int MAX_NOTE_BYTES = 1 << 20;

    /** A note that was cut would name the wrong changes. */
    private static final String NOTE_END = "\nend";

    private final CacheFiles files;
    private final OfChain chain;
    private final String directory;

    /**
     * What a search has found.
     *
     * @param miss why it cannot be used, or empty for a hit
     * @param change names what has changed, or is empty
     */
    record Lookup(Optional<CacheEntry.Found> found, Optional<Miss> miss, String change) {
        static Lookup missed(Miss reason, String change) {
            return new Lookup(Optional.empty(), Optional.of(reason), change);
        }
    }

    public ChainCache(CacheFiles files, OfChain chain) {
        this.files = files;
        this.chain = chain;
        this.directory = name(String.join(" ", hashes()));
    }

    private static String name(String text) {
        return OperatorCode.digest(text).substring(0, NAME_DIGITS);
    }

    private List<String> hashes() {
        return chain.parts().stream().map(Part::hash).toList();
    }

    CacheFiles files() {
        return files;
    }

    OfChain chain() {
        return chain;
    }

    /** Returns the name of a unit's entry. A new content has the same name, and so replaces the old entry. */
    String nameOf(Unit unit) {
        return directory + "/" + name(unit.name());
    }

    /** Compares the header of an entry with the present state of its unit. */
    Lookup check(ReadableFile file, Unit unit, Dependencies dependencies) throws IOException, TaskException {
        Optional<CacheEntry.Found> found =
                CacheEntry.read(file).filter(each -> each.entry().name().equals(nameOf(unit)));
        if (found.isEmpty()) {
            return Lookup.missed(Miss.DAMAGED, "");
        }
        CacheEntry entry = found.get().entry();
        if (!entry.content().equals(unit.content())) {
            return Lookup.missed(Miss.INPUT, unit.label());
        } else if (!entry.columns().equals(unit.columns())) {
            return Lookup.missed(Miss.COLUMNS, "");
        }
        return dependencies.firstChanged(entry.dependencies()).orElse(new Lookup(found, Optional.empty(), ""));
    }

    /**
     * Names the parts of the identity that differ from those of the last other job. They only explain misses, so the
     * note that holds them has no checksum.
     *
     * @param place identifies the call of {@code cache} across edits
     * @param job identifies the job, which then becomes the last; empty to leave the note as it is
     * @param ofUnits what the names of all units depend on
     */
    public List<String> changesSinceLastJob(String place, Optional<String> job, Part ofUnits) throws IOException {
        List<Part> parts = new ArrayList<>(chain.parts());
        parts.add(ofUnits);
        String name = name(place);
        // The lines of the note are the last job, its hashes, and those of the job before it.
        String stored = readNote(name);
        List<String> lines = stored.endsWith(NOTE_END) ? stored.lines().toList() : List.of();
        boolean isRepeated = job.isPresent() && lines.size() > 1 && lines.get(0).equals(job.get());
        String before = lines.stream().skip(isRepeated ? 2 : 1).findFirst().orElse("");
        String now = parts.stream().map(Part::hash).collect(Collectors.joining(" "));
        if (job.isPresent()) {
            byte[] note = (String.join("\n", job.get(), now, before) + NOTE_END).getBytes(StandardCharsets.UTF_8);
            try (StoredFiles.Writer writer = files.create(name)) {
                writer.write(note, 0, note.length);
                writer.commit();
            }
        }
        if (before.isEmpty() || before.equals(now)) {
            return List.of();
        }
        List<String> changed = parts.stream()
                .filter(part -> !before.contains(part.hash()))
                .map(Part::subject)
                .distinct()
                .toList();
        return changed.isEmpty() ? List.of("the operators before cache") : changed;
    }

    private String readNote(String name) {
        try (ReadableFile file = files.open(name).orElse(null)) {
            byte[] bytes = new byte[file == null ? 0 : (int) Math.min(MAX_NOTE_BYTES, file.length())];
            int length = file == null ? 0 : file.readFully(0, bytes, 0, bytes.length);
            return new String(bytes, 0, length, StandardCharsets.UTF_8);
        } catch (IOException e) {
            return "";
        }
    }

    /**
     * Predicts the counters of some units from the headers of their entries. The result names a few of the changes.
     *
     * @param graph a graph that has reached this chain at {@code cursor}
     */
    public SortedMap<String, Long> predict(List<Unit> units, JobGraph graph, PlanCursor cursor, int maxChanges)
            throws TaskException {
        Dependencies dependencies = new Dependencies(graph, cursor, chain.lines(), Optional.empty());
        SortedMap<String, Long> counters = new TreeMap<>();
        Set<String> changes = new TreeSet<>();
        for (Unit unit : units) {
            Lookup lookup;
            try (ReadableFile file = files.open(nameOf(unit)).orElse(null)) {
                lookup = file == null ? Lookup.missed(Miss.NEW, "") : check(file, unit, dependencies);
            } catch (IOException e) {
                lookup = Lookup.missed(Miss.DAMAGED, "");
            }
            count(lookup).forEach((name, count) -> counters.merge(name, count, Long::sum));
            if (!lookup.change().isEmpty() && changes.size() < maxChanges) {
                changes.add(lookup.change());
            }
        }
        changes.forEach(change -> counters.put(CacheReport.Note.CHANGED.counter(change), 1L));
        return counters;
    }

    static SortedMap<String, Long> count(Lookup lookup) {
        return new TreeMap<>(lookup.miss()
                .map(miss -> Map.of(CacheReport.MISSES, 1L, miss.counter(), 1L))
                .orElseGet(() -> Map.of(
                        CacheReport.HITS,
                        1L,
                        CacheReport.SAVED_MILLIS,
                        lookup.found().orElseThrow().entry().millis())));
    }
}
