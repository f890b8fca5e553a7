package dev.jangada.planner.host;

import dev.jangada.planner.host.Operands.Parameter;
import dev.jangada.planner.host.OwnClasses.Field;
import dev.jangada.planner.host.OwnClasses.Method;
import dev.jangada.planner.host.ReachableCode.Phase;
import dev.jangada.planner.host.ReachableCode.Site;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.FieldInsnNode;
import org.objectweb.asm.tree.InsnList;
import org.objectweb.asm.tree.InvokeDynamicInsnNode;
import org.objectweb.asm.tree.JumpInsnNode;

/**
 * Finds a static field in which functions count or collect records, and on which a result depends. A cache, a table that is
 * filled on first use, and a counter that is only logged do not qualify. Not thread-safe.
 */
record StaticState(OwnClasses classes, Operands operands, Set<Site> code) {
    private static final Pattern COUNTS = Pattern.compile(
            "java/util/(concurrent/atomic/\\w+\\.(getAnd)?(?i:increment|decrement|add|accumulate)|[\\w/]+\\.merge\\()");
    private static final Pattern ADDS = Pattern.compile("java/util/[\\w/$]+\\.add\\(");
    private static final Pattern PUTS = Pattern.compile("java/util/[\\w/]+\\.put(IfAbsent)?\\(");
    private static final Pattern REUSES = Pattern.compile("java/util/[\\w/]*(Map\\.get\\(|\\.(poll|pop|take))");
    private static final Pattern EMITS = Pattern.compile("dev/jangada/api/function/\\w+\\.emit");
    private static final Pattern ALLOWS = Pattern.compile("dev/jangada/api/JobBuilder\\.nonDeterministic");

    /** Describes the first use of such a field by a result of a function, by {@code define} or by {@code main}. */
    Optional<String> used(String job) {
        // The methods that define calls are also listed as functions.
        List<Site> once = code.stream()
                .filter(site -> site.phase() != Phase.FUNCTION
                        || !code.contains(new Site(site.method(), site.instruction(), Phase.SETUP)))
                .toList();
        Map<Field, Site> changed = new HashMap<>();
        once.stream()
                .filter(site -> ReachableCode.phaseOfCallee(site) == Phase.FUNCTION
                        && (site.phase() == Phase.FUNCTION || site.callee().isPresent()))
                .forEach(site -> accumulated(site).forEach(field -> changed.putIfAbsent(field, site)));
        Stream<Site> main = classes.methods(job)
                .filter(method -> method.node().name.equals("main"))
                .flatMap(ReachableCode::of);
        return Stream.concat(once.stream(), main)
                .filter(site -> site.instruction().getOpcode() == Opcodes.GETSTATIC
                        && field(site).anyMatch(changed::containsKey))
                .filter(site -> site.phase() == Phase.FUNCTION
                        ? origins(results(site.method()), true).stream()
                                .anyMatch(each -> each.instruction() == site.instruction())
                        : site.phase() == Phase.SETUP
                                && site.at(site.instruction().getNext())
                                        .callee()
                                        .filter(call -> call.desc.equals("()V"))
                                        .isEmpty())
                .flatMap(
                        site -> field(site)
                                .map(
                                        field -> site.line() + " depends on the static field " + field.node().name
                                                + ", which "
                                                + changed.getOrDefault(field, site)
                                                        .line()
                                                + " changes from record to record. Each worker has its own copy, and tasks may run twice:"
                                                + " use distinct(), keyBy(...).first(), an aggregate or job.counter(...), or call job.nonDeterministic() to accept any result"))
                .findFirst()
                .filter(problem -> code.stream().noneMatch(site -> site.calls(ALLOWS)));
    }

    /** Returns the field to which an instruction adds a number or a record. */
    private Stream<Field> accumulated(Site site) {
        if (site.instruction() instanceof FieldInsnNode store
                && store.getOpcode() == Opcodes.PUTSTATIC
                && store.desc.matches(".|Ljava/(lang|math)/.*")) {
            return field(site)
                    .filter(field -> origins(operands.of(site).flatMap(operands::of), false).stream()
                            .flatMap(this::field)
                            .anyMatch(field::equals));
        }
        return site.calls(COUNTS) || ((site.calls(ADDS) || site.calls(PUTS)) && collects(site))
                ? receiver(site)
                : Stream.empty();
    }

    /** A cache reads its entries again, and a table is filled by a loop, by a method without a result or with constants. */
    private boolean collects(Site site) {
        List<Site> method = ReachableCode.of(site.method()).toList();
        int next = site.instruction().getNext().getOpcode();
        if (method.stream()
                .anyMatch(each -> each.calls(REUSES) && receiver(each).findAny().isPresent())) {
            return false;
        } else if (site.calls(PUTS)) {
            return next == Opcodes.IFNULL || next == Opcodes.IFNONNULL;
        } else if (site.instruction() instanceof InvokeDynamicInsnNode reference) {
            return !((Type) reference.bsmArgs[2]).getDescriptor().endsWith("V");
        }
        return next != Opcodes.POP
                || (results(site.method()).findAny().isPresent()
                        && site.method().node().tryCatchBlocks.isEmpty()
                        && method.stream()
                                        .filter(each -> each.instruction() instanceof JumpInsnNode)
                                        .count()
                                <= 1
                        && origins(operands.of(site, 1), false).stream()
                                .anyMatch(each -> each.instruction() instanceof Parameter));
    }

    private Stream<Field> receiver(Site call) {
        return operands.of(call, 0).flatMap(this::field);
    }

    private Stream<Field> field(Site site) {
        return site.instruction() instanceof FieldInsnNode access && access.getOpcode() <= Opcodes.PUTSTATIC
                ? classes
                        .field(access.owner, access.name)
                        .filter(field -> !classes.isHostDependent(field.owner(), field.node().invisibleAnnotations))
                        .stream()
                : Stream.empty();
    }

    /** Returns the instructions that return or emit a value, and the returns that may skip an {@code emit}. */
    private static Stream<Site> results(Method method) {
        int last = ReachableCode.of(method).anyMatch(site -> site.calls(EMITS)) ? Opcodes.RETURN : Opcodes.ARETURN;
        return ReachableCode.of(method)
                .filter(site -> site.calls(EMITS)
                        || (site.instruction().getOpcode() >= Opcodes.IRETURN
                                && site.instruction().getOpcode() <= last));
    }

    /** Returns some instructions of a method, those that compute their operands, and optionally the jumps that can skip any of them. */
    private List<Site> origins(Stream<Site> ends, boolean withJumps) {
        List<Site> all = new ArrayList<>(ends.toList());
        for (int i = 0; i < all.size(); i++) {
            Site site = all.get(i);
            Stream.concat(
                            operands.of(site),
                            ReachableCode.of(site.method())
                                    .filter(other -> (withJumps || !(other.instruction() instanceof JumpInsnNode))
                                            && affects(other, site.instruction())))
                    .filter(origin -> !all.contains(origin))
                    .forEach(all::add);
        }
        return all;
    }

    /** Returns whether an instruction jumps over another, or calls a method of the object that the other creates. */
    private boolean affects(Site site, AbstractInsnNode other) {
        InsnList order = site.method().node().instructions;
        return site.instruction() instanceof JumpInsnNode jump
                ? order.indexOf(jump) < order.indexOf(other) && order.indexOf(other) < order.indexOf(jump.label)
                : other.getOpcode() == Opcodes.NEW
                        && site.callee().isPresent()
                        && operands.of(site, 0).anyMatch(each -> each.instruction() == other);
    }
}
