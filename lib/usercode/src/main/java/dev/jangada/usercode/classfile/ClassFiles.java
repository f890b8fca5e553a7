package dev.jangada.usercode.classfile;

import dev.jangada.api.annotation.Check;
import dev.jangada.api.annotation.SuppressCheck;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.AnnotationNode;
import org.objectweb.asm.tree.ClassNode;
import org.objectweb.asm.tree.FieldInsnNode;
import org.objectweb.asm.tree.FieldNode;
import org.objectweb.asm.tree.MethodNode;

/** Parses some of the classes of a loader on demand. Classes are given by their internal names. Not thread-safe. */
public final class ClassFiles {
    private final ClassLoader loader;
    private final Predicate<String> isIncluded;
    private final int options;
    private final Map<String, Optional<Parsed>> parsed = new HashMap<>();
    private boolean hasSuppressions;

    /** A field with the class that declares it. */
    public record Field(ClassNode owner, FieldNode node) {}

    /** A method call in a class file. */
    public record Call(Method caller, AbstractInsnNode instruction) {}

    /**
     * Creates a reader.
     *
     * @param withDebugging whether to read the line numbers and the names of variables
     */
    public ClassFiles(ClassLoader loader, Predicate<String> isIncluded, boolean withDebugging) {
        this.loader = loader;
        this.isIncluded = isIncluded;
        this.options = ClassReader.SKIP_FRAMES | (withDebugging ? 0 : ClassReader.SKIP_DEBUG);
    }

    /** Returns a class, or empty if it is not included. */
    public Optional<ClassNode> type(String name) {
        return parsed(name).map(file -> file.type);
    }

    /** Returns the call at a bytecode offset in a method, which is given by its name followed by its descriptor. */
    public Optional<Call> call(String type, String method, int offset) {
        return parsed(type).map(file -> file.calls.get(method + offset));
    }

    /** Returns the methods that a class declares, in an order that does not depend on their order in the source. */
    public Stream<Method> methods(String type) {
        return parsed(type).stream().flatMap(file -> file.methods.stream());
    }

    /** Returns the method that a class declares or, if there is none, the included methods that it may inherit. */
    public List<Method> methods(String owner, String name, String descriptor) {
        List<Method> declared = methods(owner)
                .filter(method ->
                        method.node().name.equals(name) && method.node().desc.equals(descriptor))
                .toList();
        return declared.isEmpty()
                ? supertypes(owner)
                        .flatMap(supertype -> methods(supertype, name, descriptor).stream())
                        .toList()
                : declared;
    }

    /** Returns the method with a body that a class declares or inherits. */
    public Optional<Method> method(String owner, String name, String descriptor) {
        return methods(owner, name, descriptor).stream()
                .filter(method -> method.node().instructions.size() > 0)
                .findFirst();
    }

    /** Returns the direct supertypes of an included class, its superclass first. */
    public Stream<String> supertypes(String name) {
        return type(name).stream()
                .flatMap(type -> Stream.concat(Stream.ofNullable(type.superName), type.interfaces.stream()));
    }

    /** Returns a class and its supertypes. Those of a class that is not included are left out. */
    public Stream<String> hierarchy(String name) {
        return Stream.concat(Stream.of(name), supertypes(name).flatMap(this::hierarchy));
    }

    /** Returns whether a class implements an interface of the API, as a job, a function or a format does. */
    public boolean implementsApi(String name) {
        return hierarchy(name).anyMatch(type -> type.startsWith("dev/jangada/api/"));
    }

    /** Returns the methods of an object that have the name of a method of another one of its types. */
    public List<Method> overrides(String type) {
        List<String> types = hierarchy(type).distinct().toList();
        Map<String, Long> declarations = types.stream()
                .flatMap(name -> signatures(name)
                        .map(signature -> signature.substring(0, signature.indexOf('(')))
                        .distinct())
                .collect(Collectors.groupingBy(name -> name, Collectors.counting()));
        return types.stream()
                .flatMap(this::methods)
                .filter(method -> (method.node().access & (Opcodes.ACC_PRIVATE | Opcodes.ACC_STATIC)) == 0)
                .filter(method -> !method.node().name.equals("<init>"))
                .filter(method -> declarations.getOrDefault(method.node().name, 0L) > 1)
                .toList();
    }

