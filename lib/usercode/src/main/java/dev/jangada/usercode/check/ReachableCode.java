package dev.jangada.usercode.check;

import dev.jangada.api.annotation.Check;
import dev.jangada.usercode.check.Site.Phase;
import dev.jangada.usercode.classfile.ClassFiles;
import dev.jangada.usercode.classfile.ClassFiles.Field;
import dev.jangada.usercode.classfile.Method;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.ClassNode;
import org.objectweb.asm.tree.FieldInsnNode;
import org.objectweb.asm.tree.InvokeDynamicInsnNode;
import org.objectweb.asm.tree.JumpInsnNode;
import org.objectweb.asm.tree.LdcInsnNode;
import org.objectweb.asm.tree.MethodInsnNode;

/**
 * Finds the instructions of a job's own classes that a worker can run. It uses rapid type analysis: a virtual call
 * reaches the methods of the classes that reachable code instantiates. Not thread-safe.
 */
final class ReachableCode {
    /** The methods that call a lambda before they return. Any other lambda is taken to be a function of the job. */
    private static final Pattern CALLS_AT_ONCE = Pattern.compile(
            "java/util/(stream/|Optional).*" + "|.*\\.(iterate|forEach|computeIfAbsent|removeIf|replaceAll|setAll)");

    private record VirtualCall(String owner, String name, String descriptor, Phase phase) {}

    /** A class, a method, a lambda or a field that has been followed in a phase. */
    private record Visit(Object part, Phase phase) {}

    private final ClassFiles classes;
    private final Check check;
    private final Set<Site> sites = new LinkedHashSet<>();
    private final Queue<Site> pending = new ArrayDeque<>();
    private final Set<Visit> visits = new LinkedHashSet<>();
    private final Set<VirtualCall> virtualCalls = new LinkedHashSet<>();
    private final Set<String> instantiated = new LinkedHashSet<>();
    private final List<Site> lambdas = new ArrayList<>();

    private ReachableCode(ClassFiles classes, Check check) {
        this.check = check;
        this.classes = classes;
    }

    /** Returns the instructions that some calls can reach. Those that suppress the check are exempt. */
    static Set<Site> of(ClassFiles classes, Check check, Phase phase, List<MethodInsnNode> calls) {
        ReachableCode code = new ReachableCode(classes, check);
        calls.forEach(call -> code.instantiated.add(call.owner));
        calls.forEach(call -> code.call(call, phase));
        while (!code.pending.isEmpty()) {
            while (!code.pending.isEmpty()) {
                code.follow(code.pending.remove());
            }
            code.virtualCalls.forEach(code::dispatch);
        }
        return code.sites;
    }

    /** Returns a call of a method, which is given by its name followed by its descriptor. */
    static MethodInsnNode root(Class<?> owner, String method) {
        String[] parts = method.split("(?=\\()", 2);
        return new MethodInsnNode(Opcodes.INVOKESPECIAL, Type.getInternalName(owner), parts[0], parts[1]);
    }

    private void add(Site site) {
        if (sites.add(site)) {
            pending.add(site);
        }
    }

    private void add(Method method, Phase caller) {
        if (visits.add(new Visit(method, caller))) {
            boolean isExempt = classes.suppresses(check, method.owner(), method.node().visibleAnnotations);
            method.node().instructions.forEach(each -> add(new Site(method, each, isExempt ? Phase.EXEMPT : caller)));
        }
    }

    private void follow(Site site) {
        AbstractInsnNode instruction = site.instruction();
        site.callee().ifPresent(callee -> call(callee, phaseOfCallee(site)));
        if (instruction instanceof InvokeDynamicInsnNode && site.callee().isPresent()) {
            lambdas.add(site);
        } else if (instruction instanceof FieldInsnNode access) {
            initialize(access.owner, site.phase());
            classes.field(access.owner, access.name)
                    .filter(field -> access.getOpcode() == Opcodes.GETSTATIC)
                    .ifPresent(field -> read(field, site.phase()));
        } else if (instruction instanceof LdcInsnNode constant && constant.cst instanceof Type type) {
            // Enum.valueOf and EnumSet find the constants by reflection.
            classes.type(type.getInternalName())
                    .ifPresent(owner -> owner.fields.stream()
                            .filter(field -> (field.access & Opcodes.ACC_ENUM) != 0)
                            .forEach(field -> read(new Field(owner, field), site.phase())));
            // The engine constructs the records whose class it is given.
            classes.type(type.getInternalName()).stream()
                    .filter(record -> "java/lang/Record".equals(record.superName))
                    .flatMap(record -> record.methods.stream().filter(method -> method.name.equals("<init>")))
                    .forEach(method -> call(
                            new MethodInsnNode(Opcodes.INVOKESPECIAL, type.getInternalName(), method.name, method.desc),
                            later(site.phase())));
        }
    }

    /** Returns the phase in which the {@link Site#callee} of an instruction runs. */
    static Phase phaseOfCallee(Site site) {
        AbstractInsnNode next = site.instruction().getNext();
        while (next != null && next.getOpcode() < 0) {
            next = next.getNext();
        }
        boolean runsNow = site.instruction() instanceof MethodInsnNode
                || (next instanceof MethodInsnNode user
                        && CALLS_AT_ONCE.matcher(user.owner + "." + user.name).matches());
        return runsNow ? site.phase() : later(site.phase());
    }

