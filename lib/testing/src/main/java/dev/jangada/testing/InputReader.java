package dev.jangada.testing;

import dev.jangada.api.Document;
import dev.jangada.api.format.FormatException;
import dev.jangada.api.format.ListedFile;
import dev.jangada.api.format.ReadFormat;
import dev.jangada.api.format.Splitting;
import dev.jangada.api.internal.Encoding;
import dev.jangada.api.text.Utf8;
import dev.jangada.api.type.Type;
import dev.jangada.common.InputMarkers;
import dev.jangada.formats.ByteArrayRange;
import dev.jangada.formats.Compression;
import dev.jangada.formats.StandardFormats;
import dev.jangada.planner.graph.InputNames;
import dev.jangada.planner.graph.Node;
import dev.jangada.planner.graph.SourceKind;
import dev.jangada.planner.transform.Throwables;
import java.io.IOException;
import java.util.ArrayList;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.LongStream;

/**
 * Reads the inputs of a test with the job's formats. It reads a splittable file twice, whole and in several ranges, to
 * detect a format that loses or repeats records at the boundary of a range.
 */
final class InputReader {

    /** The number of even ranges in that check, and of records at which it splits the file further. */
    private static final int MAX_RANGES = 16;

    private final InputNames names;
    private final List<InputFile> files;
    private final StoredObjects objects;

    InputReader(InputNames names, List<InputFile> files, StoredObjects objects) {
        this.names = names;
        this.files = files;
        this.objects = objects;
    }

    InputNames names() {
        return names;
    }

    List<InputFile> files() {
        return files;
    }

    StoredObjects objects() {
        return objects;
    }

    /** Returns the records of a source in input order. Each call creates new objects. */
    List<InputRecord> records(Node.Read read) {
        if (read.source() instanceof SourceKind.Generated generated) {
            return LongStream.range(0, generated.tasks())
                    .mapToObj(number -> new InputRecord(new InputLocation("", number, 0), () -> number, false))
                    .toList();
        }
        SourceKind.Files source = (SourceKind.Files) read.source();
        List<ListedFile> listed = new ArrayList<>();
        IdentityHashMap<ListedFile, Utf8> contents = new IdentityHashMap<>();
        for (InputFile file : files) {
            InputNames.Input input = names.parse(file.given());
            if (read.inputNames().isEmpty()
                    ? input.name().isEmpty()
                    : read.inputNames().contains(input.name())) {
                listed.add(new ListedFile(input.path(), file.content().length()));
                contents.put(listed.get(listed.size() - 1), file.content());
            }
        }
        InputMarkers markers = new InputMarkers("of this test");
        listed.forEach(file -> markers.see(file.name(), 0, path -> true));
        markers.refusal(listed.stream().map(ListedFile::name).toList()).ifPresent(refusal -> {
            throw new LocalRunException(refusal);
        });
        List<InputRecord> records = new ArrayList<>();
        try {
            Function<ListedFile, byte[]> content =
                    file -> Objects.requireNonNull(contents.get(file)).toByteArray();
            List<ListedFile> selected = source.format().select(listed);
            Optional<ReadFormat.Survey> survey = source.format().survey(selected);
            for (ListedFile file;
                    (file = survey.flatMap(ReadFormat.Survey::next).orElse(null)) != null; ) {
                survey.get().read(new ByteArrayRange(file.name(), content.apply(file), 0, (int) file.length(), false));
            }
            String result = survey.isPresent() ? survey.get().result() : "";
            for (ListedFile file : selected) {
                records.addAll(readFile(source, file.name(), content.apply(file), result));
            }
        } catch (IOException e) {
            throw new LocalRunException(String.valueOf(e.getMessage()), e);
        }
        return records;
    }

