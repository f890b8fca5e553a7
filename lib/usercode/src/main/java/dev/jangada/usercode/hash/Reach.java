package dev.jangada.usercode.hash;

import dev.jangada.usercode.classfile.ClassFiles.Field;
import dev.jangada.usercode.classfile.Method;
import dev.jangada.usercode.hash.Piece.Reference;
import java.util.ArrayDeque;
import java.util.HashSet;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;
import org.objectweb.asm.Opcodes;

/**
 * The pieces that some code can run or observe. Without reflection, code gets at a class only if it names the class, or
 * is given an object by code that does. It then has all of that class, apart from the separate members that it does not
 * name. Not thread-safe.
 */
final class Reach {
    /** The members outside the job's own classes, as {@code owner.name}, that look up no code by its name. */
    private static final Pattern WITHOUT_REFLECTION =
            Pattern.compile("java/lang/Class\\.(getName|getSimpleName|desiredAssertionStatus|cast|isInstance)|\\[.*"
                    + "|java/lang/(invoke/(LambdaMetafactory|StringConcatFactory)\\.|runtime/).*"
                    + "|java/lang/(?!(Class|ClassLoader|Package|Runtime)\\.|Module|StackWalker|Process|System\\.load)"
                    + "[\\w$]+\\..*"
                    + "|java/util/((concurrent|concurrent/atomic|function|regex|stream)/)?"
                    + "(?!Service|\\w*ResourceBundle)[\\w$]+\\..*|java/util/zip/(CRC32C?|GZIP\\w+)\\..*"
                    + "|java/(math|time|text|nio|io)/(?!Object|file/(spi|FileSystem)).*"
                    + "|java/net/(URI|URLDecoder|URLEncoder)\\.(?!toURL).*|java/security/MessageDigest\\..*"
                    + "|(dev/jangada/(api|tables)/|dev/jangada/sql/Sql\\.|org/slf4j/).*");

    private final JobCode code;
    private final Set<Piece> excluded;
    private final Set<Piece> pieces = new HashSet<>();
    private final Queue<Piece> pending = new ArrayDeque<>();

    /** The hashes of the pieces of each class. */
    private final SortedMap<String, SortedSet<String>> hashes = new TreeMap<>();

    private final Set<String> classes = new TreeSet<>();
    private final SortedSet<String> arguments = new TreeSet<>();
    private boolean readsAnyArgument;
    private boolean mayReflect;

    Reach(JobCode code) {
        this.code = code;
        this.excluded = Set.of();
    }

    /** Creates an empty set that leaves out the pieces of another. */
    Reach(Reach shared) {
        this.code = shared.code;
        this.excluded = shared.pieces;
    }

    /** Adds what a piece refers to. */
    void addUsedBy(Piece piece) {
        pending.add(piece);
        finish();
    }

    void addClass(String type) {
        addDeclaration(type);
        finish();
    }

    /** Adds the classes of the objects that other code may have created. */
    void addObjectsOf(Reach other) {
        other.classes.forEach(this::addClass);
        mayReflect |= other.mayReflect;
    }

    void addMethod(Method method) {
        add(method);
        addClass(method.owner().name);
    }

    /** Adds all that reflection can find in the classes so far, and in those that they name. */
    void addAllMembers() {
        Set<String> done = new HashSet<>();
        while (done.size() < classes.size()) {
            for (String name :
                    Set.copyOf(classes).stream().sorted().filter(done::add).toList()) {
                code.namedMethods(name).filter(code::isSeparate).forEach(this::add);
                code.classes.type(name).ifPresent(type -> type.fields.forEach(field -> add(new Field(type, field))));
            }
            finish();
        }
    }

    private void finish() {
        while (!pending.isEmpty()) {
            Piece piece = pending.remove();
            arguments.addAll(piece.arguments);
            readsAnyArgument |= piece.readsAnyArgument();
            piece.classes.forEach(this::addDeclaration);
            piece.references.forEach(this::addReference);
        }
    }

    /** A library may do anything. So may native code. */
    private void addDeclaration(String name) {
        mayReflect |= code.classes.type(name).isEmpty() && !name.startsWith("org/slf4j/");
        code.classes.type(name).filter(type -> classes.add(name)).ifPresent(type -> {
            mayReflect |= type.methods.stream().anyMatch(method -> (method.access & Opcodes.ACC_NATIVE) != 0);
            add(name, code.of(type));
        });
    }

    private void addReference(Reference reference) {
        if (code.classes.type(reference.owner()).isEmpty()) {
            mayReflect |= !WITHOUT_REFLECTION
                    .matcher(reference.owner() + "." + reference.name())
                    .matches();
        } else if (reference.isMethod()) {
            code.methods(reference).forEach(this::add);
        } else {
            // Several supertypes may declare the name.
            code.classes
                    .hierarchy(reference.owner())
                    .forEach(type -> code.classes.field(type, reference.name()).ifPresent(this::add));
        }
    }

    private void add(Method method) {
        if (code.isSeparate(method)) {
            add(method.owner().name, code.of(method));
        }
    }

    private void add(Field field) {
        if (code.isSeparate(field)) {
            add(field.owner().name, code.of(field));
        }
    }

    private void add(String type, Piece piece) {
        if (!excluded.contains(piece) && pieces.add(piece)) {
            hashes.computeIfAbsent(type, absent -> new TreeSet<>()).add(piece.hash());
            pending.add(piece);
        }
    }

    /** Returns a hash of the pieces of each class, by a subject that names the class. */
    Map<String, String> hashes() {
        Map<String, String> named = new TreeMap<>();
        hashes.forEach((type, all) -> named.put(JarFiles.subjectOf(type), JobHashes.digest(all)));
        return named;
    }

    /** Returns the job's own classes that the code names. */
    Set<String> classes() {
        return classes;
    }

    SortedSet<String> arguments() {
        return arguments;
    }

    boolean readsAnyArgument() {
        return readsAnyArgument;
    }

    boolean mayReflect() {
        return mayReflect;
    }
}
