package dev.jangada.planner.aggregate;

import dev.jangada.api.error.JobDefinitionException;
import dev.jangada.api.internal.model.Description;
import java.lang.invoke.MethodType;
import java.util.Optional;
import java.util.OptionalInt;
import org.jspecify.annotations.Nullable;

/**
 * The component of a result record that holds one aggregate. Everything that reflection tells is looked up once.
 *
 * @param column the position of the aggregate
 * @param name the name of the component
 * @param content the boxed class of the component, or of its content if it is an {@code Optional}
 * @param missing what the component holds if there were no values
 * @param scale the declared scale of an average of decimals
 */
record ResultComponent(int column, String name, Class<?> content, Missing missing, OptionalInt scale) {
    /** The ways in which a component can stand for no values. */
    enum Missing {
        EMPTY_OPTIONAL,
        /** A boxed number is null, even for a sum. */
        NULL_BOX,
        /** Any other object is null if the aggregate has no result. */
        NULL_OBJECT,
        /** A primitive needs a result. */
        REFUSED
    }

    static ResultComponent of(int column, Description.Component component, OptionalInt scale) {
        Missing missing;
        if (component.description() instanceof Description.Maybe) {
            missing = Missing.EMPTY_OPTIONAL;
        } else if (component.description().type().isPrimitive()) {
            missing = Missing.REFUSED;
        } else {
            missing = isBoxed(component) ? Missing.NULL_BOX : Missing.NULL_OBJECT;
        }
        return new ResultComponent(column, component.name(), Aggregation.valueClass(component), missing, scale);
    }

    static boolean isBoxed(Description.Component component) {
        return MethodType.methodType(component.description().type()).hasWrappers();
    }

    /** Returns the value of this component for a group. */
    @Nullable
    Object value(OneGroup all) throws Exception {
        Object value = scale.isPresent()
                ? all.states.average(all.state, column, scale.getAsInt())
                : all.result(column, content);
        if (missing == Missing.EMPTY_OPTIONAL) {
            return value instanceof Optional<?>
                    ? value
                    : Optional.ofNullable(all.states.hasValues(all.state, column) ? value : null);
        } else if (missing == Missing.REFUSED && value == null) {
            throw new JobDefinitionException("there are no values to compute " + name
                    + " from: declare that component with a boxed class, or as an Optional");
        }
        return missing == Missing.NULL_BOX && !all.states.hasValues(all.state, column) ? null : value;
    }
}
