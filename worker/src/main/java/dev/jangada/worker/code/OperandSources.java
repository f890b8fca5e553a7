package dev.jangada.worker.code;

import dev.jangada.worker.code.JarClasses.Member;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.FieldInsnNode;
import org.objectweb.asm.tree.InsnList;
import org.objectweb.asm.tree.InsnNode;
import org.objectweb.asm.tree.MethodInsnNode;
import org.objectweb.asm.tree.TypeInsnNode;
import org.objectweb.asm.tree.analysis.Analyzer;
import org.objectweb.asm.tree.analysis.AnalyzerException;
import org.objectweb.asm.tree.analysis.Frame;
import org.objectweb.asm.tree.analysis.SourceInterpreter;
import org.objectweb.asm.tree.analysis.SourceValue;

/**
 * Finds the instructions of a method that compute the operands of another instruction, following local variables. For
 * {@code keyBy(key)}, these are the instructions that create the lambda and the values that it captures. Immutable.
 */
final class OperandSources {
    /** The types whose methods add operators. Their results are data sets, which have operators of their own. */
    private static final Set<String> BUILDERS = Set.of(
            "dev/jangada/api/JobBuilder",
            "dev/jangada/api/DataSet",
            "dev/jangada/api/KeyedDataSet",
            "dev/jangada/api/Joined",
            "dev/jangada/api/Iteration");

    /** These methods add no operator. Their functions belong to the next grouping. */
    private static final Set<String> GROUPING_OPTIONS = Set.of("partitionBy", "combine", "totalOrder");

    /** The internal names of classes whose objects do not change after they were created. */
    private static final Pattern IMMUTABLE = Pattern.compile(
            "java/lang/(String|Class|Boolean|Character|Byte|Short|Integer|Long|Float|Double)|java/math/.*"
                    + "|java/time/\\w+|java/time/format/DateTimeFormatter|java/util/regex/Pattern|java/util/Locale"
                    + "|java/nio/charset/Charset|dev/jangada/api/(?!text/).*");

    /** Stands for a source that the instructions do not show, such as a parameter or the condition of a branch. */
    private static final AbstractInsnNode UNKNOWN = new InsnNode(Opcodes.NOP);

    private final InsnList instructions;
    private final Frame<SourceValue>[] frames;

    /**
     * The instructions that compute some operands, in their order.
     *
     * @param isComplete false if other code can affect the operands: they depend on a parameter, on a branch, or on a
     *     mutable object in a variable
     */
    record Sources(List<AbstractInsnNode> instructions, boolean isComplete) {
        /** Returns whether the operands may be objects that can change later. */
        boolean mayBeMutable() {
            return instructions.stream().anyMatch(OperandSources::yieldsMutableObject);
        }
    }

    OperandSources(Member member) {
        this.instructions = member.method().instructions;
        try {
            this.frames = new Analyzer<>(new Dependencies()).analyze(member.owner().name, member.method());
        } catch (AnalyzerException e) {
            throw new IllegalArgumentException(
                    "the bytecode of " + member.owner().name + "." + member.method().name + " is invalid", e);
        }
    }

    /** Returns the sources of the operands of a call or of an assignment to a field. */
    Sources of(AbstractInsnNode instruction) {
        Set<AbstractInsnNode> sources = new HashSet<>();
        addOperands(instruction, sources);
        for (int known = 0; known < sources.size(); ) {
            known = sources.size();
            for (AbstractInsnNode other : instructions) {
                if (initializes(other, sources) && sources.add(other)) {
                    addOperands(other, sources);
                }
            }
        }
        boolean isComplete = !sources.remove(UNKNOWN);
        return new Sources(
                sources.stream()
                        .sorted(Comparator.comparingInt(instructions::indexOf))
                        .toList(),
                isComplete);
    }

    private void addOperands(AbstractInsnNode instruction, Set<AbstractInsnNode> sources) {
        for (int depth = 1; depth <= operandCount(instruction); depth++) {
            sources.addAll(operand(instruction, depth));
        }
    }

    /** Returns the sources of one operand. The top of the stack has depth 1. */
    private Set<AbstractInsnNode> operand(AbstractInsnNode instruction, int depth) {
        Frame<SourceValue> frame = frames[instructions.indexOf(instruction)];
        return frame == null ? Set.of() : frame.getStack(frame.getStackSize() - depth).insns;
    }

