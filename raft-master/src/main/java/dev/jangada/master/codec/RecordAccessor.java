package dev.jangada.master.codec;

import dev.jangada.master.codec.Conversion.Step;
import java.lang.reflect.Constructor;
import java.lang.reflect.Field;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.RecordComponent;
import java.util.Arrays;
import java.util.List;

/** Reads the components of the records of one class, and creates such records. Immutable. */
final class RecordAccessor {
    private final Field[] fields;
    private final Constructor<?> constructor;
    private final List<Step<Object, Object>> checks;

    /** Creates the shape of a record class. Each decoded component passes through its check, which may replace it. */
    RecordAccessor(Class<?> type, List<Step<Object, Object>> checks) {
        RecordComponent[] components = type.getRecordComponents();
        this.checks = checks;
        fields = new Field[components.length];
        try {
            for (int i = 0; i < fields.length; i++) {
                fields[i] = type.getDeclaredField(components[i].getName());
                fields[i].setAccessible(true);
            }
            constructor = type.getDeclaredConstructor(
                    Arrays.stream(fields).map(Field::getType).toArray(Class<?>[]::new));
            constructor.setAccessible(true);
        } catch (ReflectiveOperationException e) {
            throw new LinkageError(e.getMessage(), e);
        }
    }

    Object get(Object record, int component) {
        try {
            return fields[component].get(record);
        } catch (IllegalAccessException e) {
            throw new LinkageError(e.getMessage(), e);
        }
    }

    /** Creates a record from decoded values. It is malformed if a check or the constructor refuses them. */
    Object create(Object... values) throws MalformedMessageException {
        for (int i = 0; i < values.length; i++) {
            values[i] = checks.get(i).apply(values[i]);
        }
        try {
            return constructor.newInstance(values);
        } catch (InvocationTargetException e) {
            if (e.getCause() instanceof IllegalArgumentException refusal) {
                String what = RecordMapper.words(constructor.getDeclaringClass().getSimpleName(), ' ');
                throw new MalformedMessageException(what, refusal);
            } else if (e.getCause() instanceof Error error) {
                throw error;
            }
            throw new IllegalStateException("cannot create a " + constructor.getName(), e);
        } catch (ReflectiveOperationException e) {
            throw new LinkageError(e.getMessage(), e);
        }
    }
}