    private static List<InputRecord> readFile(SourceKind.Files source, String file, byte[] content, String survey) {
        Compression.detect(content, 0, content.length).ifPresent(compression -> {
            throw new LocalRunException("file " + file + " starts like " + compression.label()
                    + ", and LocalRun does not decompress: give it the uncompressed content");
        });
        ReadFormat<?> format = source.format();
        try {
            if (content.length == 0 && format.splitting() != Splitting.NONE) {
                return List.of();
            }
            ByteArrayRange whole = new ByteArrayRange(
                    file, content, 0, content.length, format.splitting() == Splitting.NUMBERED_LINES);
            List<InputRecord> records = readRange(source, whole.surveyed(survey));
            if (format.splitting() != Splitting.NONE && format.canSplit(whole)) {
                checkSplitting(source, file, content, survey, records);
            }
            return records;
        } catch (LocalRunException e) {
            throw e;
        } catch (FormatException e) {
            throw new LocalRunException(String.valueOf(e.getMessage()), e);
        } catch (IOException | RuntimeException e) {
            throw new LocalRunException(
                    "the format '" + format.id() + "' failed to read file " + file + ": " + Throwables.describe(e), e);
        }
    }

    private static void checkSplitting(
            SourceKind.Files source, String file, byte[] content, String survey, List<InputRecord> expected)
            throws IOException {
        List<InputRecord> actual = new ArrayList<>();
        int start = 0;
        for (int end : rangeEnds(content.length, expected)) {
            actual.addAll(readRange(
                    source,
                    new ByteArrayRange(
                                    file, content, start, end, source.format().splitting() == Splitting.NUMBERED_LINES)
                            .surveyed(survey)));
            start = end;
        }
        if (!describe(source, actual).equals(describe(source, expected))) {
            throw new LocalRunException("the format '" + source.format().id() + "' reads different records from file "
                    + file + " when the file is split (" + actual.size() + " records, and " + expected.size()
                    + " from the whole file): a reader must return exactly the records that start in its range, and"
                    + " must read any header even if its range starts later");
        }
    }

    /** Returns evenly spaced offsets, and the offsets at and around the starts of the first records. */
    private static SortedSet<Integer> rangeEnds(int length, List<InputRecord> records) {
        SortedSet<Integer> ends = new TreeSet<>(List.of(length));
        for (int i = 1; i < MAX_RANGES; i++) {
            ends.add((int) ((long) length * i / MAX_RANGES));
        }
        records.stream().limit(MAX_RANGES).forEach(record -> {
            int offset = (int) record.location().offset();
            ends.addAll(List.of(offset - 1, offset, offset + 1));
        });
        return ends.subSet(1, length + 1);
    }

    /** Returns the location of each record with its encoded value, or with nothing if it cannot be encoded. */
    private static List<Map.Entry<InputLocation, Optional<Utf8>>> describe(
            SourceKind.Files source, List<InputRecord> records) {
        return records.stream()
                .map(record -> Map.entry(record.location(), encode(source.format(), record)))
                .toList();
    }

    @SuppressWarnings("unchecked")
    private static Optional<Utf8> encode(ReadFormat<?> format, InputRecord record) {
        try {
            return Optional.of(
                    Encoding.encode((Type<Object>) format.type(), record.value().get()));
        } catch (RuntimeException e) {
            return Optional.empty(); // The record is bad, or the job never needs its type.
        }
    }

    private static List<InputRecord> readRange(SourceKind.Files source, ByteArrayRange range) throws IOException {
        List<InputRecord> records = new ArrayList<>();
        boolean isView = StandardFormats.hasViews(source.format());
        try (ReadFormat.Reader<?> reader = source.format().open(range)) {
            while (reader.next()) {
                InputLocation location = new InputLocation(range.fileName(), reader.offset(), reader.lineNumber());
                records.add(new InputRecord(location, capture(source.format(), reader), isView));
            }
        }
        return records;
    }

    /** Takes the current record. A bad record fails only when a task processes it, as on a cluster. */
    private static Supplier<Object> capture(ReadFormat<?> format, ReadFormat.Reader<?> reader) {
        try {
            Object record = reader.record();
            if (record == null) {
                throw new IllegalStateException("the format '" + format.id() + "' returned null for a record");
            }
            Object retained = copyIfView(record);
            return () -> retained;
        } catch (RuntimeException e) {
            return () -> {
                throw e;
            };
        }
    }

    /** Any format may return a view of its buffer, which the next record overwrites. */
    private static Object copyIfView(Object record) {
        if (record instanceof Document document) {
            return new Document(document.name(), document.content().copy());
        }
        return record instanceof Utf8 text ? text.copy() : record;
    }
}
