package dev.jangada.usercode.check;

import dev.jangada.usercode.check.Site.Phase;
import dev.jangada.usercode.classfile.ClassFiles;
import dev.jangada.usercode.classfile.Operands;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.objectweb.asm.Type;
import org.objectweb.asm.tree.LdcInsnNode;
import org.objectweb.asm.tree.MethodInsnNode;

/**
 * Checks that the code of a job sees the same things in the submitter's JVM and on every worker. The result comes from
 * the class files, so an embedded run and a unit test refuse the same jobs as a cluster. Not thread-safe.
 */
final class HostCheck {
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
    private static final Pattern BUILDS_PATH = Pattern.compile("java/(nio/file/Paths?|io/\\w+)\\.(?!createTemp)");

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
                        + "|java/util/Collections\\.shuffle\\(Ljava/util/List;\\)"
                        + "|kotlin/random/Random\\$Default\\.next"),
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
    private final ClassFiles classes;
    private final Set<Site> code;
    private final LogFlow logs;

    /** Creates the check for a JVM with a default charset. */
    HostCheck(ClassFiles classes, Set<Site> code, Charset charset) {
        this.classes = classes;
        this.code = code;
        this.charset = charset;
        this.logs = new LogFlow(classes, code);
    }

    /** Describes the first thing that a job reads, and that differs between hosts. */
    Optional<String> first(Class<?> definition) {
        StaticFields fields = new StaticFields(classes, code, logs);
        return code.stream()
                .flatMap(this::problems)
                .findFirst()
                .or(() -> fields.drawnFrom(Source.DRAW.methods)
                        .map(field -> field
                                + ", so that each call of define gets other numbers: create the generator in define"))
                .or(() -> fields.setElsewhere(program(definition))
                        .map(field ->
                                field + ". Workers do not run main, so they would not see its value: " + ARGUMENT));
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
                        .filter(source ->
                                site.calls(source.methods) && differs(source, site) && !logs.isOnlyLogged(site))
                        .map(source -> site.line() + " calls " + name(call) + " and so reads " + source.what + ": "
                                + source.remedy));
    }

    /** Functions may read the clock and random numbers, because they do so in the same way on every host. */
    private boolean differs(Source source, Site site) {
        return switch (source) {
            case ENVIRONMENT -> true;
            case PROPERTY ->
                !(site.instruction().getPrevious() instanceof LdcInsnNode key && HARMLESS_PROPERTIES.contains(key.cst));
            case LOCAL_FILE -> !mayReadTemporaryFile(site);
            case CHARSET -> !charset.equals(StandardCharsets.UTF_8);
            case CLOCK, RANDOM, MACHINE -> isSetup(site);
            case DRAW -> isSetup(site) && code.stream().anyMatch(other -> isSetup(other) && other.calls(UNSEEDED));
        };
    }

    /** A path that is built from constants is not that of a temporary file. */
    private boolean mayReadTemporaryFile(Site site) {
        Predicate<Site> varies = part -> part.callee().isPresent()
                ? !part.calls(BUILDS_PATH)
                : part.instruction() instanceof Operands.Parameter
                        || classes.staticField(part.instruction()).isPresent();
        List<Site> path = Site.origins(site.operands(), false);
        return code.stream()
                        .anyMatch(
                                other -> other.method().owner() == site.method().owner() && other.calls(TEMPORARY_FILE))
                && (path.isEmpty() || path.stream().anyMatch(varies));
    }

    private static boolean isSetup(Site site) {
        return ReachableCode.phaseOfCallee(site).isOutsideFunctions();
    }

    private static String name(MethodInsnNode call) {
        String type = call.owner.substring(call.owner.lastIndexOf('/') + 1);
        return call.name.equals("<init>") ? "new " + type : type + "." + call.name;
    }
}
