package dev.jangada.usercode.classfile;

import org.jspecify.annotations.Nullable;
import org.objectweb.asm.tree.ClassNode;
import org.objectweb.asm.tree.MethodNode;

/** A method with the class that declares it. {@link ClassFiles} has one object for each method. Not thread-safe. */
public final class Method {
    private final ClassNode owner;
    private final MethodNode node;
    private @Nullable Operands operands;

    Method(ClassNode owner, MethodNode node) {
        this.owner = owner;
        this.node = node;
    }

    public ClassNode owner() {
        return owner;
    }

    public MethodNode node() {
        return node;
    }

    /** Returns the analysis of the method. The first call computes it. */
    public Operands operands() {
        if (operands == null) {
            operands = new Operands(owner, node);
        }
        return operands;
    }
}
