package dev.jangada.planner.check;

import dev.jangada.api.error.JobDefinitionException;
import dev.jangada.usercode.check.StaticUses;
import dev.jangada.usercode.check.StaticUses.Name;
import dev.jangada.usercode.classfile.OwnClasses;
import dev.jangada.usercode.loader.ReloadingClassLoader;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Chooses the classes for a retry of a job that is part of the running program. The retry must not see what an earlier
 * attempt has left in a static field, so it gets new classes, as on a cluster. Libraries are not loaded again, because
 * the program may have set them up. Immutable.
 *
 * <p>The program may also have set a static field of the job. New classes alone would then be wrong:
 *
 * <ol>
 *   <li>A test sets a static threshold, and the first tasks use it.
 *   <li>A task fails. Its retry sees the threshold of the static initializer, and keeps other records.
 * </ol>
 */
public final class RetryClasses {
    private final Class<?> job;
    private final OwnClasses own;
    private final StaticUses uses;
    private final Map<Name, Object> atStart;

    /** Notes the static fields that a job reads, which initializes their classes. No attempt may have run yet. */
    public RetryClasses(Class<?> job) {
        this.job = job;
        this.own = new OwnClasses(job.isHidden() ? job.getNestHost() : job);
        this.uses = StaticUses.of(job);
        this.atStart = contents(job);
    }

    /** Returns the class that the program has. */
    public Class<?> job() {
        return job;
    }

    /**
     * Returns the job's class for a retry.
     *
     * @throws JobDefinitionException if neither the existing classes nor new ones are as the job found them
     */
    public Class<?> next() {
        if (atStart.isEmpty()) {
            return job;
        }
        Optional<Class<?>> fresh = reloaded();
        Optional<Name> preset = fresh.flatMap(type -> differences(type).stream()
                .filter(name -> !uses.changed().contains(name))
                .findFirst());
        if (fresh.isPresent() && preset.isEmpty()) {
            return fresh.get();
        }
        List<Name> changed = differences(job);
        if (changed.isEmpty()) {
            return job;
        }
        throw new JobDefinitionException("a task cannot be retried in this JVM, because the static field "
                + changed.get(0) + " has changed since the job started, and "
                + preset.map(name -> "new classes would lack the value that this program gave " + name
                                + ": pass that value as an argument of the job")
                        .orElse("the job's class cannot be loaded again: make it a named class on the class path"));
    }

    private Optional<Class<?>> reloaded() {
        try {
            return own.contains(job)
                    ? Optional.of(
                            new ReloadingClassLoader(job.getClassLoader(), own::contains).loadClass(job.getName()))
                    : Optional.empty();
        } catch (ClassNotFoundException e) {
            return Optional.empty(); // A lambda has no class file.
        }
    }

    private List<Name> differences(Class<?> type) {
        Map<Name, Object> now = contents(type);
        return atStart.entrySet().stream()
                .filter(field -> !field.getValue().equals(now.get(field.getKey())))
                .map(Map.Entry::getKey)
                .toList();
    }

    /** Describes the fields that can change, in the loader of a class. */
    private Map<Name, Object> contents(Class<?> type) {
        Map<Name, Object> contents = new HashMap<>();
        for (Name name : uses.read()) {
            try {
                Field field =
                        Class.forName(name.owner(), true, type.getClassLoader()).getDeclaredField(name.field());
                Object value = field.trySetAccessible() ? field.get(null) : null;
                if (!Modifier.isFinal(field.getModifiers()) || !isConstant(value)) {
                    contents.put(name, value == null ? "null" : describe(value));
                }
            } catch (ReflectiveOperationException | LinkageError e) {
                // The job cannot use the field either.
            }
        }
        return contents;
    }

    /** The constants of the job's own enums may have fields. */
    private boolean isConstant(@Nullable Object value) {
        return Copies.isConstant(value) && !(value instanceof Enum<?> && own.contains(value.getClass()));
    }

    /** Returns what is equal for equal values of two loaders: the size and, if it can be copied, the contents. */
    private Object describe(Object value) {
        int size = value instanceof Map<?, ?> map ? map.size() : value instanceof Collection<?> all ? all.size() : 0;
        Copies copies = new Copies(own::contains);
        List<String> parts = copies.of(value).isEmpty()
                ? List.of()
                : copies.parts.stream()
                        .map(part -> String.valueOf(part.value()))
                        .sorted()
                        .toList();
        return List.of(size, parts);
    }
}
