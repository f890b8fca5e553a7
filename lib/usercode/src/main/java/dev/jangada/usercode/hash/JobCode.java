package dev.jangada.usercode.hash;

import dev.jangada.usercode.CallSite;
import dev.jangada.usercode.classfile.ClassFiles;
import dev.jangada.usercode.classfile.ClassFiles.Call;
import dev.jangada.usercode.classfile.ClassFiles.Field;
import dev.jangada.usercode.classfile.Method;
import dev.jangada.usercode.classfile.OwnClasses;
import dev.jangada.usercode.hash.Piece.Reference;
import dev.jangada.usercode.hash.Slices.Slice;
import dev.jangada.usercode.loader.UserClassLoader;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.objectweb.asm.ClassVisitor;
import org.objectweb.asm.Handle;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.ClassNode;
import org.objectweb.asm.tree.FieldInsnNode;
import org.objectweb.asm.tree.FieldNode;
import org.objectweb.asm.tree.MethodInsnNode;
import org.objectweb.asm.tree.MethodNode;
import org.objectweb.asm.tree.analysis.AnalyzerException;

/**
 * Cuts the classes that a job's author wrote into pieces. A lambda is part of the piece that creates it. A method or a
 * constant that only a reference by name can reach is a piece. All else in a class is one piece. Not thread-safe.
 */
final class JobCode {
    /** Bounds the time for a large code base. Further classes count as libraries. */
    private static final int MAX_CLASSES = 250;

    private static final String DEFINE = "(Ldev/jangada/api/JobBuilder;)V";

    final JarFiles jars;
    final ClassFiles classes;
    final String definition;

    private final OwnClasses own;
    private final Roles roles;
    private final Set<String> parsed = new HashSet<>();
    private final Set<AbstractInsnNode> operatorCalls = new HashSet<>();
    /** The methods that have added operators, in the order in which they did. */
    private final Set<Method> callers = new LinkedHashSet<>();

    private final Map<Method, Optional<Slices>> slices = new HashMap<>();
    private final Map<Object, Piece> pieces = new HashMap<>();
    private final Set<Method> unfinished = new HashSet<>();
    private final boolean catchesBuilders;

    JobCode(JarFiles jars, Class<?> job, List<CallSite> sites) {
        this.jars = jars;
        this.own = new OwnClasses(job);
        this.definition = job.getName().replace('.', '/');
        this.classes = new ClassFiles(job.getClassLoader(), this::admit, true);
        this.roles = new Roles(classes);
        define().ifPresent(callers::add);
        for (CallSite site : sites) {
            call(site).ifPresent(call -> {
                operatorCalls.add(call.instruction());
                callers.add(call.caller());
            });
        }
        this.catchesBuilders = callers.stream()
                .map(caller -> caller.owner().name)
                .distinct()
                .flatMap(classes::methods)
                .anyMatch(method -> catchesBuilders(method.node()));
    }

    private boolean admit(String type) {
        return parsed.size() < MAX_CLASSES
                && isInJars(type)
                && jars.hasOneFile(type)
                && isOwn(type)
                && parsed.add(type);
    }

    boolean isOwn(String type) {
        return jars.areInOneJar(type, definition) && own.contains(type);
    }

    boolean isInJars(String name) {
        return !name.startsWith("java/")
                && name.indexOf(';') < 0
                && jars.contains(name)
                && !UserClassLoader.isShared(name.replace('/', '.'));
    }

    /** If a method may fail and the job still run, the code that {@link Slices} leaves out may have mattered. */
    private static boolean catchesBuilders(MethodNode method) {
        return !method.tryCatchBlocks.isEmpty()
                && Stream.of(method.instructions.toArray())
                        .anyMatch(each -> each instanceof MethodInsnNode call
                                && Roles.BUILDERS.stream().anyMatch(call.desc::contains)
                                && (!Roles.callsBuilder(call) || call.name.equals("iterate"))
                                && Slices.isInTry(method, call));
    }

    Optional<Method> define() {
        return classes.method(definition, "define", DEFINE);
    }

    Set<Method> callers() {
        return callers;
    }

