package dev.jangada.worker.code;

import dev.jangada.planner.loader.UserClassLoader;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.lang.reflect.Method;
import java.net.URI;
import java.net.URL;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.ClassWriter;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.ClassNode;
import org.objectweb.asm.tree.FieldInsnNode;
import org.objectweb.asm.tree.FieldNode;
import org.objectweb.asm.tree.MethodNode;

/** Parses the classes of a job's jars on demand. Not thread-safe. */
final class JarClasses {
    private final UserClassLoader loader;
    private final Map<String, Optional<Parsed>> parsed = new HashMap<>();
    private final Map<Member, OperandSources> sources = new HashMap<>();

    /** A field with the class that declares it. */
    record Field(ClassNode owner, FieldNode field) {
        boolean isAssignedBy(AbstractInsnNode instruction) {
            return instruction instanceof FieldInsnNode store
                    && store.getOpcode() == Opcodes.PUTSTATIC
                    && store.owner.equals(owner.name)
                    && store.name.equals(field.name);
        }
    }

    /** A method with its class. */
    record Member(ClassNode owner, MethodNode method) {
        /** Returns the methods of a class in an order that does not depend on their order in the source. */
        static Stream<Member> all(ClassNode type) {
            return type.methods.stream()
                    .sorted(Comparator.comparing(method -> method.name + method.desc))
                    .map(method -> new Member(type, method));
        }

        boolean isLambda() {
            return JarClasses.isLambda(method.access, method.name);
        }
    }

    /** A method call in a class file. */
    record Call(Member caller, AbstractInsnNode instruction) {}

    /** The calls are keyed by the name and descriptor of the caller, and the offset of the call in its bytecode. */
    private record Parsed(ClassNode type, Map<String, Call> calls, ClassReader file) {}

    JarClasses(UserClassLoader loader) {
        this.loader = loader;
    }

    private static boolean isLambda(int access, String method) {
        return (access & Opcodes.ACC_SYNTHETIC) != 0 && method.startsWith("lambda$");
    }

    /** Passes the name and the checksum of each file of the jars to an action. The time of a file is ignored. */
    void forEachFile(BiConsumer<String, Long> action) {
        for (URL url : loader.getURLs()) {
            try (ZipFile jar = new ZipFile(new File(URI.create(url.toString())))) {
                jar.stream()
                        .filter(entry -> !entry.isDirectory())
                        .sorted(Comparator.comparing(ZipEntry::getName))
                        .forEach(entry ->
                                action.accept(entry.getName(), entry.getSize() << Integer.SIZE | entry.getCrc()));
            } catch (IOException e) {
                throw new UncheckedIOException("cannot read " + url, e);
            }
        }
    }

    /** Returns the class with an internal name, or empty if it is not in the jars. */
    Optional<ClassNode> type(String name) {
        return parsed.computeIfAbsent(name, this::read).map(Parsed::type);
    }

    /** Returns the call at a bytecode offset in a method, which is given by its name followed by its descriptor. */
    Optional<Call> call(String type, String method, int offset) {
        return parsed.computeIfAbsent(type, this::read).map(each -> each.calls().get(method + offset));
    }

    /** Returns the method that a class declares or, if there is none, the methods in the jars that it may inherit. */
    List<Member> methods(String owner, String name, String descriptor) {
        return type(owner).stream()
                .flatMap(type -> type.methods.stream()
                        .filter(method -> method.name.equals(name) && method.desc.equals(descriptor))
                        .findFirst()
                        .map(method -> Stream.of(new Member(type, method)))
                        .orElseGet(() ->
                                supertypes(type).flatMap(supertype -> methods(supertype, name, descriptor).stream())))
                .toList();
    }

    static Stream<String> supertypes(ClassNode type) {
        return Stream.concat(type.interfaces.stream(), Stream.ofNullable(type.superName));
    }

    /** Returns a class and its supertypes. Those of a class outside the jars are left out. */
    private Stream<String> hierarchy(String name) {
        return Stream.concat(
                Stream.of(name),
                type(name).stream().flatMap(JarClasses::supertypes).flatMap(this::hierarchy));
    }

    /** Returns whether a class implements an interface of the API, as a function or a format does. */
    boolean implementsApi(String name) {
        return hierarchy(name).anyMatch(type -> type.startsWith("dev/jangada/api/"));
    }

    /** Returns the methods of an object that have the name of a method of another one of its types. */
    List<Member> overrides(ClassNode type) {
        List<String> types = hierarchy(type.name).distinct().toList();
        Map<String, Long> declarations = types.stream()
                .flatMap(name -> methodNames(name).distinct())
                .collect(Collectors.groupingBy(name -> name, Collectors.counting()));
        return types.stream()
                .flatMap(name -> type(name).stream().flatMap(Member::all))
                .filter(member -> (member.method().access & (Opcodes.ACC_PRIVATE | Opcodes.ACC_STATIC)) == 0)
                .filter(member -> !member.method().name.equals("<init>"))
                .filter(member -> declarations.getOrDefault(member.method().name, 0L) > 1)
                .toList();
    }

