package dev.jangada.planner.types;

import dev.jangada.api.error.JobDefinitionException;
import dev.jangada.api.internal.EngineAccess;
import dev.jangada.api.internal.ErasedType;
import dev.jangada.api.internal.model.Description;
import dev.jangada.api.internal.model.Description.Component;
import dev.jangada.api.type.RecordType;
import dev.jangada.api.type.Type;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.OptionalInt;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;

/** Applies SQL's rules for missing values, which are null or empty {@code Optional}s. */
public final class MissingValues {
    /** The components of a class that may be missing or contain a missing value. */
    private static final ClassValue<List<Component>> NULLABLE_PARTS = new ClassValue<>() {
        @Override
        protected List<Component> computeValue(Class<?> type) {
            try {
                return EngineAccess.describer().exact(type) instanceof Description.Structure structure
                        ? structure.components().stream()
                                .filter(component ->
                                        !component.description().type().isPrimitive())
                                .toList()
                        : List.of();
            } catch (JobDefinitionException isConverted) {
                return List.of(); // The job has registered the class, or a part of it. It is one value.
            }
        }
    };

    private MissingValues() {}

    /** Returns whether some keys of a type may match nothing. */
    public static boolean mayOccur(Type<?> keys) {
        return keys instanceof RecordType<?> record
                ? !NULLABLE_PARTS.get(record.recordClass()).isEmpty()
                : keys instanceof ErasedType;
    }

    /** Returns whether a join key is missing or has a missing component. */
    public static boolean isIn(@Nullable Object key) {
        if (key == null || key instanceof String || key instanceof Number) {
            return key == null;
        } else if (key instanceof Optional<?> maybe) {
            return maybe.isEmpty() || isIn(maybe.get());
        } else if (key instanceof Map.Entry<?, ?> entry) {
            return isIn(entry.getKey()) || isIn(entry.getValue());
        } else if (key instanceof List<?> parts) {
            for (Object part : parts) {
                if (isIn(part)) {
                    return true;
                }
            }
        } else {
            for (Component part : NULLABLE_PARTS.get(key.getClass())) {
                if (isIn(part.get(key))) {
                    return true;
                }
            }
        }
        return false;
    }

    /** Returns the content of an {@code Optional} that has one, and any other value itself. */
    public static Object unwrap(Object value) {
        if (value instanceof OptionalInt number) {
            return number.isPresent() ? (Object) number.getAsInt() : Optional.empty();
        } else if (value instanceof OptionalLong number) {
            return number.isPresent() ? (Object) number.getAsLong() : Optional.empty();
        } else if (value instanceof OptionalDouble number) {
            return number.isPresent() ? (Object) number.getAsDouble() : Optional.empty();
        }
        return value instanceof Optional<?> maybe && maybe.isPresent() ? maybe.get() : value;
    }
}
