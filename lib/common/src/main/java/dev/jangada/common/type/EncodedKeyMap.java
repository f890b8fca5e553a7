package dev.jangada.common.type;

import dev.jangada.api.internal.codec.HashedBytes;
import dev.jangada.api.text.ByteSink;
import dev.jangada.api.text.Utf8;
import java.util.AbstractMap;
import java.util.AbstractSet;
import java.util.Collections;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * An unmodifiable map that compares keys by their encoding, as groupings and joins do. Arrays with the same content are
 * therefore the same key, and so are 0.0 and -0.0. Entries keep their insertion order. Thread-safe.
 *
 * <p>A lookup with a key of another type throws {@link ClassCastException}, as in a {@link java.util.TreeMap}.
 *
 * @param <K> the key type
 * @param <V> the value type
 */
public final class EncodedKeyMap<K, V> extends AbstractMap<K, V> {
    private final String keyType;
    private final BiConsumer<Object, ByteSink> encoder;
    private final Map<HashedBytes, Entry<K, V>> entries = new LinkedHashMap<>();
    private final @Nullable V ofNull;

    /**
     * Creates a map with a copy of the given entries.
     *
     * @param keyType the name of the key type, for error messages
     * @param encoder appends the encoding of a key; must be thread-safe
     * @param onDuplicate receives the encoding of each key that equals an earlier key; the earlier entry is kept
     */
    public EncodedKeyMap(
            String keyType,
            BiConsumer<Object, ByteSink> encoder,
            Iterable<Entry<K, V>> given,
            Consumer<Utf8> onDuplicate) {
        this.keyType = keyType;
        this.encoder = encoder;
        V missing = null;
        for (Entry<K, V> entry : given) {
            missing = entry.getKey() == null ? entry.getValue() : missing;
            Utf8 key = encode(entry.getKey()).copy();
            if (entries.putIfAbsent(new HashedBytes(key), new SimpleImmutableEntry<>(entry)) != null) {
                onDuplicate.accept(key);
            }
        }
        this.ofNull = missing;
    }

    private Utf8 encode(Object key) {
        ByteSink bytes = new ByteSink(32);
        encoder.accept(key, bytes);
        return Utf8.wrap(bytes.bytes(), 0, bytes.length());
    }

    @Override
    public @Nullable V get(@Nullable Object key) {
        if (key == null) {
            return ofNull;
        }
        try {
            Entry<K, V> entry = entries.get(new HashedBytes(encode(key)));
            return entry == null ? null : entry.getValue();
        } catch (IllegalArgumentException e) {
            return null; // A key that cannot be encoded, such as a record with a null component, is absent.
        } catch (ClassCastException e) {
            throw new ClassCastException("a map with keys of type " + keyType + " was asked for a "
                    + key.getClass().getSimpleName() + ", which it can never contain: convert the key first");
        }
    }

    @Override
    public V getOrDefault(@Nullable Object key, V defaultValue) {
        V value = get(key);
        return value == null ? defaultValue : value;
    }

    @Override
    public boolean containsKey(@Nullable Object key) {
        return get(key) != null;
    }

    @Override
    public Set<Entry<K, V>> entrySet() {
        return new AbstractSet<>() {
            @Override
            public Iterator<Entry<K, V>> iterator() {
                return Collections.unmodifiableCollection(entries.values()).iterator();
            }

            @Override
            public int size() {
                return entries.size();
            }
        };
    }
}
