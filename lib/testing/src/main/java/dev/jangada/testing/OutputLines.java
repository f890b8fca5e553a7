package dev.jangada.testing;

import dev.jangada.api.internal.ElementTypes;
import dev.jangada.api.internal.Encoding;
import dev.jangada.api.internal.OutputNames;
import dev.jangada.api.internal.text.PrintableText;
import dev.jangada.api.text.ByteSink;
import dev.jangada.api.text.Utf8;
import dev.jangada.api.type.RecordType;
import dev.jangada.api.type.Type;
import dev.jangada.planner.graph.OutputFormat;
import dev.jangada.planner.graph.SinkNode;
import dev.jangada.planner.transform.NamedOutputRecord;
import dev.jangada.planner.transform.Pair;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Renders what a program writes, and refuses what whoever reads its lines would take for others. */
final class OutputLines {
    private final @Nullable ElementTypes types;
    private final boolean isRaw;
    private final boolean isSaved;
    private final Set<Utf8> savedKeys = new HashSet<>();
    private final List<OutputRecord> records;

    /** With the list that takes what is written. */
    OutputLines(SinkNode end, List<OutputRecord> records) {
        this.types = end.types().orElse(null);
        this.isRaw = end.format() == OutputFormat.RAW;
        this.isSaved = end.format() == OutputFormat.TABLE;
        this.records = records;
    }

    void write(Object last) {
        if (types == null) {
            return;
        }
        String output = "";
        Object element = last;
        if (last instanceof NamedOutputRecord named) {
            output = named.output();
            OutputNames.errorMessage(output).ifPresent(refusal -> {
                throw new LocalRunException(refusal);
            });
            element = named.element();
        }
        ByteSink line = new ByteSink(64);
        Object value = element;
        if (types.keyType().isPresent()) {
            Pair pair = (Pair) element;
            value = pair.value();
            Type<Object> keyType = types.keyType().get();
            render(keyType, pair.key(), isText(keyType), line);
            if (isSaved && !savedKeys.add(Encoding.encode(keyType, pair.key()))) {
                throw new LocalRunException("the key " + shown(0, line)
                        + " has several values, and a data set has one for each key: reduce them to one");
            }
            line.write((byte) '\t');
        }
        int start = line.length();
        render(types.valueType(), value, false, line);
        boolean endsWithCr = line.length() > start && line.bytes()[line.length() - 1] == '\r';
        if (endsWithCr && !isRaw && !isSaved && (Object) types.valueType() instanceof RecordType<?>) {
            throw new LocalRunException(
                    "the job writes records as lines, but " + shown(start, line)
                            + " ends with a CR, which readTsv would take for a part of the line break: strip() the text, whose lines may end in CRLF");
        }
        if (!isRaw) {
            line.write((byte) '\n');
        }
        records.add(new OutputRecord(output, Utf8.wrap(Arrays.copyOf(line.bytes(), line.length()))));
    }

    private static boolean isText(Object type) {
        return type == Type.TEXT || type == Type.STRING || type == Type.BYTES;
    }

    private void render(Type<Object> type, Object value, boolean isOneColumn, ByteSink line) {
        byte[] encoded = LocalShuffle.encode(type, value).toByteArray();
        int start = line.length();
        if (isRaw || isSaved) {
            type.render(encoded, 0, encoded.length, line);
            return;
        }
        int columns = isOneColumn ? 1 : -1;
        if ((Object) type instanceof RecordType<?> record) {
            columns = record.renderColumns(encoded, 0, encoded.length, line);
        } else {
            type.render(encoded, 0, encoded.length, line);
        }
        int tabs = 0;
        for (int i = start; i < line.length(); i++) {
            if (line.bytes()[i] == '\n') {
                throw new LocalRunException("the job writes lines, but " + shown(start, line)
                        + " has a line break: replace it, or end the job with writeRaw()");
            }
            tabs += line.bytes()[i] == '\t' ? 1 : 0;
        }
        if (columns == 0) {
            throw new LocalRunException(
                    "the job writes columns with tabs between them, but one of " + shown(start, line)
                            + " is an empty text in an Optional, or the only one in a List, and would be read as if there were none:"
                            + " leave it out");
        } else if (columns > 0 && tabs + 1 != columns) {
            throw new LocalRunException(
                    "the job writes columns with tabs between them, but one of " + shown(start, line)
                            + " has a tab itself: replace it, or give a key of several columns a Type.record");
        }
    }

    private static String shown(int start, ByteSink line) {
        return PrintableText.quoted(line.bytes(), start, line.length());
    }
}
