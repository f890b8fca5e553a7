package dev.jangada.usercode.check;

import dev.jangada.api.JobDefinition;
import dev.jangada.api.annotation.Check;
import dev.jangada.api.function.MapFunction;
import dev.jangada.usercode.check.Site.Phase;
import dev.jangada.usercode.classfile.ClassFiles;
import dev.jangada.usercode.classfile.OwnClasses;
import dev.jangada.usercode.loader.UserClassLoader;
import java.lang.reflect.Field;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.MethodInsnNode;

/**
 * The code of the user's classes that a call of one function can run. It tells whether a copy of the function can be
 * called without harm. Not thread-safe.
 */
public final class FunctionCode {
    /** The methods of the JDK that use the network, a database or a process, or that change a file. */
    private static final Pattern OUTSIDE = Pattern.compile("java/(net/(http/|\\w*Socket|\\w*Connection|URL\\.open)"
            + "|sql/\\w*(Connection|Statement|DriverManager)|lang/(Process|Runtime\\.exec)|io/File(OutputStream|Writer)"
            + "|nio/file/Files\\.(write|create|delete|move|copy|newOutput|newBufferedWriter)).*");

    private static final Pattern TAKES_LOCATION = Pattern.compile("\\([^)]*Ljava/(io/File|nio/file/Path|net/URL);.*");

    private final ClassFiles classes;
    private final ClassLoader loader;
    private final List<MethodInsnNode> calls = new ArrayList<>();
    private final List<Site> sites;

    /** Whether all parts are the user's, the JDK's or our own, and the code of the user's lambdas was found. */
    private boolean isKnown = true;

    /**
     * Finds the code of a function.
     *
     * @param own the user's classes
     * @param use the API call that received the function, as {@link ClassFiles#call} finds it
     * @param parts the lambdas and other objects of which the function consists
     */
    public FunctionCode(OwnClasses own, Function<ClassFiles, Optional<ClassFiles.Call>> use, Collection<Object> parts) {
        this.classes = own.files();
        this.loader = own.job().getClassLoader();
        Set<AbstractInsnNode> arguments = use.apply(classes).stream()
                .flatMap(call -> new Site(call.caller(), call.instruction(), Phase.SETUP).operands())
                .map(Site::instruction)
                .collect(Collectors.toSet());
        for (Object part : parts) {
            if (own.contains(part.getClass().getNestHost())) {
                List<MethodInsnNode> roots =
                        part.getClass().isHidden() ? bodies(part, arguments) : List.of(rootOf(part));
                isKnown &= !roots.isEmpty();
                calls.addAll(roots);
            } else {
                isKnown &= part.getClass().getClassLoader() == null
                        || UserClassLoader.isShared(part.getClass().getName());
            }
        }
        this.sites = ReachableCode.of(classes, Check.STATE, Phase.FUNCTION, calls).stream()
                .filter(site -> site.phase() != Phase.SETUP
                        && !site.method().node().name.equals("<clinit>"))
                .toList();
        sites.forEach(site -> site.callee().ifPresent(calls::add));
    }

    /** Lambdas that capture the same types look alike. The one that is written in the API call is preferred. */
    private List<MethodInsnNode> bodies(Object lambda, Set<AbstractInsnNode> arguments) {
        List<Site> alike = Effects.creations(classes, lambda);
        List<Site> passed = alike.stream()
                .filter(site -> arguments.contains(site.instruction()))
                .toList();
        return (passed.isEmpty() ? alike : passed)
                .stream().flatMap(site -> site.callee().stream()).toList();
    }

    /**
     * Returns a call that runs no code, but makes an object the target of virtual calls. As a constructor, it also
     * reaches the methods that the engine calls. A job gets that only if it is a function itself, because its
     * {@code define} reaches all other functions.
     */
    private static MethodInsnNode rootOf(Object object) {
        boolean isCalled = !(object instanceof JobDefinition)
                || Stream.of(object.getClass().getInterfaces())
                        .anyMatch(type -> type.getPackageName().equals(MapFunction.class.getPackageName()));
        return ReachableCode.root(object.getClass(), (isCalled ? "<init>" : "<none>") + "(V)V");
    }

    /** Returns whether the function may read one of these fields. */
    public boolean reads(Set<Field> fields) {
        Set<ClassFiles.Field> declared = fields.stream()
                .flatMap(field ->
                        classes.field(Type.getInternalName(field.getDeclaringClass()), field.getName()).stream())
                .collect(Collectors.toSet());
        return sites.stream()
                .filter(site -> site.opcode() == Opcodes.GETFIELD)
                .anyMatch(site -> classes.field(site.instruction())
                        .filter(declared::contains)
                        .isPresent());
    }

    /**
     * Returns whether the function is known to use another system. That is so if it calls the JDK for that purpose,
     * gives a library the location of a file, or uses a client or a static stream, which must be closed.
     */
    public boolean usesOtherSystems() {
        return calls.stream().anyMatch(this::leavesTheProcess)
                || sites.stream()
                        .flatMap(site -> classes.staticField(site.instruction()).stream())
                        .anyMatch(field ->
                                mustBeClosed(Type.getType(field.node().desc).getClassName()));
    }

    /** Returns whether the function is certain to reach no other system and no static variable. */
    public boolean onlyComputes() {
        return isKnown
                && Stream.<AbstractInsnNode>concat(
                                calls.stream(), sites.stream().map(Site::instruction))
                        .allMatch(instruction -> Effects.computes(classes, instruction));
    }

    private boolean leavesTheProcess(MethodInsnNode call) {
        if (call.owner.startsWith("java/")) {
            return OUTSIDE.matcher(call.owner + "." + call.name).matches();
        }
        boolean isLibrary = classes.type(call.owner).isEmpty() && !call.owner.startsWith("dev/jangada/api/");
        return isLibrary && (TAKES_LOCATION.matcher(call.desc).matches() || mustBeClosed(call.owner.replace('/', '.')));
    }

    private boolean mustBeClosed(String type) {
        try {
            return AutoCloseable.class.isAssignableFrom(Class.forName(type, false, loader));
        } catch (ClassNotFoundException | LinkageError e) {
            return false; // It is a primitive type or an array, or the function cannot use it either.
        }
    }
}
