package dev.jangada.storage.support;

import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import dev.jangada.api.internal.text.PrintableText;
import dev.jangada.common.type.SchemaCodec;
import dev.jangada.storage.JobIdentity;
import dev.jangada.storage.PartSummary;
import dev.jangada.storage.Principal;
import java.io.IOException;
import java.lang.reflect.Constructor;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;

/**
 * Maps a record to a JSON object that has one field for each component, in declaration order. A component is a string,
 * {@code int}, {@code long}, {@code boolean}, enum, {@link Instant}, {@link SchemaCodec}, list or record. Every field
 * is required, and no value is converted to another type. Immutable.
 *
 * <p>This class exists because jackson-databind starts too slowly for executors and clients, which live for one job.
 * It would also be on the class path of every program that uses the client.
 */
final class JsonMapper {

    private static final ClassValue<JsonMapper> MAPPERS = new ClassValue<>() {
        @Override
        protected JsonMapper computeValue(Class<?> type) {
            return new JsonMapper(type);
        }
    };

    /** The stored form of a {@link PartSummary}. It has no attempt number, so equal outputs have equal files. */
    private record Part(String name, long records, long bytes, String crc32c) {}

    /** The stored form of a {@link JobIdentity}. It does not say whether the owner is an operator. */
    private record Identity(String cluster, String incarnation, String job, String owner) {}

    private final List<String> names = new ArrayList<>();
    private final List<Type> types = new ArrayList<>();
    private final List<Method> accessors = new ArrayList<>();
    private final Constructor<?> constructor;

    private JsonMapper(Class<?> record) {
        List<Class<?>> classes = new ArrayList<>();
        for (RecordComponent component : record.getRecordComponents()) {
            component.getAccessor().setAccessible(true);
            names.add(component.getName());
            types.add(component.getGenericType());
            accessors.add(component.getAccessor());
            classes.add(component.getType());
        }
        try {
            constructor = record.getDeclaredConstructor(classes.toArray(new Class<?>[0]));
            constructor.setAccessible(true);
        } catch (NoSuchMethodException e) {
            throw new IllegalStateException(record + " has no canonical constructor", e);
        }
    }

    static JsonMapper of(Class<?> record) {
        return MAPPERS.get(record);
    }

    /** Writes the components of a record as fields of the current object. */
    void writeFields(Object record, JsonGenerator json) throws IOException {
        for (int i = 0; i < names.size(); i++) {
            json.writeFieldName(names.get(i));
            try {
                write(accessors.get(i).invoke(record), json);
            } catch (ReflectiveOperationException e) {
                throw new IllegalStateException("cannot call " + accessors.get(i), e);
            }
        }
    }

    private static void write(Object value, JsonGenerator json) throws IOException {
        if (value instanceof List<?> list) {
            json.writeStartArray();
            for (Object element : list) {
                write(element, json);
            }
            json.writeEndArray();
        } else if (value instanceof PartSummary part) {
            String crc32c = HexFormat.of().toHexDigits(part.crc32c());
            write(new Part(part.name(), part.records(), part.bytes(), crc32c), json);
        } else if (value instanceof JobIdentity job) {
            write(
                    new Identity(
                            job.cluster(),
                            job.incarnation(),
                            job.job(),
                            job.principal().name()),
                    json);
        } else if (value instanceof Enum<?> || value instanceof Instant || value instanceof SchemaCodec) {
            json.writeString(value.toString());
        } else if (value instanceof Record) {
            json.writeStartObject();
            of(value.getClass()).writeFields(value, json);
            json.writeEndObject();
        } else {
            json.writeObject(value);
        }
    }

    /** An object is valid JSON, and has other fields than its record. */
    static final class OtherFieldsException extends IllegalArgumentException {
        private OtherFieldsException(String message) {
            super(message);
        }
    }

    /**
     * Reads the remaining fields of the current object.
     *
     * @param refusesUnknown whether an unknown field is an error. Otherwise it is skipped, and not held in memory
     * @throws IllegalArgumentException if a field is missing or invalid
     */
    Object readFields(JsonParser json, boolean refusesUnknown) throws IOException {
        Object[] values = new Object[names.size()];
        while (json.nextToken() == JsonToken.FIELD_NAME) {
            int index = names.indexOf(json.currentName());
            if (index < 0 && refusesUnknown) {
                throw new OtherFieldsException("it has the unknown field " + PrintableText.quoted(json.currentName()));
            }
            json.nextToken();
            if (index < 0) {
                json.skipChildren();
            } else {
                values[index] = read(types.get(index), json, refusesUnknown);
            }
        }
        for (int i = 0; i < values.length; i++) {
            if (values[i] == null) {
                throw new OtherFieldsException("the field " + names.get(i) + " is missing");
            }
        }
        try {
            return constructor.newInstance(values);
        } catch (ReflectiveOperationException e) {
            if (e instanceof InvocationTargetException && e.getCause() instanceof IllegalArgumentException invalid) {
                throw invalid;
            }
            throw new IllegalStateException("cannot call " + constructor, e);
        }
    }

    /** Reads the value that starts at the current token. */
    static Object read(Type type, JsonParser json, boolean refusesUnknown) throws IOException {
        if (type instanceof ParameterizedType list) {
            expect(JsonToken.START_ARRAY, "a list", json);
            List<Object> elements = new ArrayList<>();
            while (json.nextToken() != JsonToken.END_ARRAY) {
                elements.add(read(list.getActualTypeArguments()[0], json, refusesUnknown));
            }
            return elements;
        } else if (type == long.class || type == int.class) {
            expect(JsonToken.VALUE_NUMBER_INT, "a whole number", json);
            return type == int.class ? (Object) json.getIntValue() : (Object) json.getLongValue();
        } else if (type == boolean.class) {
            return json.getBooleanValue();
        } else if (type == PartSummary.class) {
            Part part = (Part) read(Part.class, json, refusesUnknown);
            return new PartSummary(
                    part.name(), 0, part.records(), part.bytes(), HexFormat.fromHexDigits(part.crc32c()));
        } else if (type == JobIdentity.class) {
            Identity job = (Identity) read(Identity.class, json, refusesUnknown);
            return new JobIdentity(job.cluster(), job.incarnation(), job.job(), new Principal(job.owner(), false));
        } else if (((Class<?>) type).isRecord()) {
            expect(JsonToken.START_OBJECT, "an object", json);
            return of((Class<?>) type).readFields(json, refusesUnknown);
        }
        expect(JsonToken.VALUE_STRING, "a string", json);
        return type == String.class ? json.getText() : parse((Class<?>) type, json.getText());
    }

    private static Object parse(Class<?> type, String text) {
        if (!type.isEnum()) {
            return type == Instant.class ? Instant.parse(text) : SchemaCodec.parse(text);
        }
        for (Object constant : type.getEnumConstants()) {
            if (constant.toString().equals(text)) {
                return constant;
            }
        }
        throw new IllegalArgumentException("there is no such " + type.getSimpleName());
    }

    private static void expect(JsonToken token, String description, JsonParser json) {
        if (json.currentToken() != token) {
            throw new IllegalArgumentException(json.getParsingContext().pathAsPointer() + " is not " + description);
        }
    }
}
