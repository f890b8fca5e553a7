package dev.jangada.master.codec;

import com.google.protobuf.Descriptors.EnumValueDescriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Message;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.Function;

/** Converts a value to and from the content of a field, in the form of {@link Message#getField}. Immutable. */
interface Conversion {
    /** Converts a value for a field of {@code parent}, which it does not change. */
    Object encode(Object value, Message.Builder parent);

    Object decode(Object stored) throws MalformedMessageException;

    /** One step of decoding, which may refuse its input. */
    interface Step<S, V> {
        V apply(S stored) throws MalformedMessageException;
    }

    /** The type that is stored in place of another one, and the functions that convert between the two. */
    record StandIn(Class<?> type, Function<Object, Object> encode, Step<Object, Object> decode) {}

    /** A number, a boolean, a string, bytes or a message, which a field holds as it is. */
    record Unchanged() implements Conversion {
        @Override
        public Object encode(Object value, Message.Builder parent) {
            return value;
        }

        @Override
        public Object decode(Object stored) {
            return stored;
        }
    }

    /** A value that is stored as its stand-in. */
    record Replaced(StandIn standIn, Conversion conversion) implements Conversion {
        @Override
        public Object encode(Object value, Message.Builder parent) {
            return conversion.encode(standIn.encode().apply(value), parent);
        }

        @Override
        public Object decode(Object stored) throws MalformedMessageException {
            return standIn.decode().apply(conversion.decode(stored));
        }
    }

    /** The constants of an enum, as the values of a protobuf enum or as their names. */
    record Constants(FieldDescriptor field, Map<Object, Object> encoded, Map<Object, Object> decoded)
            implements Conversion {
        @Override
        public Object encode(Object value, Message.Builder parent) {
            return Objects.requireNonNull(encoded.get(value));
        }

        @Override
        public Object decode(Object stored) throws MalformedMessageException {
            Object constant = decoded.get(stored);
            if (constant == null) {
                Object shown = stored instanceof EnumValueDescriptor value ? value.getNumber() : "'" + stored + "'";
                throw new MalformedMessageException(
                        "the field " + field.getFullName() + " is " + shown + ": set one of " + encoded.values());
            }
            return constant;
        }
    }

    /** A value in a message of its own. */
    record Nested(FieldDescriptor field, Layout layout) implements Conversion {
        @Override
        public Object encode(Object value, Message.Builder parent) {
            Message.Builder nested = parent.newBuilderForField(field);
            layout.write(value, nested);
            return nested.build();
        }

        @Override
        public Object decode(Object stored) throws MalformedMessageException {
            return layout.read((Message) stored);
        }
    }

    /** A list in a repeated field. */
    record Elements(Conversion element) implements Conversion {
        @Override
        public Object encode(Object value, Message.Builder parent) {
            List<?> list = (List<?>) value;
            List<Object> stored = new ArrayList<>(list.size());
            list.forEach(each -> stored.add(element.encode(each, parent)));
            return stored;
        }

        @Override
        public Object decode(Object stored) throws MalformedMessageException {
            List<Object> list = new ArrayList<>();
            for (Object each : (List<?>) stored) {
                list.add(element.decode(each));
            }
            return list;
        }
    }

    /** A sorted map in a map field, whose content is a list of messages with a key and a value. */
    record Entries(FieldDescriptor field, Layout key, Layout value) implements Conversion {
        @Override
        public Object encode(Object map, Message.Builder parent) {
            List<Message> stored = new ArrayList<>();
            for (Map.Entry<?, ?> each : ((Map<?, ?>) map).entrySet()) {
                Message.Builder entry = parent.newBuilderForField(field);
                key.write(each.getKey(), entry);
                value.write(each.getValue(), entry);
                stored.add(entry.build());
            }
            return stored;
        }

        @Override
        public Object decode(Object stored) throws MalformedMessageException {
            Map<Object, Object> map = new TreeMap<>();
            for (Object entry : (List<?>) stored) {
                map.put(key.read((Message) entry), value.read((Message) entry));
            }
            return map;
        }
    }
}
