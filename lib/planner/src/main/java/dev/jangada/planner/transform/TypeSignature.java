package dev.jangada.planner.transform;

import dev.jangada.api.error.JobDefinitionException;
import dev.jangada.api.internal.NullableKeyType;
import dev.jangada.api.type.Schema;
import dev.jangada.api.type.Type;

/** Describes the encoding of a type, so that two versions of a job's code can be compared. */
public final class TypeSignature {
    private TypeSignature() {}

    /** Returns the schema of a type, which includes the constants of enums. A custom type has only its name. */
    public static String of(Type<?> type) {
        if (type instanceof TaggedValue.ValueType tagged) {
            return "tagged " + of(tagged.values());
        }
        try {
            return Schema.of(NullableKeyType.plain(type)).toString();
        } catch (JobDefinitionException custom) {
            return type.name();
        }
    }
}