    /** Returns the name and descriptor of each method of a class, and the inherited ones if it is not included. */
    public Stream<String> signatures(String name) {
        if (type(name).isPresent()) {
            return methods(name).map(method -> method.node().name + method.node().desc);
        }
        List<java.lang.reflect.Method> methods = new ArrayList<>();
        try {
            for (Class<?> type = loader.loadClass(name.replace('/', '.')); type != null; type = type.getSuperclass()) {
                Collections.addAll(methods, type.getMethods());
                Collections.addAll(methods, type.getDeclaredMethods());
            }
        } catch (ClassNotFoundException | LinkageError e) {
            return Stream.empty(); // No object of a class with this supertype can be created.
        }
        return methods.stream().map(method -> method.getName() + Type.getMethodDescriptor(method));
    }

    /** Returns the field that a class declares or inherits from an included supertype. */
    public Optional<Field> field(String owner, String name) {
        return hierarchy(owner)
                .flatMap(each -> type(each).stream())
                .flatMap(type -> type.fields.stream().map(node -> new Field(type, node)))
                .filter(field -> field.node.name.equals(name))
                .findFirst();
    }

    /** Returns the field that an instruction reads or assigns. */
    public Optional<Field> field(AbstractInsnNode instruction) {
        return instruction instanceof FieldInsnNode access ? field(access.owner, access.name) : Optional.empty();
    }

    /** Returns the static field that an instruction reads or assigns. */
    public Optional<Field> staticField(AbstractInsnNode instruction) {
        return instruction.getOpcode() <= Opcodes.PUTSTATIC ? field(instruction) : Optional.empty();
    }

    /** Returns whether a member with these annotations, its class, or an enclosing class suppresses a check. */
    public boolean suppresses(Check check, ClassNode owner, @Nullable List<AnnotationNode> annotations) {
        List<?> values = Stream.concat(Stream.ofNullable(annotations), Stream.ofNullable(owner.visibleAnnotations))
                .flatMap(List::stream)
                .filter(annotation -> annotation.desc.equals(Type.getDescriptor(SuppressCheck.class)))
                .flatMap(annotation -> ((List<?>) annotation.values.get(1)).stream())
                .toList();
        hasSuppressions |= !values.isEmpty();
        String outer = owner.name.substring(0, Math.max(0, owner.name.lastIndexOf('$')));
        // ASM gives an enum constant as its descriptor and its name.
        return values.stream().anyMatch(constant -> ((String[]) constant)[1].equals(check.name()))
                || (!outer.isEmpty()
                        && type(outer)
                                .filter(type -> suppresses(check, type, null))
                                .isPresent());
    }

    /** Returns whether a call of {@link #suppresses} has met the annotation, for any check. */
    public boolean hasSuppressions() {
        return hasSuppressions;
    }

    private Optional<Parsed> parsed(String name) {
        return parsed.computeIfAbsent(name, absent -> isIncluded.test(name) ? read(name) : Optional.empty());
    }

    private Optional<Parsed> read(String name) {
        try (InputStream in = loader.getResourceAsStream(name + ".class")) {
            return in == null ? Optional.empty() : Optional.of(new Parsed(in.readAllBytes()).parse(options));
        } catch (IOException e) {
            throw new UncheckedIOException("cannot read the class " + name, e);
        } catch (IllegalArgumentException | IndexOutOfBoundsException malformed) {
            return Optional.empty(); // The JVM cannot run it either.
        }
    }

    /** A class file. It remembers the offset of each call. */
    private static final class Parsed extends ClassReader {
        /** The position of the low byte of the major version in a class file. */
        private static final int VERSION = 7;

        private final List<Method> methods = new ArrayList<>();
        /** Keyed by the name and descriptor of the caller, and the offset of the call in its bytecode. */
        private final Map<String, Call> calls = new HashMap<>();

        private int offset;

        private final ClassNode type = new ClassNode(Opcodes.ASM9) {
            @Override
            public MethodVisitor visitMethod(
                    int flags, String method, String descriptor, String generics, String[] thrown) {
                MethodNode node = (MethodNode) super.visitMethod(flags, method, descriptor, generics, thrown);
                return recordingCalls(new Method(this, node));
            }
        };

        Parsed(byte[] bytes) {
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

        Parsed parse(int options) {
            accept(type, options);
            methods.sort(Comparator.comparing(method -> method.node().name + method.node().desc));
            return this;
        }

        private MethodVisitor recordingCalls(Method caller) {
            methods.add(caller);
            MethodNode method = caller.node();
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
