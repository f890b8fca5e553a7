package dev.jangada.usercode.hash;

import dev.jangada.usercode.classfile.ClassFiles;
import dev.jangada.usercode.classfile.Method;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.objectweb.asm.ConstantDynamic;
import org.objectweb.asm.Handle;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.FieldInsnNode;
import org.objectweb.asm.tree.InvokeDynamicInsnNode;
import org.objectweb.asm.tree.LdcInsnNode;
import org.objectweb.asm.tree.MethodInsnNode;
import org.objectweb.asm.tree.TypeInsnNode;
import org.objectweb.asm.tree.VarInsnNode;

/**
 * Lists the instructions that are known to change nothing that other code can see. Any other one is an effect. The one
 * premise is that {@code toString}, {@code equals} and {@code hashCode} change nothing, and neither does describing a
 * class as a type.
 */
final class Roles {
    static final Set<String> BUILDERS = Set.of(
            "dev/jangada/api/JobBuilder",
            "dev/jangada/api/DataSet",
            "dev/jangada/api/KeyedDataSet",
            "dev/jangada/api/Joined",
            "dev/jangada/api/KeyedJoined");

    /** The builder of a query, whose operator has an id for its text, its options and its tables. */
    static final String QUERY = "dev/jangada/sql/Sql";

    /** These put all their arguments, and the pending options of their data sets, into the nodes that they add. */
    private static final Set<String> OPERATORS =
            words("read readText load of generate filter map flatMap mapValues keys"
                    + " values transform pipe union keyBy flatMapToPairs countByValue count distinct repartition orderBy limit"
                    + " zipWithIndex sample aggregate semiJoin antiJoin reduce sum min max average top first reduceGroups"
                    + " mapGroups flatMapGroups sortWithinPartitions sortByKey write writeText discard save append");

    /** The results of these carry their arguments to the operator that uses them. */
    private static final Set<String> CARRIERS = words("arguments counter partitionBy partitionByRange combine"
            + " sortValuesBy orderValuesBy join leftJoin fullJoin cogroup broadcastList broadcastMap broadcastReduce");

    /** These return their data set, and the plan shows all that they change in a result. */
    private static final Set<String> MARKS = words("named cache withResources");

    /** The methods, as {@code owner.name(descriptor)}, that only compute a value and call no function. */
    private static final Pattern PURE = Pattern.compile(
            "(java/lang/(String|Math|Boolean|Character|Byte|Short|Integer|Long|Float|Double)\\.(?!getChars|toChars)"
                    + "|java/(math/\\w+|time/\\w+|time/format/DateTimeFormatter)\\.|dev/jangada/api/type/Type\\.)"
                    + "\\w+\\((?![^)]*(function/|TemporalQuery|TemporalAdjuster|Appendable))[^)]*\\)[^V].*"
                    + "|java/util/(regex/Pattern\\.compile|(List|Set|Map)\\.of|Comparator\\.(comparing|then|reverse"
                    + "|natural|nulls)\\w*)\\(.*|kotlin/jvm/internal/Intrinsics\\.checkNotNull.*"
                    + "|dev/jangada/api/(Arguments|Aggregates|Order|Command|FixedLength|Resources|Text|Tsv|WholeFiles)"
                    + "\\.\\w+\\(.*|dev/jangada/tables/\\w+\\.\\w+\\(.*\\)Ldev/jangada/tables/"
                    + "(Csv|Json|Parquet|Avro|AnyTable|TableFormat|TableOutput|Where);");

    private final ClassFiles classes;

    enum Role {
        /** May do anything. */
        EFFECT,
        /** Only computes a value from its operands. */
        VALUE,
        /** Passes its first operand on. */
        COPY,
        /** Only fills the object or the array that is its first operand. */
        FILL,
        /** Adds to the plan. Its result is a data set, which shows nothing of the arguments to other code. */
        OPERATOR
    }

    Roles(ClassFiles classes) {
        this.classes = classes;
    }

    private static Set<String> words(String text) {
        return Set.of(text.split(" "));
    }

    static boolean callsBuilder(AbstractInsnNode instruction) {
        return instruction instanceof MethodInsnNode call
                && (BUILDERS.contains(call.owner) || call.owner.equals(QUERY));
    }

