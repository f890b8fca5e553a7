package dev.jangada.api.type;

import dev.jangada.api.error.JobDefinitionException;
import dev.jangada.api.text.ByteSink;
import dev.jangada.api.text.Utf8;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.ToIntFunction;

/**
 * The type of an enum. It encodes the ordinal in two bytes, which is enough for any Java enum.
 *
 * @param <T> the enum class, or {@code String} for the names of the constants if the class is not available
 */
final class EnumType<T> extends ScalarType<T> {
    private static final int MAX_SHOWN = 10;

    private final List<T> constants;
    private final List<String> names;
    private final ToIntFunction<T> ordinals;
    private final Map<Utf8, T> byName = new HashMap<>();

    private EnumType(String name, List<T> constants, List<String> names, ToIntFunction<T> ordinals) {
        super(name, Short.BYTES);
        this.constants = constants;
        this.names = names;
        this.ordinals = ordinals;
        for (int i = 0; i < names.size(); i++) {
            byName.put(Utf8.of(names.get(i)), constants.get(i));
        }
    }

    static EnumType<Enum<?>> of(Class<?> values) {
        List<Enum<?>> constants = List.of((Enum<?>[]) values.getEnumConstants());
        if (constants.isEmpty()) {
            throw new JobDefinitionException("enum " + values.getName() + " has no constants");
        }
        return new EnumType<>(
                values.getSimpleName(),
                constants,
                constants.stream().map(Enum::name).toList(),
                Enum::ordinal);
    }

    static EnumType<String> ofNames(List<String> names) {
        return new EnumType<>("enum", names, names, names::indexOf);
    }

    @Override
    Schema schema() {
        return new Schema.Enumeration(names);
    }

    @Override
    public void encode(T value, ByteSink out) {
        int ordinal = ordinals.applyAsInt(value);
        out.write((byte) (ordinal >> Byte.SIZE));
        out.write((byte) ordinal);
    }

    @Override
    public Type.Decoder<T> decoder() {
        return (bytes, offset, length) -> constants.get(read(bytes, offset));
    }

    private int read(byte[] bytes, int offset) {
        int ordinal = ((bytes[offset] & 0xff) << Byte.SIZE) | (bytes[offset + 1] & 0xff);
        if (ordinal >= constants.size()) {
            throw new IllegalArgumentException(name() + " has no constant " + ordinal);
        }
        return ordinal;
    }

    @Override
    public void render(byte[] bytes, int offset, int length, ByteSink out) {
        out.writeUtf8(names.get(read(bytes, offset)));
    }

    @Override
    T parse(Utf8 column) {
        T constant = byName.get(column);
        if (constant == null) {
            String some = String.join(", ", names.subList(0, Math.min(MAX_SHOWN, names.size())));
            throw new IllegalArgumentException("is not one of " + some + (names.size() > MAX_SHOWN ? " ..." : ""));
        }
        return constant;
    }

    /** Returns the enum, or {@code String} if the type has only the names. */
    Class<?> enumClass() {
        return constants.get(0) instanceof Enum<?> constant ? constant.getDeclaringClass() : String.class;
    }
}
