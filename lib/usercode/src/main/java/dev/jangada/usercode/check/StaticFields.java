package dev.jangada.usercode.check;

import dev.jangada.api.annotation.Check;
import dev.jangada.usercode.check.Site.Phase;
import dev.jangada.usercode.classfile.ClassFiles;
import dev.jangada.usercode.classfile.ClassFiles.Field;
import dev.jangada.usercode.classfile.Method;
import dev.jangada.usercode.classfile.Operands.Parameter;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.tree.MethodInsnNode;

/**
 * Finds a static field that a job reads, and whose value depends on what has run in the JVM before. Not thread-safe.
 */
final class StaticFields {
    /** Bounds the calls, fields and elements through which an object is followed. */
    private static final int MAX_DEPTH = 8;

    /** Bounds the time for a job in a large application. The classes nearest to the submission come first. */
    private static final int MAX_CLASSES = 300;

    /** The methods of the JDK that modify their receiver or, if they are static, their first argument. */
    static final Pattern MODIFIES = Pattern.compile("java/(util/(?!logging/)[\\w/$]+|lang/StringBu\\w+)\\."
            + "(add|put|set|remove|clear|load|append|offer|push|merge|compute|retain|fill|increment|getAnd).*");

    /** The methods of the JDK that return a part or a view of their receiver. */
    private static final Pattern RETURNS_PART = Pattern.compile("java/util/[\\w/]+\\.(get|values|keySet)\\(");

    private static final Pattern SEEDS = Pattern.compile("java/[\\w/]+\\.setSeed");

    private final ClassFiles classes;
    /** The instructions that {@code define} and the job's constructor run. */
    private final List<Site> setup;

    private final Map<Field, List<Site>> reads = new LinkedHashMap<>();
    private final LogFlow logs;

    private final Set<Field> assigned = new HashSet<>();
    private final Set<Field> assignedInSetup = new HashSet<>();
    private final Set<Method> reachable = new HashSet<>();
    private final Map<Method, List<Site>> effects = new HashMap<>();

    StaticFields(ClassFiles classes, Set<Site> code, LogFlow logs) {
        this.logs = logs;
        this.classes = classes;
        this.setup = code.stream().filter(site -> site.phase() == Phase.SETUP).toList();
        for (Site site : code) {
            reachable.add(site.method());
            field(site).filter(field -> site.opcode() == Opcodes.PUTSTATIC).ifPresent(field -> {
                assigned.add(field);
                if (site.phase() == Phase.SETUP) {
                    assignedInSetup.add(field);
                }
            });
            field(site)
                    .filter(field -> site.opcode() == Opcodes.GETSTATIC && site.phase() != Phase.EXEMPT)
                    .filter(field -> !classes.suppresses(Check.HOST, field.owner(), field.node().visibleAnnotations))
                    .ifPresent(field -> reads.computeIfAbsent(field, absent -> new ArrayList<>())
                            .add(site));
        }
    }

    /** Describes the first generator in a static field from which {@code define} draws without seeding it. */
    Optional<String> drawnFrom(Pattern draws) {
        return receivers(draws)
                .filter(field -> field.node().desc.contains("Random") && isUsed(field))
                .filter(field ->
                        !assignedInSetup.contains(field) && receivers(SEEDS).noneMatch(field::equals))
                .findFirst()
                .map(field -> describe(field, "from which define draws"));
    }

    /** Returns the static fields whose objects {@code define} passes to certain methods, also through its helpers. */
    private Stream<Field> receivers(Pattern methods) {
        return setup.stream()
                .filter(site -> site.calls(methods) && ReachableCode.phaseOfCallee(site) == Phase.SETUP)
                .flatMap(Site::operands)
                .flatMap(source -> fieldsInSetup(source, 0));
    }

    private Stream<Field> fieldsInSetup(Site source, int depth) {
        return roots(source, depth)
                .flatMap(root -> root.instruction() instanceof Parameter parameter
                        ? setup.stream()
                                .filter(call -> callee(call).equals(Optional.of(root.method())))
                                .flatMap(call -> call.operand(parameter.index))
                                .flatMap(argument -> fieldsInSetup(argument, depth + 1))
                        : field(root).stream());
    }

