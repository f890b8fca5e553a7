package dev.jangada.master.codec;

import dev.jangada.api.Priority;
import dev.jangada.api.Resources;
import dev.jangada.core.Blob;
import dev.jangada.core.CounterSet;
import dev.jangada.core.JobId;
import dev.jangada.core.WorkerId;
import dev.jangada.core.spec.JobOrigin;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Creates records whose components all have distinct non-default values, which exposes a codec that omits one. It
 * cycles through enum constants and the subtypes of sealed interfaces.
 */
public final class RecordFiller {
    private final int changed;
    private final int elements;
    private int count;

    public RecordFiller() {
        this(-1, 3);
    }

    private RecordFiller(int changed, int elements) {
        this.changed = changed;
        this.elements = elements;
    }

    /** Returns a filler whose lists have one element. */
    static RecordFiller ofShortLists() {
        return new RecordFiller(-1, 1);
    }

    /** Returns a filler of short lists that gives another value at one position, counted from 1. */
    static RecordFiller changing(int position) {
        return new RecordFiller(position, 1);
    }

    /** Returns the number of values that were filled so far. */
    int values() {
        return count;
    }

    public Object fill(Type type) {
        if (type instanceof ParameterizedType generic) {
            Type element = generic.getActualTypeArguments()[0];
            if (generic.getRawType() == SortedMap.class) {
                return new TreeMap<>(Map.of(fill(element), fill(generic.getActualTypeArguments()[1])));
            }
            return generic.getRawType() == Optional.class
                    ? Optional.of(fill(element))
                    : Stream.generate(() -> fill(element)).limit(elements).toList();
        }
        Class<?> raw = (Class<?>) type;
        int number = ++count == changed ? count + 1 : count;
        if (raw == int.class || raw == Integer.class) {
            return number;
        } else if (raw == long.class || raw == Long.class) {
            return number * 1_000_000_007L;
        } else if (raw == boolean.class) {
            return count != changed;
        } else if (raw == String.class) {
            return "text " + number;
        } else if (raw == JobId.class) {
            return new JobId("job-" + number);
        } else if (raw == WorkerId.class) {
            return new WorkerId("w" + number);
        } else if (raw == CounterSet.class) {
            return new CounterSet(new TreeMap<>(Map.of("text " + number, (long) number)));
        } else if (raw == JobOrigin.class) {
            return new JobOrigin(
                    "user " + number,
                    new TreeMap<>(Map.of("key " + number, "value " + number)),
                    "principal " + number,
                    true,
                    7,
                    Priority.HIGH,
                    (JobOrigin.Paths) fill(JobOrigin.Paths.class));
        } else if (raw == Resources.class) {
            return Resources.NONE.with("gpu", number).maxTasks(number);
        } else if (raw == Blob.class) {
            return Blob.copyOf(new byte[] {(byte) number, (byte) (number >> 8)});
        } else if (raw.isEnum()) {
            return raw.getEnumConstants()[number % raw.getEnumConstants().length];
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
