package dev.jangada.api.internal.codec;

import dev.jangada.api.text.ByteSink;
import java.util.Arrays;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Encodes a Map as the List of its entries, sorted by encoded key, so that equal maps have equal encodings. */
public final class MapCodec extends ListCodec {
    private final FieldCodec key;

    /** Whether keys are equal exactly when their encodings are equal, so that an ordinary hash map can be used. */
    private final boolean equalsFollowsEncoding;

    private record Entry(Object key, Object value) {}

    /**
     * Creates a codec that compares and sorts keys by their encodings with {@code key}, and stores them with
     * {@code stored}.
     */
    public MapCodec(
            String component, FieldCodec key, FieldCodec stored, FieldCodec value, boolean equalsFollowsEncoding) {
        super(
                "Map<" + key.typeName() + ", " + value.typeName() + ">",
                component,
                RecordCodec.of(Entry.class, List.of(stored, value)));
        this.key = key;
        this.equalsFollowsEncoding = equalsFollowsEncoding;
    }

    @Override
    public void encode(Object value, ByteSink out) {
        Map<byte[], Entry> sorted = new TreeMap<>(Arrays::compareUnsigned);
        int start = out.length();
        ((Map<?, ?>) value).forEach((eachKey, eachValue) -> {
            key.encode(requireElement(eachKey), out);
            byte[] encoded = Arrays.copyOfRange(out.bytes(), start, out.length());
            out.truncate(start);
            if (sorted.put(encoded, new Entry(eachKey, requireElement(eachValue))) != null) {
                throw new IllegalArgumentException(
                        component + " has two keys with the same encoding, such as 0.0 and -0.0: " + eachKey);
            }
        });
        super.encode(sorted.values(), out);
    }

    /** Returns a map that iterates in key order, so that user code behaves deterministically. */
    @Override
    Object of(List<Object> elements) {
        if (!equalsFollowsEncoding) {
            List<Map.Entry<Object, Object>> entries = elements.stream()
                    .map(element -> Map.entry(((Entry) element).key(), ((Entry) element).value()))
                    .toList();
            // There are no duplicates, because encode rejects them.
            return new EncodedKeyMap<>(key.typeName(), key::encode, entries, duplicate -> {});
        }
        Map<Object, Object> map = new LinkedHashMap<>();
        for (Object element : elements) {
            Entry entry = (Entry) element;
            map.put(entry.key(), entry.value());
        }
        return Collections.unmodifiableMap(map);
    }

    @Override
    public void nameColumns(String name, ColumnLayout names) {
        names.rejectMap(name);
    }
}
