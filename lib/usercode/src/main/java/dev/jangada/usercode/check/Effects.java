package dev.jangada.usercode.check;

import dev.jangada.api.annotation.Check;
import dev.jangada.api.staged.StagePlan;
import dev.jangada.api.staged.StagedOperator;
import dev.jangada.usercode.check.Site.Phase;
import dev.jangada.usercode.classfile.ClassFiles;
import dev.jangada.usercode.classfile.Operands;
import dev.jangada.usercode.classfile.OwnClasses;
import dev.jangada.usercode.loader.Signatures;
import java.lang.invoke.SerializedLambda;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.FieldInsnNode;
import org.objectweb.asm.tree.InvokeDynamicInsnNode;
import org.objectweb.asm.tree.MethodInsnNode;

/** Finds out from its bytecode what a function may do. Thread-safe. */
public final class Effects {
    /** The classes of libraries that do nothing but compute and log. */
    private static final Pattern COMPUTING = Pattern.compile("\\[.*|dev/jangada/api/(?!WriteOnceStore).*|org/slf4j/.*"
            + "|java/(lang/(?!Process|Runtime$|Thread$)\\w+|util/((stream|function|regex|logging)/)?[\\w$]+"
            + "|util/concurrent/(atomic/|ConcurrentHashMap).*"
            + "|(math|time|text|nio/charset)/.*|io/PrintStream)|kotlin/(?!io/|concurrent/|reflect/).*");

    private static final Pattern CONTAINER =
            Pattern.compile("\\[.*|Ljava/(util/(\\w*(List|Set|Map|ue|Collection)|concurrent/.*)|.*Builder);");

    private Effects() {}

    /**
     * Returns whether a function is certain to reach no other system and no static variable. Its fields are not
     * examined.
     */
    public static boolean isFree(Object function) {
        Class<?> type = function.getClass();
        if (type.getClassLoader() == null) {
            return true;
        }
        ClassFiles classes = new OwnClasses(type.getNestHost()).files();
        List<MethodInsnNode> roots =
                type.isHidden() ? bodies(classes, function) : List.of(ReachableCode.root(type, "<init>()V"));
        return !roots.isEmpty()
                && roots.stream().allMatch(root -> computes(classes, root))
                && ReachableCode.of(classes, Check.COMBINER, Phase.FUNCTION, roots).stream()
                        .filter(site -> site.phase() != Phase.SETUP
                                && !site.method().node().name.equals("<clinit>"))
                        .allMatch(site -> computes(
                                classes,
                                site.callee().isPresent() ? site.callee().get() : site.instruction()));
    }

    /** Returns whether a lambda is certain to use a field for more than a log. */
    public static boolean uses(Object lambda, Field field) {
        ClassFiles classes = new OwnClasses(field.getDeclaringClass()).files();
        List<MethodInsnNode> bodies = lambda.getClass().isHidden() ? bodies(classes, lambda) : List.of();
        return !bodies.isEmpty()
                && bodies.stream()
                        .allMatch(body ->
                                onlyReads(classes, Check.CAPTURE, body, field).isPresent());
    }

    /** Returns whether a lambda is certain to use the captured variable with this index for nothing but a log. */
    public static boolean onlyLogs(Object lambda, int variable) {
        ClassFiles classes = new OwnClasses(lambda.getClass().getNestHost()).files();
        List<MethodInsnNode> bodies = lambda.getClass().isHidden() ? bodies(classes, lambda) : List.of();
        LogFlow logs = new LogFlow(classes, ReachableCode.of(classes, Check.CAPTURE, Phase.FUNCTION, bodies));
        return !bodies.isEmpty()
                && bodies.stream()
                        .allMatch(body -> classes.method(body.owner, body.name, body.desc)
                                .filter(method -> logs.isOnlyLogged(
                                        method, method.operands().parameters().get(variable)))
                                .isPresent());
    }

    /** Returns the line at which the stages of an operator use a field that they do not fill themselves. */
    public static Optional<String> useInStages(StagedOperator operator, Field field) {
        MethodInsnNode stage =
                ReachableCode.root(operator.getClass(), "stage([B)" + Type.getDescriptor(StagePlan.class));
        return onlyReads(new OwnClasses(operator.getClass()).files(), Check.STATE, stage, field);
    }

