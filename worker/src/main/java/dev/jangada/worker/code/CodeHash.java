package dev.jangada.worker.code;

import dev.jangada.worker.code.JarClasses.Call;
import dev.jangada.worker.code.JarClasses.Member;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.zip.CRC32C;
import org.objectweb.asm.Handle;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.ClassNode;
import org.objectweb.asm.tree.FieldInsnNode;
import org.objectweb.asm.tree.IincInsnNode;
import org.objectweb.asm.tree.InsnList;
import org.objectweb.asm.tree.IntInsnNode;
import org.objectweb.asm.tree.InvokeDynamicInsnNode;
import org.objectweb.asm.tree.JumpInsnNode;
import org.objectweb.asm.tree.LabelNode;
import org.objectweb.asm.tree.LdcInsnNode;
import org.objectweb.asm.tree.LookupSwitchInsnNode;
import org.objectweb.asm.tree.MethodInsnNode;
import org.objectweb.asm.tree.MethodNode;
import org.objectweb.asm.tree.TableSwitchInsnNode;
import org.objectweb.asm.tree.TryCatchBlockNode;
import org.objectweb.asm.tree.TypeInsnNode;
import org.objectweb.asm.tree.VarInsnNode;

/**
 * Hashes the arguments of one call, and the code of the same jar that they can reach. Line numbers and the names of
 * lambdas are left out, so an edit elsewhere does not change the hash. An instance is used once, by one thread.
 */
final class CodeHash {
    /** Bounds the time for a jar that bundles its libraries. The methods nearest to the call are hashed first. */
    private static final int MAX_METHODS = 500;

    private final JarClasses classes;
    private final Function<Member, OperandSources> sources;
    private final CRC32C hash = new CRC32C();
    /** The methods in the order in which they were found. */
    private final List<Member> methods = new ArrayList<>();

    private final Map<Member, Integer> numbers = new HashMap<>();
    private final Set<String> fields = new HashSet<>();

    CodeHash(JarClasses classes, Function<Member, OperandSources> sources) {
        this.classes = classes;
        this.sources = sources;
    }

    int of(Call call) {
        MethodInsnNode instruction = (MethodInsnNode) call.instruction();
        int receivers = instruction.getOpcode() == Opcodes.INVOKESTATIC ? 0 : 1;
        addOperands(call.caller(), instruction, Type.getArgumentCount(instruction.desc) + receivers);
        for (int i = 0; i < Math.min(methods.size(), MAX_METHODS); i++) {
            addBody(methods.get(i).method());
        }
        return (int) hash.getValue();
    }

    private void addOperands(Member member, AbstractInsnNode instruction, int operands) {
        sources.apply(member).of(instruction, operands).forEach(source -> add(source, member.method().instructions));
    }

    private void addBody(MethodNode method) {
        InsnList body = method.instructions;
        add("method", method.desc);
        body.forEach(instruction -> add(instruction, body));
        for (TryCatchBlockNode block : method.tryCatchBlocks) {
            add("catch", String.valueOf(block.type), targets(body, List.of(block.start, block.end, block.handler)));
        }
    }

    private void add(AbstractInsnNode instruction, InsnList body) {
        add(instruction.getOpcode());
        if (instruction instanceof MethodInsnNode call) {
            addMethod(call.owner, call.name, call.desc);
        } else if (instruction instanceof InvokeDynamicInsnNode dynamic) {
            add(dynamic.name, dynamic.desc);
            List.of(dynamic.bsmArgs).forEach(this::addConstant);
        } else if (instruction instanceof FieldInsnNode field) {
            addField(field);
        } else if (instruction instanceof TypeInsnNode type) {
            add(type.desc);
            if (type.getOpcode() == Opcodes.NEW) {
                classes.type(type.desc).ifPresent(this::addOverrides);
            }
        } else if (instruction instanceof LdcInsnNode constant) {
            addConstant(constant.cst);
        } else if (instruction instanceof IntInsnNode number) {
            add(number.operand);
        } else if (instruction instanceof VarInsnNode variable) {
            add(variable.var);
        } else if (instruction instanceof IincInsnNode increment) {
            add(increment.var, increment.incr);
        } else if (instruction instanceof JumpInsnNode jump) {
            add(body.indexOf(jump.label));
        } else if (instruction instanceof TableSwitchInsnNode table) {
            add(table.min, targets(body, table.labels), body.indexOf(table.dflt));
        } else if (instruction instanceof LookupSwitchInsnNode lookup) {
            add(lookup.keys, targets(body, lookup.labels), body.indexOf(lookup.dflt));
        }
    }

    private static List<Integer> targets(InsnList body, List<LabelNode> labels) {
        return labels.stream().map(body::indexOf).toList();
    }

    private void addConstant(Object constant) {
        if (constant instanceof Handle handle) {
            addMethod(handle.getOwner(), handle.getName(), handle.getDesc());
        } else {
            add(constant);
        }
    }

    /** Adds a reference to a method. A method of the jar is identified by its body, which is hashed later. */
    private void addMethod(String owner, String name, String descriptor) {
        classes.method(owner, name, descriptor)
                .filter(member -> member.method().instructions.size() > 0)
                .ifPresentOrElse(member -> add(number(member)), () -> add(owner, name, descriptor));
    }

    private int number(Member member) {
        return numbers.computeIfAbsent(member, found -> {
            methods.add(found);
            return methods.size();
        });
    }

    /** Adds the methods of a created object that can be called through a supertype, as those of an operator are. */
    private void addOverrides(ClassNode type) {
        if (!type.interfaces.isEmpty() || classes.type(type.superName).isPresent()) {
            type.methods.stream()
                    .filter(method -> (method.access & (Opcodes.ACC_PRIVATE | Opcodes.ACC_STATIC)) == 0)
                    .sorted(Comparator.comparing(method -> method.name + method.desc))
                    .forEach(method -> number(new Member(type, method)));
            classes.type(type.superName).ifPresent(this::addOverrides);
        }
    }

    /** Adds a field, and the values that the constructors and the static initializer of its class assign to it. */
    private void addField(FieldInsnNode field) {
        add(field.owner, field.name);
        if (fields.size() < MAX_METHODS && fields.add(field.owner + "." + field.name)) {
            classes.type(field.owner)
                    .ifPresent(type -> type.methods.stream()
                            .filter(method -> method.name.startsWith("<"))
                            .forEach(initializer -> addAssignments(new Member(type, initializer), field)));
        }
    }

    private void addAssignments(Member initializer, FieldInsnNode field) {
        for (AbstractInsnNode instruction : initializer.method().instructions) {
            if (instruction instanceof FieldInsnNode other
                    && (other.getOpcode() == Opcodes.PUTSTATIC || other.getOpcode() == Opcodes.PUTFIELD)
                    && other.owner.equals(field.owner)
                    && other.name.equals(field.name)) {
                addOperands(initializer, other, 1);
            }
        }
    }

    private void add(Object... parts) {
        for (Object part : parts) {
            hash.update(part.toString().getBytes(StandardCharsets.UTF_8));
            hash.update(0);
        }
    }
}
