package dev.jangada.api.internal;

import dev.jangada.api.type.Type;
import java.util.Optional;

/**
 * Names the types of what functions give to the output.
 *
 * @param keyType the type of keys; absent if there are records instead of pairs
 * @param valueType the type of values or records
 * @param hasLocations whether the input location of each record is stored with it, as in some intermediate results
 */
public record ElementTypes(Optional<Type<Object>> keyType, Type<Object> valueType, boolean hasLocations) {

    /** Without locations. */
    public ElementTypes(Optional<Type<Object>> keyType, Type<Object> valueType) {
        this(keyType, valueType, false);
    }
}
