package dev.jangada.planner.check.code;

import dev.jangada.planner.check.classfile.ClassFiles;
import dev.jangada.planner.check.classfile.ClassFiles.Field;
import dev.jangada.planner.check.classfile.Method;
import dev.jangada.planner.check.classfile.Operands;
import dev.jangada.planner.check.classfile.Operands.Parameter;
import java.util.ArrayDeque;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.FieldInsnNode;
import org.objectweb.asm.tree.InvokeDynamicInsnNode;
import org.objectweb.asm.tree.MethodInsnNode;

/**
 * Decides whether a value affects nothing but a log. It follows the value through variables, fields, lambdas and the
 * job's own methods, and through the code that runs or does not run because of it. A use that it does not know counts
 * as a result, so a gap here can only refuse a job. Not thread-safe.
 */
final class LogFlow {
    /** Bounds the time for one value. */
    private static final int MAX_STEPS = 10_000;

    /** In place of an operand's index: the value decides whether the instruction runs. */
    private static final int RUNS = -1;

    /** In place of an operand's index: the value changes the object that the instruction gives. */
    private static final int CHANGED = -2;

    /** Each pattern matches the start of {@code owner.name(descriptor)}. */
    private static final Pattern LOGS = Pattern.compile(
            "(org/(slf4j|apache/(logging/log4j|log4j|commons/logging))|java/util/logging)/(spi/)?(Log|MDC)\\w*\\."
                    + "|java/lang/System\\$Logger\\.|[^(]*\\.printStackTrace\\(\\)");

    private static final Pattern PRINTS = Pattern.compile("java/io/PrintStream\\.(print|format|flush)");

    /** The methods that only compute. Parsers are left out, because a handler can turn a failure into a result. */
    private static final Pattern COMPUTES = Pattern.compile("(java/(lang/(String|Math|Boolean|Character|Integer|Long"
            + "|Float|Double)|(time|math)/[\\w/]+|util/(Objects|UUID|concurrent/TimeUnit)|net/InetAddress)"
            + "|dev/jangada/api/Arguments)\\.(?!getChars|parse(?!Boolean)|decode|require|(valueOf|of)\\(Ljava/lang/S)"
            + "|java/lang/System\\.(nanoTime|currentTimeMillis|getenv|getProperty)|java/lang/Thread\\.currentThread"
            + "|java/util/(?!function/)[\\w/]+\\.(size|isEmpty|get|getOrDefault|contains|containsKey|sum)\\("
            + "|java/text/\\w+\\.format\\([^;]*;?\\)|java/util/(Arrays\\.(toString|asList)|List\\.of)"
            + "|[^(]*\\.(toString|length|get(Message|Name|SimpleName|Class)|context|file|offset|lineNumber)\\(\\)");

    /** The methods that change nothing but their receiver. */
    private static final Pattern KEEPS = Pattern.compile("java/(lang/StringBuilder|util/(concurrent/atomic/\\w+|Date"
            + "|Optional|(concurrent/Concurrent)?(Hash|Array|Tree)?(List|Set|Map)))\\.(?!toArray|getChars)");

    private final ClassFiles classes;
    private final Set<Method> methods;
    private final Set<Step> seen = new HashSet<>();
    private final Queue<Step> pending = new ArrayDeque<>();

    /** An instruction that the value reaches, with the index of the operand. */
    private record Step(Site site, int index) {}

    /** Creates the analysis for all code that a job can run. */
    LogFlow(ClassFiles classes, Set<Site> code) {
        this.classes = classes;
        this.methods = code.stream().map(Site::method).collect(Collectors.toSet());
    }

    /** Returns whether the result of a call, or the value of a field that is read, affects nothing but a log. */
    boolean isOnlyLogged(Site source) {
        seen.clear();
        pending.clear();
        add(source, 0);
        while (!pending.isEmpty()) {
            Step step = pending.remove();
            if (seen.size() > MAX_STEPS || !(step.index == CHANGED ? change(step.site) : use(step.site, step.index))) {
                return false;
            }
        }
        // A call that stands for a method reference is in no method, so its uses are not known.
        return source.instruction().getNext() != null;
    }

    private void add(Site site, int index) {
        Step step = new Step(site, index);
        if (seen.add(step)) {
            pending.add(step);
        }
    }

    /** Follows the results of some instructions of a method to the other instructions that use them. */
    private void addUsers(Method method, Set<AbstractInsnNode> sources) {
        Operands operands = method.operands();
        Site.all(method).filter(user -> !sources.contains(user.instruction())).forEach(user -> {
            for (int i = 0; i < operands.count(user.instruction()); i++) {
                if (operands.sources(user.instruction(), i).stream().anyMatch(sources::contains)) {
                    add(user, i);
                }
            }
        });
    }

    private void addUsers(Site source) {
        addUsers(source.method(), Set.of(source.instruction()));
    }

    private void addChanged(Site site, int index) {
        site.operand(index).forEach(source -> add(source, CHANGED));
    }

    /** Follows one use. This method and the following ones return false if a result may be affected. */
    private boolean use(Site site, int index) {
        int opcode = site.opcode();
        if (site.callee().isPresent()) {
            return call(site, index);
        } else if (opcode == Opcodes.PUTSTATIC || opcode == Opcodes.PUTFIELD) {
            return methods.contains(site.method()) && field(site, false);
        } else if (site.storesElement()) {
            addChanged(site, 0);
        } else if (index == RUNS) {
            return opcode != Opcodes.ATHROW;
        } else if (returnsValue(site)) {
            List<Site> callers = callers(site.method());
            callers.forEach(this::addUsers);
            return !callers.isEmpty();
        } else if ((opcode >= Opcodes.IFEQ && opcode <= Opcodes.LOOKUPSWITCH) || opcode >= Opcodes.IFNULL) {
            Set<AbstractInsnNode> controlled = site.method().operands().controlledBy(site.instruction());
            controlled.stream().map(site::at).forEach(each -> add(each, returnsValue(each) ? 0 : RUNS));
            addUsers(site.method(), controlled);
        } else {
            addUsers(site);
        }
        return opcode != Opcodes.ATHROW;
    }