    private static int operandCount(AbstractInsnNode instruction) {
        if (instruction instanceof MethodInsnNode call) {
            return Type.getArgumentCount(call.desc) + (call.getOpcode() == Opcodes.INVOKESTATIC ? 0 : 1);
        }
        return isArrayStore(instruction) ? 3 : 1;
    }

    private static boolean isArrayStore(AbstractInsnNode instruction) {
        return instruction.getOpcode() >= Opcodes.IASTORE && instruction.getOpcode() <= Opcodes.SASTORE;
    }

    /** Returns whether an instruction calls the constructor of one of the sources, or stores an element into one. */
    private boolean initializes(AbstractInsnNode instruction, Set<AbstractInsnNode> sources) {
        return (isArrayStore(instruction) || (instruction instanceof MethodInsnNode call && call.name.equals("<init>")))
                && operand(instruction, operandCount(instruction)).stream()
                        .anyMatch(target -> target != UNKNOWN && sources.contains(target));
    }

    private static boolean yieldsMutableObject(AbstractInsnNode instruction) {
        if (instruction instanceof MethodInsnNode call) {
            boolean isUnmodifiable = call.name.equals("of") && call.owner.matches("java/util/(List|Set|Map)");
            return !isUnmodifiable && isMutable(Type.getReturnType(call.desc));
        }
        if (instruction instanceof FieldInsnNode field) {
            return isMutable(Type.getType(field.desc));
        }
        return switch (instruction.getOpcode()) {
            case Opcodes.NEW -> isMutable(Type.getObjectType(((TypeInsnNode) instruction).desc));
            // Many API methods take an empty array that tells them a type.
            case Opcodes.NEWARRAY, Opcodes.ANEWARRAY ->
                instruction.getPrevious().getOpcode() != Opcodes.ICONST_0;
            case Opcodes.MULTIANEWARRAY -> true;
            default -> false;
        };
    }

    /** Returns whether a value of a type may be an object that can change. */
    static boolean isMutable(Type type) {
        return type.getSort() >= Type.ARRAY
                && !IMMUTABLE.matcher(type.getInternalName()).matches();
    }

    /** Gives each value the set of all instructions that it depends on. */
    private static final class Dependencies extends SourceInterpreter {
        Dependencies() {
            super(Opcodes.ASM9);
        }

        @Override
        public SourceValue newParameterValue(boolean isInstanceMethod, int local, Type type) {
            return BUILDERS.contains(type.getInternalName()) ? newValue(type) : unknown(newValue(type));
        }

        @Override
        public SourceValue copyOperation(AbstractInsnNode instruction, SourceValue value) {
            boolean canBeChanged = instruction.getOpcode() == Opcodes.ASTORE
                    && value.insns.stream().anyMatch(OperandSources::yieldsMutableObject);
            return canBeChanged ? unknown(value) : value;
        }

        @Override
        public SourceValue merge(SourceValue first, SourceValue second) {
            return first.equals(second) ? first : unknown(super.merge(first, second));
        }

        @Override
        public SourceValue unaryOperation(AbstractInsnNode instruction, SourceValue value) {
            return with(super.unaryOperation(instruction, value), List.of(value));
        }

        @Override
        public SourceValue binaryOperation(AbstractInsnNode instruction, SourceValue first, SourceValue second) {
            return with(super.binaryOperation(instruction, first, second), List.of(first, second));
        }

        @Override
        public SourceValue naryOperation(AbstractInsnNode instruction, List<? extends SourceValue> values) {
            SourceValue result = super.naryOperation(instruction, values);
            boolean addsOperator = instruction instanceof MethodInsnNode call
                    && BUILDERS.contains(call.owner)
                    && !GROUPING_OPTIONS.contains(call.name);
            return addsOperator ? new SourceValue(result.getSize()) : with(result, values);
        }

        private static SourceValue unknown(SourceValue value) {
            return with(value, List.of(new SourceValue(1, UNKNOWN)));
        }

        private static SourceValue with(SourceValue result, List<? extends SourceValue> operands) {
            Set<AbstractInsnNode> all = new HashSet<>(result.insns);
            operands.forEach(operand -> all.addAll(operand.insns));
            return new SourceValue(result.getSize(), all);
        }
    }
}
