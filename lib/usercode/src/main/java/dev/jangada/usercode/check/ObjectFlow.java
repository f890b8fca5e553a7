package dev.jangada.usercode.check;

import dev.jangada.usercode.check.Site.Phase;
import dev.jangada.usercode.classfile.ClassFiles;
import dev.jangada.usercode.classfile.ClassFiles.Field;
import dev.jangada.usercode.classfile.Method;
import dev.jangada.usercode.classfile.Operands.Parameter;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.tree.InvokeDynamicInsnNode;

/**
 * Follows objects back to their creation, and calls to the code that they run. It ignores phases, because one method
 * may run in several: all its sites have the phase {@code SETUP}. Not thread-safe.
 */
final class ObjectFlow {
    /** Bounds the time for one object. */
    private static final int MAX_SOURCES = 500;

    /** Each pattern matches the start of {@code owner.name(descriptor)}. */
    private static final Pattern RETURNS_PART = Pattern.compile("(java/util/(?!function/)[\\w/$]+|java/lang/Iterable)"
            + "\\.(get|getOrDefault|computeIfAbsent|getValue|values|entrySet|iterator|next|requireNonNull)\\(");

    private static final Pattern OF_THREAD = Pattern.compile("java/lang/ThreadLocal\\.get");
    private static final Pattern CURRENT_THREAD = Pattern.compile("java/lang/Thread\\.currentThread");

    private final ClassFiles classes;
    private final Set<Method> methods = new LinkedHashSet<>();
    private final Map<Field, List<Site>> assignments = new HashMap<>();
    private final Map<Method, List<Site>> callers = new HashMap<>();
    private final Map<String, List<Method>> targets = new HashMap<>();

    ObjectFlow(ClassFiles classes, Set<Site> code) {
        this.classes = classes;
        code.forEach(site -> methods.add(site.method()));
        for (Site site : code.stream().map(ObjectFlow::plain).distinct().toList()) {
            if (site.opcode() == Opcodes.PUTFIELD || site.opcode() == Opcodes.PUTSTATIC) {
                classes.field(site.instruction())
                        .ifPresent(field -> assignments
                                .computeIfAbsent(field, absent -> new ArrayList<>())
                                .add(site));
            }
            targets(site)
                    .forEach(method -> callers.computeIfAbsent(method, absent -> new ArrayList<>())
                            .add(site));
        }
    }

    static Site plain(Site site) {
        return new Site(site.method(), site.instruction(), Phase.SETUP);
    }

    /** Returns the instructions of a method that run with it. A lambda runs only where it is called. */
    static Stream<Site> body(Method method) {
        return Site.all(method).filter(site -> !isLambda(site));
    }

    static boolean isLambda(Site site) {
        return site.instruction() instanceof InvokeDynamicInsnNode
                && site.callee().isPresent();
    }

    /** Returns the calls that some instructions can reach. A library is taken to call each lambda that it gets. */
    Set<Site> reachedFrom(Stream<Site> roots, Predicate<Site> isFollowed) {
        Set<Site> reached = new LinkedHashSet<>();
        Set<Method> entered = new LinkedHashSet<>();
        List<Site> pending = new ArrayList<>(roots.toList());
        for (int i = 0; i < pending.size(); i++) {
            Site site = pending.get(i);
            if (site.callee().isPresent() && isFollowed.test(site) && reached.add(site)) {
                List<Method> own = targets(site);
                own.stream().filter(entered::add).flatMap(ObjectFlow::body).forEach(pending::add);
                if (own.isEmpty()) {
                    sources(site.operands(), call -> true).stream()
                            .filter(ObjectFlow::isLambda)
                            .forEach(pending::add);
                }
            }
        }
        return reached;
    }

    /** Returns the methods of the job that a call may run. */
    private List<Method> targets(Site site) {
        return site.callee()
                .filter(call -> classes.type(call.owner).isPresent())
                .map(call -> targets.computeIfAbsent(
                        call.owner + "." + call.name + call.desc,
                        absent -> Stream.concat(
                                        classes.method(call.owner, call.name, call.desc).stream(),
                                        methods.stream()
                                                .filter(each -> each.node().name.equals(call.name)
                                                        && each.node().desc.equals(call.desc)
                                                        && !call.name.equals("<init>")
                                                        && classes.hierarchy(each.owner().name)
                                                                .anyMatch(call.owner::equals)))
                                .filter(methods::contains)
                                .distinct()
                                .toList()))
                .orElse(List.of());
    }

    /**
     * Returns the instructions through which some objects, or the objects that hold them, have come.
     *
     * @param isCaller selects the calls whose arguments count as the sources of a parameter
     */
    Set<Site> sources(Stream<Site> objects, Predicate<Site> isCaller) {
        Set<Site> found = new LinkedHashSet<>();
        List<Site> pending = new ArrayList<>(objects.toList());
        for (int i = 0; i < pending.size() && found.size() < MAX_SOURCES; i++) {
            if (found.add(pending.get(i))) {
                before(pending.get(i), isCaller).forEach(pending::add);
            }
        }
        return found;
    }

    private Stream<Site> before(Site site, Predicate<Site> isCaller) {
        int opcode = site.opcode();
        if (site.instruction() instanceof Parameter parameter) {
            return callers.getOrDefault(site.method(), List.of()).stream()
                    .filter(isCaller)
                    .flatMap(call -> call.operand(parameter.index));
        } else if (opcode == Opcodes.GETSTATIC || opcode == Opcodes.GETFIELD) {
            return Stream.concat(site.operand(0), assigned(site));
        } else if (site.calls(OF_THREAD)) {
            // Each thread has its own object, so the static field that holds the ThreadLocal is not a source.
            return site.operand(0)
                    .flatMap(local -> Stream.concat(Stream.of(local), assigned(local)))
                    .flatMap(Site::operands)
                    .filter(ObjectFlow::isLambda)
                    .flatMap(this::results);
        } else if (opcode == Opcodes.CHECKCAST || opcode == Opcodes.AALOAD || site.calls(RETURNS_PART)) {
            boolean isKeyedByThread =
                    Site.origins(site.operand(1), false).stream().anyMatch(key -> key.calls(CURRENT_THREAD));
            return isKeyedByThread ? Stream.empty() : site.operand(0);
        }
        return isLambda(site) ? Stream.empty() : results(site);
    }

    /** Returns the values that the job assigns to the field that an instruction reads. */
    private Stream<Site> assigned(Site read) {
        return classes.field(read.instruction()).stream()
                .flatMap(field -> assignments.getOrDefault(field, List.of()).stream())
                .flatMap(store -> store.operand(store.opcode() == Opcodes.PUTSTATIC ? 0 : 1));
    }

    private Stream<Site> results(Site call) {
        return targets(call).stream()
                .flatMap(Site::all)
                .filter(each -> each.opcode() == Opcodes.ARETURN)
                .flatMap(Site::operands);
    }
}
