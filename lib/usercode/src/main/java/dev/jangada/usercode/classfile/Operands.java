package dev.jangada.usercode.classfile;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.ClassNode;
import org.objectweb.asm.tree.InsnNode;
import org.objectweb.asm.tree.MethodNode;
import org.objectweb.asm.tree.analysis.Analyzer;
import org.objectweb.asm.tree.analysis.AnalyzerException;
import org.objectweb.asm.tree.analysis.SourceInterpreter;
import org.objectweb.asm.tree.analysis.SourceValue;

/**
 * The data flow and the control flow of one method. The <i>sources</i> of an operand are the instructions that may
 * produce it, and the loads, stores and copies that it passes. Immutable.
 */
public final class Operands {
    private final Map<AbstractInsnNode, List<? extends SourceValue>> inputs = new HashMap<>();
    private final Map<AbstractInsnNode, Set<AbstractInsnNode>> successors = new HashMap<>();
    private final List<Parameter> parameters = new ArrayList<>();

    /** Stands for the code that passes an argument. The receiver of a call has the index 0. */
    public static final class Parameter extends InsnNode {
        public final int index;
        public final Type declared;

        private Parameter(int index, Type declared) {
            super(Opcodes.NOP);
            this.index = index;
            this.declared = declared;
        }
    }

    Operands(ClassNode owner, MethodNode method) {
        try {
            new Analyzer<>(new Recorder()) {
                @Override
                protected void newControlFlowEdge(int from, int to) {
                    successors
                            .computeIfAbsent(method.instructions.get(from), absent -> new LinkedHashSet<>())
                            .add(method.instructions.get(to));
                }
            }.analyze(owner.name, method);
        } catch (AnalyzerException invalid) {
            inputs.clear(); // The JVM cannot run it either.
        }
    }

    /** Returns the number of operands of an instruction. It is 0 for a load, a store of a variable, and a copy. */
    public int count(AbstractInsnNode instruction) {
        return inputs.getOrDefault(instruction, List.of()).size();
    }

    /** Returns the sources of an operand, or none if it does not exist. The first operand has the index 0. */
    public Set<AbstractInsnNode> sources(AbstractInsnNode instruction, int index) {
        List<? extends SourceValue> all = inputs.getOrDefault(instruction, List.of());
        return index < all.size() ? all.get(index).insns : Set.of();
    }

    public List<Parameter> parameters() {
        return parameters;
    }

    /**
     * Returns the instructions that run or do not run depending on a branch: those before its paths join again.
     *
     * @param handlers further targets, if the branch is a call that may fail
     */
    public Set<AbstractInsnNode> controlledBy(AbstractInsnNode branch, List<AbstractInsnNode> handlers) {
        List<AbstractInsnNode> starts = new ArrayList<>(handlers);
        starts.add(branch);
        Set<AbstractInsnNode> all = after(starts, null);
        if (!successors.keySet().containsAll(all)) { // An endless loop has no point that all paths must pass.
            for (AbstractInsnNode join : all) {
                Set<AbstractInsnNode> before = after(starts, join);
                if (successors.keySet().containsAll(before)) { // None of them leaves the method.
                    return before;
                }
            }
        }
        return all;
    }

    /** Returns the instructions that can follow some without passing another, the nearest first. */
    private Set<AbstractInsnNode> after(List<AbstractInsnNode> starts, @Nullable AbstractInsnNode end) {
        Set<AbstractInsnNode> found = new LinkedHashSet<>();
        List<AbstractInsnNode> pending = new ArrayList<>(starts);
        for (int i = 0; i < pending.size(); i++) {
            for (AbstractInsnNode next : successors.getOrDefault(pending.get(i), Set.of())) {
                if (!next.equals(end) && found.add(next)) {
                    pending.add(next);
                }
            }
        }
        return found;
    }

    private final class Recorder extends SourceInterpreter {
        Recorder() {
            super(Opcodes.ASM9);
        }

        @Override
        public SourceValue newParameterValue(boolean isInstanceMethod, int local, Type type) {
            Parameter parameter = new Parameter(parameters.size(), type);
            parameters.add(parameter);
            return new SourceValue(type.getSize(), parameter);
        }

        @Override
        public SourceValue copyOperation(AbstractInsnNode instruction, SourceValue value) {
            return merge(value, super.copyOperation(instruction, value));
        }

        @Override
        public SourceValue unaryOperation(AbstractInsnNode instruction, SourceValue value) {
            inputs.put(instruction, List.of(value));
            return super.unaryOperation(instruction, value);
        }

        @Override
        public SourceValue binaryOperation(AbstractInsnNode instruction, SourceValue a, SourceValue b) {
            inputs.put(instruction, List.of(a, b));
            return super.binaryOperation(instruction, a, b);
        }

        @Override
        public SourceValue ternaryOperation(AbstractInsnNode instruction, SourceValue a, SourceValue b, SourceValue c) {
            inputs.put(instruction, List.of(a, b, c));
            return super.ternaryOperation(instruction, a, b, c);
        }

        @Override
        public SourceValue naryOperation(AbstractInsnNode instruction, List<? extends SourceValue> values) {
            inputs.put(instruction, values);
            return super.naryOperation(instruction, values);
        }
    }
}