    /** Code that also changes a field uses it as a cache, a buffer or a counter, and does not rely on other code. */
    private static Optional<String> onlyReads(ClassFiles classes, Check check, MethodInsnNode root, Field field) {
        Set<Site> code = ReachableCode.of(classes, check, Phase.FUNCTION, List.of(root));
        Optional<ClassFiles.Field> declared = classes.field(
                        Type.getInternalName(field.getDeclaringClass()), field.getName())
                .filter(each -> !Modifier.isStatic(field.getModifiers())
                        || !classes.suppresses(check, each.owner(), each.node().visibleAnnotations));
        Predicate<Site> accesses = site ->
                declared.isPresent() && classes.field(site.instruction()).equals(declared);
        LogFlow logs = new LogFlow(classes, code);
        List<Site> running = code.stream()
                .filter(site -> !site.method().node().name.equals("<clinit>"))
                .toList();
        return running.stream().flatMap(site -> changedBy(classes, site, true)).anyMatch(accesses)
                ? Optional.empty()
                : running.stream()
                        .filter(site -> site.phase() != Phase.EXEMPT && accesses.test(site) && !logs.isOnlyLogged(site))
                        .map(Site::line)
                        .findFirst();
    }

    /** Returns an assignment itself, or the sources of the objects that an instruction modifies. */
    static Stream<Site> changedBy(ClassFiles classes, Site site, boolean followsCall) {
        if (site.opcode() == Opcodes.PUTFIELD || site.opcode() == Opcodes.PUTSTATIC) {
            return Stream.of(site);
        } else if (site.storesElement() || site.calls(StaticFields.MODIFIES)) {
            return site.operand(0);
        }
        return site
                .callee()
                .filter(call -> followsCall)
                .flatMap(call -> classes.method(call.owner, call.name, call.desc))
                .stream()
                .flatMap(Site::all)
                .flatMap(each -> changedBy(classes, each, false))
                .flatMap(each -> each.instruction() instanceof Operands.Parameter parameter
                        ? site.operand(parameter.index)
                        : Stream.empty());
    }

    /** Returns the methods that a lambda may stand for. Only a serializable one is known among those of its class. */
    private static List<MethodInsnNode> bodies(ClassFiles classes, Object lambda) {
        return creations(classes, lambda).stream()
                .flatMap(site -> site.callee().stream())
                .toList();
    }

    /** Returns the instructions that may have created a lambda. */
    static List<Site> creations(ClassFiles classes, Object lambda) {
        SerializedLambda known = Signatures.describe(lambda);
        Type[] captured = Stream.of(lambda.getClass().getDeclaredFields())
                .filter(field -> !Modifier.isStatic(field.getModifiers()))
                .map(field -> Type.getType(field.getType()))
                .toArray(Type[]::new);
        String creation =
                Type.getMethodDescriptor(Type.getType(lambda.getClass().getInterfaces()[0]), captured);
        return methodsAround(classes, lambda.getClass())
                .filter(site -> site.instruction() instanceof InvokeDynamicInsnNode each && each.desc.equals(creation))
                .filter(site -> site.callee()
                        .filter(body -> known == null || body.name.equals(known.getImplMethodName()))
                        .isPresent())
                .toList();
    }

    /** Returns the instructions of the class in which a lambda is written. */
    static Stream<Site> methodsAround(ClassFiles classes, Class<?> lambda) {
        return classes.methods(Type.getInternalName(lambda).replaceFirst("\\$\\$Lambda.*", ""))
                .flatMap(Site::all);
    }

    static boolean computes(ClassFiles classes, AbstractInsnNode instruction) {
        if (instruction instanceof MethodInsnNode call) {
            return classes.type(call.owner).isPresent()
                    || COMPUTING.matcher(call.owner).matches();
        }
        return instruction.getOpcode() != Opcodes.PUTSTATIC
                && !(instruction instanceof FieldInsnNode field
                        && field.getOpcode() == Opcodes.GETSTATIC
                        && !field.name.startsWith("$") // The compiler's table for a switch.
                        && CONTAINER.matcher(field.desc).matches());
    }
}
