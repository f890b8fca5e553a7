package dev.jangada.planner.check.hash;

import dev.jangada.api.annotation.Check;
import dev.jangada.api.internal.Checksums;
import dev.jangada.planner.check.classfile.ClassFiles;
import dev.jangada.planner.check.classfile.ClassFiles.Field;
import dev.jangada.planner.check.classfile.Method;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.security.DigestOutputStream;
import java.security.MessageDigest;
import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.function.Function;
import java.util.function.IntUnaryOperator;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.objectweb.asm.ConstantDynamic;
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
import org.objectweb.asm.tree.RecordComponentNode;
import org.objectweb.asm.tree.TableSwitchInsnNode;
import org.objectweb.asm.tree.TryCatchBlockNode;
import org.objectweb.asm.tree.TypeInsnNode;
import org.objectweb.asm.tree.VarInsnNode;

/**
 * Hashes some code, and the code of the job's jars that it can reach. Line numbers and the names of lambdas are left
 * out, so an edit elsewhere does not change the hash. An instance is used once, by one thread.
 *
 * <p>A virtual call does not name the method that runs. The overriding methods of a class are therefore hashed with the
 * code that creates its objects, which never runs in a later step than the call.
 */
final class CodeHash {
    private static final Pattern CLASS_NAME = Pattern.compile("L([^;<]+)");

    /** The methods outside the jars, as {@code owner.name}, that never look up code or resources of the jars. */
    private static final Pattern TRANSPARENT =
            Pattern.compile("java/lang/Class\\.(getName|getSimpleName|desiredAssertionStatus|cast|isInstance)"
                    + "|java/lang/invoke/(LambdaMetafactory|StringConcatFactory)\\..*|\\[.*|dev/jangada/.*"
                    + "|java/net/(URI|URLDecoder|URLEncoder)\\.(?!toURL).*|java/security/MessageDigest\\..*"
                    + "|java/(lang|util|math|time|text|nio|io)/(?!Class\\.|ClassLoader|Module|Package"
                    + "|Stack(Walker|Trace)|reflect/|invoke/|ServiceLoader|\\w*ResourceBundle|logging/|ObjectInput).*");

    private static final String ARGUMENTS = "dev/jangada/api/Arguments";

    static final String READS_HOST = "may read its host, because it suppresses the check HOST";

    private final JobHashes job;
    private final ClassFiles classes;
    private final int maxMethods;
    private final MessageDigest hash = Checksums.sha256();
    /** Hashes where instructions stand among the effects of their method, which depends on the setup code. */
    private final MessageDigest positions = Checksums.sha256();

    /** The parts that have been found and not yet hashed. Long chains of calls would overflow the stack. */
    private final Queue<Runnable> pending = new ArrayDeque<>();
    /** The declarations and constructors of records, which are not part of {@link JobHashes.Result#own}. */
    private final Queue<Runnable> pendingRecords = new ArrayDeque<>();

    private final Map<Method, Integer> methods = new HashMap<>();
    private final Set<String> usedClasses;
    private final Set<String> createdClasses = new HashSet<>();
    private final Set<Field> fields = new HashSet<>();
    /** Whether the code may reach something that was not hashed. */
    private boolean isIncomplete;

    /** Whether the code has the job's arguments in hand, and whether it may read any of them. */
    private boolean hasArguments;

    private boolean readsAnyArgument;
    private @Nullable String doubt;

    /** Empty if the job has no cache, which alone needs it. */
    private final Optional<OutsideReads> outside;

    /**
     * Creates an empty hash.
     *
     * @param maxMethods the number of methods after which only those of the job's own classes are followed
     * @param coveredClasses the classes whose declaration and initialization are hashed elsewhere
     */
    CodeHash(JobHashes job, int maxMethods, Set<String> coveredClasses) {
        this.job = job;
        this.classes = job.classes();
        this.maxMethods = maxMethods;
        this.outside = job.hasCache() && maxMethods > 0 ? Optional.of(new OutsideReads(job)) : Optional.empty();
        this.usedClasses = new HashSet<>(coveredClasses);
    }

