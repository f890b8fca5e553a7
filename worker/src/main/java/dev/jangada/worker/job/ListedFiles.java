package dev.jangada.worker.job;

import dev.jangada.common.ExternalTable;
import dev.jangada.engine.source.InputPattern;
import dev.jangada.engine.source.StagePlanner;
import dev.jangada.planner.JobGraph;
import dev.jangada.storage.FileVersion;
import dev.jangada.storage.InputFile;
import dev.jangada.storage.ReadableFile;
import dev.jangada.storage.Storage;
import dev.jangada.storage.StorageException;
import dev.jangada.storage.StorageRetries;
import dev.jangada.storage.support.ForwardingStorage;
import dev.jangada.storage.support.ParallelRequests;
import dev.jangada.storage.support.TableTypes;
import dev.jangada.worker.attempt.Outcomes;
import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.file.NoSuchFileException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.zip.DeflaterOutputStream;
import java.util.zip.InflaterInputStream;

/** The files that each input of a job had at one time. Immutable. */
public final class ListedFiles {
    private static final byte VERSION = 1;

    /** Keeps a clause about a file within what the masters accept. */
    private static final int MAX_NAME_LENGTH = 400;

    /** Bounds the requests that are queued at once. */
    private static final int PROBED_FILES = 1_024;

    private record Key(String pattern, String displayName) {
        Key(InputPattern input) {
            this(input.pattern(), input.displayName());
        }
    }

    private final Map<Key, List<InputFile>> byInput;

    private ListedFiles(Map<Key, List<InputFile>> byInput) {
        this.byInput = byInput;
    }

    /** Lists all patterns that a planner of the graph may ask for. */
    public static ListedFiles list(JobInputs inputs, JobGraph graph) throws StorageException {
        Map<Key, List<InputFile>> byInput = new LinkedHashMap<>();
        for (InputPattern input : inputs.ofFiles()) {
            if (!byInput.containsKey(new Key(input))) {
                byInput.put(new Key(input), List.copyOf(inputs.storage().list(input.pattern(), input.displayName())));
            }
        }
        if (!graph.stagedOperators().isEmpty()) {
            for (InputPattern input : inputs.ofFiles()) {
                Optional<InputPattern> skipped = StagePlanner.skippedMatches(input);
                if (skipped.isPresent()
                        && !ExternalTable.isExternal(input.pattern())
                        && !byInput.containsKey(new Key(skipped.get()))) {
                    byInput.put(new Key(skipped.get()), listIfAny(skipped.get(), inputs.storage()));
                }
            }
        }
        return new ListedFiles(byInput);
    }

    private static List<InputFile> listIfAny(InputPattern input, Storage storage) throws StorageException {
        try {
            return List.copyOf(storage.list(input.pattern(), input.displayName()));
        } catch (StorageException e) {
            if (e.retryable()) {
                throw e;
            }
            return List.of();
        }
    }

    /** Provides files when they are first needed. Most tasks never need them. */
    @FunctionalInterface
    public interface Source {
        ListedFiles get() throws StorageException;
    }

    /** Returns a storage that takes its listings from a source, and never from {@code others}. */
    public static Storage storage(Source files, Storage others) {
        return new ForwardingStorage() {
            @Override
            public List<InputFile> list(String pattern, String displayAs) throws StorageException {
                List<InputFile> listed = files.get().byInput.get(new Key(pattern, displayAs));
                if (listed == null) { // The job was resumed with code that asks for another pattern.
                    throw StorageException.permanent(
                            "The job did not list " + displayAs + " at its start: resume it with --from-step 1.");
                }
                return listed;
            }

            @Override
            protected Storage storageFor(String path) {
                return others;
            }
        };
    }

    private List<InputFile> of(InputPattern input) {
        return Objects.requireNonNull(
                byInput.get(new Key(input)), () -> input.displayName() + " is not in the listing of the job");
    }

    /** Returns the files of some inputs, in their order. */
    List<InputFile> of(List<InputPattern> inputs) {
        return inputs.stream().flatMap(input -> of(input).stream()).toList();
    }

    private Map<String, InputFile> byPath(InputPattern input) {
        Map<String, InputFile> files = new HashMap<>();
        of(input).forEach(file -> files.put(file.path(), file));
        return files;
    }

    /**
     * How the storage differs from a listing.
     *
     * @param changes a clause that names a changed or missing file, for each input that has one
     * @param current what the inputs hold now; nothing for an input that can no longer be listed
     */
    public record Comparison(Map<InputPattern, String> changes, ListedFiles current) {}

    /** Compares the listed files of some inputs with the storage. Files and markers beside them do not matter. */
    public Comparison compare(List<InputPattern> inputs, Storage storage) throws StorageException {
        Map<InputPattern, String> changes = new LinkedHashMap<>();
        ListedFiles current = new ListedFiles(new LinkedHashMap<>());
        for (InputPattern input : inputs) {
            current.byInput.computeIfAbsent(
                    new Key(input),
                    key -> ExternalTable.isInDatabase(input.pattern()) ? of(input) : hints(input, storage));
            Map<String, InputFile> found = current.byPath(input);
            List<InputFile> doubtful = of(input).stream()
                    .filter(file -> !found.containsKey(file.path()) || !isSame(file, found.get(file.path())))
                    .toList();
            firstChange(doubtful, storage).ifPresent(change -> changes.put(input, change));
        }
        return new Comparison(changes, current);
    }

