package dev.jangada.testing;

import dev.jangada.api.Document;
import dev.jangada.api.format.FormatException;
import dev.jangada.api.format.ReadFormat;
import dev.jangada.api.text.Utf8;
import dev.jangada.formats.ByteArrayRange;
import dev.jangada.formats.Compression;
import dev.jangada.planner.graph.InputNames;
import dev.jangada.planner.graph.Node;
import dev.jangada.planner.graph.SourceKind;
import dev.jangada.planner.transform.Throwables;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.LongStream;

/**
 * Reads the inputs of a test with the job's formats. It reads a splittable file twice, whole and in several ranges, to
 * detect a format that loses or repeats records at the boundary of a range.
 */
final class InputReader {

    /** The maximum number of ranges into which a file is split for that check. */
    private static final int MAX_RANGES = 16;

    private final InputNames names;
    private final List<InputFile> files;
    private final StoredObjects objects;

    InputReader(InputNames names, List<InputFile> files, StoredObjects objects) {
        this.names = names;
        this.files = files;
        this.objects = objects;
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
        List<InputRecord> records = new ArrayList<>();
        for (InputFile file : files) {
            InputNames.Input input = names.parse(file.given());
            if (read.inputNames().isEmpty()
                    ? input.name().isEmpty()
                    : read.inputNames().contains(input.name())) {
                records.addAll(readFile(source, input.path(), file.content().toByteArray()));
            }
        }
        return records;
    }

    private static List<InputRecord> readFile(SourceKind.Files source, String file, byte[] content) {
        Compression.detect(content, 0, content.length).ifPresent(compression -> {
            throw new LocalRunException("file " + file + " starts like " + compression.label()
                    + ", and LocalRun does not decompress: give it the uncompressed content");
        });
        ReadFormat<?> format = source.format();
        try {
            if (content.length == 0 && format.isSplittable()) {
                return List.of();
            }
            ByteArrayRange whole = new ByteArrayRange(file, content, 0, content.length, format.needsLineNumbers());
            List<InputRecord> records = readRange(source, whole);
            if (format.isSplittable() && format.canSplit(whole)) {
                checkSplitting(source, file, content, records);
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

    private static void checkSplitting(SourceKind.Files source, String file, byte[] content, List<InputRecord> expected)
            throws IOException {
        int rangeBytes = (content.length + MAX_RANGES - 1) / MAX_RANGES;
        List<InputLocation> locations = new ArrayList<>();
        for (int start = 0; start < content.length; start += rangeBytes) {
            int end = Math.min(content.length, start + rangeBytes);
            readRange(
                            source,
                            new ByteArrayRange(
                                    file, content, start, end, source.format().needsLineNumbers()))
                    .forEach(record -> locations.add(record.location()));
        }
        if (!locations.equals(expected.stream().map(InputRecord::location).toList())) {
            throw new LocalRunException("the format '" + source.format().id() + "' reads different records from file "
                    + file + " when the file is split (" + locations.size() + " records, and " + expected.size()
                    + " from the whole file): a reader must return exactly the records that start in its range");
        }
    }

    private static List<InputRecord> readRange(SourceKind.Files source, ByteArrayRange range) throws IOException {
        List<InputRecord> records = new ArrayList<>();
        boolean isView = !source.isParsed();
        try (ReadFormat.Reader<?> reader = source.format().open(range)) {
            while (reader.next()) {
                InputLocation location = new InputLocation(range.fileName(), reader.offset(), reader.lineNumber());
                records.add(new InputRecord(location, capture(source.format(), reader, isView), isView));
            }
        }
        return records;
    }

    /** Takes the current record. A bad record fails only when a task processes it, as on a cluster. */
    private static Supplier<Object> capture(ReadFormat<?> format, ReadFormat.Reader<?> reader, boolean isView) {
        try {
            Object record = reader.record();
            if (record == null) {
                throw new IllegalStateException("the format '" + format.id() + "' returned null for a record");
            }
            Object retained = isView ? copyOfView(record) : record;
            return () -> retained;
        } catch (RuntimeException e) {
            return () -> {
                throw e;
            };
        }
    }

    private static Object copyOfView(Object view) {
        return view instanceof Document document
                ? new Document(document.name(), document.content().copy())
                : ((Utf8) view).copy();
    }
}
