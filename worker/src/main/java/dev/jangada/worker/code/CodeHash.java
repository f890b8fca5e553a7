package dev.jangada.worker.code;

import dev.jangada.worker.code.JarClasses.Call;
import dev.jangada.worker.code.JarClasses.Field;
import dev.jangada.worker.code.JarClasses.Member;
import dev.jangada.worker.code.OperandSources.Sources;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.IntSupplier;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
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
import org.objectweb.asm.tree.MultiANewArrayInsnNode;
import org.objectweb.asm.tree.TableSwitchInsnNode;
import org.objectweb.asm.tree.TryCatchBlockNode;
import org.objectweb.asm.tree.TypeInsnNode;
import org.objectweb.asm.tree.VarInsnNode;

/**
 * Hashes some code, and the code of the same jar that it can reach. Line numbers and the names of lambdas are left out,
 * so an edit elsewhere does not change the hash. An instance is used once, by one thread.
 */
final class CodeHash {
    /** Bounds the time for a jar that bundles its libraries. The methods nearest to the call are hashed first. */
    private static final int MAX_METHODS = 500;

    private static final Pattern CLASS_NAME = Pattern.compile("L([^;<]+)");

    private static final String API_FUNCTIONS = "dev/jangada/api/function/";

    private final JarClasses classes;
    /** The instructions that create functions whose code is left out. */
    private final Set<AbstractInsnNode> skippedFunctions;

    private final boolean isSetup;
    private final CRC32C hash = new CRC32C();
    /** The methods in the order in which they were found. */
    private final List<Member> methods = new ArrayList<>();

    private final Map<Member, Integer> numbers = new HashMap<>();
    private final Set<String> fields = new HashSet<>();
    private boolean usesSetup;

    private CodeHash(JarClasses classes, Set<AbstractInsnNode> skippedFunctions, boolean isSetup) {
        this.classes = classes;
        this.isSetup = isSetup;
        this.skippedFunctions = skippedFunctions;
    }

    /**
     * Hashes the arguments of a call.
     *
     * @param setup the hash of the setup code, which is included if that code can affect the arguments
     */
    static int ofArguments(JarClasses classes, Call call, IntSupplier setup) {
        CodeHash code = new CodeHash(classes, Set.of(), false);
        Sources arguments = classes.sources(call.caller()).of(call.instruction());
        code.addSources(call.caller(), arguments);
        code.addBodies();
        if (code.usesSetup || !arguments.isComplete()) {
            code.add(setup.getAsInt());
        }
        return (int) code.hash.getValue();
    }

    /**
     * Hashes the setup code of a job: the given methods and the initializers of their classes.
     *
     * @param calls the API calls whose functions are hashed separately
     */
    static int ofSetup(JarClasses classes, List<Member> definitions, List<Call> calls) {
        Set<AbstractInsnNode> functions = new HashSet<>();
        for (Call call : calls) {
            String method = ((MethodInsnNode) call.instruction()).name;
            classes.sources(call.caller()).of(call.instruction()).instructions().stream()
                    .filter(instruction -> createsFunction(classes, instruction, method))
                    .forEach(functions::add);
        }
        CodeHash code = new CodeHash(classes, functions, true);
        for (Member definition : definitions) {
            code.number(definition);
            code.addInitializers(definition.owner());
        }
        code.addBodies();
        return (int) code.hash.getValue();
    }

    /** Returns whether an instruction creates a function that an API method takes. */
    private static boolean createsFunction(JarClasses classes, AbstractInsnNode instruction, String method) {
        if (instruction instanceof InvokeDynamicInsnNode lambda) {
            String type = Type.getReturnType(lambda.desc).getInternalName();
            return type.startsWith(API_FUNCTIONS)
                    || (type.equals("java/util/function/UnaryOperator") && method.matches("aggregate|orderBy"));
        }
        return instruction.getOpcode() == Opcodes.NEW
                && classes.type(((TypeInsnNode) instruction).desc).stream()
                        .flatMap(type -> type.interfaces.stream())
                        .anyMatch(name -> name.startsWith(API_FUNCTIONS));
    }

