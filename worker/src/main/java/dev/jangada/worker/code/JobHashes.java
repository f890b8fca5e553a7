package dev.jangada.worker.code;

import dev.jangada.worker.code.JarClasses.Call;
import dev.jangada.worker.code.JarClasses.Member;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.ClassNode;

/** Computes the three kinds of hashes that {@link OperatorCode} describes, for one job. Not thread-safe. */
final class JobHashes {
    /** Bounds the time for code that uses large libraries. Code that reaches more methods depends on all of the jars. */
    private static final int MAX_METHODS = 500;

    private final JarClasses classes;
    private final String definition;
    private final Set<AbstractInsnNode> operatorCalls = new HashSet<>();
    /** The methods that contain the calls. */
    private final Set<Member> callers = new LinkedHashSet<>();

    private final Set<String> definingClasses = new HashSet<>();
    private @Nullable Long rest;

    JobHashes(JarClasses classes, Class<?> definition, List<Call> calls) {
        this.classes = classes;
        this.definition = definition.getName().replace('.', '/');
        for (Call call : calls) {
            operatorCalls.add(call.instruction());
            callers.add(call.caller());
            definingClasses.add(call.caller().owner().name);
        }
    }

    JarClasses classes() {
        return classes;
    }

    Set<AbstractInsnNode> operatorCalls() {
        return operatorCalls;
    }

    boolean addsOperators(Member method) {
        return callers.contains(method);
    }

    /** Returns whether a class adds operators, or is nested in the same top-level class as one that does. */
    boolean isOwn(String type) {
        return definingClasses.stream().anyMatch(defining -> topLevel(defining).equals(topLevel(type)));
    }

    private static String topLevel(String type) {
        return type.contains("$") ? type.substring(0, type.indexOf('$')) : type;
    }

    /** Hashes the arguments of an operator. The setup code covers the initialization of the classes that add operators. */
    long ofArguments(Call call) {
        CodeHash hash = new CodeHash(this, MAX_METHODS, definingClasses);
        hash.addPart(call.caller(), classes.sources(call.caller()).of(call.instruction()));
        return hash.finish(this::ofRest);
    }

    long ofSetup() {
        CodeHash hash = new CodeHash(this, MAX_METHODS, Set.of());
        classes.type(definition).ifPresent(hash::addReflectiveObject);
        callers.forEach(hash::addMethod);
        return hash.finish(this::ofRest);
    }

    /**
     * Hashes every file of the jars, except for the lambdas that only operators receive. No other code can call those,
     * because they have no stable names.
     */
    private long ofRest() {
        if (rest == null) {
            CodeHash hash = new CodeHash(this, 0, Set.of());
            classes.forEachFile((name, checksum) -> {
                String type = name.replaceFirst("\\.class$", "");
                hash.add(name);
                Optional<ClassNode> own = !type.equals(name) && isOwn(type) ? classes.type(type) : Optional.empty();
                own.ifPresentOrElse(hash::addWholeClass, () -> hash.add(checksum));
            });
            rest = hash.finish(() -> 0);
        }
        return rest;
    }
}