    Role of(Method method, AbstractInsnNode instruction) {
        int opcode = instruction.getOpcode();
        if (instruction instanceof MethodInsnNode call) {
            return callsBuilder(call) ? ofBuilder(call) : of(call);
        } else if (instruction instanceof VarInsnNode || opcode == Opcodes.CHECKCAST) {
            return Role.COPY;
        } else if (opcode >= Opcodes.IASTORE && opcode <= Opcodes.SASTORE) {
            return Role.FILL;
        }
        boolean isValue = switch (opcode) {
            case Opcodes.LDC -> !(((LdcInsnNode) instruction).cst instanceof ConstantDynamic);
            case Opcodes.INVOKEDYNAMIC -> isValue((InvokeDynamicInsnNode) instruction);
            case Opcodes.GETSTATIC -> initializesNothing(method, (FieldInsnNode) instruction);
            case Opcodes.NEW -> isPlain(((TypeInsnNode) instruction).desc);
            case Opcodes.POP, Opcodes.POP2, Opcodes.DUP, Opcodes.DUP2, Opcodes.GETFIELD, Opcodes.INSTANCEOF -> true;
            case Opcodes.NEWARRAY, Opcodes.ANEWARRAY, Opcodes.ARRAYLENGTH -> true;
            // Labels, lines, constants, the elements of arrays, and arithmetic.
            default -> opcode <= Opcodes.SALOAD || (opcode >= Opcodes.IADD && opcode <= Opcodes.DCMPG);
        };
        return isValue ? Role.VALUE : Role.EFFECT;
    }

    private static Role ofBuilder(MethodInsnNode call) {
        if (call.owner.equals(QUERY)) {
            return call.name.matches("query|table|input|option|param") ? Role.OPERATOR : Role.EFFECT;
        } else if (CARRIERS.contains(call.name) || (call.name.equals("filter") && call.owner.endsWith("Joined"))) {
            return Role.VALUE;
        }
        return MARKS.contains(call.name) ? Role.COPY : OPERATORS.contains(call.name) ? Role.OPERATOR : Role.EFFECT;
    }

    private Role of(MethodInsnNode call) {
        String method = call.owner + "." + call.name + call.desc;
        if (call.name.equals("<init>")) {
            return isPlain(call.owner) ? Role.FILL : Role.EFFECT;
        } else if (method.equals("java/util/Objects.requireNonNull(Ljava/lang/Object;)Ljava/lang/Object;")) {
            return Role.COPY;
        }
        return PURE.matcher(method).matches() ? Role.VALUE : Role.EFFECT;
    }

    /** A builder calls a {@code UnaryOperator} at once, as {@code orderBy} does. It only stores other functions. */
    private boolean isValue(InvokeDynamicInsnNode dynamic) {
        if (!dynamic.bsm.getOwner().equals("java/lang/invoke/LambdaMetafactory")) {
            return dynamic.bsm.getOwner().equals("java/lang/invoke/StringConcatFactory");
        } else if (!Type.getReturnType(dynamic.desc).getInternalName().equals("java/util/function/UnaryOperator")) {
            return true;
        }
        Handle body = (Handle) dynamic.bsmArgs[1];
        return classes.method(body.getOwner(), body.getName(), body.getDesc())
                .filter(method -> JobCode.isLambda(method.node()) && hasNoEffect(method))
                .isPresent();
    }

    private boolean hasNoEffect(Method method) {
        return Stream.of(method.node().instructions.toArray())
                .filter(each -> each.getOpcode() != Opcodes.ARETURN)
                .allMatch(each ->
                        !callsBuilder(each) && Set.of(Role.VALUE, Role.COPY).contains(of(method, each)));
    }

    /** In a static initializer, the result depends on whether the field has been assigned yet. */
    private static boolean initializesNothing(Method method, FieldInsnNode field) {
        return field.owner.equals(method.owner().name)
                ? !method.node().name.equals("<clinit>")
                        && method.owner().fields.stream().anyMatch(own -> own.name.equals(field.name))
                : field.owner.startsWith("java/") || field.owner.startsWith("dev/jangada/api/");
    }

    /**
     * Returns whether a class is a function or a record whose constructors only store their parameters. A format or a
     * type is none, because the operators after its own use it too.
     */
    private boolean isPlain(String name) {
        return classes.type(name)
                        .filter(type -> type.superName.equals("java/lang/Object")
                                ? !type.interfaces.isEmpty()
                                : type.superName.equals("java/lang/Record"))
                        .filter(type ->
                                type.interfaces.stream().allMatch(each -> each.startsWith("dev/jangada/api/function/")))
                        .isPresent()
                && classes.methods(name)
                        .filter(method -> method.node().name.startsWith("<"))
                        .allMatch(method -> method.node().name.equals("<init>")
                                && Stream.of(method.node().instructions.toArray())
                                        .allMatch(each -> onlyStores(method, each)));
    }

    private static boolean onlyStores(Method constructor, AbstractInsnNode instruction) {
        if (instruction instanceof MethodInsnNode call) {
            return call.name.equals("<init>")
                    ? call.owner.equals(constructor.owner().superName)
                    : (call.owner + "." + call.name).equals("java/util/Objects.requireNonNull");
        } else if (instruction instanceof FieldInsnNode field) {
            // A parameter of the same class could be the target.
            return field.getOpcode() == Opcodes.PUTFIELD
                    && field.owner.equals(constructor.owner().name)
                    && !constructor.node().desc.contains("L" + field.owner + ";");
        }
        int opcode = instruction.getOpcode();
        return opcode <= Opcodes.ALOAD || opcode == Opcodes.RETURN || opcode == Opcodes.DUP || opcode == Opcodes.POP;
    }
}