    /** Returns the hash. It includes {@code rest} if the code may reach something that was not hashed. */
    JobHashes.Result finish(Supplier<String> rest) {
        while (!pending.isEmpty()) {
            pending.remove().run();
        }
        byte[] own = hash.digest();
        hash.update(own);
        while (!pending.isEmpty() || !pendingRecords.isEmpty()) {
            (pending.isEmpty() ? pendingRecords : pending).remove().run();
        }
        hash.update(positions.digest());
        if (readsAnyArgument || (hasArguments && isIncomplete)) {
            job.arguments().forEach(this::add);
        }
        add(isIncomplete ? rest.get() : "");
        return new JobHashes.Result(
                HexFormat.of().formatHex(own),
                HexFormat.of().formatHex(hash.digest()),
                Optional.ofNullable(doubt).or(() -> outside.flatMap(OutsideReads::finish)));
    }

    /** Adds some instructions of a method. Variables are renumbered, so that other variables do not matter. */
    void addPart(Method member, List<AbstractInsnNode> part) {
        SetupCode flow = job.flow(member);
        int parameters = Type.getArgumentsAndReturnSizes(member.node().desc) >> 2;
        int firstLocal = parameters - ((member.node().access & Opcodes.ACC_STATIC) == 0 ? 0 : 1);
        Map<Integer, Integer> locals = new HashMap<>();
        for (AbstractInsnNode instruction : part) {
            positions.update((flow.position(instruction) + " " + flow.broadcastNumber(instruction) + " ")
                    .getBytes(StandardCharsets.UTF_8));
            addEnvironment(member, instruction);
            addInstruction(
                    instruction,
                    flow::position,
                    slot -> slot < firstLocal ? slot : locals.computeIfAbsent(slot, unused -> -1 - locals.size()));
        }
    }

    /**
     * Adds the effects of a method. The values that it computes for operators and constants are hashed by their users.
     */
    private void addEffects(Method member) {
        SetupCode flow = job.flow(member);
        addPart(member, flow.effects(classes::implementsApi));
        addHandlers(member.node(), flow::position);
        for (AbstractInsnNode instruction : member.node().instructions) {
            if (instruction instanceof FieldInsnNode field) {
                addClass(field.owner); // Reading a field can run the initializer of its class.
            }
        }
    }

    private void addBody(Method member) {
        MethodNode method = member.node();
        add("method", method.desc);
        isIncomplete |= (method.access & Opcodes.ACC_NATIVE) != 0;
        if (classes.suppresses(Check.HOST, member.owner(), method.visibleAnnotations)) {
            doubt = READS_HOST;
        }
        if (job.addsOperators(member)) {
            addEffects(member);
        } else {
            InsnList body = method.instructions;
            for (AbstractInsnNode instruction : body) {
                addEnvironment(member, instruction);
                addInstruction(instruction, body::indexOf, slot -> slot);
            }
            addHandlers(method, body::indexOf);
        }
    }

    /** Adds the arguments of the job that an instruction reads, and notes what else it reads from outside. */
    private void addEnvironment(Method member, AbstractInsnNode instruction) {
        outside.ifPresent(reads -> reads.add(member, instruction));
        if (instruction instanceof MethodInsnNode call) {
            hasArguments |= call.desc.contains(ARGUMENTS);
            if (call.owner.equals(ARGUMENTS)) {
                addArgument(member.operands().sources(call, 1));
            } else if (classes.type(call.owner).isEmpty()) { // Code outside the jars can get them from the builder.
                readsAnyArgument |= call.desc.matches("\\(.*Ldev/jangada/api/(Arguments|JobBuilder);.*\\).*");
            }
        } else if (instruction instanceof InvokeDynamicInsnNode dynamic) {
            hasArguments |= dynamic.desc.contains(ARGUMENTS);
            for (Object argument : dynamic.bsmArgs) {
                if (argument instanceof Handle handle) {
                    readsAnyArgument |= handle.getOwner().equals(ARGUMENTS);
                }
            }
        } else if (instruction instanceof FieldInsnNode field) {
            hasArguments |= field.desc.contains(ARGUMENTS);
        }
    }

