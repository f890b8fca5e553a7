package dev.jangada.usercode.hash;

import dev.jangada.api.annotation.Check;
import dev.jangada.common.Checksums;
import dev.jangada.usercode.CallSite;
import dev.jangada.usercode.classfile.ClassFiles.Call;
import dev.jangada.usercode.classfile.Method;
import dev.jangada.usercode.loader.UserClassLoader;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * Hashes a Java job. Its jars and its arguments are shared by all operators, apart from the following:
 *
 * <ol>
 *   <li>The calls of our builders, whose effect the plan records. What only computes the arguments of one belongs to
 *       its operators, with the bodies of its lambdas and the job's arguments that it reads. {@link Slices} has the
 *       proof.
 *   <li>The members and classes that the shared code cannot reach. They belong to the operators that can, and a class
 *       also to those that may receive its objects. {@link Reach} has the proof. Code that may use reflection reaches
 *       all of them. A class that no code names stays shared, unless it is nested in the job's class.
 * </ol>
 *
 * <p>Not thread-safe.
 */
public final class JobHashes {
    private static final String READS_HOST = "may read its host, because it suppresses the check HOST";

    private final JobCode code;
    private final List<CallSite> sites;
    private final SortedMap<String, String> arguments;
    private final Doubts doubts;
    private final Optional<OutsideReads> outside;
    private final Map<Call, Arguments> calls = new HashMap<>();

    /** What the shared code reaches without reflection, and what reflection can reach. */
    private final Reach named;

    private final Reach all;
    private final boolean passesArguments;

    /** What to look for among the things that no hash covers. The search costs time in libraries. */
    public enum Doubts {
        NONE,
        FILES,
        ALL
    }

    /**
     * The hashes of the code of an operator, in hexadecimal.
     *
     * @param own covers its arguments and the methods that they call, shared or not
     * @param whole covers all that can affect its result and is not shared
     * @param classes the hashes of the classes in {@code whole}, by a subject that names them
     * @param doubt why the code may depend on something outside the job, as a clause such as "calls Files.lines"
     */
    public record Result(String own, String whole, Map<String, String> classes, Optional<String> doubt) {
        /** Returns the result for code that has only one hash. */
        public static Result of(String hash) {
            return new Result(hash, hash, Map.of(), Optional.empty());
        }
    }

    /**
     * The hashes of a job.
     *
     * @param files the hashes of the shared classes and resources, by a subject that names them
     * @param arguments the shared arguments
     * @param doubt why the shared code may depend on something outside the job
     */
    public record OfJob(
            Map<String, String> files,
            SortedMap<String, String> arguments,
            Optional<String> doubt,
            List<Result> operators) {}

    /** The code that computes the arguments of a call: its slice, and the same with what it takes from the rest. */
    private record Arguments(Piece slice, Piece whole) {}

    /**
     * Hashes a job whose class is from a {@link UserClassLoader}.
     *
     * @param sites the API call that has added each operator
     * @param feeders for each operator, the earlier ones whose records it can read
     */
    public static OfJob of(
            Class<?> definition,
            List<CallSite> sites,
            List<List<Integer>> feeders,
            SortedMap<String, String> arguments,
            Doubts doubts) {
        UserClassLoader loader = (UserClassLoader) definition.getClassLoader();
        try (JarFiles jars = new JarFiles(loader.getURLs())) {
            JobHashes job = new JobHashes(new JobCode(jars, definition, sites), loader, sites, arguments, doubts);
            return new OfJob(job.files(), job.sharedArguments(), job.sharedDoubt(), job.operators(feeders));
        } catch (IOException e) {
            throw new UncheckedIOException("cannot read the jars of " + definition.getName(), e);
        }
    }

