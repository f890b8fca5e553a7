package dev.jangada.planner.check;

import dev.jangada.api.annotation.Check;
import dev.jangada.api.internal.Checks;
import dev.jangada.api.staged.StagedOperator;
import dev.jangada.usercode.check.Effects;
import dev.jangada.usercode.classfile.OwnClasses;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Refuses a staged operator that passes a value from {@code plan} to its tasks in a field. They have other instances.
 * It observes which fields {@code plan} changes. A planner cannot run a task, so the bytecode must show whether tasks
 * rely on such a field. Owned by the thread of a planning attempt.
 */
public final class PlanStateCheck {
    private final StagedOperator operator;
    private final Map<Field, Set<Object>> before;

    /** Notes the fields of an operator before it plans. */
    public PlanStateCheck(StagedOperator operator) {
        this.operator = operator;
        this.before = fields(operator);
    }

    /** Checks the operator after it has planned, and before it decodes the plan. */
    public void run() {
        fields(operator).forEach((field, contents) -> {
            if (before.containsKey(field) && !contents.equals(before.get(field))) {
                Effects.useInStages(operator, field).ifPresent(line -> {
                    throw Checks.refusal(
                            Check.STATE,
                            line + " reads the field " + field.getName() + ", which plan(...) of "
                                    + operator.getClass().getName() + " has changed. Tasks run in other JVMs and do"
                                    + " not see that value: return it in the bytes of the plan");
                });
            }
        });
    }

    /** Describes the values of the fields of the user's objects that an operator holds, and of their classes. */
    private static Map<Field, Set<Object>> fields(StagedOperator operator) {
        OwnClasses own = new OwnClasses(operator.getClass());
        Map<Field, Set<Object>> fields = new LinkedHashMap<>();
        Set<Object> seen = Collections.newSetFromMap(new IdentityHashMap<>());
        List<Object> holders = new ArrayList<>(own.contains(operator.getClass()) ? List.of(operator) : List.of());
        for (int i = 0; i < holders.size() && i < Copies.MAX_ELEMENTS; i++) {
            values(holders.get(i)).forEach((field, value) -> {
                fields.computeIfAbsent(field, absent -> new HashSet<>()).add(value == null ? "null" : describe(value));
                if (value != null && Copies.hasOwnFields(value.getClass(), own::contains) && seen.add(value)) {
                    holders.add(value);
                }
            });
        }
        return fields;
    }

    /** Returns the fields of an object, and the static ones of its class and of the class that encloses that. */
    private static Map<Field, @Nullable Object> values(Object holder) {
        Map<Field, @Nullable Object> values = new LinkedHashMap<>();
        try {
            List<Field> all = new ArrayList<>(Copies.declared(holder.getClass()));
            Stream.of(holder.getClass(), holder.getClass().getNestHost())
                    .flatMap(each -> Stream.of(each.getDeclaredFields()))
                    .filter(field -> Modifier.isStatic(field.getModifiers()))
                    .forEach(all::add);
            for (Field field : all) {
                values.put(field, field.trySetAccessible() ? field.get(holder) : null);
            }
            return values;
        } catch (IllegalAccessException | LinkageError e) {
            return values; // What cannot be read passes.
        }
    }

    /** Returns the contents of a value or, if it cannot be copied, its identity and size. */
    private static Object describe(Object value) {
        int size = value instanceof Map<?, ?> map ? map.size() : value instanceof Collection<?> all ? all.size() : 0;
        return List.of(
                value.getClass(),
                size,
                Copies.contents(value).<Object>map(parts -> parts).orElse(System.identityHashCode(value)));
    }
}