    /** Adds the value of the argument whose name comes from some instructions. */
    private void addArgument(Set<AbstractInsnNode> name) {
        List<AbstractInsnNode> origins =
                name.stream().filter(source -> !(source instanceof VarInsnNode)).toList();
        if (origins.size() == 1
                && origins.get(0) instanceof LdcInsnNode constant
                && constant.cst instanceof String key) {
            add(Optional.ofNullable(job.arguments().get(key)));
        } else {
            readsAnyArgument = true;
        }
    }

    private void addHandlers(MethodNode method, Function<LabelNode, Integer> position) {
        for (TryCatchBlockNode block : method.tryCatchBlocks) {
            add("catch", String.valueOf(block.type), targets(position, List.of(block.start, block.end, block.handler)));
        }
    }

    private void addInstruction(
            AbstractInsnNode instruction, Function<LabelNode, Integer> position, IntUnaryOperator variables) {
        add(instruction.getOpcode());
        if (instruction instanceof MethodInsnNode call) {
            addReference(call.owner, call.name, call.desc);
        } else if (instruction instanceof InvokeDynamicInsnNode dynamic) {
            add(dynamic.name, dynamic.desc);
            addConstant(dynamic.bsm);
            List.of(dynamic.bsmArgs).forEach(this::addConstant);
            classes.type(Type.getReturnType(dynamic.desc).getInternalName()).ifPresent(this::addObject);
        } else if (instruction instanceof FieldInsnNode field) {
            addField(field.owner, field.name);
        } else if (instruction instanceof TypeInsnNode type) {
            addConstant(Type.getObjectType(type.desc));
            if (type.getOpcode() == Opcodes.NEW) {
                classes.type(type.desc).ifPresent(this::addObject);
            }
        } else if (instruction instanceof LdcInsnNode constant) {
            addConstant(constant.cst);
        } else if (instruction instanceof MultiANewArrayInsnNode array) {
            add(array.desc, array.dims);
        } else if (instruction instanceof IntInsnNode number) {
            add(number.operand);
        } else if (instruction instanceof VarInsnNode variable) {
            add(variables.applyAsInt(variable.var));
        } else if (instruction instanceof IincInsnNode increment) {
            add(variables.applyAsInt(increment.var), increment.incr);
        } else if (instruction instanceof JumpInsnNode jump) {
            add(position.apply(jump.label));
        } else if (instruction instanceof TableSwitchInsnNode table) {
            add(table.min, targets(position, table.labels), position.apply(table.dflt));
        } else if (instruction instanceof LookupSwitchInsnNode lookup) {
            add(lookup.keys, targets(position, lookup.labels), position.apply(lookup.dflt));
        }
    }

    private static List<Integer> targets(Function<LabelNode, Integer> position, List<LabelNode> labels) {
        return labels.stream().map(position).toList();
    }

    private void addConstant(Object constant) {
        if (constant instanceof Handle handle) {
            add(handle.getTag());
            addReference(handle.getOwner(), handle.getName(), handle.getDesc());
            if (handle.getTag() == Opcodes.H_NEWINVOKESPECIAL) {
                classes.type(handle.getOwner()).ifPresent(this::addObject);
            }
        } else {
            add(constant.getClass().getName(), constant);
            isIncomplete |= constant instanceof ConstantDynamic;
            if (constant instanceof Type type && type.getSort() != Type.METHOD) {
                addClasses(type.getDescriptor());
            }
        }
    }

    /** Adds a reference to a method. A lambda is identified only by its body, because edits renumber lambdas. */
    private void addReference(String owner, String name, String descriptor) {
        List<Method> found = classes.methods(owner, name, descriptor);
        if (found.stream().noneMatch(Method::isLambda)) {
            add(owner, name, descriptor);
        }
        found.forEach(this::addMethod);
        addClass(owner);
        isIncomplete |= classes.type(owner).isEmpty()
                && !TRANSPARENT.matcher(owner + "." + name).matches();
    }