    private JobHashes(
            JobCode code,
            ClassLoader loader,
            List<CallSite> sites,
            SortedMap<String, String> arguments,
            Doubts doubts) {
        this.code = code;
        this.sites = sites;
        this.arguments = arguments;
        this.doubts = doubts;
        this.outside = doubts == Doubts.NONE
                ? Optional.empty()
                : Optional.of(new OutsideReads(code, loader, doubts == Doubts.FILES));
        this.passesArguments =
                code.define().flatMap(code::slices).map(Slices::passesArguments).orElse(true);
        this.named = new Reach(code);
        this.all = new Reach(code);
        for (Reach reach : List.of(named, all)) {
            reach.addClass(code.definition);
            code.callers().forEach(reach::addMethod);
        }
        for (CallSite site : sites) {
            code.call(site).ifPresent(call -> code.slices(call.caller()).ifPresent(slices -> add(call, slices)));
        }
        for (String file : code.jars.names(code.definition + "$")) {
            all.addClass(JarFiles.typeOf(file));
        }
        all.addAllMembers();
    }

    private void add(Call call, Slices slices) {
        if (!calls.containsKey(call)) {
            Piece slice = code.of(slices.of(List.of(call.instruction())));
            calls.put(call, new Arguments(slice, code.of(slices.wholeOf(call.instruction()))));
            all.addUsedBy(slice);
        }
    }

    private Reach shared() {
        return named.mayReflect() ? all : named;
    }

    private Map<String, String> files() throws IOException {
        Map<String, String> files = new LinkedHashMap<>(shared().hashes());
        code.jars.hashes(all.classes(), code::isOwn).forEach((name, hash) -> files.merge(name, hash, String::concat));
        return files;
    }

    private SortedMap<String, String> sharedArguments() {
        SortedMap<String, String> shared = new TreeMap<>(arguments);
        for (Method caller : code.callers()) {
            code.slices(caller).ifPresent(slices -> shared.keySet().removeAll(slices.arguments()));
        }
        shared.putAll(argumentsOf(named));
        return shared;
    }

    private SortedMap<String, String> argumentsOf(Reach reach) {
        SortedMap<String, String> read = new TreeMap<>(arguments);
        if (!reach.readsAnyArgument() && !(passesArguments && reach.mayReflect())) {
            read.keySet().retainAll(reach.arguments());
        }
        return read;
    }

    private List<Result> operators(List<List<Integer>> feeders) {
        Map<Object, Integer> made = new HashMap<>();
        List<Reach> reaches = new ArrayList<>();
        List<Result> results = new ArrayList<>();
        for (CallSite site : sites) {
            Optional<Call> call = code.call(site);
            Optional<Arguments> given = call.map(calls::get);
            Reach reach = new Reach(shared());
            given.ifPresent(found -> reach.addUsedBy(found.slice()));
            feeders.get(results.size()).forEach(feeder -> reach.addObjectsOf(reaches.get(feeder)));
            reaches.add(reach);
            Map<String, String> classes = reach.mayReflect() && !named.mayReflect() ? all.hashes() : reach.hashes();
            String whole = digest(List.of(
                    given.map(found -> found.slice().hash()).orElse(""),
                    place(site, call),
                    made.merge(call.isPresent() ? call.get() : place(site, call), 1, Integer::sum),
                    classes,
                    describe(argumentsOf(reach))));
            // A call in a method that is not divided may have any function of that method.
            List<Piece> roots =
                    call.map(found -> given.map(Arguments::whole).orElseGet(() -> code.of(found.caller()))).stream()
                            .toList();
            Set<String> candidates = new TreeSet<>(named.classes());
            candidates.addAll(reach.mayReflect() ? all.classes() : reach.classes());
            Optional<String> doubt = outside.isEmpty() ? Optional.empty() : doubt(site, roots, candidates);
            results.add(new Result(own(roots, candidates), whole, classes, doubt));
        }
        return results;
    }