    private static Phase later(Phase phase) {
        return phase == Phase.EXEMPT ? phase : Phase.FUNCTION;
    }

    private void call(MethodInsnNode call, Phase phase) {
        initialize(call.owner, phase);
        classes.method(call.owner, call.name, call.desc).ifPresent(method -> add(method, phase));
        if (call.name.equals("<init>")) {
            classes.type(call.owner).ifPresent(type -> instantiate(type, later(phase)));
        } else if (call.getOpcode() == Opcodes.INVOKEVIRTUAL || call.getOpcode() == Opcodes.INVOKEINTERFACE) {
            virtualCalls.add(new VirtualCall(call.owner, call.name, call.desc, phase));
        }
    }

    /** Adds the methods of a new object that the engine or a library can call. */
    private void instantiate(ClassNode type, Phase phase) {
        instantiated.add(type.name);
        if (visits.add(new Visit(type.name, phase))) {
            Set<String> inherited = classes.hierarchy(type.name)
                    .filter(name -> classes.type(name).isEmpty())
                    // The same class may be a Runnable or a Callable for the command line.
                    .filter(name -> !isJob(type) || name.startsWith("dev/jangada/"))
                    .flatMap(classes::signatures)
                    .collect(Collectors.toSet());
            classes.hierarchy(type.name)
                    .flatMap(classes::methods)
                    .map(Method::node)
                    .filter(method -> inherited.contains(method.name + method.desc))
                    .flatMap(method -> classes.method(type.name, method.name, method.desc).stream())
                    .forEach(method -> add(method, phase));
        }
    }

    private boolean isJob(ClassNode type) {
        return classes.hierarchy(type.name).anyMatch("dev/jangada/api/JobDefinition"::equals);
    }

    private void dispatch(VirtualCall call) {
        for (String type : instantiated) {
            if (classes.hierarchy(type).anyMatch(call.owner::equals)) {
                classes.method(type, call.name, call.descriptor).ifPresent(method -> add(method, call.phase));
            }
        }
        for (Site lambda : lambdas) {
            InvokeDynamicInsnNode creation = (InvokeDynamicInsnNode) lambda.instruction();
            if (lambda.phase().isOutsideFunctions()
                    && call.phase.isOutsideFunctions()
                    && creation.name.equals(call.name)
                    && creation.desc.endsWith(")L" + call.owner + ";")
                    && visits.add(new Visit(lambda, call.phase))) {
                add(new Site(lambda.method(), lambda.callee().orElseThrow(), call.phase));
            }
        }
    }

    /** Adds the initializers of a class and its supertypes. A constant is checked only when the job reads it. */
    private void initialize(String name, Phase user) {
        classes.hierarchy(name)
                .flatMap(each -> classes.type(each).stream())
                .filter(type -> visits.add(new Visit(type, user)))
                .forEach(type -> {
                    for (List<Site> part : initializerParts(type)) {
                        boolean isExempt = user == Phase.EXEMPT || onlyComputesValue(part);
                        part.forEach(site ->
                                add(isExempt ? new Site(site.method(), site.instruction(), Phase.EXEMPT) : site));
                    }
                });
    }

    private void read(Field field, Phase user) {
        if (user != Phase.EXEMPT && visits.add(new Visit(field, user))) {
            initializerParts(field.owner()).stream()
                    .filter(part ->
                            assignedBy(part.get(part.size() - 1).instruction()).equals(Optional.of(field)))
                    .forEach(part -> part.forEach(this::add));
        }
    }

    private Optional<Field> assignedBy(AbstractInsnNode instruction) {
        return classes.staticField(instruction).filter(field -> instruction.getOpcode() == Opcodes.PUTSTATIC);
    }

    /** Splits the static initializer of a class after each assignment to a static field. */
    private List<List<Site>> initializerParts(ClassNode type) {
        List<List<Site>> parts = new ArrayList<>();
        classes.method(type.name, "<clinit>", "()V").ifPresent(initializer -> {
            List<AbstractInsnNode> part = new ArrayList<>();
            for (AbstractInsnNode each : initializer.node().instructions) {
                part.add(each);
                if (each.getOpcode() == Opcodes.PUTSTATIC || each.getNext() == null) {
                    boolean isExempt = classes.suppresses(
                            check,
                            initializer.owner(),
                            assignedBy(each)
                                    .map(field -> field.node().visibleAnnotations)
                                    .orElse(null));
                    parts.add(part.stream()
                            .map(member -> new Site(initializer, member, isExempt ? Phase.EXEMPT : Phase.INITIALIZER))
                            .toList());
                    part.clear();
                }
            }
        });
        return parts;
    }

    /** Returns whether a part of an initializer is a single expression, and not part of a static block. */
    private static boolean onlyComputesValue(List<Site> part) {
        Set<AbstractInsnNode> all = part.stream().map(Site::instruction).collect(Collectors.toSet());
        return all.stream()
                .noneMatch(each -> (each.getOpcode() >= Opcodes.ISTORE && each.getOpcode() <= Opcodes.ASTORE)
                        || Stream.of(Opcodes.POP, Opcodes.POP2, Opcodes.RETURN, Opcodes.ATHROW)
                                .anyMatch(opcode -> opcode == each.getOpcode())
                        || (each instanceof JumpInsnNode jump && !all.contains(jump.label))
                        || (each instanceof MethodInsnNode call
                                && call.desc.endsWith(")V")
                                && !call.name.equals("<init>")));
    }
}
