package dev.jangada.api.internal.codec;

import dev.jangada.api.text.ByteSink;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Encodes a List with a marker before each element and another marker at its end. */
public class ListCodec implements FieldCodec {
    private final String typeName;
    /** Names the record component in error messages. */
    final String component;

    private final FieldCodec element;

    public ListCodec(String component, FieldCodec element) {
        this("List<" + element.typeName() + ">", component, element);
    }

    ListCodec(String typeName, String component, FieldCodec element) {
        this.typeName = typeName;
        this.component = component;
        this.element = element;
    }

    @Override
    public final String typeName() {
        return typeName;
    }

    @Override
    public void encode(Object value, ByteSink out) {
        for (Object each : (Collection<?>) value) {
            out.write(PRESENT);
            element.encode(requireElement(each), out);
        }
        out.write(ABSENT);
    }

    final Object requireElement(@Nullable Object value) {
        if (value == null) {
            throw new IllegalArgumentException(component + " contains null");
        }
        return value;
    }

    @Override
    public final int end(byte[] bytes, int at, int end) {
        int next = at;
        while (next >= 0 && next < end && bytes[next] == PRESENT) {
            next = element.end(bytes, next + 1, end);
        }
        return next < 0 || next >= end ? -1 : next + 1;
    }

    @Override
    public final Object decode(FieldReader in) {
        List<Object> elements = new ArrayList<>();
        while (in.readMarker() == PRESENT) {
            elements.add(element.decode(in));
        }
        return of(elements);
    }

    /** Returns the value for the decoded elements. It is unmodifiable, like the record that contains it. */
    Object of(List<Object> elements) {
        return Collections.unmodifiableList(elements);
    }

    /** Returns 1, because an empty List is written as one empty column. */
    @Override
    public final int columns() {
        return 1;
    }

    @Override
    public void nameColumns(String name, ColumnLayout names) {
        element.nameColumns(name, names);
        names.repeat(name, element.columns());
    }

    @Override
    public final void writeColumns(byte[] bytes, int from, int to, ColumnWriter out) {
        if (bytes[from] != PRESENT) {
            out.skip(1);
            return;
        }
        int start = out.length();
        int at = from;
        int count = 0;
        while (bytes[at] == PRESENT) {
            int next = element.end(bytes, at + 1, to);
            element.writeColumns(bytes, at + 1, next, out);
            at = next;
            count++;
        }
        if (count == 1 && element.columns() == 1) {
            out.requireText(start);
        }
    }

    @Override
    public final Object read(ColumnReader line) {
        List<Object> elements = new ArrayList<>();
        boolean isEmpty = line.endsEmpty();
        while (!isEmpty && line.hasNext()) {
            elements.add(element.read(line));
        }
        return of(elements);
    }
}
