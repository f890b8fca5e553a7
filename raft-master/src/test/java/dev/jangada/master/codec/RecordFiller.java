package dev.jangada.master.codec;

import dev.jangada.api.internal.JobId;
import dev.jangada.core.Blob;
import dev.jangada.core.CounterSet;
import dev.jangada.core.WorkerId;
import dev.jangada.core.command.JobOrigin;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Creates records whose components all have distinct non-default values, which exposes a codec that omits one. It
 * cycles through enum constants and the subtypes of sealed interfaces.
 */
final class RecordFiller {
    private int count;

    Object fill(Type type) {
        if (type instanceof ParameterizedType generic) {
            Type element = generic.getActualTypeArguments()[0];
            if (generic.getRawType() == SortedMap.class) {
                return new TreeMap<>(Map.of(fill(element), fill(generic.getActualTypeArguments()[1])));
            }
            return generic.getRawType() == Optional.class
                    ? Optional.of(fill(element))
                    : List.of(fill(element), fill(element), fill(element));
        }
        Class<?> raw = (Class<?>) type;
        count++;
        if (raw == int.class || raw == Integer.class) {
            return count;
        } else if (raw == long.class || raw == Long.class) {
            return count * 1_000_000_007L;
        } else if (raw == boolean.class) {
            return true;
        } else if (raw == String.class) {
            return "text " + count;
        } else if (raw == JobId.class) {
            return new JobId("job-" + count);
        } else if (raw == WorkerId.class) {
            return new WorkerId("w" + count);
        } else if (raw == CounterSet.class) {
            return new CounterSet(new TreeMap<>(Map.of("text " + count, (long) count)));
        } else if (raw == JobOrigin.class) {
            return new JobOrigin(
                    "user " + count,
                    new TreeMap<>(Map.of("key " + count, "value " + count)),
                    "principal " + count,
                    true);
        } else if (raw == Blob.class) {
            return Blob.copyOf(new byte[] {(byte) count, (byte) (count >> 8)});
        } else if (raw.isEnum()) {
            return raw.getEnumConstants()[count % raw.getEnumConstants().length];
        } else if (raw.isSealed()) {
            return fill(raw.getPermittedSubclasses()[count % raw.getPermittedSubclasses().length]);
        }
        return fillRecord(raw);
    }

    private Object fillRecord(Class<?> type) {
        RecordComponent[] components = type.getRecordComponents();
        Class<?>[] types = new Class<?>[components.length];
        Object[] values = new Object[components.length];
        for (int i = 0; i < components.length; i++) {
            types[i] = components[i].getType();
            values[i] = fill(components[i].getGenericType());
        }
        try {
            return type.getDeclaredConstructor(types).newInstance(values);
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException("can't fill " + type, e);
        }
    }
}
