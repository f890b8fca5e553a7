package dev.jangada.usercode.check;

import dev.jangada.usercode.classfile.ClassFiles;
import dev.jangada.usercode.classfile.Method;
import java.util.Optional;
import java.util.stream.IntStream;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;
import org.objectweb.asm.tree.FieldInsnNode;
import org.objectweb.asm.tree.InvokeDynamicInsnNode;
import org.objectweb.asm.tree.LdcInsnNode;
import org.objectweb.asm.tree.MethodInsnNode;

/**
 * Finds where the objects of one class may reach the engine or a library. If they never do, as is usual for settings
 * or a stopwatch, the job's own code has all reads of their fields. An object that loses its declared type counts as
 * escaped. Not thread-safe.
 */
final class Escapes {
    private final ClassFiles classes;
    private final String type;

    /** Prepares the search for a class, which is given by its internal name. */
    Escapes(ClassFiles classes, String type) {
        this.classes = classes;
        this.type = type;
    }

    /** Returns whether an object may escape at an instruction. */
    boolean at(Site site) {
        if (site.instruction() instanceof LdcInsnNode constant && constant.cst instanceof Type named) {
            // A library can create objects of the class. A logger only takes its name.
            return isOfType(named.getDescriptor())
                    && site.at(constant.getNext())
                            .callee()
                            .filter(call -> call.name.matches("getLog(ger)?|get(Simple)?Name"))
                            .isEmpty();
        } else if (site.instruction() instanceof InvokeDynamicInsnNode dynamic) {
            if (dynamic.bsm.getOwner().equals("java/lang/runtime/ObjectMethods")) {
                return false; // The calls of these generated methods of a record count instead.
            } else if (site.callee().filter(this::givesObject).isPresent()) {
                return true;
            }
        }
        return IntStream.range(0, site.method().operands().count(site.instruction()))
                .anyMatch(index ->
                        site.operand(index).map(Site::resultType).anyMatch(this::isOfType) && !keeps(site, index));
    }

    private boolean givesObject(MethodInsnNode call) {
        return isOfType(
                call.name.equals("<init>")
                        ? "L" + call.owner + ";"
                        : Type.getReturnType(call.desc).getDescriptor());
    }

    private boolean keeps(Site user, int index) {
        if (user.instruction() instanceof FieldInsnNode field) {
            boolean isStatic = user.opcode() == Opcodes.PUTSTATIC;
            return (index == 0 && !isStatic)
                    || (isOfType(field.desc) && (isStatic || classes.implementsApi(field.owner)));
        } else if (user.opcode() == Opcodes.ARETURN) {
            return isOfType(Type.getReturnType(user.method().node().desc).getDescriptor());
        } else if (user.callee().isEmpty()) {
            return user.opcode() >= Opcodes.IFNULL;
        }
        MethodInsnNode call = user.callee().get();
        Optional<Method> own = classes.method(call.owner, call.name, call.desc);
        if (own.isEmpty()) {
            // The compiler checks the receiver of a method reference for null, and drops the result.
            return (call.owner + call.name).matches("java/lang/(Object|Record)<init>")
                    || (call.name.equals("requireNonNull")
                            && user.instruction().getNext().getOpcode() == Opcodes.POP);
        }
        return !call.name.matches("toString|hashCode|equals")
                && isOfType(
                        own.get().operands().parameters().get(index).declared.getDescriptor());
    }

    private boolean isOfType(String descriptor) {
        return descriptor.startsWith("L")
                && classes.hierarchy(Type.getType(descriptor).getInternalName()).anyMatch(type::equals);
    }
}
