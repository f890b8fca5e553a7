package dev.jangada.examples;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.ClassWriter;
import org.objectweb.asm.Handle;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.ClassNode;
import org.objectweb.asm.tree.IincInsnNode;
import org.objectweb.asm.tree.InsnList;
import org.objectweb.asm.tree.InsnNode;
import org.objectweb.asm.tree.IntInsnNode;
import org.objectweb.asm.tree.InvokeDynamicInsnNode;
import org.objectweb.asm.tree.JumpInsnNode;
import org.objectweb.asm.tree.LdcInsnNode;
import org.objectweb.asm.tree.MethodInsnNode;
import org.objectweb.asm.tree.MethodNode;
import org.objectweb.asm.tree.VarInsnNode;
import org.objectweb.asm.tree.analysis.Analyzer;
import org.objectweb.asm.tree.analysis.AnalyzerException;
import org.objectweb.asm.tree.analysis.SimpleVerifier;

/** Makes small edits in the files of a job: to each constant, arithmetic operator, branch, call and method. */
public final class Mutants {
    private static final Map<String, String> OTHER_CALL = Map.of(
            "min",
            "max",
            "max",
            "min",
            "asc",
            "desc",
            "desc",
            "asc",
            "sum",
            "max",
            "keys",
            "values",
            "semiJoin",
            "antiJoin");

    private static final int MAX_JUMPS = 100_000;
    private static final ThreadLocal<int[]> JUMPS = ThreadLocal.withInitial(() -> new int[1]);

    private Mutants() {}

    /** One edit of one file. */
    record Mutant(String description, String file, byte[] content) {
        SortedMap<String, byte[]> applyTo(SortedMap<String, byte[]> files) {
            SortedMap<String, byte[]> edited = new TreeMap<>(files);
            edited.put(file, content);
            return edited;
        }
    }

    /** Changes the instruction of a method. */
    private record Edit(String name, BiConsumer<InsnList, AbstractInsnNode> action) {}

    static List<Mutant> of(SortedMap<String, byte[]> files) {
        List<Mutant> mutants = new ArrayList<>();
        files.forEach((file, bytes) -> {
            if (file.endsWith(".class")) {
                addMutants(file, bytes, mutants);
            } else {
                byte[] other = bytes.clone();
                other[0]++;
                mutants.add(new Mutant(file, file, other));
            }
        });
        return mutants;
    }

    private static void addMutants(String file, byte[] bytes, List<Mutant> mutants) {
        ClassNode original = read(bytes);
        for (int m = 0; m < original.methods.size(); m++) {
            MethodNode method = original.methods.get(m);
            for (int i = 0; i < method.instructions.size() && !method.name.equals("$deserializeLambda$"); i++) {
                for (Edit edit : edits(original, method, method.instructions.get(i))) {
                    ClassNode copy = read(bytes);
                    InsnList code = copy.methods.get(m).instructions;
                    edit.action().accept(code, code.get(i));
                    mutants.add(new Mutant(
                            "%s %s, instruction %d: %s".formatted(file, method.name, i, edit.name()),
                            file,
                            write(copy)));
                }
            }
        }
    }

    private static List<Edit> edits(ClassNode type, MethodNode method, AbstractInsnNode at) {
        int opcode = at.getOpcode();
        List<Edit> edits = new ArrayList<>();
        Object constant = constantOf(at);
        if (constant instanceof String text) {
            edits.add(replace("text", new LdcInsnNode(text + "1")));
        } else if (constant instanceof Number number) {
            for (int delta : new int[] {1, -1, 37}) {
                edits.add(replace("constant + " + delta, new LdcInsnNode(plus(number, delta))));
            }
        } else if (opcode >= Opcodes.IADD && opcode <= Opcodes.DREM) {
            for (int step = 1; step < 5; step++) { // There are five operators, for four types each.
                edits.add(replace(
                        "operator " + step, new InsnNode(Opcodes.IADD + (opcode - Opcodes.IADD + 4 * step) % 20)));
            }
        } else if (opcode >= Opcodes.IFEQ && opcode <= Opcodes.IF_ACMPNE) {
            edits.add(new Edit("negation", (code, jump) -> ((JumpInsnNode) jump).setOpcode(((opcode + 1) ^ 1) - 1)));
        } else if (at instanceof IincInsnNode) {
            edits.add(new Edit("increment", (code, increment) -> ((IincInsnNode) increment).incr++));
        } else if (at instanceof VarInsnNode load && opcode <= Opcodes.ALOAD) {
            int size = opcode == Opcodes.LLOAD || opcode == Opcodes.DLOAD ? 2 : 1;
            edits.add(replace("next variable", new VarInsnNode(opcode, load.var + size)));
            edits.add(replace("previous variable", new VarInsnNode(opcode, Math.abs(load.var - size))));
        } else if (at instanceof MethodInsnNode call) {
            addEditsOfCall(call, edits);
        } else if (at instanceof InvokeDynamicInsnNode dynamic) {
            addEditsOfDynamic(type, dynamic, edits);
        } else if (opcode == Opcodes.LRETURN || opcode == Opcodes.IRETURN || opcode == Opcodes.DRETURN) {
            int negation = Type.getReturnType(method.desc).getOpcode(Opcodes.INEG);
            edits.add(new Edit("result", (code, end) -> code.insertBefore(end, new InsnNode(negation))));
        }
        return edits;
    }

