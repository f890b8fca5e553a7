package dev.jangada.master.codec;

import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Descriptors.OneofDescriptor;
import com.google.protobuf.Message;
import dev.jangada.master.codec.Conversion.StandIn;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/** Stores a value in one or more fields of a message. Layouts are immutable. */
interface Layout {
    void write(Object value, Message.Builder message);

    Object read(Message message) throws MalformedMessageException;

    /** A value in one field. An empty value is left out, because an absent field reads as empty. */
    record InField(FieldDescriptor field, Conversion conversion) implements Layout {
        @Override
        public void write(Object value, Message.Builder message) {
            Object stored = conversion.encode(value, message);
            if (field.getContainingOneof() != null || !isEmpty(stored)) {
                message.setField(field, stored);
            }
        }

        private boolean isEmpty(Object stored) {
            if (stored instanceof Message nested) {
                return nested.getSerializedSize() == 0;
            }
            return stored instanceof List<?> list ? list.isEmpty() : stored.equals(field.getDefaultValue());
        }

        @Override
        public Object read(Message message) throws MalformedMessageException {
            return conversion.decode(message.getField(field));
        }
    }

    /** An {@link Optional} in a field that can be absent. */
    record InOptionalField(FieldDescriptor field, Conversion conversion) implements Layout {
        @Override
        public void write(Object value, Message.Builder message) {
            ((Optional<?>) value).ifPresent(present -> message.setField(field, conversion.encode(present, message)));
        }

        @Override
        public Object read(Message message) throws MalformedMessageException {
            return message.hasField(field) ? Optional.of(conversion.decode(message.getField(field))) : Optional.empty();
        }
    }

    /** A record, with one layout for each component. */
    record Components(RecordAccessor shape, List<Layout> components) implements Layout {
        @Override
        public void write(Object value, Message.Builder message) {
            for (int i = 0; i < components.size(); i++) {
                components.get(i).write(shape.get(value, i), message);
            }
        }

        @Override
        public Object read(Message message) throws MalformedMessageException {
            Object[] values = new Object[components.size()];
            for (int i = 0; i < values.length; i++) {
                values[i] = components.get(i).read(message);
            }
            return shape.create(values);
        }
    }

    /** A sealed type in a oneof, with one field for each case. */
    record Cases(OneofDescriptor oneof, Map<Class<?>, Layout> byClass, Map<FieldDescriptor, Layout> byField)
            implements Layout {
        @Override
        public void write(Object value, Message.Builder message) {
            Objects.requireNonNull(byClass.get(value.getClass())).write(value, message);
        }

        @Override
        public Object read(Message message) throws MalformedMessageException {
            Layout chosen = byField.get(message.getOneofFieldDescriptor(oneof));
            if (chosen == null) {
                throw new MalformedMessageException("the oneof " + oneof.getFullName() + " is empty: set one of "
                        + oneof.getFields().stream()
                                .map(FieldDescriptor::getName)
                                .toList());
            }
            return chosen.read(message);
        }
    }

    /** A value that is stored as its stand-in. */
    record Replaced(StandIn standIn, Layout layout) implements Layout {
        @Override
        public void write(Object value, Message.Builder message) {
            layout.write(standIn.encode().apply(value), message);
        }

        @Override
        public Object read(Message message) throws MalformedMessageException {
            return standIn.decode().apply(layout.read(message));
        }
    }
}
