package dev.jangada.planner.host;

import dev.jangada.api.error.JobDefinitionException;
import dev.jangada.planner.host.ReachableCode.Phase;
import dev.jangada.planner.host.ReachableCode.Site;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.objectweb.asm.Type;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.LdcInsnNode;
import org.objectweb.asm.tree.MethodInsnNode;
import org.objectweb.asm.tree.TypeInsnNode;

/**
 * Checks that the code of a job sees the same things in the submitter's JVM and on every worker. The result comes from
 * the class files, so an embedded run and a unit test refuse the same jobs as a cluster.
 */
public final class HostCheck {
    private static final String ARGUMENT = "pass the value as a job argument (--arg NAME=VALUE, job.arguments())";
    private static final String FILE = "give the file to the job as a named input and broadcast it, or pack it into"
            + " the jar and read it with getResourceAsStream (--file ships files only to commands)";
    private static final String SEED = "use new Random(seed) with a seed from job.arguments()";
    private static final String GENERATOR = "java/(util|security)/[\\w/]*Random\\w*";

    /** Programs read these only to build paths and lines that suit the host. */
    private static final Set<String> HARMLESS_PROPERTIES =
            Set.of("java.io.tmpdir", "file.separator", "path.separator", "line.separator");

    /** Each pattern matches the start of {@code owner.name(descriptor)}. */
    private static final Pattern UNSEEDED =
            Pattern.compile(GENERATOR + "\\.(<init>\\(\\)|current|getDefault|getInstance|of\\()");

    private static final Pattern TEMPORARY_FILE = Pattern.compile("[^(]*\\.createTemp(File|Directory)");
    private static final Pattern BUILDS_PATH = Pattern.compile("java/(nio/file/Paths?|io/File)\\.");
    private static final Pattern OPENS_BY_NAME = Pattern.compile("java/io/\\w+\\.<init>\\(Ljava/lang/String;");

    /** Something that differs between hosts, with the methods that read it. */
    private enum Source {
        ENVIRONMENT(
                "an environment variable, which workers do not get from the submitter",
                ARGUMENT,
                "java/lang/System\\.getenv"),
        PROPERTY(
                "a system property, which workers do not get from the submitter",
                ARGUMENT,
                "java/lang/(System\\.getPropert|Boolean\\.getBoolean|Integer\\.getInteger|Long\\.getLong)"),
        LOCAL_FILE(
                "a local file, which workers may not have",
                FILE,
                "java/nio/file/Files\\.(read|lines|newBufferedReader|newInputStream|newDirectoryStream|list|walk|find"
                        + "|exists|notExists|is|size)|java/io/File\\.(exists|isFile|isDirectory|canRead|length|list)"
                        + "|java/io/(FileReader|FileInputStream|RandomAccessFile)\\.<init>"
                        + "|java/util/(Scanner|zip/ZipFile)\\.<init>\\(Ljava/(io/File|nio/file/Path);"
                        + "|[^(]*\\.(read|load|parse|open|forEachLine)[\\w$]*\\(Ljava/(io/File|nio/file/Path);"),
        CHARSET(
                "text in the default charset, which is UTF-8 on workers but not in this JVM",
                "pass StandardCharsets.UTF_8, or start Java with -Dfile.encoding=UTF-8",
                "java/lang/String\\.(getBytes\\(\\)|<init>\\(\\[B(II)?\\))|java/nio/charset/Charset\\.defaultCharset"
                        + "|java/(io/(InputStreamReader|OutputStreamWriter|PrintStream|PrintWriter)|util/Scanner)"
                        + "\\.<init>\\(Ljava/io/\\w+Stream;Z?\\)|java/io/ByteArrayOutputStream\\.toString\\(\\)"),
        CLOCK(
                "the clock outside a function, so that each task would see another time",
                ARGUMENT,
                "java/lang/System\\.(currentTimeMillis|nanoTime)|java/time/\\w+\\.now\\("
                        + "|java/time/Clock\\.(millis|instant)|java/util/(Date|GregorianCalendar)\\.<init>\\(\\)"
                        + "|java/util/Calendar\\.getInstance"),
        RANDOM(
                "a random number outside a function, so that each task would see another one",
                SEED,
                "java/lang/(Strict)?Math\\.random|java/util/UUID\\.randomUUID"
                        + "|java/util/Collections\\.shuffle\\(Ljava/util/List;\\)|kotlin/random/Random\\$Default\\.next"),
        DRAW(
                "a random number without a seed outside a function, so that each task would see another one",
                SEED,
                GENERATOR + "\\.(next|ints|longs|doubles)|java/util/Collections\\.shuffle"),
        MACHINE(
                "a property of the host outside a function",
                ARGUMENT,
                "java/net/InetAddress\\.getLocalHost|java/lang/(ProcessBuilder\\.start|Runtime\\.exec)");

        private final String what;
        private final String remedy;

        @SuppressWarnings("ImmutableEnumChecker") // A pattern is immutable.
        private final Pattern methods;

        Source(String what, String remedy, String methods) {
            this.what = what;
            this.remedy = remedy;
            this.methods = Pattern.compile(methods);
        }
    }

    private final Charset charset;
    private final OwnClasses classes;
    private final Operands operands = new Operands();
    private final Set<Site> code;