    /** Returns the call that has added an operator, if it is in one of these classes. */
    Optional<Call> call(CallSite site) {
        return site.instruction()
                .flatMap(at -> classes.call(at.type().getName().replace('.', '/'), at.method(), at.offset()))
                .filter(call -> Roles.callsBuilder(call.instruction()));
    }

    /** Returns the number of calls that precede one in its method. */
    long callsBefore(Call call) {
        return Stream.of(call.caller().node().instructions.toArray())
                .takeWhile(each -> !each.equals(call.instruction()))
                .filter(MethodInsnNode.class::isInstance)
                .count();
    }

    /** Returns the parts of a method that adds operators or assigns constants. Any other method stays whole. */
    Optional<Slices> slices(Method method) {
        boolean isDivided = method.node().name.equals("<clinit>")
                || (callers.contains(method) && (!catchesBuilders || define().equals(Optional.of(method))));
        return slices.computeIfAbsent(method, absent -> {
            try {
                return isDivided
                        ? Optional.of(new Slices(method, roles, each -> isSink(method, each)))
                        : Optional.empty();
            } catch (AnalyzerException invalid) {
                return Optional.empty();
            }
        });
    }

    private boolean isSink(Method method, AbstractInsnNode instruction) {
        return operatorCalls.contains(instruction)
                || (instruction.getOpcode() == Opcodes.PUTSTATIC
                        && classes.field(instruction)
                                .filter(field -> field.owner().equals(method.owner()) && isSeparate(field))
                                .isPresent());
    }

    /** The second form is Kotlin's. */
    static boolean isLambda(MethodNode method) {
        return (method.access & Opcodes.ACC_PRIVATE) != 0
                && (method.name.startsWith("lambda$")
                        ? (method.access & Opcodes.ACC_SYNTHETIC) != 0
                        : method.name.contains("$lambda$"));
    }

    /**
     * Returns whether, without reflection, only a call that names a method can run it. A static or private method
     * overrides nothing. Nor does one of a job that implements nothing else. The exceptions are what the JVM calls,
     * and what we or the JDK call to encode values: constructors, setters, {@code copyOf}, and the methods of enums.
     */
    boolean isSeparate(Method member) {
        MethodNode method = member.node();
        ClassNode type = member.owner();
        boolean overridesNothing = (method.access & (Opcodes.ACC_PRIVATE | Opcodes.ACC_STATIC)) != 0
                || (type.name.equals(definition)
                        && type.superName.equals("java/lang/Object")
                        && type.interfaces.equals(List.of("dev/jangada/api/JobDefinition"))
                        && !method.name.matches("define|toString|equals|hashCode|clone|finalize|(?i:set).*"));
        return isLambda(method)
                || (overridesNothing
                        && !method.name.startsWith("<")
                        && !method.name.equals("copyOf")
                        && (type.access & Opcodes.ACC_ENUM) == 0);
    }

    /** We encode an object as the constant of its own class that holds it, so such a constant stays with its class. */
    boolean isSeparate(Field field) {
        int constant = Opcodes.ACC_STATIC | Opcodes.ACC_FINAL;
        return (field.node().access & constant) == constant
                && (field.owner().access & Opcodes.ACC_ENUM) == 0
                && !field.node().desc.equals("L" + field.owner().name + ";");
    }

    /** Returns the methods that a reference names, if they are in these classes. */
    List<Method> methods(Reference reference) {
        return classes.methods(reference.owner(), reference.name(), reference.descriptor());
    }

    /** Returns all methods of a class that have a stable name. */
    Stream<Method> namedMethods(String type) {
        // It only creates a lambda again from the serialized form that this lambda has written.
        return classes.methods(type)
                .filter(method ->
                        !isLambda(method.node()) && !method.node().name.equals("$deserializeLambda$"));
    }

    /** Returns the piece of a class without its separate members. */
    Piece of(ClassNode type) {
        return known(type, () -> {
            Piece piece = new Piece();
            namedMethods(type.name)
                    .filter(method -> !isSeparate(method) && !isEmptyInitializer(method))
                    .sorted((a, b) -> type.methods.indexOf(a.node()) - type.methods.indexOf(b.node()))
                    .forEach(method -> piece.include(of(method)));
            return write(piece, declaration(type, piece)::accept);
        });
    }

