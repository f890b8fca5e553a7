package dev.jangada.testing;

import dev.jangada.api.format.Newline;
import dev.jangada.api.text.Utf8;
import dev.jangada.planner.graph.ByteOrderMarks;
import dev.jangada.planner.graph.InputNames;
import dev.jangada.planner.graph.Node;
import dev.jangada.planner.graph.SourceKind;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;

/** Takes the inputs of a test apart into the records of a source. */
final class InputReader {
    private final InputNames names;
    private final List<InputFile> files;

    private final StoredObjects objects;

    InputReader(InputNames names, List<InputFile> files, StoredObjects objects) {
        this.objects = objects;
        this.names = names;
        this.files = files;
    }

    StoredObjects objects() {
        return objects;
    }

    /** The records that a source reads, in the order of the inputs. */
    List<InputRecord> records(Node.Read read) {
        SourceKind source = read.source();
        if (source instanceof SourceKind.Generated generated) {
            return IntStream.range(0, generated.tasks())
                    .mapToObj(number -> new InputRecord(source, new InputLocation("", number, 0), new Utf8()))
                    .toList();
        }
        List<InputRecord> records = new ArrayList<>();
        for (InputFile file : files) {
            InputNames.Input input = names.parse(file.given());
            if (read.inputNames().isEmpty()
                    ? input.name().isEmpty()
                    : read.inputNames().contains(input.name())) {
                add(source, input.path(), file.content().toByteArray(), records);
            }
        }
        return records;
    }

    private static void add(SourceKind source, String file, byte[] content, List<InputRecord> records) {
        if (source instanceof SourceKind.Fixed fixed) {
            addFixed(fixed, file, content, records);
        } else if (source instanceof SourceKind.Lines lines) {
            addLines(lines, file, content, records);
        } else {
            int mark = Math.min(ByteOrderMarks.BYTES, marks(file, content, 0));
            records.add(new InputRecord(
                    source, new InputLocation(file, 0, 0), Utf8.wrap(content, mark, content.length - mark)));
        }
    }

    private static int marks(String file, byte[] text, int at) {
        return at < text.length && ByteOrderMarks.mayBeIn(file) ? ByteOrderMarks.length(text, at, text.length) : 0;
    }

    private static void addLines(SourceKind.Lines source, String file, byte[] text, List<InputRecord> records) {
        int start = marks(file, text, 0);
        long number = 1;
        while (start < text.length) {
            int end = start;
            while (end < text.length && text[end] != '\n') {
                end++;
            }
            InputLocation place = new InputLocation(file, start, source.numbered() ? number : 0);
            records.add(new InputRecord(source, place, Utf8.wrap(text, start, end - start)));
            start = end + 1 + marks(file, text, end + 1);
            number++;
        }
    }

    private static void addFixed(SourceKind.Fixed source, String file, byte[] content, List<InputRecord> records) {
        source.undeclaredNewline(file, content, 0, content.length).ifPresent(error -> {
            throw new LocalRunException(error);
        });
        byte[] newline = SourceKind.Fixed.bytesOf(source.newline().orElse(Newline.NONE));
        int length = source.recordBytes() + newline.length;
        for (int start = 0; start < content.length; start += length) {
            byte[] record = Arrays.copyOfRange(content, start, start + length);
            int left = content.length - start;
            if (left == source.recordBytes()) {
                System.arraycopy(newline, 0, record, left, newline.length);
            } else if (left < length) {
                throw new LocalRunException("file " + file + " does not consist of records of " + length + " bytes: "
                        + left + " bytes are left over at byte offset " + start);
            } else if (!Arrays.equals(record, source.recordBytes(), length, newline, 0, newline.length)) {
                throw new LocalRunException(source.missingNewline(file, start));
            }
            records.add(new InputRecord(source, new InputLocation(file, start, 0), Utf8.wrap(record)));
        }
    }
}
