package dev.jangada.api.internal.model;

import dev.jangada.api.error.JobDefinitionException;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Supplier;

/**
 * The conversions that one job has registered. Thread-safe.
 *
 * <p>Types and formats are created by static methods, which cannot receive the job. The planner therefore makes an
 * instance current for the thread that calls {@code define}. A static registry would let one job change another.
 */
public final class JobTypes {
    private static final JobTypes NONE = new JobTypes();
    private static final ThreadLocal<JobTypes> CURRENT = ThreadLocal.withInitial(() -> NONE);

    private final List<Conversion> conversions = new CopyOnWriteArrayList<>();
    private final Map<Class<?>, Object> types = new ConcurrentHashMap<>();

    /** Returns those of the job that this thread is defining. Outside a job, there are no conversions. */
    public static JobTypes current() {
        return CURRENT.get();
    }

    /** Makes this instance current, and returns the action that restores the previous one. */
    public Runnable enter() {
        JobTypes before = CURRENT.get();
        CURRENT.set(this);
        return () -> {
            if (before == NONE) {
                CURRENT.remove();
            } else {
                CURRENT.set(before);
            }
        };
    }

    /** Calls a function while this instance is current. */
    public <T> T call(Supplier<T> function) {
        Runnable leave = enter();
        try {
            return function.get();
        } finally {
            leave.run();
        }
    }

    /** Adds a conversion. Each class can have only one. */
    public void add(Conversion conversion) {
        if (conversions.stream().anyMatch(other -> other.type() == conversion.type())) {
            throw new JobDefinitionException(
                    "type(" + conversion.type().getSimpleName() + ".class, ...) is called twice: remove one call");
        }
        conversions.add(conversion);
        types.clear();
    }

    /** Returns the conversions in the order of their registration. */
    public List<Conversion> conversions() {
        return List.copyOf(conversions);
    }

    /** Returns the cache of the types that were derived with these conversions, by their classes. */
    public Map<Class<?>, Object> types() {
        return types;
    }
}
