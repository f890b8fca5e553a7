package dev.jangada.master.codec;

import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.EnumDescriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Descriptors.FieldDescriptor.JavaType;
import com.google.protobuf.Message;
import dev.jangada.master.codec.Conversion.StandIn;
import dev.jangada.master.codec.Conversion.Step;
import java.lang.invoke.MethodType;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;

/**
 * Derives the {@link Layout} of a record in a message from the names in both, so that no component can be forgotten.
 * The {@code .proto} files alone define the format.
 *
 * <ul>
 *   <li>The component {@code timeMillis} is stored in the field {@code time_millis}, and {@code isStored} in
 *       {@code stored}.
 *   <li>A record is stored in a nested message. If no field has its name, its components are fields of the enclosing
 *       message. A record with one component may also be stored as that component.
 *   <li>A sealed type is stored in a oneof, whose fields have the names of the cases.
 *   <li>An enum is stored as its name, or as a protobuf enum with the same names. Those may have the prefix that the
 *       {@code UNSPECIFIED} value has.
 *   <li>A list needs a repeated field, a sorted map a map field, and an optional a field that can be absent.
 * </ul>
 *
 * <p>{@link Codecs} registers the exceptions to these rules. After that, a mapper is thread-safe.
 */
final class RecordMapper {
    /** A component of a record, or a case of a sealed type. */
    private record Member(Class<?> owner, String name) {}

    private final Map<Member, String> fieldNames = new HashMap<>();
    private final Map<Member, Step<Object, Object>> checks = new HashMap<>();
    private final Map<Class<?>, StandIn> standIns = new HashMap<>();
    private final Map<Class<?>, Enum<?>> unspecified = new HashMap<>();

    /** Many fields store the same type, such as a cause. Its layout is derived once. */
    private final Map<Placement, Layout> layouts = new ConcurrentHashMap<>();

    private record Placement(Class<?> type, Descriptor message) {}

    /** Stores a component or a case in a field of another name. */
    RecordMapper rename(Class<?> owner, String member, String field) {
        fieldNames.put(member(owner, member), field);
        return this;
    }

    /** Passes each decoded value of a component through {@code check}, which may refuse or replace it. */
    @SuppressWarnings("unchecked") // The caller names the type of the component.
    <T> RecordMapper check(Class<?> owner, String component, Step<T, T> check) {
        checks.put(member(owner, component), (Step<Object, Object>) check);
        return this;
    }

    /** Stores all values of a type as values of another type, which may be a message. */
    @SuppressWarnings("unchecked") // The functions get only values of the two classes.
    <V, S> RecordMapper replace(Class<V> type, Class<S> standIn, Function<V, S> encode, Step<S, V> decode) {
        standIns.put(type, new StandIn(standIn, (Function<Object, Object>) encode, (Step<Object, Object>) decode));
        return this;
    }

    /** Decodes the {@code UNSPECIFIED} value of an enum as {@code constant}. By default it is malformed. */
    RecordMapper unspecifiedIs(Enum<?> constant) {
        unspecified.put(constant.getDeclaringClass(), constant);
        return this;
    }

    private static Member member(Class<?> owner, String name) {
        boolean exists = owner.isSealed()
                ? Arrays.stream(owner.getPermittedSubclasses())
                        .anyMatch(each -> each.getSimpleName().equals(name))
                : Arrays.stream(owner.getRecordComponents())
                        .anyMatch(each -> each.getName().equals(name));
        require(exists, owner.getName() + " has no member " + name);
        return new Member(owner, name);
    }

    /**
     * Returns the layout of a record or a sealed type in the fields of {@code message}.
     *
     * @throws IllegalStateException if a component, a case or a constant has no counterpart of the right type
     */
    Layout layout(Class<?> type, Descriptor message) {
        // This is not computeIfAbsent, because deriving a layout adds those of the components.
        Placement key = new Placement(type, message);
        Layout layout = layouts.get(key);
        if (layout == null) {
            layout = derive(type, message);
            layouts.put(key, layout);
        }
        return layout;
    }

    private Layout derive(Class<?> type, Descriptor message) {
        StandIn standIn = standIns.get(type);
        if (standIn != null) {
            return new Layout.Replaced(standIn, layout(standIn.type(), message));
        } else if (type.isSealed()) {
            return cases(type, message);
        }
        List<Layout> components = new ArrayList<>();
        for (RecordComponent component : type.getRecordComponents()) {
            String name = fieldName(type, component.getName());
            Class<?> raw = component.getType();
            boolean isInline = message.findFieldByName(name) == null && (raw.isRecord() || raw.isSealed());
            components.add(isInline ? layout(raw, message) : inField(component.getGenericType(), field(message, name)));
        }
        return new Layout.Components(shape(type), components);
    }

    private Layout cases(Class<?> type, Descriptor message) {
        Map<Class<?>, Layout> byClass = new HashMap<>();
        Map<FieldDescriptor, Layout> byField = new HashMap<>();
        require(message.getRealOneofs().size() == 1, message.getName() + " needs one oneof for " + type.getName());
        for (Class<?> each : type.getPermittedSubclasses()) {
            FieldDescriptor field = field(message, fieldName(type, each.getSimpleName()));
            byClass.put(each, inField(each, field));
            byField.put(field, byClass.get(each));
        }
        return new Layout.Cases(message.getRealOneofs().get(0), byClass, byField);
    }

