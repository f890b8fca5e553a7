package dev.jangada.api.internal.codec;

import dev.jangada.api.error.JobDefinitionException;
import dev.jangada.api.internal.model.Description;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Checks the classes that a codec first meets while the job runs. Implementations are thread-safe. */
public interface ClassInspector {
    /** Accepts every supported class. */
    ClassInspector NONE = new ClassInspector() {};

    /** Checks a class, and returns the check of each of its values if one is needed. */
    default @Nullable Consumer<Object> inspect(Description found) {
        return null;
    }

    /** Adds the origin of a value to the refusal of its class. */
    default JobDefinitionException explain(JobDefinitionException refusal) {
        return refusal;
    }
}