    private Stream<String> methodNames(String name) {
        return type(name)
                .map(type -> type.methods.stream().map(method -> method.name))
                .orElseGet(() -> {
                    List<Method> methods = new ArrayList<>();
                    try {
                        for (Class<?> type = loader.loadClass(name.replace('/', '.'));
                                type != null;
                                type = type.getSuperclass()) {
                            Collections.addAll(methods, type.getMethods());
                            Collections.addAll(methods, type.getDeclaredMethods());
                        }
                    } catch (ClassNotFoundException | LinkageError e) {
                        return Stream.empty(); // No object of a class with this supertype can be created.
                    }
                    return methods.stream().map(Method::getName);
                });
    }

    /**
     * Returns the declaration of a class without its code: its supertypes, annotations, record components, and the fields
     * of its objects.
     *
     * @param hasAllMembers whether to include the static fields and the methods, other than lambdas
     */
    byte[] declaration(ClassNode type, boolean hasAllMembers) {
        ClassNode copy = new ClassNode();
        parsed.computeIfAbsent(type.name, this::read)
                .ifPresent(found -> found.file().accept(copy, ClassReader.SKIP_CODE | ClassReader.SKIP_DEBUG));
        copy.methods.removeIf(method -> !hasAllMembers || isLambda(method.access, method.name));
        copy.fields.removeIf(field ->
                !hasAllMembers && (field.access & (Opcodes.ACC_STATIC | Opcodes.ACC_ENUM)) == Opcodes.ACC_STATIC);
        copy.innerClasses.clear(); // These lists change with the code of any method.
        copy.nestMembers = null;
        ClassWriter writer = new ClassWriter(0);
        copy.accept(writer);
        return writer.toByteArray();
    }

    /** Returns the field that a class declares or inherits from a supertype in the jars. */
    Optional<Field> field(String owner, String name) {
        return type(owner)
                .flatMap(type -> type.fields.stream()
                        .filter(field -> field.name.equals(name))
                        .findFirst()
                        .map(field -> new Field(type, field))
                        .or(() -> supertypes(type)
                                .flatMap(supertype -> field(supertype, name).stream())
                                .findFirst()));
    }

    /** Returns the data flow of a method. */
    OperandSources sources(Member member) {
        return sources.computeIfAbsent(member, OperandSources::new);
    }

    private Optional<Parsed> read(String name) {
        String file = name + ".class";
        boolean isOutside = name.startsWith("java/") || UserClassLoader.isShared(name.replace('/', '.'));
        URL url = isOutside || name.startsWith("[") ? null : loader.findResource(file);
        if (url == null) {
            return Optional.empty();
        }
        try (InputStream in = loader.getResourceAsStream(file)) {
            return in == null ? Optional.empty() : Optional.of(new OffsetReader(in.readAllBytes()).parse());
        } catch (IOException e) {
            throw new UncheckedIOException("cannot read " + url, e);
        } catch (IllegalArgumentException | IndexOutOfBoundsException malformed) {
            return Optional.empty(); // Code that refers to it depends on all of the jars.
        }
    }

    /** Parses a class, and remembers the offset of each call. */
    private static final class OffsetReader extends ClassReader {
        /** The position of the low byte of the major version in a class file. */
        private static final int VERSION = 7;

        private final Map<String, Call> calls = new HashMap<>();
        private int offset;

        OffsetReader(byte[] bytes) {
            super(withKnownVersion(bytes));
        }

        /** ASM refuses the classes of a later Java release, although the instructions are the same. */
        private static byte[] withKnownVersion(byte[] bytes) {
            bytes[VERSION] = (byte) Math.min(bytes[VERSION] & 0xff, Opcodes.V25);
            return bytes;
        }

        @Override
        protected void readBytecodeInstructionOffset(int next) {
            offset = next;
        }

        Parsed parse() {
            ClassNode type = new ClassNode(Opcodes.ASM9) {
                @Override
                public MethodVisitor visitMethod(
                        int flags, String method, String descriptor, String generics, String[] exceptions) {
                    return recordingCalls(
                            new Member(this, (MethodNode) super.visitMethod(flags, method, descriptor, null, null)));
                }
            };
            accept(type, SKIP_DEBUG | SKIP_FRAMES);
            return new Parsed(type, calls, this);
        }

        private MethodVisitor recordingCalls(Member caller) {
            MethodNode method = caller.method();
            return new MethodVisitor(Opcodes.ASM9, method) {
                @Override
                public void visitMethodInsn(int opcode, String owner, String name, String descriptor, boolean isItf) {
                    super.visitMethodInsn(opcode, owner, name, descriptor, isItf);
                    calls.put(method.name + method.desc + offset, new Call(caller, method.instructions.getLast()));
                }
            };
        }
    }
}
