package dev.jangada.planner.check.hash;

import dev.jangada.planner.check.classfile.Method;
import dev.jangada.planner.check.classfile.Operands;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.FieldInsnNode;
import org.objectweb.asm.tree.InsnList;
import org.objectweb.asm.tree.InvokeDynamicInsnNode;
import org.objectweb.asm.tree.MethodInsnNode;
import org.objectweb.asm.tree.VarInsnNode;

/**
 * Divides a method that sets up a job into the arguments of its operators and the rest. The arguments of {@code
 * keyBy(key)} are the instructions that create the lambda and the values that it captures. Immutable.
 *
 * <p>Data flow does not show everything that affects a value. Any statement can add to a list, or set the default time
 * zone. An instruction that may do more than compute a value is therefore an <em>effect</em>. So are branches, their
 * targets, and the creation of an array that could be modified. Adding an operator is no effect, because the graph
 * shows it.
 */
final class SetupCode {
    /** The types whose methods add operators. Their results are data sets, which have operators of their own. */
    private static final Set<String> BUILDERS = Set.of(
            "dev/jangada/api/JobBuilder",
            "dev/jangada/api/DataSet",
            "dev/jangada/api/KeyedDataSet",
            "dev/jangada/api/Joined",
            "dev/jangada/api/KeyedJoined");

    /** These methods of builders add no operator. The functions that they take belong to the next grouping. */
    private static final Set<String> OPTIONS =
            Set.of("arguments", "counter", "type", "partitionBy", "combine", "partitionByRange");

    /** These methods of builders add no operator either, and the graph shows all that they change in a result. */
    private static final Set<String> MARKS = Set.of("named", "withResources", "cache");

    /** The builder of a query, whose operator has an id for its text, its options and its tables. */
    private static final String QUERY = "dev/jangada/sql/Sql";

    private static final String BROADCAST = "dev/jangada/api/Broadcast";

    /** The methods that only compute an immutable value, as {@code owner.name}. */
    private static final Pattern PURE =
            Pattern.compile("java/lang/(String|Math|Boolean|Character|Byte|Short|Integer|Long|Float|Double)"
                    + "\\.(?!getChars|getBytes|toChars|transform|<init>).*"
                    + "|(java/math/\\w+|java/time/\\w+|java/time/format/DateTimeFormatter|dev/jangada/tables/\\w+"
                    + "|dev/jangada/api/(Arguments|Command|FixedLength|Resources|Text|Tsv|WholeFiles|type/Type))\\.\\w+"
                    + "|java/util/regex/Pattern\\.compile|java/util/(List|Set|Map)\\.of"
                    + "|java/util/Comparator\\.(comparing|then|reverse|natural|nulls)\\w*");

    private final Method member;
    private final InsnList instructions;

    private final List<AbstractInsnNode> effects = new ArrayList<>();
    private final int[] effectsBefore;

    private final Set<AbstractInsnNode> operatorCalls;

    /** Divides a method, given the calls that have added operators to the job. */
    SetupCode(Method member, Set<AbstractInsnNode> operatorCalls) {
        this.operatorCalls = operatorCalls;
        this.member = member;
        this.instructions = member.node().instructions;
        this.effectsBefore = new int[instructions.size()];
        // The caller of another method may catch what it throws.
        Set<AbstractInsnNode> guards =
                member.node().name.equals("define") ? Guards.of(member.node(), this::isEffect) : Set.of();
        for (AbstractInsnNode instruction : instructions) {
            effectsBefore[instructions.indexOf(instruction)] = effects.size();
            if (isEffect(instruction) && !guards.contains(instruction)) {
                effects.add(instruction);
            }
        }
    }

    /** Returns whether an instruction calls a method that adds operators. */
    static boolean addsOperator(AbstractInsnNode instruction) {
        return instruction instanceof MethodInsnNode call
                && BUILDERS.contains(call.owner)
                && !OPTIONS.contains(call.name);
    }

    private static boolean returnsBroadcast(AbstractInsnNode instruction) {
        return addsOperator(instruction)
                && Type.getReturnType(((MethodInsnNode) instruction).desc)
                        .getInternalName()
                        .equals(BROADCAST);
    }

    private static boolean buildsQuery(AbstractInsnNode instruction) {
        return instruction instanceof MethodInsnNode call && call.owner.equals(QUERY) && !call.name.equals("as");
    }

    /** Returns which broadcast variable of its method an instruction creates, from 1, or 0 if it creates none. */
    int broadcastNumber(AbstractInsnNode instruction) {
        int number = 0;
        for (AbstractInsnNode each = instruction;
                each != null && returnsBroadcast(instruction);
                each = each.getPrevious()) {
            number += returnsBroadcast(each) ? 1 : 0;
        }
        return number;
    }

    /** Returns the number of effects before an instruction. Edits that add no effect leave it unchanged. */
    int position(AbstractInsnNode instruction) {
        return effectsBefore[instructions.indexOf(instruction)];
    }

    /** Returns the instructions that compute the operands of an instruction, in their order. */
    List<AbstractInsnNode> of(AbstractInsnNode instruction) {
        Set<AbstractInsnNode> sources = new HashSet<>();
        addOperands(instruction, 0, sources);
        return inOrder(sources);
    }

