package dev.jangada.tables.csv;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.jangada.api.text.Utf8;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A record of the head of a file, as one dialect reads it. A malformed record is one field. Owned by one thread. */
final class Line implements FieldSplitter.Fields {
    private final long offset;
    private final String text;
    private final boolean followsEmptyRow;
    private final List<String> fields = new ArrayList<>();
    private final BitSet quoted = new BitSet();
    private final BitSet filled = new BitSet();
    private final @Nullable FieldKind[] kinds;

    /** Copies the current record of a scanner. */
    Line(RecordScanner scanner, FieldSplitter splitter, boolean followsEmptyRow) {
        this.offset = scanner.offset();
        this.text = scanner.record().toString(UTF_8);
        this.followsEmptyRow = followsEmptyRow;
        if (scanner.syntaxError() == null) {
            splitter.split(scanner.record(), this);
        } else {
            accept(0, scanner.record(), false);
        }
        this.kinds = new FieldKind[fields.size()];
    }

    @Override
    public void accept(int index, Utf8 field, boolean isQuoted) {
        String stripped = field.toString(UTF_8).strip();
        fields.add(stripped);
        quoted.set(index, isQuoted);
        filled.set(index, !stripped.isEmpty());
    }

    long offset() {
        return offset;
    }

    String text() {
        return text;
    }

    boolean followsEmptyRow() {
        return followsEmptyRow;
    }

    /** Returns the fields without the spaces around them. */
    List<String> fields() {
        return fields;
    }

    /** Returns a field, which is empty beyond the last. */
    String field(int index) {
        return index < fields.size() ? fields.get(index) : "";
    }

    /** Returns the first field that is not empty, or an empty string. */
    String firstText() {
        return filled.isEmpty() ? "" : fields.get(filled.nextSetBit(0));
    }

    int width() {
        return fields.size();
    }

    /** Returns the width without the empty fields at the end. */
    int usedWidth() {
        return filled.length();
    }

    /** Returns the number of fields that are not empty. */
    int filled() {
        return filled.cardinality();
    }

    boolean isQuoted(int index) {
        return quoted.get(index);
    }

    FieldKind kind(int index) {
        if (index >= kinds.length) {
            return FieldKind.MISSING;
        }
        FieldKind known = kinds[index];
        FieldKind kind = known == null ? FieldKind.of(fields.get(index)) : known;
        kinds[index] = kind;
        return kind;
    }
}
