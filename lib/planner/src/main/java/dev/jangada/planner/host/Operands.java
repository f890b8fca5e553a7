package dev.jangada.planner.host;

import dev.jangada.planner.host.OwnClasses.Method;
import dev.jangada.planner.host.ReachableCode.Site;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.InsnList;
import org.objectweb.asm.tree.InsnNode;
import org.objectweb.asm.tree.JumpInsnNode;
import org.objectweb.asm.tree.analysis.Analyzer;
import org.objectweb.asm.tree.analysis.AnalyzerException;
import org.objectweb.asm.tree.analysis.SourceInterpreter;
import org.objectweb.asm.tree.analysis.SourceValue;

/**
 * Finds the instructions of a method that produce the operands of another one. It follows values through local
 * variables. Not thread-safe.
 */
final class Operands extends SourceInterpreter {
    private final Set<Method> analyzed = new HashSet<>();
    private final Map<AbstractInsnNode, List<? extends SourceValue>> inputs = new HashMap<>();
    private int parameters;

    /** Stands for the code that passes an argument. The receiver of a call has the index 0. */
    static final class Parameter extends InsnNode {
        final int index;
        final Type declared;

        private Parameter(int index, Type declared) {
            super(Opcodes.NOP);
            this.index = index;
            this.declared = declared;
        }
    }

    Operands() {
        super(Opcodes.ASM9);
    }

    /** Returns the producers of an operand, and the loads that it has passed. The first operand has the index 0. */
    Stream<Site> of(Site site, int index) {
        List<? extends SourceValue> all = inputs(site);
        return index >= all.size()
                ? Stream.empty()
                : all.get(index).insns.stream().map(site::at);
    }

    /** Returns the producers of all operands. */
    Stream<Site> of(Site site) {
        return IntStream.range(0, inputs(site).size()).boxed().flatMap(index -> of(site, index));
    }

    /** Returns some instructions of a method, those that compute their operands, and optionally the jumps that can skip any of them. */
    List<Site> origins(Stream<Site> ends, boolean withJumps) {
        List<Site> all = new ArrayList<>(ends.toList());
        for (int i = 0; i < all.size(); i++) {
            Site site = all.get(i);
            Stream.concat(
                            of(site),
                            ReachableCode.of(site.method())
                                    .filter(other -> (withJumps || !(other.instruction() instanceof JumpInsnNode))
                                            && affects(other, site.instruction())))
                    .filter(origin -> !all.contains(origin))
                    .forEach(all::add);
        }
        return all;
    }

    /** Returns whether an instruction jumps over another, or calls a method of the object that the other creates. */
    private boolean affects(Site site, AbstractInsnNode other) {
        InsnList order = site.method().node().instructions;
        return site.instruction() instanceof JumpInsnNode jump
                ? order.indexOf(jump) < order.indexOf(other) && order.indexOf(other) < order.indexOf(jump.label)
                : other.getOpcode() == Opcodes.NEW
                        && site.callee().isPresent()
                        && of(site, 0).anyMatch(each -> each.instruction() == other);
    }

    boolean dependsOnParameter(Stream<Site> ends) {
        return origins(ends, false).stream().anyMatch(each -> each.instruction() instanceof Parameter);
    }

    private List<? extends SourceValue> inputs(Site site) {
        try {
            if (analyzed.add(site.method())) {
                parameters = 0;
                new Analyzer<>(this)
                        .analyze(site.method().owner().name, site.method().node());
            }
            return inputs.getOrDefault(site.instruction(), List.of());
        } catch (AnalyzerException invalid) {
            return List.of(); // The JVM cannot run it either.
        }
    }

    @Override
    public SourceValue newParameterValue(boolean isInstanceMethod, int local, Type type) {
        return new SourceValue(type.getSize(), new Parameter(parameters++, type));
    }

    @Override
    public SourceValue copyOperation(AbstractInsnNode instruction, SourceValue value) {
        return instruction.getOpcode() == Opcodes.ALOAD ? merge(value, new SourceValue(1, instruction)) : value;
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
