package dev.jangada.usercode.check;

import dev.jangada.api.annotation.Check;
import dev.jangada.usercode.classfile.ClassFiles;
import dev.jangada.usercode.classfile.Method;
import dev.jangada.usercode.classfile.Operands.Parameter;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.tree.InvokeDynamicInsnNode;
import org.objectweb.asm.tree.MethodInsnNode;

/**
 * Recognizes two mistakes by the class of an object of the JDK: functions draw from a generator whose seed is the same
 * in all tasks, or concurrent tasks use a static object that is not thread-safe. Not thread-safe.
 */
final class SharedObjects {
    private static final String GENERATOR = "java/util/(\\w*Random|random/RandomGenerator[\\w$]*)";

    /** Each pattern matches the start of {@code owner.name(descriptor)}. */
    private static final Pattern DRAWS =
            Pattern.compile(GENERATOR + "\\.(next|ints|longs|doubles|split)|[^(]*\\([^)]*L" + GENERATOR + ";");

    private static final Pattern CREATES_WITH_SEED =
            Pattern.compile(GENERATOR + "\\.<init>\\(J|java/util/random/RandomGeneratorFactory\\.create\\([J\\[]");
    private static final Pattern CREATES = Pattern.compile(GENERATOR + "\\.(<init>|create|current|of|getDefault)\\(");
    private static final Pattern SEEDS = Pattern.compile(GENERATOR + "\\.setSeed");
    private static final Pattern VARIES =
            Pattern.compile("java/lang/System\\.(nanoTime|currentTimeMillis)|java/security/SecureRandom\\.");

    /** The methods that keep the state of one use in their receiver. Those that only configure it are left out. */
    private static final Pattern UNSAFE = Pattern.compile("java/text/(\\w*Format"
            + "\\.(format|parse)|BreakIterator\\.setText)"
            + "|java/util/(\\w*Calendar\\.(set|setTime|setTimeInMillis|add|roll|clear)\\("
            + "|regex/Matcher\\.(reset|find|matches|lookingAt|replace)|SplittableRandom\\.(next|ints|longs|doubles)"
            + "|zip/\\w+\\.(update|setInput))"
            + "|java/lang/StringBu(ilder|ffer)\\.(setLength|delete)\\("
            + "|java/nio/charset/Charset(En|De)coder\\.(encode|decode|canEncode)"
            + "|(java/security/(MessageDigest|Signature)|javax/crypto/(Mac|Cipher))\\.(update|digest|doFinal)"
            + "|javax/xml/(parsers/\\w+\\.parse|transform/Transformer\\.transform|xpath/\\w+\\.evaluate)");

    /** The formats that keep state. A reference such as {@code FORMAT::format} names only their common superclass. */
    private static final Pattern UNSAFE_FORMAT = Pattern.compile("Ljava/text/\\w*(Date|Decimal|Number|Message)Format;");

    private static final Pattern LOCKS =
            Pattern.compile("java/util/concurrent/[\\w/$]+\\.(lock|tryLock|writeLock|acquire)");
    private static final Pattern UNLOCKS = Pattern.compile("java/util/concurrent/[\\w/$]+\\.(unlock|release)");
    private static final String FUNCTIONS = "dev/jangada/api/function/";

    private final ClassFiles classes;
    private final Set<Site> code;
    private final LogFlow logs;
    private final ObjectFlow flow;

    /** The calls that the functions of the job can make. */
    private final Set<Site> inFunctions;

    private SharedObjects(ClassFiles classes, Set<Site> code, LogFlow logs) {
        this.classes = classes;
        this.code = code.stream().map(ObjectFlow::plain).collect(Collectors.toCollection(LinkedHashSet::new));
        this.logs = logs;
        this.flow = new ObjectFlow(classes, code);
        this.inFunctions = flow.reachedFrom(
                Stream.concat(this.code.stream().filter(SharedObjects::isFunction), overrides(FUNCTIONS)),
                site -> true);
    }

    /**
     * Describes the first such mistake that affects more than a log.
     *
     * @param roots the calls with which each task defines the job
     */
    static Optional<String> first(ClassFiles classes, Set<Site> code, LogFlow logs, List<MethodInsnNode> roots) {
        if (code.stream().noneMatch(site -> site.calls(DRAWS) || site.calls(UNSAFE))) {
            return Optional.empty();
        }
        SharedObjects objects = new SharedObjects(classes, code, logs);
        return objects.repeatedDraw().or(() -> objects.race(roots));
    }

    /** The body of a loop has the interface of a function, but it is a part of the definition. */
    private static boolean isFunction(Site site) {
        return site.instruction() instanceof InvokeDynamicInsnNode lambda
                && lambda.desc.contains(")L" + FUNCTIONS)
                && site.callee()
                        .filter(body -> !body.desc.contains("dev/jangada/api/Iteration"))
                        .isPresent();
    }

    /** Returns the code that the engine calls through the interfaces of a package. */
    private Stream<Site> overrides(String prefix) {
        Set<Method> methods = code.stream().map(Site::method).collect(Collectors.toCollection(LinkedHashSet::new));
        return methods.stream()
                .filter(method -> classes.hierarchy(method.owner().name)
                        .filter(type -> type.startsWith(prefix))
                        .flatMap(classes::signatures)
                        .anyMatch((method.node().name + method.node().desc)::equals))
                .flatMap(ObjectFlow::body);
    }

