package dev.jangada.common.type;

import dev.jangada.api.type.Type;
import java.util.Optional;

/**
 * The types of the elements of a data set, which are either records or key-value pairs.
 *
 * @param keyType the type of the keys; empty if the elements are records
 * @param valueType the type of the values or records
 * @param hasLocations whether each element is stored with its input location, as in some intermediate results
 */
public record ElementTypes(Optional<Type<Object>> keyType, Type<Object> valueType, boolean hasLocations) {

    /** Creates the types of elements that are stored without locations. */
    public ElementTypes(Optional<Type<Object>> keyType, Type<Object> valueType) {
        this(keyType, valueType, false);
    }
}
