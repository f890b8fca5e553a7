package dev.jangada.usercode.component;

import dev.jangada.usercode.classfile.ClassFiles;
import dev.jangada.usercode.classfile.Method;
import java.lang.reflect.RecordComponent;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.FieldInsnNode;
import org.objectweb.asm.tree.MethodInsnNode;
import org.objectweb.asm.tree.VarInsnNode;

/**
 * Tells whether a record class is <i>plain</i>: its canonical constructor only stores its arguments, and its accessors
 * only return them. Such a record need not be created to learn its components. Thread-safe.
 */
public final class PlainRecords {
    private static final ClassValue<Boolean> IS_PLAIN = new ClassValue<>() {
        @Override
        protected Boolean computeValue(Class<?> type) {
            return type.isRecord()
                    && type.getRecordComponents().length <= Long.SIZE
                    && type.getClassLoader() != null
                    && hasPlainCode(type);
        }
    };

    private PlainRecords() {}

    public static boolean isPlain(Class<?> type) {
        return IS_PLAIN.get(type);
    }

    private static boolean hasPlainCode(Class<?> type) {
        ClassFiles classes = new ClassFiles(type.getClassLoader(), name -> true, false);
        String owner = Type.getInternalName(type);
        List<String> constructor = new ArrayList<>(List.of("ALOAD 0", "java/lang/Record.<init>()V"));
        int slot = 1;
        for (RecordComponent component : type.getRecordComponents()) {
            Type value = Type.getType(component.getType());
            String field = owner + "." + component.getName();
            List<String> accessor = List.of("ALOAD 0", "GETFIELD " + field, "RETURN");
            if (!accessor.equals(text(classes, owner, component.getName(), Type.getMethodDescriptor(value)))) {
                return false;
            }
            constructor.addAll(List.of("ALOAD 0", load(value.getOpcode(Opcodes.ILOAD), slot), "PUTFIELD " + field));
            slot += value.getSize();
        }
        constructor.add("RETURN");
        return constructor.equals(text(classes, owner, "<init>", constructorDescriptor(type)));
    }

    static String constructorDescriptor(Class<?> record) {
        return Type.getMethodDescriptor(
                Type.VOID_TYPE,
                Stream.of(record.getRecordComponents())
                        .map(component -> Type.getType(component.getType()))
                        .toArray(Type[]::new));
    }

    /** Returns the instructions of a method, without its labels. */
    static List<AbstractInsnNode> instructions(Method method) {
        return Stream.of(method.node().instructions.toArray())
                .filter(instruction -> instruction.getOpcode() >= 0)
                .toList();
    }

    private static List<String> text(ClassFiles classes, String owner, String name, String descriptor) {
        return classes.method(owner, name, descriptor).stream()
                .flatMap(method -> instructions(method).stream())
                .map(PlainRecords::text)
                .toList();
    }

    private static String text(AbstractInsnNode instruction) {
        int opcode = instruction.getOpcode();
        if (instruction instanceof VarInsnNode variable) {
            return load(opcode, variable.var);
        } else if (instruction instanceof MethodInsnNode call) {
            return call.owner + "." + call.name + call.desc;
        } else if (instruction instanceof FieldInsnNode field && opcode >= Opcodes.GETFIELD) {
            return (opcode == Opcodes.GETFIELD ? "GETFIELD " : "PUTFIELD ") + field.owner + "." + field.name;
        }
        return opcode >= Opcodes.IRETURN && opcode <= Opcodes.RETURN ? "RETURN" : "other";
    }

    private static String load(int opcode, int slot) {
        return (opcode == Opcodes.ALOAD ? "ALOAD" : opcode) + " " + slot;
    }
}
