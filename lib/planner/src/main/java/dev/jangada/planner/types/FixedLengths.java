package dev.jangada.planner.types;

import dev.jangada.api.internal.EngineAccess;
import dev.jangada.api.internal.NullableKeyType;
import dev.jangada.api.internal.model.Description;
import dev.jangada.api.type.RecordType;
import dev.jangada.api.type.Type;
import java.time.LocalDate;
import java.util.List;

/** Knows the common types whose encodings all have the same length. Other data can follow these without escaping. */
public final class FixedLengths {
    /** The length of a type that is not known to have a fixed one. */
    public static final int VARIABLE = -1;

    private static final List<Type<?>> ONE_WORD =
            List.of(Type.LONG, Type.DOUBLE, Type.of(Integer.class), Type.of(LocalDate.class));

    private FixedLengths() {}

    /** Returns whether a scalar type has encodings of eight bytes. */
    public static boolean isOneWord(Type<?> type) {
        return ONE_WORD.stream().anyMatch(known -> known.asKey() == type.asKey());
    }

    /** Returns the length of each encoding in bytes, or {@link #VARIABLE}. */
    public static int of(Type<?> type) {
        if (type instanceof RecordType<?> record) {
            List<Description> parts = EngineAccess.describe(record).parts();
            boolean isFixed = parts.stream()
                    .allMatch(part -> part instanceof Description.Scalar
                            && part.type().isPrimitive()
                            && isOneWord(Type.of(part.type())));
            return isFixed && !parts.isEmpty() ? parts.size() * Long.BYTES : VARIABLE;
        }
        if ((Object) type instanceof NullableKeyType nullable) {
            return nullable.hasNullWord() ? of(NullableKeyType.plain(type)) : VARIABLE;
        }
        return isOneWord(type) ? Long.BYTES : VARIABLE;
    }
}
