package dev.jangada.usercode.hash;

import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import org.objectweb.asm.AnnotationVisitor;
import org.objectweb.asm.Attribute;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.ClassVisitor;
import org.objectweb.asm.ClassWriter;
import org.objectweb.asm.Handle;
import org.objectweb.asm.Label;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.TypePath;

/**
 * Drops what only debuggers and compilers read. Unlike {@link ClassReader#SKIP_DEBUG}, it keeps the names of
 * parameters, by which a library may bind columns to a constructor.
 */
final class WithoutDebugging extends ClassVisitor {
    private final UnaryOperator<Handle> handles;

    /** Creates a filter that also replaces the method handles of {@code invokedynamic}. */
    WithoutDebugging(ClassVisitor next, UnaryOperator<Handle> handles) {
        super(Opcodes.ASM9, next);
        this.handles = handles;
    }

    /** Rewrites a class file. Its constants are then in the order of their use. */
    static byte[] of(byte[] classFile) {
        try {
            ClassWriter writer = new ClassWriter(0);
            new ClassReader(classFile).accept(new WithoutDebugging(writer, handle -> handle), ClassReader.SKIP_FRAMES);
            return writer.toByteArray();
        } catch (IllegalArgumentException | IndexOutOfBoundsException unreadable) {
            return classFile; // All of its bytes count.
        }
    }

    @Override
    public void visitSource(String file, String debug) {}

    @Override
    public void visitAttribute(Attribute unknown) {}

    @Override
    public @Nullable AnnotationVisitor visitAnnotation(String descriptor, boolean isVisible) {
        return isVisible ? super.visitAnnotation(descriptor, true) : null;
    }

    @Override
    public MethodVisitor visitMethod(int access, String name, String descriptor, String signature, String[] thrown) {
        return new MethodVisitor(Opcodes.ASM9, super.visitMethod(access, name, descriptor, signature, thrown)) {
            @Override
            public void visitLineNumber(int line, Label start) {}

            @Override
            public void visitLocalVariable(
                    String variable, String type, String generics, Label start, Label end, int slot) {}

            @Override
            public @Nullable AnnotationVisitor visitLocalVariableAnnotation(
                    int place, TypePath path, Label[] start, Label[] end, int[] slots, String type, boolean isVisible) {
                return null;
            }

            @Override
            public void visitAttribute(Attribute unknown) {}

            @Override
            public void visitInvokeDynamicInsn(String method, String type, Handle bootstrap, Object... constants) {
                Object[] replaced = constants.clone();
                for (int i = 0; i < replaced.length; i++) {
                    replaced[i] = replaced[i] instanceof Handle handle ? handles.apply(handle) : replaced[i];
                }
                super.visitInvokeDynamicInsn(method, type, bootstrap, replaced);
            }
        };
    }
}
