package dev.jangada.api.internal.model;

import java.lang.reflect.RecordComponent;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.YearMonth;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Knows the objects whose {@code hashCode} is the same in every JVM. That of an enum is not. The order of a hash table
 * of any other objects must not reach an encoding, because a task that runs again would write other bytes. Thread-safe.
 */
final class StableHashes {
    private static final Set<Class<?>> SCALARS = Set.of(
            String.class,
            Long.class,
            Integer.class,
            Short.class,
            Byte.class,
            Double.class,
            Float.class,
            Boolean.class,
            Character.class,
            BigDecimal.class,
            BigInteger.class,
            UUID.class,
            Instant.class,
            LocalDate.class,
            LocalTime.class,
            LocalDateTime.class,
            YearMonth.class);

    private static final ClassValue<Boolean> IS_STABLE = new ClassValue<>() {
        @Override
        protected Boolean computeValue(Class<?> type) {
            return SCALARS.contains(type)
                    || (type.isRecord()
                            && Stream.of(type.getRecordComponents())
                                    .map(RecordComponent::getType)
                                    .allMatch(part -> part.isPrimitive() || SCALARS.contains(part)));
        }
    };

    private StableHashes() {}

    static boolean areAll(Collection<?> values) {
        for (Object value : values) {
            if (!isStable(value)) {
                return false;
            }
        }
        return true;
    }

    private static boolean isStable(@Nullable Object value) {
        return value == null
                || value instanceof String
                || IS_STABLE.get(value.getClass())
                || (value instanceof List<?> parts && areAll(parts));
    }
}
