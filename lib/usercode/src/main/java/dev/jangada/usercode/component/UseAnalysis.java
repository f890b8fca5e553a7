package dev.jangada.usercode.component;

import dev.jangada.usercode.classfile.ClassFiles;
import dev.jangada.usercode.classfile.Method;
import java.lang.invoke.MethodHandleInfo;
import java.lang.invoke.MethodType;
import java.lang.invoke.SerializedLambda;
import java.lang.reflect.RecordComponent;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.FieldInsnNode;
import org.objectweb.asm.tree.MethodInsnNode;
import org.objectweb.asm.tree.VarInsnNode;

/**
 * Computes one {@link ComponentUse}. The instruction after each load of the record must consume it: by reading a field,
 * by calling a method of the record without arguments, or as the last argument of a static method. The analysis follows
 * these calls. With any other instruction, the record <i>escapes</i>. An instance is used once.
 */
final class UseAnalysis {
    /** The limit on the calls that are followed. It also ends a recursion. */
    private static final int MAX_CALLS = 256;

    private static final int NO_SLOT = -1;

    private final ClassLoader loader;
    private final ClassFiles classes;
    private final RecordComponent[] declared;
    private final String record;
    private long components;
    private boolean isPure = true;
    private boolean escapes;
    private int calls;

    UseAnalysis(ClassLoader loader, Class<?> record) {
        this.loader = loader;
        this.classes = new ClassFiles(loader, name -> !name.startsWith("java/") && !name.startsWith("["), false);
        this.declared = record.getRecordComponents();
        this.record = Type.getInternalName(record);
    }

    Optional<ComponentUse> of(SerializedLambda lambda, int parameter) {
        String name = lambda.getImplMethodName();
        String descriptor = lambda.getImplMethodSignature();
        int kind = lambda.getImplMethodKind();
        int position = lambda.getCapturedArgCount() + parameter;
        boolean isStatic = kind == MethodHandleInfo.REF_invokeStatic;
        boolean isReceiver = !isStatic && position == 0;
        Optional<Method> body = classes.method(isReceiver ? record : lambda.getImplClass(), name, descriptor)
                .filter(method -> isStatic || isReceiver || (method.node().access & Opcodes.ACC_PRIVATE) != 0);
        if (body.isEmpty() || kind == MethodHandleInfo.REF_newInvokeSpecial) {
            return Optional.empty();
        }
        int slot = isReceiver ? 0 : slot(descriptor, isStatic ? position : position - 1) + (isStatic ? 0 : 1);
        visit(body.get(), slot);
        // The method of a reference may return a narrower number than its interface does.
        boolean isWidened = Type.getReturnType(descriptor).getSort() < Type.ARRAY
                && !boxes(Type.getReturnType(lambda.getInstantiatedMethodType()), Type.getReturnType(descriptor));
        return escapes
                ? Optional.empty()
                : Optional.of(
                        new ComponentUse(components, isPure, isWidened ? Optional.empty() : copy(body.get(), slot)));
    }

    private boolean boxes(Type box, Type primitive) {
        MethodType unboxed = MethodType.fromMethodDescriptorString(Type.getMethodDescriptor(primitive), loader);
        return box.equals(Type.getType(unboxed.wrap().returnType())) || box.equals(Type.getType(Object.class));
    }

    /** Returns the local variable of an argument of a static method. */
    private static int slot(String descriptor, int position) {
        return Stream.of(Type.getArgumentTypes(descriptor))
                .limit(position)
                .mapToInt(Type::getSize)
                .sum();
    }

    /** Notes what a method does, which has the record in a local variable or in {@link #NO_SLOT}. */
    private void visit(Method method, int slot) {
        if (++calls > MAX_CALLS) {
            isPure = false;
            escapes |= slot != NO_SLOT;
            return;
        }
        List<AbstractInsnNode> code = PlainRecords.instructions(method);
        for (int i = 0; i < code.size(); i++) {
            AbstractInsnNode instruction = code.get(i);
            if (instruction instanceof VarInsnNode variable && variable.var == slot) {
                // A label would let another path reach the next instruction with another object.
                if (variable.getOpcode() != Opcodes.ALOAD || !consumes(variable.getNext())) {
                    escapes = true;
                }
                i++;
            } else if (instruction instanceof MethodInsnNode call) {
                visitCall(call);
            } else {
                isPure &= PureCode.isPure(classes, instruction);
            }
        }
    }

    private boolean consumes(AbstractInsnNode instruction) {
        int component = component(instruction);
        if (component >= 0) {
            components |= 1L << component;
            isPure &= PureCode.isValueOrOptional(declared[component].getGenericType());
            return true;
        }
        return instruction instanceof MethodInsnNode call && follows(call);
    }

