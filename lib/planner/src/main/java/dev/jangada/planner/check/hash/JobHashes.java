package dev.jangada.planner.check.hash;

import dev.jangada.api.annotation.Check;
import dev.jangada.planner.check.classfile.ClassFiles;
import dev.jangada.planner.check.classfile.ClassFiles.Call;
import dev.jangada.planner.check.classfile.Method;
import dev.jangada.planner.graph.CallSite;
import dev.jangada.planner.loader.UserClassLoader;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.URL;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import org.jspecify.annotations.Nullable;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.ClassNode;

/** Hashes the arguments of each operator of a job, and its setup code. Not thread-safe. */
public final class JobHashes {
    /** Bounds the time for code that uses large libraries. Code that reaches more methods depends on all jars. */
    private static final int MAX_METHODS = 500;

    private final UserClassLoader loader;
    private final ClassFiles classes;
    private final String definition;
    private final Set<AbstractInsnNode> operatorCalls = new HashSet<>();
    /** The methods that contain the calls. */
    private final Set<Method> callers = new LinkedHashSet<>();

    private final Set<String> definingClasses = new HashSet<>();
    private final Map<Method, SetupCode> flows = new HashMap<>();
    private final Map<Call, Result> calls = new HashMap<>();
    private final SortedMap<String, String> arguments;
    private final boolean hasCache;
    private final Map<String, String> jars = new HashMap<>();
    private @Nullable String rest;

    /**
     * The hashes of some code, in hexadecimal.
     *
     * @param own covers the code that the instructions name
     * @param whole covers all in the job that can affect the result
     * @param doubt why the code may depend on something outside the job, as a clause such as "calls Files.lines"
     */
    public record Result(String own, String whole, Optional<String> doubt) {
        /** Returns the result for code that has only one hash. */
        public static Result of(String hash) {
            return new Result(hash, hash, Optional.empty());
        }
    }

    /**
     * Prepares the hashes of a job from the jars of a loader, given the API calls that have added its operators.
     *
     * @param hasCache whether the job calls {@code cache}; if not, a {@link Result#doubt} may be missed
     */
    public JobHashes(
            UserClassLoader loader,
            Class<?> definition,
            List<CallSite> sites,
            SortedMap<String, String> arguments,
            boolean hasCache) {
        this.hasCache = hasCache;
        this.arguments = arguments;
        this.loader = loader;
        this.classes = new ClassFiles(loader, this::isInJars, false);
        this.definition = definition.getName().replace('.', '/');
        for (Call call : sites.stream().flatMap(site -> call(site).stream()).toList()) {
            operatorCalls.add(call.instruction());
            callers.add(call.caller());
            definingClasses.add(call.caller().owner().name);
        }
    }

    private boolean isInJars(String name) {
        return !name.startsWith("java/")
                && !name.startsWith("[")
                && !UserClassLoader.isShared(name.replace('/', '.'))
                && loader.findResource(name + ".class") != null;
    }

    /** Returns the call that gives an operator its arguments. If it is not known, they are part of the setup code. */
    private Optional<Call> call(CallSite site) {
        return site.instruction()
                .filter(at -> !site.method().equals("iterate")) // Its body consists of operators and setup code.
                .flatMap(at -> classes.call(at.type().getName().replace('.', '/'), at.method(), at.offset()))
                .filter(call -> SetupCode.addsOperator(call.instruction()));
    }

    ClassFiles classes() {
        return classes;
    }

    SetupCode flow(Method method) {
        return flows.computeIfAbsent(method, absent -> new SetupCode(method, operatorCalls));
    }

    SortedMap<String, String> arguments() {
        return arguments;
    }

    /** Returns whether a class is in the same jar as the job's class. */
    boolean isInJobJar(String type) {
        return jarOf(type).equals(jarOf(definition));
    }

    private String jarOf(String type) {
        return jars.computeIfAbsent(
                type,
                absent -> String.valueOf(loader.findResource(type + ".class")).replaceFirst("!/.*", ""));
    }

    boolean hasCache() {
        return hasCache;
    }