    void addMethod(Method member) {
        if (!methods.containsKey(member)) {
            if (methods.size() >= maxMethods && !job.isOwn(member.owner().name)) {
                isIncomplete = true;
                outside.ifPresent(reads -> reads.addUnhashed(member));
                return;
            }
            methods.put(member, methods.size());
            pending.add(() -> addBody(member));
        }
        add(Objects.requireNonNull(methods.get(member)));
    }

    private void addClasses(String descriptor) {
        CLASS_NAME.matcher(descriptor).results().forEach(name -> addClass(name.group(1)));
    }

    /** Adds the declaration of a class that the code uses, with its annotations, and the effects of its initializer. */
    private void addClass(String name) {
        if (maxMethods == 0 || !usedClasses.add(name)) {
            return;
        }
        classes.type(name)
                .ifPresent(type -> (isRecord(type) ? pendingRecords : pending).add(() -> addDeclaration(type)));
    }

    private void addDeclaration(ClassNode type) {
        hash.update(classes.declaration(type.name, false));
        classes.supertypes(type.name).forEach(this::addClass);
        initializer(type).ifPresent(job.isOwn(type.name) ? this::addEffects : this::addMethod);
        if (isRecord(type)) {
            addReflectiveObject(type);
        }
    }

    private static boolean isRecord(ClassNode type) {
        return "java/lang/Record".equals(type.superName);
    }

    private Optional<Method> initializer(ClassNode type) {
        return classes.methods(type.name)
                .filter(member -> member.node().name.equals("<clinit>"))
                .findFirst();
    }

    /** Adds the methods of a created object that can be called through a supertype, as those of an operator are. */
    private void addObject(ClassNode type) {
        if (createdClasses.add(type.name)) {
            addClass(type.name);
            classes.overrides(type.name).forEach(this::addReference);
        }
    }

    private void addReference(Method member) {
        add(member.owner().name, member.node().name);
        addMethod(member);
    }

    /** Adds an object that the framework creates by reflection: the job's definition, or a record. */
    void addReflectiveObject(ClassNode type) {
        addObject(type);
        Set<String> called = new HashSet<>(Set.of("<init>"));
        for (RecordComponentNode part :
                Objects.requireNonNullElse(type.recordComponents, List.<RecordComponentNode>of())) {
            called.add(part.name);
            addClasses(Objects.requireNonNullElse(part.signature, part.descriptor));
        }
        classes.methods(type.name)
                .filter(member -> called.contains(member.node().name))
                .forEach(this::addReference);
    }

    /** Adds all of a class that reflection can find. Its lambdas are added only if its other methods use them. */
    void addWholeClass(ClassNode type) {
        hash.update(classes.declaration(type.name, true));
        classes.methods(type.name).filter(member -> !member.isLambda()).forEach(this::addMethod);
    }

    /** Adds a field and, if it is a constant, the code that computes it. Other assignments are effects. */
    private void addField(String owner, String name) {
        add(owner, name);
        classes.field(owner, name).filter(fields::add).ifPresent(field -> {
            add(String.valueOf(field.node().value));
            if (classes.suppresses(Check.HOST, field.owner(), field.node().visibleAnnotations)) {
                doubt = READS_HOST;
            }
            addClass(field.owner().name);
            if (job.isOwn(field.owner().name)) {
                initializer(field.owner()).ifPresent(member -> pending.add(() -> addValue(field, member)));
            }
        });
    }

    private void addValue(Field field, Method initializer) {
        for (AbstractInsnNode instruction : initializer.node().instructions) {
            if (instruction.getOpcode() == Opcodes.PUTSTATIC
                    && classes.field(instruction).equals(Optional.of(field))) {
                addPart(initializer, job.flow(initializer).of(instruction));
                addPart(initializer, List.of(instruction));
            }
        }
    }

    void addContents(InputStream in) throws IOException {
        in.transferTo(new DigestOutputStream(OutputStream.nullOutputStream(), hash));
    }

    void add(Object... parts) {
        for (Object part : parts) {
            String text = part.toString();
            hash.update((text.length() + " " + text).getBytes(StandardCharsets.UTF_8));
        }
    }
}
