package dev.jangada.planner.check;

import dev.jangada.api.JobDefinition;
import dev.jangada.api.annotation.Check;
import dev.jangada.api.error.JobDefinitionException;
import dev.jangada.planner.graph.Node;
import dev.jangada.planner.graph.NodeTable;
import dev.jangada.usercode.CallSite;
import dev.jangada.usercode.check.Effects;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Refuses a definition in which two functions capture one {@linkplain Copies container} or use one field with different
 * contents. Both would see the last contents, because they run after {@code define}. Owned by the thread that calls
 * {@code define}.
 */
public final class Captures {
    private static final int MAX_DEPTH = 12;
    private static final Pattern OURS =
            Pattern.compile("dev\\.jangada\\.(planner|api|formats|tables|scripts|exec)\\..*");

    /** The classes in which we keep functions, apart from records and lambdas. */
    private static final Pattern HOLDERS = Pattern.compile(".*\\.planner\\.(aggregate|check)\\..*|java.util.Optional");

    private static final ClassValue<Kind> KINDS = new ClassValue<>() {
        @Override
        protected Kind computeValue(Class<?> type) {
            return new Kind(
                    OURS.matcher(type.getName()).matches() || type == Optional.class,
                    HOLDERS.matcher(type.getName()).matches());
        }
    };

    private static final int MAX_SHARED = 100_000;

    /** The identity hashes of the thread-safe containers that definitions in this JVM have captured. */
    private static final Set<Integer> CAPTURED = ConcurrentHashMap.newKeySet();

    /** By the container, or by the job and the name of its field. */
    private final IdentityHashMap<Object, Map<String, Capture>> latest = new IdentityHashMap<>();

    private final Set<Object> visited = Collections.newSetFromMap(new IdentityHashMap<>());
    private int checkedNodes;

    /**
     * The latest capture of an object.
     *
     * @param constants the function's other variables, which may select its own entry of a table
     * @param functionsWithContents all functions that have captured the object since it last changed
     */
    private record Capture(
            Object function, List<?> constants, Set<?> contents, CallSite call, List<Object> functionsWithContents) {}

    private record Kind(boolean isOurs, boolean isHolder) {}

    /** Checks the functions of the nodes that were added since the last call. */
    public void check(NodeTable nodes) {
        for (; checkedNodes < nodes.all().size(); checkedNodes++) {
            Node node = nodes.all().get(checkedNodes);
            if (node instanceof Node.Transformed step) {
                check(step.transform(), nodes.callSite(node));
            } else if (node instanceof Node.Grouping grouping) {
                check(List.of(grouping.reduction(), grouping.spec()), nodes.callSite(node));
            }
        }
    }

    /** Checks a function, or the functions that an object of the planner holds. */
    public void check(Object function, CallSite call) {
        visited.clear();
        if (call.hasCheck(Check.CAPTURE)) {
            visit(function, call, 0);
        }
    }

    private void visit(@Nullable Object value, CallSite call, int depth) {
        if (value == null || value instanceof Node || depth > MAX_DEPTH || !visited.add(value)) {
            return;
        }
        Kind kind = KINDS.get(value.getClass());
        boolean isOurs = kind.isOurs();
        try {
            if (value instanceof List<?> all) {
                all.stream().limit(Copies.MAX_ELEMENTS).forEach(each -> visit(each, call, depth + 1));
            } else if (isFunction(value) || (isOurs && value instanceof Record) || kind.isHolder()) {
                for (Object field : Copies.fields(value)) {
                    if (isOurs || field == null || isFunction(field)) {
                        visit(field, call, depth + 1);
                    } else if (field instanceof JobDefinition) {
                        for (Field part : Copies.declared(field.getClass())) {
                            note(value, field, part.trySetAccessible() ? part : null, call);
                        }
                    } else {
                        note(value, field, null, call);
                    }
                }
            }
        } catch (JobDefinitionException e) {
            throw e;
        } catch (IllegalAccessException | RuntimeException e) {
            return; // What cannot be read passes, such as a lambda of the JDK.
        }
    }

    private static boolean isFunction(Object value) {
        return value.getClass().isHidden() || value.getClass().isAnonymousClass();
    }

    /** Returns whether the running tasks of an earlier definition may be changing a container. */
    private static boolean isShared(Object container) {
        if (CAPTURED.size() > MAX_SHARED) {
            CAPTURED.clear();
        }
        return container.getClass().getName().startsWith("java.util.concurrent.")
                && !CAPTURED.add(System.identityHashCode(container));
    }

    /** Notes the contents of a captured object, or of one of its fields. */
    private void note(Object function, Object captured, @Nullable Field part, CallSite call)
            throws IllegalAccessException {
        Copies copies = new Copies();
        Object value = part == null ? captured : part.get(captured);
        String name = part == null ? "" : part.getName();
        if (value == null
                || copies.of(value).isEmpty()
                || (!copies.isMutable && (part == null || Modifier.isFinal(part.getModifiers())))
                || (!latest.getOrDefault(captured, Map.of()).containsKey(name)
                        && copies.containers.keySet().stream().anyMatch(Captures::isShared))) {
            return;
        }
        List<@Nullable Object> constants = new ArrayList<>();
        for (Object field : Copies.fields(function)) {
            if (field != captured) {
                constants.add(
                        Copies.isConstant(field) || field instanceof Record ? field : System.identityHashCode(field));
            }
        }
        Map<String, Capture> captures = latest.computeIfAbsent(captured, absent -> new HashMap<>());
        Capture before = captures.get(name);
        Set<?> contents = new HashSet<>(copies.parts);
        List<Object> functions = before != null && before.contents().equals(contents)
                ? before.functionsWithContents()
                : new ArrayList<>();
        functions.add(function);
        Capture now = new Capture(function, constants, contents, call, functions);
        captures.put(name, now);
        if (before != null
                && !before.contents().equals(contents)
                && !isFilled(value, before, now)
                && isUsed(before, captured, part)
                && (part == null || Effects.uses(function, part))) {
            throw call.refusal(
                    Check.CAPTURE,
                    "the functions of " + before.call() + " and " + call + " capture the same "
                            + (part == null ? value.getClass().getSimpleName() : "field " + name)
                            + " with different contents, but both would see only its last contents: give each function"
                            + " its own copy, or fill it before the first function captures it");
        }
    }

    /** Returns whether a function needs the contents at the time of a capture for more than a log. */
    private static boolean isUsed(Capture capture, Object captured, @Nullable Field part)
            throws IllegalAccessException {
        for (Object function : capture.functionsWithContents()) {
            if (part == null ? !onlyLogs(function, captured) : Effects.uses(function, part)) {
                return true;
            }
        }
        return false;
    }

    private static boolean onlyLogs(Object function, Object captured) throws IllegalAccessException {
        List<?> variables = Copies.fields(function);
        return IntStream.range(0, variables.size())
                .filter(index -> variables.get(index) == captured)
                .allMatch(index -> Effects.onlyLogs(function, index));
    }

    /** Returns whether a table has only gained entries that the earlier function may need, or may never look at. */
    private static boolean isFilled(Object table, Capture before, Capture now) {
        boolean isOtherCode = before.function().getClass() != now.function().getClass();
        return now.contents().containsAll(before.contents())
                && (before.function() == now.function()
                        || !before.constants().equals(now.constants())
                        || (isOtherCode && (before.contents().isEmpty() || !(table instanceof Collection<?>))));
    }
}
