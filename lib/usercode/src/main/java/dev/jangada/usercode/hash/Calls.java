package dev.jangada.usercode.hash;

import dev.jangada.api.annotation.Check;
import dev.jangada.usercode.classfile.ClassFiles;
import dev.jangada.usercode.classfile.Method;
import dev.jangada.usercode.hash.Piece.Reference;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.tree.ClassNode;
import org.objectweb.asm.tree.FieldNode;
import org.objectweb.asm.tree.MethodNode;

/**
 * The methods of the job's own classes that some code calls. This is less than its {@link Reach}, and decides only
 * whether a cache needs a version, whether files are read, and whether keys have changed. Not thread-safe.
 */
final class Calls {
    private static final Set<String> CALLS_ANY = Set.of(
            "java/lang/reflect/Method",
            "java/lang/reflect/Constructor",
            "java/lang/invoke/MethodHandle",
            "java/util/ServiceLoader");

    private final JobCode code;
    private final ClassFiles classes;
    private final Set<String> candidates;
    private final Predicate<String> hasCallbacks;
    private final Set<Piece> seen = new HashSet<>();
    private final Set<String> seenClasses = new HashSet<>();

    /** The pieces in the order in which they were found. */
    final List<Piece> pieces = new ArrayList<>();

    /** The methods outside the job's own classes, and the native ones in them. */
    final Set<Reference> external = new LinkedHashSet<>();

    private boolean suppressesHostCheck;

    /**
     * Finds the calls of some pieces.
     *
     * @param candidates the classes whose objects a virtual call may have as its receiver
     * @param hasCallbacks tells the classes whose methods also count if only other code can call them
     */
    Calls(JobCode code, List<Piece> roots, Set<String> candidates, Predicate<String> hasCallbacks) {
        this.code = code;
        this.classes = code.classes;
        this.candidates = candidates;
        this.hasCallbacks = hasCallbacks;
        roots.forEach(this::add);
        Set<Reference> done = new HashSet<>();
        for (int i = 0; i < pieces.size(); i++) {
            pieces.get(i).references.stream().filter(done::add).forEach(this::follow);
            pieces.get(i).classes.forEach(this::addCallbacks);
        }
    }

    boolean suppressesHostCheck() {
        return suppressesHostCheck;
    }

    private void follow(Reference reference) {
        if (!reference.isMethod()) {
            classes.field(reference.owner(), reference.name()).ifPresent(field -> {
                suppressesHostCheck |= classes.suppresses(Check.HOST, field.owner(), field.node().visibleAnnotations);
                add(code.of(field));
            });
            return;
        }
        List<Method> named = code.methods(reference);
        named.forEach(this::add);
        if (named.isEmpty()) {
            // The method may be inherited from outside.
            classes.hierarchy(reference.owner())
                    .filter(type -> classes.type(type).isEmpty())
                    .forEach(type -> external.add(new Reference(type, reference.name(), reference.descriptor())));
        }
        boolean isReflective = CALLS_ANY.contains(reference.owner());
        for (String type : candidates) {
            code.namedMethods(type)
                    .filter(method -> isReflective
                            ? !method.node().name.equals("main")
                            : isVirtual(method.node())
                                    && method.node().name.equals(reference.name())
                                    && method.node().desc.equals(reference.descriptor()))
                    .forEach(this::add);
        }
    }

    private static boolean isVirtual(MethodNode method) {
        return (method.access & (Opcodes.ACC_STATIC | Opcodes.ACC_PRIVATE)) == 0 && !method.name.startsWith("<");
    }

    /** Adds initializers, the accessors of beans and records, and the methods that other code knows by a supertype. */
    private void addCallbacks(String name) {
        if (!hasCallbacks.test(name)
                || !seenClasses.add(name)
                || classes.type(name).isEmpty()) {
            return;
        }
        Set<String> known = new HashSet<>();
        classes.hierarchy(name)
                .filter(type -> classes.type(type).isEmpty())
                .flatMap(classes::signatures)
                .forEach(known::add);
        ClassNode declared = classes.type(name).orElseThrow();
        for (FieldNode field : declared.fields) {
            if ((field.access & Opcodes.ACC_STATIC) == 0) {
                known.add(field.name + "()" + field.desc);
                add(code.of(new ClassFiles.Field(declared, field))); // The classes of its fields are encoded with it.
            }
        }
        classes.hierarchy(name)
                .flatMap(code::namedMethods)
                .filter(method -> method.node().name.startsWith("<")
                        || (isVirtual(method.node())
                                && (known.contains(method.node().name + method.node().desc)
                                        || method.node().name.startsWith("set"))))
                .forEach(this::add);
    }

    private void add(Method method) {
        MethodNode node = method.node();
        suppressesHostCheck |= classes.suppresses(Check.HOST, method.owner(), node.visibleAnnotations);
        if ((node.access & Opcodes.ACC_NATIVE) != 0) {
            external.add(new Reference(method.owner().name, node.name, node.desc));
        }
        add(code.of(method));
    }

    private void add(Piece piece) {
        if (seen.add(piece)) {
            pieces.add(piece);
        }
    }
}
