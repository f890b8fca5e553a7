package dev.jangada.testing;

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
    private static final List<byte[]> NEWLINES = List.of(new byte[] {'\r', '\n'}, new byte[] {'\n'});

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
        byte[] newline = newline(source.recordBytes(), content);
        int length = source.recordBytes() + newline.length;
        if (newline.length > 0 && content.length % length == source.recordBytes()) {
            byte[] completed = Arrays.copyOf(content, content.length + newline.length);
            System.arraycopy(newline, 0, completed, content.length, newline.length);
            addFixed(source, file, completed, records);
            return;
        } else if (content.length % length != 0) {
            throw new LocalRunException("file " + file + " does not consist of records of " + length + " bytes: "
                    + content.length % length + " bytes are left over at byte offset "
                    + content.length / length * length);
        }
        for (int start = 0; start < content.length; start += length) {
            records.add(new InputRecord(source, new InputLocation(file, start, 0), Utf8.wrap(content, start, length)));
        }
    }

    /** What follows each record in addition to its own bytes. */
    private static byte[] newline(int recordBytes, byte[] content) {
        for (byte[] each : NEWLINES) {
            if (recordBytes > each.length && endings(recordBytes, each, content) > 1) {
                return new byte[0]; // It is counted in.
            }
        }
        for (byte[] each : NEWLINES) {
            int found = endings(recordBytes + each.length, each, content);
            if (found > 1 || (found == 1 && content.length % recordBytes != 0)) {
                return each;
            }
        }
        return new byte[0];
    }

    /** How many records of a length there are that all end in a newline; 0 if one doesn't, or if they don't fit. */
    private static int endings(int length, byte[] newline, byte[] content) {
        int left = content.length % length;
        if (left != 0 && left != length - newline.length) {
            return 0;
        }
        int records = content.length / length;
        for (int end = length; end <= content.length; end += length) {
            if (!Arrays.equals(content, end - newline.length, end, newline, 0, newline.length)) {
                return 0;
            }
        }
        return records;
    }
}