    private HostCheck(Class<?> definition, Charset charset) {
        this.charset = charset;
        // The name of a lambda's class is that of the class with its code, followed by a suffix.
        String name = Type.getInternalName(definition).replaceFirst("\\$\\$Lambda.*", "");
        this.classes = new OwnClasses(definition.getClassLoader(), name);
        this.code = definition.isHidden()
                ? classes.methods(name).flatMap(ReachableCode::of).collect(Collectors.toCollection(LinkedHashSet::new))
                : ReachableCode.of(classes, name);
    }

    /**
     * Checks a job's class. A lambda, or a class without a constructor for the workers, runs only in this JVM and may read
     * its host.
     *
     * @throws JobDefinitionException if the job reads something that differs between hosts, or compares a {@code Utf8}
     *     with a {@code String}
     */
    public static void check(Class<?> definition) {
        check(definition, Charset.defaultCharset());
    }

    static void check(Class<?> definition, Charset charset) {
        HostCheck check = new HostCheck(definition, charset);
        Optional<Site> mixed = check.code.stream()
                .filter(new TextComparisons(check.classes, check.operands)::isMixed)
                .findFirst();
        if (mixed.isPresent()) {
            throw new JobDefinitionException(mixed.get().line()
                    + " compares a Utf8 with a String, which it never equals: use contentEquals(...) or toString(), or"
                    + " give the collection and the key one type");
        }
        if (definition.isHidden()
                || Stream.of(definition.getDeclaredConstructors()).noneMatch(each -> each.getParameterCount() == 0)) {
            return;
        }
        StaticFields fields = new StaticFields(check.classes, check.operands, check.code);
        Optional<String> problem = check.code.stream()
                .flatMap(check::problems)
                .findFirst()
                .or(() -> fields.drawnFrom(Source.DRAW.methods)
                        .map(field -> field
                                + ", so that each call of define gets other numbers: create the generator in define"))
                .or(() -> fields.setElsewhere(program(definition))
                        .map(field ->
                                field + ". Workers do not run main, so they would not see its value: " + ARGUMENT));
        if (problem.isPresent()) {
            throw new JobDefinitionException(
                    problem.get()
                            + ". If each worker should use its own, mark the method, class or static field with @HostDependent");
        }
        Operands operands = new Operands();
        Optional<String> mistake = new StaticState(check.classes, operands, check.code)
                .used(Type.getInternalName(definition))
                .or(new NullTests(check.classes, operands, check.code)::first);
        if (mistake.isPresent()) {
            throw new JobDefinitionException(mistake.get());
        }
    }

    /** Returns the job's class and the classes that are submitting it. */
    private static List<String> program(Class<?> definition) {
        List<String> names = new ArrayList<>(List.of(Type.getInternalName(definition)));
        StackWalker.getInstance()
                .forEach(frame -> names.add(frame.getClassName().replace('.', '/')));
        return names;
    }

    private Stream<String> problems(Site site) {
        return site
                .callee()
                .filter(call ->
                        site.phase() != Phase.EXEMPT && classes.type(call.owner).isEmpty())
                .stream()
                .flatMap(call -> Stream.of(Source.values())
                        .filter(source -> site.calls(source.methods) && differs(source, site))
                        .map(source -> site.line() + " calls " + name(call) + " and so reads " + source.what + ": "
                                + source.remedy));
    }

    /** Functions may read the clock and random numbers, because they do so in the same way on every host. */
    private boolean differs(Source source, Site site) {
        return switch (source) {
            case ENVIRONMENT -> true;
            case PROPERTY ->
                !(site.instruction().getPrevious() instanceof LdcInsnNode key && HARMLESS_PROPERTIES.contains(key.cst));
            case LOCAL_FILE ->
                code.stream()
                                .noneMatch(other ->
                                        other.method().owner() == site.method().owner() && other.calls(TEMPORARY_FILE))
                        || operands.of(site).anyMatch(path -> isConstantPath(path, 0))
                        || (site.calls(OPENS_BY_NAME)
                                && operands.of(site, 1).anyMatch(name -> name.instruction() instanceof LdcInsnNode));
            case CHARSET -> !charset.equals(StandardCharsets.UTF_8);
            case CLOCK, RANDOM, MACHINE -> isSetup(site);
            case DRAW -> isSetup(site) && code.stream().anyMatch(other -> isSetup(other) && other.calls(UNSEEDED));
        };
    }

    /** A path that starts with a constant is not that of a temporary file. */
    private boolean isConstantPath(Site path, int depth) {
        AbstractInsnNode start = path.instruction();
        if (start instanceof TypeInsnNode created && created.desc.equals("java/io/File")) {
            return created.getNext().getNext() instanceof LdcInsnNode;
        }
        return depth < StaticFields.MAX_DEPTH
                && path.calls(BUILDS_PATH)
                && operands.of(path, 0)
                        .anyMatch(first ->
                                first.instruction() instanceof LdcInsnNode || isConstantPath(first, depth + 1));
    }

    private static boolean isSetup(Site site) {
        return ReachableCode.phaseOfCallee(site).isOutsideFunctions();
    }

    private static String name(MethodInsnNode call) {
        String type = call.owner.substring(call.owner.lastIndexOf('/') + 1);
        return call.name.equals("<init>") ? "new " + type : type + "." + call.name;
    }
}