    /** Visits the method of a call that takes the record from the top of the stack, if it is certain which that is. */
    private boolean follows(MethodInsnNode call) {
        int arguments = Type.getArgumentCount(call.desc);
        boolean isStatic = call.getOpcode() == Opcodes.INVOKESTATIC;
        Optional<Method> callee = isStatic == (arguments > 0) && call.getOpcode() != Opcodes.INVOKESPECIAL
                ? classes.method(isStatic ? call.owner : record, call.name, call.desc)
                : Optional.empty();
        // An inherited method is left alone, because several interfaces may declare it.
        callee = callee.filter(method -> method.owner().name.equals(isStatic ? call.owner : record));
        callee.ifPresent(method -> visit(method, isStatic ? slot(call.desc, arguments - 1) : 0));
        return callee.isPresent();
    }

    /** Returns the component that an instruction takes from the record on top of the stack, or -1. */
    private int component(AbstractInsnNode instruction) {
        int opcode = instruction.getOpcode();
        for (int i = 0; i < declared.length; i++) {
            String name = declared[i].getName();
            if (instruction instanceof FieldInsnNode field
                    ? opcode == Opcodes.GETFIELD && field.name.equals(name)
                    : instruction instanceof MethodInsnNode call
                            && (opcode == Opcodes.INVOKEVIRTUAL || opcode == Opcodes.INVOKEINTERFACE)
                            && call.name.equals(name)
                            && call.desc.equals(Type.getMethodDescriptor(declared[i].getAccessor()))) {
                return i;
            }
        }
        return -1;
    }

    private void visitCall(MethodInsnNode call) {
        if (!isPure) {
            return;
        }
        Optional<Method> callee = classes.method(call.owner, call.name, call.desc);
        if (callee.isPresent() && call.getOpcode() == Opcodes.INVOKESTATIC) {
            visit(callee.get(), NO_SLOT);
        } else {
            isPure = plainRecord(call).isPresent() || PureCode.isPure(classes, call.owner, call.name, call.desc);
        }
    }

    /** Returns the plain record class whose canonical constructor an instruction calls. */
    private Optional<Class<?>> plainRecord(AbstractInsnNode instruction) {
        if (!(instruction instanceof MethodInsnNode call) || !call.name.equals("<init>")) {
            return Optional.empty();
        }
        try {
            Class<?> type = Class.forName(Type.getObjectType(call.owner).getClassName(), false, loader);
            return Optional.<Class<?>>of(type)
                    .filter(PlainRecords::isPlain)
                    .filter(plain -> PlainRecords.constructorDescriptor(plain).equals(call.desc));
        } catch (ClassNotFoundException | LinkageError missing) {
            return Optional.empty(); // The function fails when it gets there.
        }
    }

    /** Recognizes {@code s -> s.a()}, the accessor itself, and {@code s -> new Key(s.a(), s.b())}. */
    private Optional<ComponentUse.Copy> copy(Method method, int slot) {
        List<AbstractInsnNode> code = PlainRecords.instructions(method);
        boolean creates = code.get(0).getOpcode() == Opcodes.NEW && code.get(1).getOpcode() == Opcodes.DUP;
        List<Integer> copied = new ArrayList<>();
        int at = creates ? 2 : 0;
        for (; code.get(at) instanceof VarInsnNode load && load.var == slot; at += 2) {
            copied.add(component(code.get(at + 1)));
        }
        List<AbstractInsnNode> rest = code.subList(at, code.size() - 1);
        int last = code.get(code.size() - 1).getOpcode();
        if (copied.isEmpty() || copied.contains(-1) || last < Opcodes.IRETURN || last > Opcodes.ARETURN) {
            return Optional.empty();
        }
        List<Class<?>> types =
                copied.stream().<Class<?>>map(i -> declared[i].getType()).toList();
        if (creates) {
            return Optional.of(rest)
                    .filter(instructions -> instructions.size() == 1)
                    .flatMap(instructions -> plainRecord(instructions.get(0)))
                    .filter(result -> Stream.of(result.getRecordComponents())
                            .<Class<?>>map(RecordComponent::getType)
                            .toList()
                            .equals(types))
                    .map(result -> new ComponentUse.Copy(Optional.of(result), copied));
        }
        boolean isItself = rest.isEmpty()
                ? !types.get(0).isPrimitive()
                        || Type.getReturnType(method.node().desc).equals(Type.getType(types.get(0)))
                : rest.size() == 1 && isBoxing(rest.get(0), types.get(0));
        return isItself && copied.size() == 1
                ? Optional.of(new ComponentUse.Copy(Optional.empty(), copied))
                : Optional.empty();
    }

    private static boolean isBoxing(AbstractInsnNode instruction, Class<?> type) {
        Type box = Type.getType(MethodType.methodType(type).wrap().returnType());
        return type.isPrimitive()
                && instruction instanceof MethodInsnNode call
                && (call.owner + "." + call.name + call.desc)
                        .equals(box.getInternalName() + ".valueOf" + Type.getMethodDescriptor(box, Type.getType(type)));
    }
}
