package dev.jangada.planner.aggregate;

import dev.jangada.api.internal.model.Description.Component;
import java.lang.annotation.Annotation;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalInt;

/** Reads the scales that the components of an aggregate's result declare with {@code @Decimal}. */
final class DeclaredScales {
    /** The annotation is found by its name, because it belongs to a plugin on which the planner does not depend. */
    private static final String DECIMAL = "dev.jangada.tables.Decimal";

    private DeclaredScales() {}

    /** Returns the scale to which each aggregate is rounded, if any. The aggregates fill the last components. */
    static List<OptionalInt> ofAverages(List<AggregateColumn> columns, Component[] components) {
        List<OptionalInt> scales = new ArrayList<>();
        for (int i = 0; i < columns.size(); i++) {
            Component component = components[components.length - columns.size() + i];
            boolean isRounded = columns.get(i).kind() == AggregateColumn.Kind.AVERAGE
                    && Aggregation.valueClass(component) == BigDecimal.class;
            scales.add(isRounded ? scale(component) : OptionalInt.empty());
        }
        return scales;
    }

    private static OptionalInt scale(Component component) {
        for (Annotation annotation : component.annotations()) {
            if (annotation.annotationType().getName().equals(DECIMAL)) {
                try {
                    return OptionalInt.of((Integer)
                            annotation.annotationType().getMethod("scale").invoke(annotation));
                } catch (ReflectiveOperationException e) {
                    throw new IllegalStateException(DECIMAL + " has no scale", e);
                }
            }
        }
        return OptionalInt.empty();
    }
}