    private static Object constantOf(AbstractInsnNode at) {
        int opcode = at.getOpcode();
        if (at instanceof LdcInsnNode load) {
            return load.cst;
        } else if (at instanceof IntInsnNode push && opcode != Opcodes.NEWARRAY) {
            return push.operand;
        } else if (opcode >= Opcodes.ICONST_M1 && opcode <= Opcodes.ICONST_5) {
            return opcode - Opcodes.ICONST_0;
        } else if (opcode == Opcodes.LCONST_0 || opcode == Opcodes.LCONST_1) {
            return (long) opcode - Opcodes.LCONST_0;
        }
        return opcode == Opcodes.DCONST_0 || opcode == Opcodes.DCONST_1
                ? (Object) (0.0 + opcode - Opcodes.DCONST_0)
                : at;
    }

    private static Object plus(Number number, int delta) {
        if (number instanceof Integer whole) {
            return whole + delta;
        } else if (number instanceof Long whole) {
            return whole + delta;
        }
        return number instanceof Float single ? (Object) (single + delta) : (Object) (number.doubleValue() + delta);
    }

    private static void addEditsOfCall(MethodInsnNode call, List<Edit> edits) {
        String other = OTHER_CALL.get(call.name);
        if (other != null) {
            edits.add(new Edit(other, (code, at) -> ((MethodInsnNode) at).name = other));
        }
        // Without the call, its receiver takes the place of its result.
        Type result = Type.getReturnType(call.desc);
        boolean isStatic = call.getOpcode() == Opcodes.INVOKESTATIC;
        boolean isVoid = result.equals(Type.VOID_TYPE);
        if (!call.name.equals("<init>")
                && (isVoid || (!isStatic && result.getInternalName().equals(call.owner)))) {
            edits.add(new Edit("no " + call.name, (code, at) -> {
                if (isVoid && !isStatic) {
                    code.insert(at, new InsnNode(Opcodes.POP));
                }
                for (Type argument : Type.getArgumentTypes(call.desc)) {
                    code.insert(at, new InsnNode(argument.getSize() == 2 ? Opcodes.POP2 : Opcodes.POP));
                }
                code.remove(at);
            }));
        }
    }

    /** Changes the text of a concatenation, or the method of a lambda or a reference. */
    private static void addEditsOfDynamic(ClassNode type, InvokeDynamicInsnNode dynamic, List<Edit> edits) {
        if (dynamic.name.equals("makeConcatWithConstants")) {
            edits.add(new Edit("text", (code, at) -> ((InvokeDynamicInsnNode) at).bsmArgs[0] += "1"));
        } else if (dynamic.bsmArgs.length > 1 && dynamic.bsmArgs[1] instanceof Handle body) {
            type.methods.stream()
                    .filter(other -> body.getOwner().equals(type.name)
                            && other.desc.equals(body.getDesc())
                            && !other.name.equals(body.getName()))
                    .limit(2)
                    .map(other -> new Handle(body.getTag(), type.name, other.name, other.desc, body.isInterface()))
                    .forEach(other -> edits.add(
                            new Edit(other.getName(), (code, at) -> ((InvokeDynamicInsnNode) at).bsmArgs[1] = other)));
        }
    }

    private static Edit replace(String name, AbstractInsnNode replacement) {
        return new Edit(name, (code, at) -> code.set(at, replacement));
    }

    /** Returns the files with a limit on loops and calls. An edit can make a loop endless, or a join huge. */
    static SortedMap<String, byte[]> bounded(SortedMap<String, byte[]> files) {
        JUMPS.remove();
        SortedMap<String, byte[]> bounded = new TreeMap<>(files);
        bounded.replaceAll((file, bytes) -> file.endsWith(".class") ? bounded(read(bytes)) : bytes);
        return bounded;
    }

    private static byte[] bounded(ClassNode type) {
        for (MethodNode method : type.methods) {
            InsnList code = method.instructions;
            String counter = Type.getInternalName(Mutants.class);
            if (code.size() > 0) {
                code.insert(new MethodInsnNode(Opcodes.INVOKESTATIC, counter, "countJump", "()V"));
            }
            for (AbstractInsnNode each : code.toArray()) {
                if (each instanceof JumpInsnNode jump && code.indexOf(jump.label) < code.indexOf(jump)) {
                    code.insertBefore(jump, new MethodInsnNode(Opcodes.INVOKESTATIC, counter, "countJump", "()V"));
                }
            }
        }
        return write(type);
    }

    /** Is called by the loops and the methods of a job. */
    public static void countJump() {
        if (++JUMPS.get()[0] > MAX_JUMPS) {
            throw new IllegalStateException("the job does too much work");
        }
    }

    /** Returns whether the code of a class has valid types. The JVMs of tests do not verify that themselves. */
    static boolean isValid(byte[] classFile, ClassLoader loader) {
        ClassNode type = read(classFile);
        SimpleVerifier verifier = new SimpleVerifier();
        verifier.setClassLoader(loader);
        try {
            for (MethodNode method : type.methods) {
                new Analyzer<>(verifier).analyze(type.name, method);
            }
            return true;
        } catch (AnalyzerException e) {
            return false;
        }
    }

    private static ClassNode read(byte[] bytes) {
        ClassNode type = new ClassNode();
        new ClassReader(bytes).accept(type, 0);
        return type;
    }

    private static byte[] write(ClassNode type) {
        ClassWriter writer = new ClassWriter(ClassWriter.COMPUTE_MAXS);
        type.accept(writer);
        return writer.toByteArray();
    }
}
