package dev.jangada.usercode.check;

import dev.jangada.api.annotation.Check;
import dev.jangada.usercode.check.Site.Phase;
import dev.jangada.usercode.classfile.ClassFiles;
import dev.jangada.usercode.classfile.ClassFiles.Field;
import dev.jangada.usercode.classfile.Method;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;
import org.objectweb.asm.tree.FieldInsnNode;
import org.objectweb.asm.tree.InvokeDynamicInsnNode;
import org.objectweb.asm.tree.JumpInsnNode;

/**
 * Finds a static field in which functions count or collect records, and on which a result depends. A cache, a table
 * that is filled on first use, and a counter that is only logged do not qualify. Not thread-safe.
 */
record StaticState(ClassFiles classes, Set<Site> code, LogFlow logs) {
    private static final Pattern COUNTS = Pattern.compile(
            "java/util/(concurrent/atomic/\\w+\\.(getAnd)?(?i:increment|decrement|add|accumulate)|[\\w/]+\\.merge\\()");
    private static final Pattern ADDS = Pattern.compile("java/util/[\\w/$]+\\.add\\(");
    private static final Pattern PUTS = Pattern.compile("java/util/[\\w/]+\\.put(IfAbsent)?\\(");
    private static final Pattern REUSES = Pattern.compile("java/util/[\\w/]*(Map\\.get\\(|\\.(poll|pop|take))");
    private static final Pattern EMITS = Pattern.compile("dev/jangada/api/function/\\w+\\.emit");
    private static final String REMEDY = " changes from record to record. Each worker has its own copy, and tasks may"
            + " run twice: use distinct(), keyBy(...).first(), an aggregate or job.counter(...)";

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
                .filter(method -> !classes.suppresses(Check.STATE, method.owner(), method.node().visibleAnnotations))
                .flatMap(Site::all);
        return Stream.concat(once.stream(), main)
                .filter(site ->
                        site.opcode() == Opcodes.GETSTATIC && field(site).anyMatch(changed::containsKey))
                .filter(site -> site.phase() == Phase.FUNCTION
                        ? Site.origins(results(site.method()), true).stream()
                                .anyMatch(each -> each.instruction() == site.instruction())
                        : site.phase() == Phase.SETUP
                                && site.at(site.instruction().getNext())
                                        .callee()
                                        .filter(call -> call.desc.equals("()V"))
                                        .isEmpty())
                .filter(site -> !logs.isOnlyLogged(site))
                .flatMap(site -> field(site)
                        .map(field -> site.line() + " depends on the static field " + field.node().name + ", which "
                                + changed.getOrDefault(field, site).line() + REMEDY))
                .findFirst();
    }

    /** Returns the field to which an instruction adds a number or a record. */
    private Stream<Field> accumulated(Site site) {
        if (site.instruction() instanceof FieldInsnNode store
                && store.getOpcode() == Opcodes.PUTSTATIC
                && store.desc.matches(".|Ljava/(lang|math)/.*")) {
            return field(site)
                    .filter(field -> Site.origins(site.operands().flatMap(Site::operands), false).stream()
                            .flatMap(this::field)
                            .anyMatch(field::equals));
        }
        return addsToElement(site) || site.calls(COUNTS) || ((site.calls(ADDS) || site.calls(PUTS)) && collects(site))
                ? receiver(site)
                : Stream.empty();
    }

    /** Returns whether an instruction is like {@code n[0]++}. A loop over the indexes is taken to fill a table. */
    private boolean addsToElement(Site store) {
        if (store.opcode() < Opcodes.IASTORE
                || store.opcode() > Opcodes.DASTORE
                || receiver(store).findAny().isEmpty()) {
            return false;
        }
        return Site.origins(store.operand(1), false).stream()
                        .noneMatch(each -> each.opcode() == Opcodes.IINC || each.opcode() == Opcodes.INVOKEINTERFACE)
                && Site.origins(store.operand(2), false).stream()
                        .filter(load -> load.opcode() >= Opcodes.IALOAD && load.opcode() <= Opcodes.DALOAD)
                        .anyMatch(load -> element(load).equals(element(store)));
    }

    /** Returns a value that is equal for accesses to the same element of a static array. */
    private List<Object> element(Site access) {
        Stream<Object> index = access.operand(1)
                .map(each -> each.opcode() > Opcodes.NOP && each.opcode() <= Opcodes.ICONST_5 ? each.opcode() : each);
        return Stream.concat(receiver(access), index).toList();
    }

    /**
     * A cache reads its entries again, and a table is filled by a loop, by a method without a result or with constants.
     */
    private boolean collects(Site site) {
        List<Site> method = Site.all(site.method()).toList();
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
                        && Site.dependsOnParameter(site.operand(1)));
    }

    private Stream<Field> receiver(Site call) {
        return call.operand(0).flatMap(this::field);
    }

    private Stream<Field> field(Site site) {
        return classes.staticField(site.instruction()).stream()
                .filter(field -> !classes.suppresses(Check.STATE, field.owner(), field.node().visibleAnnotations));
    }

    /** Returns the instructions that return or emit a value, and the returns that may skip an {@code emit}. */
    private static Stream<Site> results(Method method) {
        if (method.node().name.equals("<init>")) {
            return Site.all(method).filter(site -> site.opcode() == Opcodes.PUTFIELD); // Its result is its object.
        }
        int last = Site.all(method).anyMatch(site -> site.calls(EMITS)) ? Opcodes.RETURN : Opcodes.ARETURN;
        return Site.all(method)
                .filter(site -> site.calls(EMITS) || (site.opcode() >= Opcodes.IRETURN && site.opcode() <= last));
    }
}