    /**
     * Describes the first field that gets its value from code that no worker runs.
     *
     * @param program the classes from which to search for assignments, by their internal names
     */
    Optional<String> setElsewhere(List<String> program) {
        Queue<String> pending = new ArrayDeque<>(reads.isEmpty() ? List.of() : program);
        reads.keySet().forEach(field -> pending.add(field.owner().name));
        Set<String> seen = new HashSet<>();
        while (!pending.isEmpty() && seen.size() < MAX_CLASSES) {
            String name = pending.remove();
            if (classes.type(name).isEmpty() || !seen.add(name)) {
                continue;
            }
            for (Method method : classes.methods(name)
                    .filter(each -> !reachable.contains(each))
                    .toList()) {
                // This saves the analysis of nearly all methods.
                boolean isSuspect = Site.all(method)
                        .flatMap(site -> Stream.concat(
                                Stream.of(site), callee(site).stream().flatMap(Site::all)))
                        .anyMatch(site -> field(site).filter(reads::containsKey).isPresent());
                for (Site site : Site.all(method).toList()) {
                    site.callee().ifPresent(callee -> pending.add(callee.owner));
                    Optional<Field> field = (isSuspect ? modifiedBy(site, 0) : Stream.<Site>empty())
                            .flatMap(root -> field(root).stream())
                            .filter(this::isUsed)
                            .findFirst();
                    if (field.isPresent()) {
                        return Optional.of(describe(field.get(), "which " + site.line() + " sets outside the job"));
                    }
                }
            }
        }
        // Such a field can only be set by reflection, or by a class that was not searched.
        return reads.keySet().stream()
                .filter(field -> (field.node().access & Opcodes.ACC_FINAL) == 0 && !assigned.contains(field))
                .filter(this::isUsed)
                .findFirst()
                .map(field -> describe(field, "which the job never sets"));
    }

    /** Returns the first read of a field whose value reaches more than a log. */
    private Optional<Site> use(Field field) {
        return reads.getOrDefault(field, List.of()).stream()
                .filter(read -> !logs.isOnlyLogged(read))
                .findFirst();
    }

    private boolean isUsed(Field field) {
        return use(field).isPresent();
    }

    private String describe(Field field, String origin) {
        return use(field).orElseThrow().line() + " reads the static field " + field.node().name + ", " + origin;
    }

    /**
     * Returns the assignments of static fields that an instruction makes, and the roots of the objects that it
     * modifies.
     */
    private Stream<Site> modifiedBy(Site site, int depth) {
        int opcode = site.opcode();
        if (opcode == Opcodes.PUTSTATIC) {
            return Stream.of(site);
        } else if (opcode == Opcodes.PUTFIELD || site.storesElement() || site.calls(MODIFIES)) {
            return site.operand(0).flatMap(source -> roots(source, 0));
        }
        return callee(site)
                .filter(method -> depth < MAX_DEPTH && (!reachable.contains(method) || isSetter(site)))
                .stream()
                .flatMap(method -> effects(method, depth + 1).stream())
                .flatMap(root -> inCaller(site, root, 0));
    }

    /**
     * A method that the job calls too may fill a cache, which gives the same results on a worker. A call is taken for
     * that of a setter if it has arguments and its result is not used.
     */
    private static boolean isSetter(Site site) {
        String descriptor = site.callee().orElseThrow().desc;
        return !descriptor.startsWith("()")
                && (descriptor.endsWith(")V") || site.instruction().getNext().getOpcode() == Opcodes.POP);
    }

    private List<Site> effects(Method method, int depth) {
        if (effects.putIfAbsent(method, List.of()) == null) {
            List<Site> roots = Site.all(method)
                    .flatMap(site -> modifiedBy(site, depth).filter(root -> counts(site, root)))
                    .distinct()
                    .toList();
            effects.put(method, roots);
        }
        return effects.getOrDefault(method, List.of());
    }

    /**
     * Of the static fields that a method of the job sets, only those count that store an argument, and that {@code
     * define} does not assign.
     */
    private boolean counts(Site change, Site root) {
        return !reachable.contains(change.method())
                || root.instruction() instanceof Parameter
                || (change.method().node().desc.endsWith(")V")
                        && Site.dependsOnParameter(Stream.of(change))
                        && field(root).filter(assignedInSetup::contains).isEmpty());
    }

    /**
     * Follows an object back through casts, fields, elements and getters, to a static field, a parameter or its
     * creation.
     */
    private Stream<Site> roots(Site source, int depth) {
        int opcode = source.opcode();
        if (depth >= MAX_DEPTH || opcode == Opcodes.ALOAD) {
            return Stream.empty();
        } else if (opcode == Opcodes.GETFIELD
                || opcode == Opcodes.CHECKCAST
                || opcode == Opcodes.AALOAD
                || source.calls(RETURNS_PART)) {
            return source.operand(0).flatMap(whole -> roots(whole, depth + 1));
        } else if (source.instruction() instanceof MethodInsnNode) {
            return callee(source).stream()
                    .flatMap(Site::all)
                    .filter(each -> each.opcode() == Opcodes.ARETURN)
                    .flatMap(Site::operands)
                    .flatMap(result -> roots(result, depth + 1))
                    .distinct()
                    .flatMap(root -> inCaller(source, root, depth + 1));
        }
        return Stream.of(source);
    }

    /** Replaces a parameter of the called method with the roots of the argument. */
    private Stream<Site> inCaller(Site call, Site root, int depth) {
        return root.instruction() instanceof Parameter parameter
                ? call.operand(parameter.index).flatMap(argument -> roots(argument, depth))
                : Stream.of(root).filter(each -> field(each).isPresent());
    }

    private Optional<Method> callee(Site site) {
        return site.callee()
                .filter(call -> !call.name.equals("<init>"))
                .flatMap(call -> classes.method(call.owner, call.name, call.desc));
    }

    private Optional<Field> field(Site site) {
        return classes.staticField(site.instruction());
    }
}
