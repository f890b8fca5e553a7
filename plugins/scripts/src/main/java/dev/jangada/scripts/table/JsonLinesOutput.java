package dev.jangada.scripts.table;

import dev.jangada.api.format.WriteFormat;
import dev.jangada.api.text.Utf8;
import dev.jangada.api.type.Type;
import dev.jangada.common.type.RecordedTypes;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;

/**
 * Writes records that are already JSON text, each as one line. A record that starts with a line feed has entries of
 * {@link RecordedTypes} on the lines before its JSON.
 */
public enum JsonLinesOutput implements WriteFormat<Utf8> {
    INSTANCE;

    @Override
    public String id() {
        return "json-lines";
    }

    @Override
    public String extension() {
        return ".json";
    }

    @Override
    public Writer<Utf8> open(OutputStream part, Type<Utf8> type) {
        return new Lines(part, new RecordedTypes());
    }

    private record Lines(OutputStream part, RecordedTypes recordedTypes) implements Writer<Utf8>, RecordedTypes.Source {
        @Override
        public void write(Utf8 record) throws IOException {
            int start = 0;
            if (!record.isEmpty() && record.byteAt(0) == '\n') {
                start = record.length();
                while (record.byteAt(start - 1) != '\n') {
                    start--;
                }
                String entries = new String(record.bytes(), record.offset(), start, StandardCharsets.US_ASCII);
                recordedTypes.addAll(entries.lines().toList());
            }
            part.write(record.bytes(), record.offset() + start, record.length() - start);
            part.write('\n');
        }
    }
}