    /** One request of a listing confirms up to a thousand objects in S3. */
    private static List<InputFile> hints(InputPattern input, Storage storage) {
        try {
            return storage.list(input.pattern(), input.displayName());
        } catch (StorageException e) {
            // Another program may have begun to write beside the files. They are then opened one by one, which also
            // reports a failure of the storage.
            return List.of();
        }
    }

    private static boolean isSame(InputFile one, InputFile other) {
        return one.length() == other.length() && FileVersion.isSame(one.version(), other.version());
    }

    private static Optional<String> firstChange(List<InputFile> files, Storage storage) throws StorageException {
        for (int from = 0; from < files.size(); from += PROBED_FILES) {
            List<Optional<String>> changes = ParallelRequests.each(
                    files.subList(from, Math.min(files.size(), from + PROBED_FILES)),
                    ParallelRequests.DEFAULT_PARALLELISM,
                    file -> change(file, storage));
            Optional<String> first = changes.stream().flatMap(Optional::stream).findFirst();
            if (first.isPresent()) {
                return first;
            }
        }
        return Optional.empty();
    }

    private static Optional<String> change(InputFile file, Storage storage) throws StorageException {
        StorageRetries.reportProgress();
        String name = file.displayName();
        String subject = "the input file " + (name.length() > MAX_NAME_LENGTH ? "..." : "")
                + Outcomes.tail(name, MAX_NAME_LENGTH);
        try (ReadableFile opened = storage.open(file.path())) {
            return opened.isVersion(file.version()) && opened.length() == file.length()
                    ? Optional.empty()
                    : Optional.of(subject + " has changed");
        } catch (StorageException e) {
            if (!isGone(e)) {
                throw e;
            }
            return Optional.of(subject + " has disappeared or become unreadable");
        }
    }

    /** Returns whether a file could not be opened because it is missing or forbidden, and not because of an outage. */
    static boolean isGone(StorageException failure) {
        return !failure.retryable() || failure.getCause() instanceof NoSuchFileException;
    }

    /** Returns how many files of some inputs are not in another listing. */
    public int countMissingFrom(ListedFiles other, List<InputPattern> inputs) {
        Set<String> known = other.of(inputs).stream().map(InputFile::identity).collect(Collectors.toSet());
        return (int) of(inputs).stream()
                .map(InputFile::identity)
                .filter(identity -> !known.contains(identity))
                .distinct()
                .count();
    }

    /** Returns a copy in which an input has the files of a later listing. */
    public ListedFiles withFilesOf(ListedFiles later, InputPattern input) {
        return with(input, later.of(input));
    }

    /** Returns a copy in which an input has those of its files that a later listing has, as they are there. */
    public ListedFiles withVersionsOf(ListedFiles later, InputPattern input) {
        Set<String> paths = byPath(input).keySet();
        return with(
                input,
                later.of(input).stream()
                        .filter(file -> paths.contains(file.path()))
                        .toList());
    }

    private ListedFiles with(InputPattern input, List<InputFile> files) {
        Map<Key, List<InputFile>> copy = new LinkedHashMap<>(byInput);
        copy.put(new Key(input), files);
        return new ListedFiles(copy);
    }

    /** Returns whether an input has the same files in another listing, and the same of them are empty. */
    public boolean hasSameNames(ListedFiles other, InputPattern input) {
        return names(input).equals(other.names(input));
    }

    /** No split refers to an empty file. */
    private List<Map.Entry<String, Boolean>> names(InputPattern input) {
        return of(input).stream()
                .map(file -> Map.entry(file.path(), file.length() == 0))
                .toList();
    }

    /** Returns the compressed form, which docs/internals/worker.md describes. */
    byte[] encode() {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (DataOutputStream out = new DataOutputStream(new BufferedOutputStream(new DeflaterOutputStream(bytes)))) {
            out.writeByte(VERSION);
            out.writeInt(byInput.size());
            for (var input : byInput.entrySet()) {
                out.writeUTF(input.getKey().pattern());
                out.writeUTF(input.getKey().displayName());
                out.writeInt(input.getValue().size());
                String types = "";
                for (InputFile file : input.getValue()) {
                    out.writeUTF(file.path());
                    out.writeUTF(file.displayName());
                    out.writeLong(file.length());
                    out.writeLong(file.version());
                    out.writeUTF(file.identity());
                    TableTypes.write(file.types(), types, out);
                    types = file.types();
                }
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return bytes.toByteArray();
    }

    /**
     * Decodes what {@link #encode} returned.
     *
     * @throws IllegalArgumentException if the bytes are malformed or have an unknown version
     */
    static ListedFiles decode(InputStream bytes) {
        try (DataInputStream in = new DataInputStream(new BufferedInputStream(new InflaterInputStream(bytes)))) {
            byte version = in.readByte();
            if (version != VERSION) {
                throw new IllegalArgumentException("the listing of the inputs has the unknown version " + version);
            }
            Map<Key, List<InputFile>> byInput = new LinkedHashMap<>();
            for (int inputs = in.readInt(); inputs > 0; inputs--) {
                Key key = new Key(in.readUTF(), in.readUTF());
                List<InputFile> files = new ArrayList<>();
                String types = "";
                for (int left = in.readInt(); left > 0; left--) {
                    InputFile file =
                            new InputFile(in.readUTF(), in.readUTF(), in.readLong(), in.readLong(), in.readUTF());
                    types = TableTypes.read(types, in);
                    files.add(file.withTypes(types));
                }
                byInput.put(key, List.copyOf(files));
            }
            return new ListedFiles(byInput);
        } catch (IOException e) {
            throw new IllegalArgumentException("the listing of the inputs is damaged", e);
        }
    }
}
