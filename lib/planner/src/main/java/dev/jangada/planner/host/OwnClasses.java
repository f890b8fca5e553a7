package dev.jangada.planner.host;

import dev.jangada.api.HostDependent;
import dev.jangada.planner.loader.UserClassLoader;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.AnnotationNode;
import org.objectweb.asm.tree.ClassNode;
import org.objectweb.asm.tree.FieldInsnNode;
import org.objectweb.asm.tree.FieldNode;
import org.objectweb.asm.tree.MethodNode;

/**
 * Parses the classes that the author of a job wrote. Libraries are left out, because most of them read system
 * properties that do not affect their results. A fat jar contains both, so the package decides. Not thread-safe.
 */
final class OwnClasses {
    /** The start of a package name that is a reversed domain name, such as {@code com/acme/}. */
    private static final Pattern ORGANIZATION =
            Pattern.compile("((io|com)/git(hub|lab)|org/apache|dev/jangada|[a-z]{2}/(co|com|org|ac|edu|gov))/\\w+/"
                    + "|(com|org|net|edu|gov|dev|info|[a-z]{2})/\\w+/");
    /** Common libraries whose packages are not named after a domain. */
    private static final Pattern LIBRARY =
            Pattern.compile("(javax?|jakarta|kotlinx?|scala|groovy|clojure|okhttp3|okio|reactor|picocli|software)/.*");

    private static final String ANNOTATION = Type.getDescriptor(HostDependent.class);
    /** The position of the low byte of the major version in a class file. */
    private static final int VERSION = 7;

    private final ClassLoader loader;
    private final String job;
    private final Map<String, Optional<ClassNode>> parsed = new HashMap<>();

    /** A method with the class that declares it. */
    record Method(ClassNode owner, MethodNode node) {}

    /** A field with the class that declares it. */
    record Field(ClassNode owner, FieldNode node) {}

    OwnClasses(ClassLoader loader, String job) {
        this.loader = loader;
        this.job = job;
    }

    /** Returns the class with an internal name, or empty if it is not one of the job's own. */
    Optional<ClassNode> type(String name) {
        return parsed.computeIfAbsent(name, absent -> isOwn(name) ? read(name) : Optional.empty());
    }

    private boolean isOwn(String name) {
        if (name.startsWith("[") || UserClassLoader.isShared(name.replace('/', '.'))) {
            return false;
        } else if (organization(name).equals(organization(job))) {
            return true;
        }
        return !ORGANIZATION.matcher(name).lookingAt()
                && !LIBRARY.matcher(name).matches()
                && location(name).equals(location(job));
    }

    private static String organization(String name) {
        Matcher domain = ORGANIZATION.matcher(name);
        return domain.lookingAt() ? domain.group() : name.substring(0, name.indexOf('/') + 1);
    }

    /** Returns the URL of the jar or directory that contains a class. */
    private String location(String name) {
        return String.valueOf(loader.getResource(name + ".class")).replace(name + ".class", "");
    }

    private Optional<ClassNode> read(String name) {
        try (InputStream in = loader.getResourceAsStream(name + ".class")) {
            if (in == null) {
                return Optional.empty();
            }
            byte[] bytes = in.readAllBytes();
            // ASM refuses the classes of a later Java release, although the instructions are the same.
            bytes[VERSION] = (byte) Math.min(bytes[VERSION] & 0xff, Opcodes.V17);
            ClassNode type = new ClassNode();
            new ClassReader(bytes).accept(type, ClassReader.SKIP_FRAMES);
            return Optional.of(type);
        } catch (IOException e) {
            throw new UncheckedIOException("cannot read the class " + name, e);
        } catch (IllegalArgumentException | IndexOutOfBoundsException malformed) {
            return Optional.empty(); // The JVM cannot run it either.
        }
    }

    /** Returns the names of a class and its supertypes, superclasses first. It ends at classes of libraries. */
    Stream<String> hierarchy(String name) {
        return Stream.concat(
                Stream.of(name),
                type(name).stream()
                        .flatMap(type -> Stream.concat(Stream.ofNullable(type.superName), type.interfaces.stream()))
                        .flatMap(this::hierarchy));
    }

    /** Returns the job's own classes among a class and its supertypes. */
    Stream<ClassNode> ownHierarchy(String name) {
        return hierarchy(name).flatMap(each -> type(each).stream());
    }

    /** Returns the methods that one of the job's own classes declares. */
    Stream<Method> methods(String name) {
        return type(name).stream().flatMap(type -> type.methods.stream().map(node -> new Method(type, node)));
    }

    /** Returns the method with a body that a class declares or inherits. */
    Optional<Method> method(String owner, String name, String descriptor) {
        return hierarchy(owner)
                .flatMap(this::methods)
                .filter(method -> method.node.name.equals(name) && method.node.desc.equals(descriptor))
                .filter(method -> method.node.instructions.size() > 0)
                .findFirst();
    }

    /** Returns the static field that an instruction reads or assigns. */
    Optional<Field> staticField(AbstractInsnNode instruction) {
        return instruction instanceof FieldInsnNode access && access.getOpcode() <= Opcodes.PUTSTATIC
                ? field(access.owner, access.name)
                : Optional.empty();
    }

    /** Returns the field that a class declares or inherits. */
    Optional<Field> field(String owner, String name) {
        return ownHierarchy(owner)
                .flatMap(type -> type.fields.stream().map(node -> new Field(type, node)))
                .filter(field -> field.node.name.equals(name))
                .findFirst();
    }

    /** Returns the methods that a class of a library declares or inherits, as name and descriptor. */
    Stream<String> libraryMethods(String name) {
        try {
            Class<?> type = Class.forName(name.replace('/', '.'), false, loader);
            return Stream.concat(Stream.of(type.getMethods()), Stream.of(type.getDeclaredMethods()))
                    .map(method -> method.getName() + Type.getMethodDescriptor(method));
        } catch (ClassNotFoundException | LinkageError e) {
            return Stream.empty(); // No object of a class with this supertype can be created.
        }
    }

    /** Returns whether a member with these annotations, its class, or an enclosing class is {@link HostDependent}. */
    boolean isHostDependent(ClassNode owner, @Nullable List<AnnotationNode> annotations) {
        String outer = owner.name.substring(0, Math.max(0, owner.name.lastIndexOf('$')));
        return Stream.concat(Stream.ofNullable(annotations), Stream.ofNullable(owner.invisibleAnnotations))
                        .flatMap(List::stream)
                        .anyMatch(annotation -> annotation.desc.equals(ANNOTATION))
                || (!outer.isEmpty()
                        && type(outer)
                                .filter(type -> isHostDependent(type, null))
                                .isPresent());
    }
}
