package dev.jangada.usercode.hash;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.InsnList;
import org.objectweb.asm.tree.InsnNode;
import org.objectweb.asm.tree.MethodNode;
import org.objectweb.asm.tree.TryCatchBlockNode;
import org.objectweb.asm.tree.VarInsnNode;
import org.objectweb.asm.tree.analysis.Analyzer;
import org.objectweb.asm.tree.analysis.AnalyzerException;
import org.objectweb.asm.tree.analysis.Frame;
import org.objectweb.asm.tree.analysis.SourceInterpreter;
import org.objectweb.asm.tree.analysis.SourceValue;

/** Tells which instructions of a method produce the operands of another, and which ones can lead to a return. */
final class DataFlow {
    private final InsnList instructions;
    private final Map<AbstractInsnNode, List<? extends SourceValue>> operands = new HashMap<>();
    private final Set<AbstractInsnNode> returning = new HashSet<>();
    private final Frame<SourceValue>[] frames;

    /** Produces a parameter of the method. */
    static final class Parameter extends InsnNode {
        final int slot;
        final Type declared;

        Parameter(int slot, Type declared) {
            super(Opcodes.NOP);
            this.slot = slot;
            this.declared = declared;
        }
    }

    DataFlow(String owner, MethodNode method) throws AnalyzerException {
        this.instructions = method.instructions;
        Map<AbstractInsnNode, Set<AbstractInsnNode>> predecessors = new HashMap<>();
        this.frames = new Analyzer<>(new Recorder()) {
            @Override
            protected void newControlFlowEdge(int from, int to) {
                predecessors
                        .computeIfAbsent(instructions.get(to), absent -> new HashSet<>())
                        .add(instructions.get(from));
            }

            @Override
            protected boolean newControlFlowExceptionEdge(int from, int to) {
                newControlFlowEdge(from, to);
                return true;
            }
        }.analyze(owner, method);
        List<AbstractInsnNode> pending = new ArrayList<>();
        for (AbstractInsnNode each : instructions) {
            boolean returns = each.getOpcode() >= Opcodes.IRETURN && each.getOpcode() <= Opcodes.RETURN;
            if (returns && frames[instructions.indexOf(each)] != null) {
                pending.add(each);
            }
        }
        for (int i = 0; i < pending.size(); i++) {
            if (returning.add(pending.get(i))) {
                pending.addAll(predecessors.getOrDefault(pending.get(i), Set.of()));
            }
        }
    }

    /** Returns the number of operands. A load has one, whose sources are the stores that it may read. */
    int count(AbstractInsnNode instruction) {
        return operands.getOrDefault(instruction, List.of()).size();
    }

    Set<AbstractInsnNode> sources(AbstractInsnNode instruction, int operand) {
        return operands.getOrDefault(instruction, List.of()).get(operand).insns;
    }

    /** Returns whether a call of the method that runs an instruction can still return. */
    boolean mayReturn(AbstractInsnNode instruction) {
        return returning.contains(instruction);
    }

    boolean hasEmptyStack(AbstractInsnNode instruction) {
        return frames[instructions.indexOf(instruction)].getStackSize() == 0;
    }

    private final class Recorder extends SourceInterpreter {
        Recorder() {
            super(Opcodes.ASM9);
        }

        @Override
        public SourceValue newParameterValue(boolean isInstanceMethod, int slot, Type type) {
            return new SourceValue(type.getSize(), new Parameter(slot, type));
        }

        @Override
        public SourceValue newExceptionValue(TryCatchBlockNode block, Frame<SourceValue> frame, Type type) {
            return new SourceValue(1, block.handler);
        }

        @Override
        public SourceValue copyOperation(AbstractInsnNode instruction, SourceValue value) {
            if (!(instruction instanceof VarInsnNode)) {
                return value;
            }
            operands.put(instruction, List.of(value));
            return super.copyOperation(instruction, value);
        }

        @Override
        public SourceValue unaryOperation(AbstractInsnNode instruction, SourceValue value) {
            operands.put(instruction, List.of(value));
            return super.unaryOperation(instruction, value);
        }

        @Override
        public SourceValue binaryOperation(AbstractInsnNode instruction, SourceValue a, SourceValue b) {
            operands.put(instruction, List.of(a, b));
            return super.binaryOperation(instruction, a, b);
        }

        @Override
        public SourceValue ternaryOperation(AbstractInsnNode instruction, SourceValue a, SourceValue b, SourceValue c) {
            operands.put(instruction, List.of(a, b, c));
            return super.ternaryOperation(instruction, a, b, c);
        }

        @Override
        public SourceValue naryOperation(AbstractInsnNode instruction, List<? extends SourceValue> values) {
            operands.put(instruction, values);
            return super.naryOperation(instruction, values);
        }
    }
}
