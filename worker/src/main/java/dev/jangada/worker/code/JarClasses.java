package dev.jangada.worker.code;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.URL;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.ClassNode;
import org.objectweb.asm.tree.FieldInsnNode;
import org.objectweb.asm.tree.FieldNode;
import org.objectweb.asm.tree.MethodNode;

/** Parses the classes of one jar or class directory on demand. Not thread-safe. */
final class JarClasses {
    private final ClassLoader loader;
    /** The common prefix of the URLs of these classes. */
    private final String root;

    private final Map<String, Optional<Parsed>> parsed = new HashMap<>();
    private final Map<Member, OperandSources> sources = new HashMap<>();

    /** A field with the class that declares it. */
    record Field(ClassNode owner, FieldNode field) {
        boolean isAssignedBy(AbstractInsnNode instruction) {
            return instruction instanceof FieldInsnNode store
                    && (store.getOpcode() == Opcodes.PUTSTATIC || store.getOpcode() == Opcodes.PUTFIELD)
                    && store.owner.equals(owner.name)
                    && store.name.equals(field.name);
        }
    }

    /** A method with its class. */
    record Member(ClassNode owner, MethodNode method) {}

    /** A method call in a class file. */
    record Call(Member caller, AbstractInsnNode instruction) {}

    /** The calls are keyed by the name and descriptor of the caller, and the offset of the call in its bytecode. */
    private record Parsed(ClassNode type, Map<String, Call> calls) {}

    private JarClasses(ClassLoader loader, String root) {
        this.loader = loader;
        this.root = root;
    }

    /** Returns the classes that are in the same jar as a given class, or empty if it has no class file. */
    static Optional<JarClasses> around(Class<?> type) {
        String file = type.getName().replace('.', '/') + ".class";
        ClassLoader loader = type.getClassLoader();
        return Optional.ofNullable(loader == null ? null : loader.getResource(file))
                .map(url -> new JarClasses(loader, root(url, file)));
    }

    /** Removes as many segments from a URL as the file's name has. The URL may spell them differently. */
    private static String root(URL url, String file) {
        String text = url.toString();
        for (long i = file.chars().filter(c -> c == '/').count(); i >= 0; i--) {
            text = text.substring(0, Math.max(0, text.lastIndexOf('/')));
        }
        return text;
    }

    /** Returns the URL of the jar or directory. */
    String root() {
        return root;
    }

    /** Returns the class with an internal name, or empty if it is not in this jar. */
    Optional<ClassNode> type(String name) {
        return parsed.computeIfAbsent(name, this::read).map(Parsed::type);
    }

    /** Returns the call at a bytecode offset in a method, which is given by its name followed by its descriptor. */
    Optional<Call> call(String type, String method, int offset) {
        return parsed.computeIfAbsent(type, this::read).map(each -> each.calls().get(method + offset));
    }

    /** Returns the method that a class declares or inherits from a superclass in this jar. */
    Optional<Member> method(String owner, String name, String descriptor) {
        return type(owner)
                .flatMap(type -> type.methods.stream()
                        .filter(method -> method.name.equals(name) && method.desc.equals(descriptor))
                        .findFirst()
                        .map(method -> new Member(type, method))
                        .or(() -> method(type.superName, name, descriptor)));
    }

    /** Returns the field that a class declares or inherits from a supertype in this jar. */
    Optional<Field> field(String owner, String name) {
        return type(owner)
                .flatMap(type -> type.fields.stream()
                        .filter(field -> field.name.equals(name))
                        .findFirst()
                        .map(field -> new Field(type, field))
                        .or(() -> Stream.concat(type.interfaces.stream(), Stream.of(type.superName))
                                .flatMap(supertype -> field(supertype, name).stream())
                                .findFirst()));
    }

    /** Returns the data flow of a method. */
    OperandSources sources(Member member) {
        return sources.computeIfAbsent(member, OperandSources::new);
    }

    private Optional<Parsed> read(String name) {
        String file = name + ".class";
        URL url = name.startsWith("java/") || name.startsWith("[") ? null : loader.getResource(file);
        if (url == null || !root(url, file).equals(root)) {
            return Optional.empty();
        }
        try (InputStream in = loader.getResourceAsStream(file)) {
            return in == null ? Optional.empty() : Optional.of(new OffsetReader(in.readAllBytes()).parse());
        } catch (IOException e) {
            throw new UncheckedIOException("cannot read " + url, e);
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
            return new Parsed(type, calls);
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