    /**
     * Names the method of a call. A hash has this, and how often the call was made before. Otherwise:
     *
     * <ol>
     *   <li>{@code define} calls {@code scale(a, 1)} and {@code scale(b, 2)}, and that method adds a {@code map}.
     *   <li>The data sets are swapped. The shared code is the same, because it leaves out data sets.
     *   <li>The {@code map} of {@code a} seems unchanged, although it now has the factor 2.
     * </ol>
     */
    private String place(CallSite site, Optional<Call> call) {
        if (call.isEmpty()) {
            return site.instruction().map(at -> at.type().getName()) + site.method();
        }
        Method caller = call.get().caller();
        List<Method> lambdas = code.callers().stream()
                .filter(each -> JobCode.isLambda(each.node()))
                .toList();
        String name = lambdas.contains(caller) ? "lambda " + lambdas.indexOf(caller) : caller.node().name;
        // The slice of a divided method has the place of the call.
        long before = calls.containsKey(call.get()) ? 0 : code.callsBefore(call.get());
        return caller.owner().name + " " + name + caller.node().desc + before;
    }

    private String own(List<Piece> roots, Set<String> candidates) {
        List<Piece> pieces = new Calls(code, roots, candidates, type -> false).pieces;
        SortedMap<String, String> read = new TreeMap<>(arguments);
        read.keySet().removeIf(name -> roots.stream().noneMatch(root -> root.arguments.contains(name)));
        return digest(List.of(pieces.stream().map(Piece::hash).sorted().toList(), describe(read)));
    }

    private Optional<String> doubt(CallSite site, List<Piece> roots, Set<String> candidates) {
        if (doubts == Doubts.ALL && site.method().equals("pipe")) {
            return Optional.of("runs a command");
        }
        return doubts == Doubts.ALL && !site.hasCheck(Check.HOST) ? Optional.of(READS_HOST) : doubt(roots, candidates);
    }

    private Optional<String> sharedDoubt() {
        if (outside.isEmpty()) {
            return Optional.empty();
        }
        List<Piece> roots = new ArrayList<>();
        code.callers().forEach(caller -> roots.add(code.of(caller)));
        Piece job = new Piece();
        job.classes.add(code.definition);
        roots.add(job);
        return doubt(roots, shared().classes(), functionsOfOperators().negate());
    }

    private Optional<String> doubt(List<Piece> roots, Set<String> candidates) {
        Predicate<String> isOfOthers = functionsOfOperators()
                .and(type -> roots.stream().noneMatch(root -> root.classes.contains(type)))
                .or(code.definition::equals);
        return doubt(roots, candidates, isOfOthers.negate());
    }

    private Optional<String> doubt(List<Piece> roots, Set<String> candidates, Predicate<String> hasCallbacks) {
        Calls found = new Calls(code, roots, candidates, hasCallbacks);
        return doubts == Doubts.ALL && found.suppressesHostCheck()
                ? Optional.of(READS_HOST)
                : outside.orElseThrow().of(found);
    }

    /** The shared code may create a function or a format. What it reads counts for the operator that gets it. */
    private Predicate<String> functionsOfOperators() {
        Set<String> functions = new HashSet<>();
        calls.values().forEach(call -> functions.addAll(call.whole().classes));
        functions.removeIf(type -> type.equals(code.definition)
                || code.classes
                        .hierarchy(type)
                        .noneMatch(each -> each.matches("dev/jangada/api/(function|format)/.*")));
        return functions::contains;
    }

    private static List<String> describe(SortedMap<String, String> arguments) {
        return arguments.entrySet().stream()
                .map(argument -> digest(List.of(argument.getKey(), argument.getValue())))
                .toList();
    }

    /** Returns the SHA-256 of the texts of some values, in hexadecimal. */
    static String digest(Collection<?> values) {
        String text = values.stream()
                .map(Object::toString)
                .map(each -> each.length() + " " + each)
                .collect(Collectors.joining());
        return HexFormat.of().formatHex(Checksums.sha256().digest(text.getBytes(StandardCharsets.UTF_8)));
    }
}