    /**
     * Returns the effects, and the instructions that compute their operands, in their order.
     *
     * @param isFunction tells by its name whether the new objects of a class are left out until they are used
     */
    List<AbstractInsnNode> effects(Predicate<String> isFunction) {
        Set<AbstractInsnNode> sources = new HashSet<>();
        for (AbstractInsnNode effect : effects) {
            boolean createsFunction =
                    effect instanceof MethodInsnNode call && call.name.equals("<init>") && isFunction.test(call.owner);
            if (!operatorCalls.contains(effect)) {
                addOperands(effect, createsFunction ? 1 : 0, sources);
            }
        }
        sources.addAll(effects);
        return inOrder(sources);
    }

    private List<AbstractInsnNode> inOrder(Collection<AbstractInsnNode> some) {
        return some.stream()
                .sorted(Comparator.comparingInt(instructions::indexOf))
                .toList();
    }

    private boolean isEffect(AbstractInsnNode instruction) {
        if (instruction instanceof MethodInsnNode call) {
            if (addsOperator(call) && call.name.equals("named")) {
                return false; // A name changes no result.
            }
            boolean isPure = BUILDERS.contains(call.owner)
                    ? OPTIONS.contains(call.name)
                            || MARKS.contains(call.name)
                            || operatorCalls.contains(call)
                            || (returnsBroadcast(call) && call.name.startsWith("broadcast"))
                    : buildsQuery(call)
                            || printsLine(call)
                            || (PURE.matcher(call.owner + "." + call.name).matches()
                                    && Type.getReturnType(call.desc).getSort() != Type.ARRAY);
            // Any call can throw, and so decides whether a handler runs.
            return !isPure || !member.node().tryCatchBlocks.isEmpty();
        }
        int opcode = instruction.getOpcode();
        return switch (opcode) {
            case Opcodes.INVOKEDYNAMIC ->
                !((InvokeDynamicInsnNode) instruction).bsm.getOwner().startsWith("java/lang/");
            case Opcodes.PUTSTATIC -> !definesConstant((FieldInsnNode) instruction);
            // Many API methods take an empty array that tells them a type.
            case Opcodes.NEWARRAY, Opcodes.ANEWARRAY ->
                instruction.getPrevious().getOpcode() != Opcodes.ICONST_0;
            case Opcodes.RETURN -> instruction.getNext() != null;
            case Opcodes.PUTFIELD, Opcodes.ATHROW, Opcodes.MULTIANEWARRAY, Opcodes.IFNULL, Opcodes.IFNONNULL -> true;
            default ->
                instruction.getType() == AbstractInsnNode.LABEL
                        || isArrayStore(instruction)
                        || (opcode >= Opcodes.IFEQ && opcode <= Opcodes.ARETURN); // Branches and returns.
        };
    }

    /** Returns whether a call prints a string on the standard output or the standard error. */
    private boolean printsLine(MethodInsnNode call) {
        return (call.owner + "." + call.name + call.desc).equals("java/io/PrintStream.println(Ljava/lang/String;)V")
                && member.operands().sources(call, 0).stream()
                        .allMatch(source ->
                                source instanceof FieldInsnNode field && field.owner.equals("java/lang/System"));
    }

    /** The value of a final field matters only to the code that reads the field. */
    private boolean definesConstant(FieldInsnNode store) {
        return store.owner.equals(member.owner().name)
                && member.owner().fields.stream()
                        .anyMatch(field -> field.name.equals(store.name) && (field.access & Opcodes.ACC_FINAL) != 0);
    }

    /** Adds all that the operands from an index on depend on. A data set has its own operator, and is left out. */
    private void addOperands(AbstractInsnNode instruction, int first, Set<AbstractInsnNode> sources) {
        Operands operands = member.operands();
        List<AbstractInsnNode> users = new ArrayList<>(List.of(instruction));
        for (int i = 0; i < users.size(); i++) {
            for (int index = i == 0 ? first : 0; index < operands.count(users.get(i)); index++) {
                Set<AbstractInsnNode> found = operands.sources(users.get(i), index);
                boolean isInGraph = found.stream().anyMatch(SetupCode::isInGraph);
                for (AbstractInsnNode source : found) {
                    boolean isLeftOut = source instanceof Operands.Parameter
                            || isInGraph(source)
                            || (isInGraph && source instanceof VarInsnNode);
                    if (!isLeftOut && sources.add(source) && !isOnlyRecords(source)) {
                        users.add(source);
                    }
                }
            }
        }
    }

    /** The value of {@code broadcastReduce} can also be its first argument, which no stored result shows. */
    private static boolean isOnlyRecords(AbstractInsnNode source) {
        return returnsBroadcast(source) && !((MethodInsnNode) source).name.equals("broadcastReduce");
    }

    private static boolean isInGraph(AbstractInsnNode source) {
        return (addsOperator(source) && !returnsBroadcast(source)) || buildsQuery(source);
    }

    private static boolean isArrayStore(AbstractInsnNode instruction) {
        return instruction.getOpcode() >= Opcodes.IASTORE && instruction.getOpcode() <= Opcodes.SASTORE;
    }
}