    private void addBodies() {
        for (int i = 0; i < Math.min(methods.size(), MAX_METHODS); i++) {
            addBody(methods.get(i).method());
        }
    }

    private void addSources(Member member, Sources sources) {
        sources.instructions().forEach(source -> add(source, member.method().instructions));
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
        if (skippedFunctions.contains(instruction)) {
            return;
        }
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
        } else if (instruction instanceof MultiANewArrayInsnNode array) {
            add(array.desc, array.dims);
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
            if (constant instanceof Type type && type.getSort() == Type.OBJECT && !isSetup) {
                addRecord(type.getDescriptor());
            }
        }
    }

    /** Adds the constructors of the records that a descriptor names, which readers and aggregations call by reflection. */
    private void addRecord(String descriptor) {
        for (MatchResult found : CLASS_NAME.matcher(descriptor).results().toList()) {
            String name = found.group(1);
            classes.type(name)
                    .filter(type -> type.recordComponents != null && fields.add(name))
                    .ifPresent(type -> {
                        initializers(type)
                                .filter(member -> member.method().name.equals("<init>"))
                                .forEach(this::number);
                        type.recordComponents.forEach(
                                part -> addRecord(part.signature == null ? part.descriptor : part.signature));
                    });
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

    private void addInitializers(ClassNode type) {
        initializers(type).forEach(this::number);
        classes.type(type.superName).ifPresent(this::addInitializers);
    }

    private static Stream<Member> initializers(ClassNode type) {
        return type.methods.stream()
                .filter(method -> method.name.startsWith("<"))
                .map(method -> new Member(type, method));
    }

    /** Adds a field, and the code that determines its value. */
    private void addField(FieldInsnNode access) {
        add(access.owner, access.name);
        if (fields.size() < MAX_METHODS && fields.add(access.owner + "." + access.name)) {
            classes.field(access.owner, access.name).ifPresent(this::addValue);
        }
    }

    private void addValue(Field field) {
        int access = field.field().access;
        boolean isConstant = (access & Opcodes.ACC_FINAL) != 0;
        int assignments = 0;
        for (Member initializer : initializers(field.owner()).toList()) {
            for (AbstractInsnNode instruction : initializer.method().instructions) {
                if (field.isAssignedBy(instruction)) {
                    Sources value = classes.sources(initializer).of(instruction);
                    addSources(initializer, value);
                    isConstant &= ++assignments == 1 && value.isComplete() && !value.mayBeMutable();
                }
            }
        }
        boolean isGlobal = (access & Opcodes.ACC_STATIC) != 0 || (field.owner().access & Opcodes.ACC_ENUM) != 0;
        if (isGlobal && !isConstant) {
            initializers(field.owner())
                    .filter(initializer -> initializer.method().name.equals("<clinit>"))
                    .forEach(this::number);
            // The constants of an enum, and the tables of a switch on one, are complete once their class is
            // initialized.
            usesSetup |= ((access | field.owner().access) & (Opcodes.ACC_ENUM | Opcodes.ACC_SYNTHETIC)) == 0
                    || hasMutableState(field.owner());
        }
    }

    private static boolean hasMutableState(ClassNode type) {
        return type.fields.stream()
                .filter(field -> (field.access & (Opcodes.ACC_ENUM | Opcodes.ACC_SYNTHETIC)) == 0)
                .anyMatch(field ->
                        (field.access & Opcodes.ACC_FINAL) == 0 || OperandSources.isMutable(Type.getType(field.desc)));
    }

    private void add(Object... parts) {
        for (Object part : parts) {
            hash.update(part.toString().getBytes(StandardCharsets.UTF_8));
            hash.update(0);
        }
    }
}
