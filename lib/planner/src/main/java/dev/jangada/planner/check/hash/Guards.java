package dev.jangada.planner.check.hash;

import java.util.HashSet;
import java.util.Set;
import java.util.function.Predicate;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.JumpInsnNode;
import org.objectweb.asm.tree.LabelNode;
import org.objectweb.asm.tree.LookupSwitchInsnNode;
import org.objectweb.asm.tree.MethodNode;
import org.objectweb.asm.tree.TableSwitchInsnNode;

/**
 * Finds the statements of the form {@code if (condition) throw ...} in a method without exception handlers. If the
 * method has returned, they have changed nothing. A check of an argument therefore does not make it part of the setup
 * code.
 */
final class Guards {
    private Guards() {}

    /** Returns the branches of the guards, their targets, and the code that throws. */
    static Set<AbstractInsnNode> of(MethodNode method, Predicate<AbstractInsnNode> isEffect) {
        Set<AbstractInsnNode> guards = new HashSet<>();
        for (AbstractInsnNode instruction : method.instructions) {
            if (method.tryCatchBlocks.isEmpty()
                    && instruction.getOpcode() == Opcodes.ATHROW
                    && instruction.getNext() instanceof LabelNode end) {
                addGuardBefore(end, isEffect, guards);
            }
        }
        for (AbstractInsnNode instruction : method.instructions) {
            if (instruction instanceof JumpInsnNode jump && !guards.contains(jump)) {
                guards.remove(jump.label);
            } else if (instruction instanceof TableSwitchInsnNode || instruction instanceof LookupSwitchInsnNode) {
                return Set.of();
            }
        }
        return guards;
    }

    private static void addGuardBefore(
            LabelNode end, Predicate<AbstractInsnNode> isEffect, Set<AbstractInsnNode> guards) {
        AbstractInsnNode at = end.getPrevious();
        for (; at != null && !(at instanceof JumpInsnNode || at instanceof LabelNode); at = at.getPrevious()) {
            guards.add(at);
        }
        AbstractInsnNode start = at;
        if (start instanceof LabelNode) {
            guards.add(start);
            at = start.getPrevious();
        }
        guards.add(end);
        // A condition has a branch for each operand of && and ||. Between them, it may only compute values.
        for (; at != null; at = at.getPrevious()) {
            if (at instanceof JumpInsnNode jump
                    && jump.getOpcode() != Opcodes.GOTO
                    && (jump.label.equals(end) || jump.label.equals(start))) {
                guards.add(jump);
            } else if (isEffect.test(at) || assigns(at)) {
                break;
            }
        }
    }

    private static boolean assigns(AbstractInsnNode instruction) {
        int opcode = instruction.getOpcode();
        return opcode == Opcodes.IINC
                || opcode == Opcodes.PUTSTATIC
                || (opcode >= Opcodes.ISTORE && opcode <= Opcodes.ASTORE)
                || SetupCode.addsOperator(instruction);
    }
}