    private boolean isEmptyInitializer(Method method) {
        return method.node().name.equals("<clinit>")
                && slices(method).filter(parts -> !parts.hasRest()).isPresent();
    }

    /** The lists of inner classes follow from the code, apart from the entry that gives the class its modifiers. */
    private ClassNode declaration(ClassNode type, Piece piece) {
        ClassNode copy = new ClassNode(Opcodes.ASM9);
        type.accept(new ClassVisitor(Opcodes.ASM9, copy) {
            @Override
            public @Nullable MethodVisitor visitMethod(
                    int access, String name, String descriptor, String signature, String[] thrown) {
                return null;
            }
        });
        copy.fields.removeIf(field -> isSeparate(new Field(copy, field)));
        copy.innerClasses.removeIf(inner -> !inner.name.equals(type.name));
        copy.nestMembers = null;
        // Without reflection, to be nested in a class gives no access to it. The notes keep its name.
        piece.note(copy.nestHostClass + " " + copy.outerClass);
        copy.innerClasses.forEach(inner -> piece.note(inner.outerName));
        copy.innerClasses.forEach(inner -> inner.outerName = null);
        copy.nestHostClass = null;
        copy.outerClass = null;
        piece.note(copy.outerMethod == null || copy.outerMethod.contains("lambda$") ? "" : copy.outerMethod);
        return copy;
    }

    /** Returns the piece of a method, or of its rest if it has {@linkplain #slices slices}. */
    Piece of(Method member) {
        return known(member, () -> {
            MethodNode method = member.node();
            Piece piece = new Piece();
            Optional<Slice> rest = slices(member).map(Slices::rest);
            rest.ifPresent(slice -> piece.include(of(slice)));
            MethodNode copy = new MethodNode(
                    method.access,
                    isLambda(method) ? "lambda" : method.name,
                    method.desc,
                    method.signature,
                    method.exceptions.toArray(String[]::new));
            method.accept(copy);
            copy.parameters = isLambda(method) ? null : copy.parameters;
            if (rest.isPresent()) {
                copy.instructions.clear();
            }
            return write(piece, copy::accept);
        });
    }

    /** Returns the piece of a constant, with the code that computes it. */
    Piece of(Field field) {
        return known(field, () -> {
            Piece piece = new Piece();
            FieldNode node = field.node();
            for (Method initializer : classes.methods(field.owner().name, "<clinit>", "()V")) {
                List<AbstractInsnNode> stores = Stream.of(
                                initializer.node().instructions.toArray())
                        .filter(each ->
                                each.getOpcode() == Opcodes.PUTSTATIC && ((FieldInsnNode) each).name.equals(node.name))
                        .toList();
                if (!stores.isEmpty()) {
                    slices(initializer).ifPresent(parts -> piece.include(of(parts.of(stores))));
                }
            }
            return write(piece, node::accept);
        });
    }

    Piece of(Slice slice) {
        Piece piece = new Piece();
        piece.note(slice.wiring());
        slice.arguments().ifPresent(piece::readsOnly);
        return write(piece, slice.code()::accept);
    }

    private Piece known(Object member, Supplier<Piece> create) {
        Piece piece = pieces.get(member);
        if (piece == null) {
            piece = create.get();
            pieces.put(member, piece);
        }
        return piece;
    }

    private Piece write(Piece piece, Consumer<ClassVisitor> content) {
        return piece.write(content, handle -> inline(handle, piece), this::isInJars);
    }

    /**
     * Puts the body of a lambda in the place of its name, which edits elsewhere change. The body is private and has no
     * name in the source, so only the instructions that refer to it can run it.
     */
    private Handle inline(Handle handle, Piece user) {
        Optional<Method> lambda = classes.method(handle.getOwner(), handle.getName(), handle.getDesc())
                .filter(method -> isLambda(method.node()));
        if (lambda.isEmpty() || !unfinished.add(lambda.get())) {
            return handle;
        }
        Piece body = of(lambda.get());
        unfinished.remove(lambda.get());
        user.include(body);
        return new Handle(handle.getTag(), handle.getOwner(), body.hash(), handle.getDesc(), handle.isInterface());
    }
}