    boolean addsOperators(Method method) {
        return callers.contains(method);
    }

    /** Returns whether a class adds operators, or is nested in the same top-level class as one that does. */
    boolean isOwn(String type) {
        return definingClasses.stream().anyMatch(defining -> topLevel(defining).equals(topLevel(type)));
    }

    private static String topLevel(String type) {
        return type.contains("$") ? type.substring(0, type.indexOf('$')) : type;
    }

    /**
     * Hashes the arguments of each operator. The hashes are empty for one whose arguments are part of the setup code.
     *
     * <p>A hash also says in which method the call stands, and how often it was made before. Otherwise:
     *
     * <ol>
     *   <li>{@code define} calls {@code scale(a, 1)} and {@code scale(b, 2)}, and that method adds a {@code map}.
     *   <li>The data sets are swapped. The setup code is the same, because it leaves out data sets.
     *   <li>The {@code map} of {@code a} seems unchanged, although it now has the factor 2.
     * </ol>
     */
    public List<Result> ofOperators(List<CallSite> sites) {
        Map<Object, Integer> made = new HashMap<>();
        List<Method> methods = List.copyOf(callers);
        List<Result> results = new ArrayList<>();
        for (CallSite site : sites) {
            Optional<Call> call = call(site);
            Result result = call.map(found -> calls.computeIfAbsent(found, this::ofArguments))
                    .orElse(Result.of(""));
            String place = call.map(found -> " " + methods.indexOf(found.caller()))
                            .orElse(" " + site.instruction().map(at -> at.type().getName()) + site.method())
                    + " " + made.merge(call.isPresent() ? call.get() : site.method(), 1, Integer::sum);
            Optional<String> doubt = site.method().equals("pipe")
                    ? Optional.of("runs a command")
                    : site.hasCheck(Check.HOST) ? result.doubt() : Optional.of(CodeHash.READS_HOST);
            results.add(new Result(result.own(), result.whole() + place, doubt));
        }
        return results;
    }

    /** The setup code covers the initialization of the classes that add operators. */
    private Result ofArguments(Call call) {
        CodeHash hash = new CodeHash(this, MAX_METHODS, definingClasses);
        hash.addPart(call.caller(), flow(call.caller()).of(call.instruction()));
        hash.addPart(call.caller(), List.of(call.instruction()));
        return hash.finish(this::ofRest);
    }

    /** Hashes all that the job does when it is defined, apart from computing the arguments of operators. */
    public Result ofSetup() {
        CodeHash hash = new CodeHash(this, MAX_METHODS, Set.of());
        classes.type(definition).ifPresent(hash::addReflectiveObject);
        callers.forEach(hash::addMethod);
        return hash.finish(this::ofRest);
    }

    /**
     * Hashes every file of the jars, except for the lambdas that only operators receive. No other code can call those,
     * because they have no stable names. The time of a file is ignored.
     */
    private String ofRest() {
        if (rest == null) {
            CodeHash hash = new CodeHash(this, 0, Set.of());
            for (URL url : loader.getURLs()) {
                try (ZipFile jar = new ZipFile(new File(URI.create(url.toString())))) {
                    for (ZipEntry entry : jar.stream()
                            .filter(each -> !each.isDirectory())
                            .sorted(Comparator.comparing(ZipEntry::getName))
                            .toList()) {
                        addFile(jar, entry, hash);
                    }
                } catch (IOException e) {
                    throw new UncheckedIOException("cannot read " + url, e);
                }
            }
            rest = hash.finish(() -> "").whole();
        }
        return rest;
    }

    private void addFile(ZipFile jar, ZipEntry entry, CodeHash hash) throws IOException {
        String type = entry.getName().replaceFirst("\\.class$", "");
        hash.add(entry.getName());
        Optional<ClassNode> own = !type.equals(entry.getName()) && isOwn(type) ? classes.type(type) : Optional.empty();
        if (own.isPresent()) {
            hash.addWholeClass(own.get());
        } else {
            hash.add(entry.getSize());
            try (InputStream in = jar.getInputStream(entry)) {
                hash.addContents(in);
            }
        }
    }
}
