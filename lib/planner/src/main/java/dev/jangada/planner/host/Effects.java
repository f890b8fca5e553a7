package dev.jangada.planner.host;

import dev.jangada.planner.host.OwnClasses.Method;
import dev.jangada.planner.host.ReachableCode.Phase;
import dev.jangada.planner.host.ReachableCode.Site;
import dev.jangada.planner.types.Signatures;
import java.lang.invoke.SerializedLambda;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.FieldInsnNode;
import org.objectweb.asm.tree.InvokeDynamicInsnNode;
import org.objectweb.asm.tree.MethodInsnNode;

/** Finds out from its bytecode whether a function only computes. Thread-safe. */
public final class Effects {
    /** The classes of libraries that do nothing but compute and log. */
    private static final Pattern COMPUTING = Pattern.compile("\\[.*|dev/jangada/api/(?!WriteOnceStore).*|org/slf4j/.*"
            + "|java/(lang/(?!Process|Runtime$|Thread$)\\w+|util/((stream|function|regex)/)?[\\w$]+|(math|time|text|nio/charset)/.*"
            + "|io/PrintStream)|kotlin/(?!io/|concurrent/|reflect/).*");

    private static final Pattern CONTAINER =
            Pattern.compile("\\[.*|Ljava/(util/\\w*(List|Set|Map|ue|Collection)|.*Builder);");

    private Effects() {}

    /** Returns whether a function is certain to reach no other system and no static variable. Its fields are not examined. */
    public static boolean isFree(Object function) {
        Class<?> type = function.getClass();
        if (type.getClassLoader() == null) {
            return true;
        }
        OwnClasses classes = new OwnClasses(type.getClassLoader(), Type.getInternalName(type.getNestHost()));
        String owner = Type.getInternalName(type).replaceFirst("\\$\\$Lambda.*", "");
        List<MethodInsnNode> roots = type.isHidden()
                ? bodies(classes, owner, function)
                : List.of(new MethodInsnNode(Opcodes.INVOKESPECIAL, owner, "<init>", "()V"));
        return !roots.isEmpty()
                && roots.stream().allMatch(root -> computes(classes, root))
                && ReachableCode.of(classes, Phase.FUNCTION, roots).stream()
                        .filter(site -> site.phase() != Phase.SETUP
                                && !site.method().node().name.equals("<clinit>"))
                        .allMatch(site -> computes(
                                classes,
                                site.callee().isPresent() ? site.callee().get() : site.instruction()));
    }

    /** Returns the methods that a lambda may stand for. Only a serializable one is known among the others of its class. */
    private static List<MethodInsnNode> bodies(OwnClasses classes, String owner, Object lambda) {
        SerializedLambda known = Signatures.describe(lambda);
        String result = ")" + Type.getDescriptor(lambda.getClass().getInterfaces()[0]);
        List<MethodInsnNode> bodies = new ArrayList<>();
        classes.type(owner)
                .ifPresent(type -> type.methods.forEach(method -> method.instructions.forEach(each -> {
                    if (each instanceof InvokeDynamicInsnNode creation && creation.desc.endsWith(result)) {
                        new Site(new Method(type, method), each, Phase.FUNCTION)
                                .callee()
                                .filter(body -> known == null || body.name.equals(known.getImplMethodName()))
                                .ifPresent(bodies::add);
                    }
                })));
        return bodies;
    }

    private static boolean computes(OwnClasses classes, AbstractInsnNode instruction) {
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
