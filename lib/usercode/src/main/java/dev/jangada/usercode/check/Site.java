package dev.jangada.usercode.check;

import dev.jangada.usercode.classfile.Method;
import dev.jangada.usercode.classfile.Operands;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.objectweb.asm.Handle;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.ClassNode;
import org.objectweb.asm.tree.FieldInsnNode;
import org.objectweb.asm.tree.InsnList;
import org.objectweb.asm.tree.InvokeDynamicInsnNode;
import org.objectweb.asm.tree.JumpInsnNode;
import org.objectweb.asm.tree.LdcInsnNode;
import org.objectweb.asm.tree.LineNumberNode;
import org.objectweb.asm.tree.MethodInsnNode;
import org.objectweb.asm.tree.TypeInsnNode;
import org.objectweb.asm.tree.VarInsnNode;

/** An instruction that can run in a phase. */
record Site(Method method, AbstractInsnNode instruction, Phase phase) {
    /** When an instruction runs. */
    enum Phase {
        /** In {@code define} or in the job's constructor, which may run several times in one JVM. */
        SETUP,
        /** In a static initializer. */
        INITIALIZER,
        FUNCTION,
        /** In code that suppresses the check, or that computes a constant which the job does not use. */
        EXEMPT;

        boolean isOutsideFunctions() {
            return this == SETUP || this == INITIALIZER;
        }
    }

    /** Returns the instructions of a method. */
    static Stream<Site> all(Method method) {
        return Stream.of(method.node().instructions.toArray()).map(each -> new Site(method, each, Phase.SETUP));
    }

    /** Returns the method that the instruction calls, or that its lambda or method reference stands for. */
    Optional<MethodInsnNode> callee() {
        if (instruction instanceof InvokeDynamicInsnNode dynamic
                && dynamic.bsm.getOwner().equals("java/lang/invoke/LambdaMetafactory")
                && dynamic.bsmArgs[1] instanceof Handle body) {
            int opcode = body.getTag() == Opcodes.H_INVOKESTATIC ? Opcodes.INVOKESTATIC : Opcodes.INVOKEVIRTUAL;
            return Optional.of(new MethodInsnNode(opcode, body.getOwner(), body.getName(), body.getDesc()));
        }
        return instruction instanceof MethodInsnNode call ? Optional.of(call) : Optional.empty();
    }

    /** Returns whether a pattern matches the start of the callee's {@code owner.name(descriptor)}. */
    boolean calls(Pattern methods) {
        return callee().filter(call -> methods.matcher(call.owner + "." + call.name + call.desc)
                        .lookingAt())
                .isPresent();
    }

    int opcode() {
        return instruction.getOpcode();
    }

    Site at(AbstractInsnNode other) {
        return new Site(method, other, phase);
    }

    /** Returns the source location, such as {@code Visits.java:17}. */
    String line() {
        ClassNode type = method.owner();
        for (AbstractInsnNode each = instruction; each != null; each = each.getPrevious()) {
            if (each instanceof LineNumberNode number && type.sourceFile != null) {
                return type.sourceFile + ":" + number.line;
            }
        }
        return type.name.replace('/', '.') + "." + method.node().name;
    }

    /** Returns the starts of the exception handlers that cover this instruction. */
    List<AbstractInsnNode> handlers() {
        InsnList order = method.node().instructions;
        int at = order.indexOf(instruction);
        return method.node().tryCatchBlocks.stream()
                .filter(block -> order.indexOf(block.start) <= at && at < order.indexOf(block.end))
                .<AbstractInsnNode>map(block -> block.handler)
                .toList();
    }

    /** Returns the descriptor of the object that the instruction gives, or an empty string if it does not say. */
    String resultType() {
        if (instruction instanceof Operands.Parameter parameter) {
            return parameter.declared.getDescriptor();
        } else if (instruction instanceof FieldInsnNode field) {
            return field.desc;
        } else if (instruction instanceof MethodInsnNode call) {
            return Type.getReturnType(call.desc).getDescriptor();
        } else if (instruction instanceof InvokeDynamicInsnNode call) {
            return Type.getReturnType(call.desc).getDescriptor();
        } else if (instruction instanceof TypeInsnNode object
                && opcode() != Opcodes.ANEWARRAY
                && opcode() != Opcodes.INSTANCEOF) {
            return Type.getObjectType(object.desc).getDescriptor();
        }
        return instruction instanceof LdcInsnNode constant ? Type.getDescriptor(constant.cst.getClass()) : "";
    }

    boolean storesElement() {
        return opcode() >= Opcodes.IASTORE && opcode() <= Opcodes.SASTORE;
    }

    /** Returns the producers of an operand, and the loads of an object that it has passed. The first has index 0. */
    Stream<Site> operand(int index) {
        return method.operands().sources(instruction, index).stream()
                .filter(each -> each instanceof VarInsnNode
                        ? each.getOpcode() == Opcodes.ALOAD
                        : each.getOpcode() < Opcodes.DUP || each.getOpcode() > Opcodes.SWAP)
                .map(this::at);
    }

    /** Returns the producers of all operands. */
    Stream<Site> operands() {
        return IntStream.range(0, method.operands().count(instruction)).boxed().flatMap(this::operand);
    }

    /** Returns some instructions, those that compute their operands, and optionally the jumps that can skip them. */
    static List<Site> origins(Stream<Site> ends, boolean withJumps) {
        List<Site> all = new ArrayList<>(ends.toList());
        for (int i = 0; i < all.size(); i++) {
            Site site = all.get(i);
            Stream.concat(
                            site.operands(),
                            all(site.method)
                                    .filter(other -> (withJumps || !(other.instruction instanceof JumpInsnNode))
                                            && other.affects(site.instruction)))
                    .filter(origin -> !all.contains(origin))
                    .forEach(all::add);
        }
        return all;
    }

    /** Returns whether this instruction jumps over another, or calls a method of the object that the other creates. */
    private boolean affects(AbstractInsnNode other) {
        InsnList order = method.node().instructions;
        return instruction instanceof JumpInsnNode jump
                ? order.indexOf(jump) < order.indexOf(other) && order.indexOf(other) < order.indexOf(jump.label)
                : other.getOpcode() == Opcodes.NEW
                        && callee().isPresent()
                        && operand(0).anyMatch(each -> each.instruction == other);
    }

    static boolean dependsOnParameter(Stream<Site> ends) {
        return origins(ends, false).stream().anyMatch(each -> each.instruction instanceof Operands.Parameter);
    }
}
