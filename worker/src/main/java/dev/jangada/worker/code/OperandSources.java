package dev.jangada.worker.code;

import dev.jangada.worker.code.JarClasses.Member;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.InsnList;
import org.objectweb.asm.tree.MethodInsnNode;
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

    private final InsnList instructions;
    private final Frame<SourceValue>[] frames;

    OperandSources(Member member) {
        this.instructions = member.method().instructions;
        try {
            this.frames = new Analyzer<>(new Dependencies()).analyze(member.owner().name, member.method());
        } catch (AnalyzerException e) {
            throw new IllegalArgumentException(
                    "the bytecode of " + member.owner().name + "." + member.method().name + " is invalid", e);
        }
    }

    /** Returns the instructions, in their order, that compute the last {@code operands} operands of an instruction. */
    List<AbstractInsnNode> of(AbstractInsnNode instruction, int operands) {
        Frame<SourceValue> frame = frames[instructions.indexOf(instruction)];
        Set<AbstractInsnNode> sources = new HashSet<>();
        for (int i = 1; frame != null && i <= operands; i++) {
            sources.addAll(frame.getStack(frame.getStackSize() - i).insns);
        }
        return sources.stream()
                .sorted(Comparator.comparingInt(instructions::indexOf))
                .toList();
    }

    /** Gives each value the set of all instructions that it depends on. */
    private static final class Dependencies extends SourceInterpreter {
        Dependencies() {
            super(Opcodes.ASM9);
        }

        @Override
        public SourceValue copyOperation(AbstractInsnNode instruction, SourceValue value) {
            return value;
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

        private static SourceValue with(SourceValue result, List<? extends SourceValue> operands) {
            Set<AbstractInsnNode> all = new HashSet<>(result.insns);
            operands.forEach(operand -> all.addAll(operand.insns));
            return new SourceValue(result.getSize(), all);
        }
    }
}