    private static boolean returnsValue(Site site) {
        return site.opcode() >= Opcodes.IRETURN && site.opcode() <= Opcodes.ARETURN;
    }

    private boolean call(Site site, int index) {
        MethodInsnNode call = site.callee().orElseThrow();
        Optional<Method> own = classes.method(call.owner, call.name, call.desc);
        if (own.isPresent()) {
            return enter(site, own.get(), index);
        } else if (index != RUNS) {
            addUsers(site);
        }
        if (site.calls(LOGS) || (call.owner + call.name).equals("java/lang/Object<init>")) {
            return true;
        } else if (site.calls(PRINTS)) {
            // The standard output of main is the result of a program.
            String streams = site.method().node().name.equals("main") ? "err" : "err|out";
            return site.operand(0)
                    .allMatch(stream -> stream.instruction() instanceof FieldInsnNode read
                            && read.owner.equals("java/lang/System")
                            && read.name.matches(streams));
        } else if (call.name.equals("<init>") || (!site.calls(COMPUTES) && call.getOpcode() != Opcodes.INVOKESTATIC)) {
            addChanged(site, 0);
        }
        return (site.calls(COMPUTES) || site.calls(KEEPS))
                && (!call.desc.contains("Ljava/util/function/")
                        || site.operands()
                                .anyMatch(each ->
                                        each.instruction() instanceof InvokeDynamicInsnNode && each.calls(COMPUTES)));
    }

    /** Follows a value into one of the job's own methods. */
    private boolean enter(Site site, Method callee, int index) {
        boolean isLambda = site.instruction() instanceof InvokeDynamicInsnNode;
        List<Parameter> parameters = callee.operands().parameters();
        if (index == RUNS || (index == 0 && !isLambda && site.opcode() != Opcodes.INVOKESTATIC)) {
            Site.all(callee).forEach(each -> add(each, RUNS));
        }
        if (index != RUNS && index < parameters.size()) {
            addUsers(callee, Set.of(parameters.get(index)));
        }
        boolean isOverridden = !callee.node().name.equals("<init>")
                && methods.stream()
                        .anyMatch(other -> !other.equals(callee)
                                && other.node().name.equals(callee.node().name)
                                && other.node().desc.equals(callee.node().desc)
                                && classes.hierarchy(other.owner().name).anyMatch(callee.owner().name::equals));
        // The arguments of a constructor reference begin at another index.
        return methods.contains(callee)
                && !isOverridden
                && !(isLambda && callee.node().name.equals("<init>"));
    }

    /** Follows an object back to its creation, so that all uses of it are found. */
    private boolean change(Site source) {
        int opcode = source.opcode();
        addUsers(source);
        if (source.instruction() instanceof Parameter parameter) {
            List<Site> callers = callers(source.method());
            callers.forEach(caller -> addChanged(caller, parameter.index));
            return !callers.isEmpty()
                    && callers.stream()
                            .allMatch(caller ->
                                    caller.operand(parameter.index).findAny().isPresent());
        } else if (source.instruction() instanceof FieldInsnNode) {
            return field(source, true);
        } else if (source.calls(KEEPS) && source.callee().orElseThrow().name.equals("append")) {
            addChanged(source, 0);
            return true;
        }
        return (opcode >= Opcodes.NEW && opcode <= Opcodes.ANEWARRAY)
                || opcode == Opcodes.ALOAD
                || (opcode == Opcodes.INVOKESTATIC && source.calls(KEEPS));
    }

    /**
     * Follows a field to its reads. The engine or a library may read the fields of plain objects by reflection. An
     * object that logs, such as a progress meter, is not taken for data.
     */
    private boolean field(Site access, boolean isChanged) {
        Optional<Field> field = classes.field(access.instruction())
                .filter(each -> access.opcode() <= Opcodes.PUTSTATIC
                        || ((classes.implementsApi(each.owner().name) || logs(each.owner().name))
                                && each.owner().recordComponents == null));
        code().filter(site ->
                        field.isPresent() && classes.field(site.instruction()).equals(field))
                .forEach(site -> {
                    if (site.opcode() == Opcodes.GETSTATIC || site.opcode() == Opcodes.GETFIELD) {
                        addUsers(site);
                    } else if (isChanged) {
                        addChanged(site, site.opcode() == Opcodes.PUTSTATIC ? 0 : 1);
                    }
                });
        return field.isPresent();
    }

    /** Returns the calls of a method and the lambdas that stand for it, or none if a library may call it too. */
    private List<Site> callers(Method method) {
        boolean isOpen =
                classes.overrides(method.owner().name).contains(method) || method.owner().recordComponents != null;
        return code().filter(site -> !isOpen
                        && site.callee()
                                .filter(call -> call.name.equals(method.node().name))
                                .flatMap(call -> classes.method(call.owner, call.name, call.desc))
                                .equals(Optional.of(method)))
                .toList();
    }

    private boolean logs(String type) {
        return classes.methods(type).flatMap(Site::all).anyMatch(site -> site.calls(LOGS) || site.calls(PRINTS));
    }

    private Stream<Site> code() {
        return methods.stream().flatMap(Site::all);
    }
}