    private Optional<String> repeatedDraw() {
        for (Site draw : inFunctions) {
            List<Site> creations = draw.calls(DRAWS) && isOfLibrary(draw) ? creations(draw) : List.of();
            if (!creations.isEmpty() && creations.stream().allMatch(this::hasFixedSeed) && !logs.isOnlyLogged(draw)) {
                return Optional.of(draw.line() + " draws from the random number generator that "
                        + creations.get(0).line() + " creates with a seed. Each task or worker would draw the same"
                        + " numbers: use sample(fraction, seed), seed a generator in the function from the record, or"
                        + " use ThreadLocalRandom.current() and call job.nonDeterministic()");
            }
        }
        return Optional.empty();
    }

    private boolean isOfLibrary(Site call) {
        return classes.type(call.callee().orElseThrow().owner).isEmpty();
    }

    /** Returns the calls that may have created the generator that another call gets. */
    private List<Site> creations(Site call) {
        return flow.sources(call.operands(), caller -> true).stream()
                .flatMap(source -> source.opcode() == Opcodes.NEW
                        ? Site.all(source.method())
                                .filter(each -> each.opcode() == Opcodes.INVOKESPECIAL
                                        && each.operand(0).anyMatch(source::equals))
                        : Stream.of(source))
                .filter(source -> source.calls(CREATES))
                .toList();
    }

    /** A function that creates or seeds a generator itself can take the seed from its record or its task. */
    private boolean hasFixedSeed(Site creation) {
        List<Site> seeds = code.stream()
                .filter(site -> site.equals(creation)
                        ? site.calls(CREATES_WITH_SEED)
                        : site.calls(SEEDS) && creations(site).contains(creation))
                .toList();
        return !seeds.isEmpty()
                && seeds.stream().noneMatch(inFunctions::contains)
                && Site.origins(seeds.stream().flatMap(seed -> seed.operand(1)), false).stream()
                        .noneMatch(origin -> origin.calls(VARIES));
    }

    /** Each task calls {@code define}, so it runs concurrently too. Only static initializers run once. */
    private Optional<String> race(List<MethodInsnNode> roots) {
        Stream<Site> definition = roots.stream()
                .flatMap(root -> classes.method(root.owner, root.name, root.desc).stream())
                .flatMap(ObjectFlow::body);
        Set<Site> unlocked = flow.reachedFrom(
                Stream.concat(definition, overrides("dev/jangada/api/")),
                site -> code.contains(site) && !isLocked(site));
        return unlocked.stream()
                .filter(call -> call.calls(UNSAFE) || (call.calls(SEEDS) && inFunctions.contains(call)))
                .filter(call -> call.callee().orElseThrow().getOpcode() != Opcodes.INVOKESTATIC)
                .flatMap(call -> race(call, flow.sources(call.operand(0), unlocked::contains)).stream())
                .findFirst();
    }

    /** Describes a call without a lock, if one of the sources of its receiver is a static field. */
    private Optional<String> race(Site call, Set<Site> sources) {
        String owner = call.callee().orElseThrow().owner;
        Optional<String> type = owner.endsWith("Format")
                ? Stream.concat(Stream.of("L" + owner + ";"), sources.stream().map(Site::resultType))
                        .filter(UNSAFE_FORMAT.asMatchPredicate())
                        .findFirst()
                : Optional.of(owner);
        return sources.stream()
                .flatMap(source -> classes.staticField(source.instruction()).stream())
                .findFirst()
                .filter(field -> !classes.suppresses(Check.STATE, field.owner(), field.node().visibleAnnotations))
                .filter(field -> !logs.isOnlyLogged(call))
                .flatMap(field -> type.map(name -> describe(call, name.replaceAll(".*/|;", ""), field.node().name)));
    }

    private static String describe(Site call, String type, String field) {
        return call.line() + " uses a " + type + " from the static field " + field + " without a lock. Tasks share"
                + " that field and run concurrently, so they would corrupt each other's results: create the " + type
                + " in define or in the function, keep it in a ThreadLocal, or synchronize on it"
                + (type.endsWith("DateFormat") ? ". A DateTimeFormatter can be shared" : "");
    }

    /**
     * Returns whether an instruction lies between the acquisition and the release of a lock. Each task has its own job
     * and its own functions, so their monitors exclude nothing.
     */
    private boolean isLocked(Site site) {
        Method method = site.method();
        boolean isOfTask =
                (method.node().access & Opcodes.ACC_STATIC) == 0 && classes.implementsApi(method.owner().name);
        if ((method.node().access & Opcodes.ACC_SYNCHRONIZED) != 0 && !isOfTask) {
            return true;
        }
        List<Site> all = Site.all(method).toList();
        int at = method.node().instructions.indexOf(site.instruction());
        return all.subList(0, at).stream()
                        .anyMatch(each -> each.opcode() == Opcodes.MONITORENTER
                                ? !(isOfTask && each.operand(0).anyMatch(SharedObjects::isThis))
                                : each.calls(LOCKS))
                && all.subList(at, all.size()).stream()
                        .anyMatch(each -> each.opcode() == Opcodes.MONITOREXIT || each.calls(UNLOCKS));
    }

    private static boolean isThis(Site source) {
        return source.instruction() instanceof Parameter parameter && parameter.index == 0;
    }
}
