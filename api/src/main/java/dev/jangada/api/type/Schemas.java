package dev.jangada.api.type;

import dev.jangada.api.error.JobDefinitionException;
import dev.jangada.api.internal.model.Description;
import java.lang.invoke.MethodType;

/** Derives the schema of a description, and decides which fields have a marker for null. Thread-safe. */
final class Schemas {
    private Schemas() {}

    /**
     * Returns the schema.
     *
     * @throws JobDefinitionException if the class of some values is not known
     */
    static Schema of(Description values) {
        if (values instanceof Description.Scalar) {
            return Types.scalar(values).schema();
        } else if (values instanceof Description.Structure structure) {
            return new Schema.Struct(structure.components().stream()
                    .map(component -> new Schema.Field(component.name(), ofComponent(component.description())))
                    .toList());
        } else if (values instanceof Description.Sequence sequence) {
            return new Schema.ListOf(of(sequence.element()));
        } else if (values instanceof Description.Mapping map) {
            return new Schema.MapOf(of(map.key()), of(map.value()));
        } else if (values instanceof Description.Maybe maybe) {
            return new Schema.OptionalOf(of(maybe.content()));
        } else if (values instanceof Description.Converted converted) {
            return of(converted.stored().description());
        }
        throw new JobDefinitionException("a " + values.type().getSimpleName()
                + " has no schema, because its values may be of several classes or contain themselves, so other"
                + " programs could not read it: use a record of known classes");
    }

    /** A {@code Long} has the marker that a {@code long} lacks, so its schema is that of an {@code Optional}. */
    private static Schema ofComponent(Description component) {
        Schema schema = of(component);
        return hasMarker(component) && !hasMarker(schema) ? new Schema.OptionalOf(schema) : schema;
    }

    /** Returns whether a component is encoded after a marker. An {@code Optional} has one of its own. */
    static boolean hasMarker(Description component) {
        return component instanceof Description.Scalar
                ? !component.type().isPrimitive()
                : !(component instanceof Description.Maybe);
    }

    /** Returns whether a field of a struct is encoded after a marker. */
    static boolean hasMarker(Schema field) {
        return field instanceof Schema.Primitive primitive
                ? !MethodType.methodType(primitive.valueClass()).hasWrappers()
                : !(field instanceof Schema.OptionalOf);
    }
}
