package dev.jangada.api.internal.codec;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.jangada.api.internal.model.Container;
import dev.jangada.api.internal.model.Containers;
import dev.jangada.api.internal.model.Description;
import dev.jangada.api.text.ByteSink;
import dev.jangada.api.text.Utf8;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Encodes an array, a collection or a map as its elements, each after a marker, and then its {@link Container}. The
 * byte for the container is less than a marker, so a prefix sorts before a longer list.
 *
 * <p>The canonical form, which keys have, leaves the container out and sorts a set or a map. Equal collections then
 * have equal encodings. Otherwise only a set or a map whose order can differ between JVMs is sorted.
 *
 * @param declared a {@code Sequence} or a {@code Mapping}
 * @param element encodes an element, or an entry of a map
 * @param classes loads the class of a container, or is null if containers are ignored when they are decoded
 */
@SuppressWarnings("EnumOrdinal") // The ordinals are documented as a part of the encoding.
public record ListCodec(
        String typeName,
        Description declared,
        FieldCodec element,
        boolean isCanonical,
        @Nullable Function<String, Class<?>> classes)
        implements FieldCodec {

    private static final byte NULL_ELEMENT = 0x10;
    private static final byte ELEMENT = 0x11;
    private static final Container.Kind[] KINDS = Container.Kind.values();

    @Override
    public void encode(Object value, ByteSink out) {
        boolean isKept = !isCanonical && !value.getClass().isArray();
        Container container = isKept ? Container.of(value) : Container.DEFAULT;
        int start = out.length();
        int count = 0;
        for (Object each : Containers.elements(value)) {
            out.write(each == null ? NULL_ELEMENT : ELEMENT);
            if (each != null) {
                element.encode(each, out);
            }
            count++;
        }
        if (isCanonical) {
            Container.requireExactKeys(value);
        }
        if (count > 1 && !keepsOrder(value, container)) {
            sort(out, start);
        }
        out.write((byte) container.kind().ordinal());
        if (container.kind().hasDetails()) {
            out.write((byte) container.order().ordinal());
            int name = out.length();
            out.writeUtf8(container.className());
            EscapedBytes.escape(out, name);
        }
    }

    private boolean keepsOrder(Object value, Container container) {
        if (isCanonical && (value instanceof Set || value instanceof Map)) {
            return false;
        }
        return value.getClass().isArray() || container.kind().isHashed() || Container.isOrdered(value);
    }

    private void sort(ByteSink out, int start) {
        byte[] unsorted = Arrays.copyOfRange(out.bytes(), start, out.length());
        List<Utf8> elements = split(unsorted, 0, unsorted.length);
        elements.sort(null);
        out.truncate(start);
        elements.forEach(each -> out.write(unsorted, each.offset(), each.length()));
    }

    /** Returns the encodings of the elements with their markers. */
    private List<Utf8> split(byte[] bytes, int from, int to) {
        List<Utf8> elements = new ArrayList<>();
        for (int at = from; at < to && bytes[at] >= NULL_ELEMENT; ) {
            int next = endOfElement(bytes, at, to);
            elements.add(Utf8.wrap(bytes, at, next - at));
            at = next;
        }
        return elements;
    }

    private int endOfElement(byte[] bytes, int at, int end) {
        return bytes[at] == NULL_ELEMENT ? at + 1 : element.end(bytes, at + 1, end);
    }

    @Override
    public int end(byte[] bytes, int at, int end) {
        int next = at;
        while (next >= 0 && next < end && bytes[next] >= NULL_ELEMENT) {
            next = endOfElement(bytes, next, end);
        }
        if (next < 0 || next >= end) {
            return -1;
        } else if (!kind(bytes[next]).hasDetails()) {
            return next + 1;
        }
        return next + 2 < end ? EscapedBytes.end(bytes, next + 2, end) : -1;
    }

    private Container.Kind kind(byte marker) {
        if (marker < 0 || marker >= KINDS.length) {
            throw new IllegalArgumentException("the bytes are not the encoding of a " + typeName);
        }
        return KINDS[marker];
    }

    @Override
    public Object decode(FieldReader in) {
        List<@Nullable Object> elements = new ArrayList<>();
        byte marker = in.readMarker();
        for (; marker >= NULL_ELEMENT; marker = in.readMarker()) {
            elements.add(marker == NULL_ELEMENT ? null : element.decode(in));
        }
        Container container = container(kind(marker), in);
        return classes == null
                ? Containers.create(declared, elements)
                : Containers.create(declared, container, elements, classes);
    }

    private static Container container(Container.Kind kind, FieldReader in) {
        if (!kind.hasDetails()) {
            return new Container(kind, Container.Order.NATURAL, "");
        }
        int order = in.readMarker();
        int name = in.advanceTo(EscapedBytes.end(in.bytes(), in.position(), in.end()));
        if (order < 0 || order >= Container.Order.values().length) {
            throw new IllegalArgumentException("the bytes are not the encoding of a comparator");
        }
        return new Container(
                kind,
                Container.Order.values()[order],
                new String(EscapedBytes.unescape(in.bytes(), name, in.position()), UTF_8));
    }

    /** Returns 1, because an empty List is written as one empty column. */
    @Override
    public int columns() {
        return 1;
    }

    @Override
    public void nameColumns(String name, ColumnLayout names) {
        if (declared instanceof Description.Mapping) {
            names.rejectMap(name);
        } else {
            element.nameColumns(name, names);
            names.repeat(name, element.columns());
        }
    }

    /** Writes a hash table in the order of its elements, as the table formats do. */
    @Override
    public void writeColumns(byte[] bytes, int from, int to, ColumnWriter out) {
        List<Utf8> elements = split(bytes, from, to);
        if (elements.isEmpty()) {
            out.skip(1);
            return;
        }
        Utf8 last = elements.get(elements.size() - 1);
        if (kind(bytes[last.offset() + last.length()]).isHashed()) {
            elements.sort(null);
        }
        int start = out.length();
        for (Utf8 each : elements) {
            if (each.byteAt(0) == NULL_ELEMENT) {
                out.skip(element.columns());
            } else {
                element.writeColumns(bytes, each.offset() + 1, each.offset() + each.length(), out);
            }
        }
        if (elements.size() == 1 && element.columns() == 1) {
            out.requireText(start);
        }
    }

    @Override
    public Object read(ColumnReader line) {
        List<Object> elements = new ArrayList<>();
        boolean isEmpty = line.endsEmpty();
        while (!isEmpty && line.hasNext()) {
            elements.add(element.read(line));
        }
        return Containers.create(declared, elements);
    }
}