    private Layout inField(Type type, FieldDescriptor field) {
        if (type instanceof ParameterizedType generic && generic.getRawType() == Optional.class) {
            require(field.hasPresence(), field.getFullName() + " must be optional");
            return new Layout.InOptionalField(field, conversion(generic.getActualTypeArguments()[0], field));
        }
        return new Layout.InField(field, conversion(type, field));
    }

    /** Returns the conversion for the whole content of a field. */
    private Conversion conversion(Type type, FieldDescriptor field) {
        if (!(type instanceof ParameterizedType generic)) {
            return field.isRepeated() ? onlyComponent((Class<?>) type, field) : element((Class<?>) type, field);
        }
        Type[] arguments = generic.getActualTypeArguments();
        if (generic.getRawType() == List.class) {
            require(field.isRepeated(), field.getFullName() + " must be repeated");
            return new Conversion.Elements(element((Class<?>) arguments[0], field));
        }
        require(field.isMapField(), field.getFullName() + " cannot store a " + type);
        Descriptor entry = field.getMessageType();
        return new Conversion.Entries(
                field, inField(arguments[0], field(entry, "key")), inField(arguments[1], field(entry, "value")));
    }

    /** Returns the conversion for one value of a field. */
    private Conversion element(Class<?> type, FieldDescriptor field) {
        StandIn standIn = standIns.get(type);
        if (standIn != null) {
            return new Conversion.Replaced(standIn, element(standIn.type(), field));
        } else if (type.isEnum()) {
            return constants(type, field);
        } else if (field.getJavaType() == JavaType.MESSAGE) {
            return Message.class.isAssignableFrom(type)
                    ? new Conversion.Unchanged()
                    : new Conversion.Nested(field, layout(type, field.getMessageType()));
        } else if (type.isRecord()) {
            return onlyComponent(type, field);
        }
        Class<?> boxed = MethodType.methodType(type).wrap().returnType();
        require(field.isRepeated() || boxed.isInstance(field.getDefaultValue()), field + " cannot store a " + type);
        return new Conversion.Unchanged();
    }

    private Conversion onlyComponent(Class<?> type, FieldDescriptor field) {
        require(type.isRecord() && type.getRecordComponents().length == 1, field + " cannot store a " + type);
        RecordComponent only = type.getRecordComponents()[0];
        RecordAccessor shape = shape(type);
        StandIn component = new StandIn(only.getType(), record -> shape.get(record, 0), value -> shape.create(value));
        return new Conversion.Replaced(component, conversion(only.getGenericType(), field));
    }

    private Conversion constants(Class<?> type, FieldDescriptor field) {
        Map<Object, Object> encoded = new LinkedHashMap<>();
        Map<Object, Object> decoded = new HashMap<>();
        for (Object constant : type.getEnumConstants()) {
            String name = ((Enum<?>) constant).name();
            Object stored = field.getJavaType() == JavaType.STRING ? name : value(field.getEnumType(), name);
            encoded.put(constant, stored);
            decoded.put(stored, constant);
        }
        if (unspecified.containsKey(type)) {
            decoded.put(field.getDefaultValue(), unspecified.get(type));
        }
        return new Conversion.Constants(field, encoded, decoded);
    }

    private static Object value(EnumDescriptor type, String name) {
        String prefixed = type.findValueByNumber(0).getName().replace("UNSPECIFIED", name);
        Object value = type.findValueByName(type.findValueByName(prefixed) == null ? name : prefixed);
        require(value != null, type.getName() + " has no value for " + name);
        return value;
    }

    private RecordAccessor shape(Class<?> type) {
        List<Step<Object, Object>> ofComponents = new ArrayList<>();
        for (RecordComponent component : type.getRecordComponents()) {
            ofComponents.add(checks.getOrDefault(new Member(type, component.getName()), value -> value));
        }
        return new RecordAccessor(type, ofComponents);
    }

    private String fieldName(Class<?> owner, String member) {
        String words = words(member, '_');
        return fieldNames.getOrDefault(new Member(owner, member), words.startsWith("is_") ? words.substring(3) : words);
    }

    private static FieldDescriptor field(Descriptor message, String name) {
        FieldDescriptor field = message.findFieldByName(name);
        require(field != null, message.getName() + " has no field " + name);
        return field;
    }

    /** Splits a name in camel case into lower-case words. */
    static String words(String name, char separator) {
        StringBuilder words = new StringBuilder();
        for (int i = 0; i < name.length(); i++) {
            char c = name.charAt(i);
            if (Character.isUpperCase(c) && i > 0) {
                words.append(separator);
            }
            words.append(Character.toLowerCase(c));
        }
        return words.toString();
    }

    private static void require(boolean condition, String problem) {
        if (!condition) {
            throw new IllegalStateException(problem);
        }
    }
}
