package dev.jangada.worker.job;

import static org.assertj.core.api.Assertions.assertThat;

import dev.jangada.api.Arguments;
import dev.jangada.planner.JobGraph;
import dev.jangada.planner.OperatorCode;
import dev.jangada.planner.PlanIdentity;
import dev.jangada.planner.graph.OutputOptions;
import dev.jangada.testsupport.Slow;
import dev.jangada.usercode.CallSite;
import dev.jangada.usercode.loader.UserClassLoader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.jar.JarEntry;
import java.util.jar.JarOutputStream;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import javax.tools.ToolProvider;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Compiles a job before and after an edit. An edit that can change what a function returns must change its hash, or
 * that of the shared code.
 *
 * <p>A case consists of members of the job's class, statements of {@code define}, and the arguments of a {@code map}.
 * The edit replaces {@code 11} with {@code 12}, and {@code <<old~new>>} with its second part.
 */
@Slow
class EditedSourceTest {
    private static final String JOB = """
            import dev.jangada.api.*;
            import dev.jangada.api.function.*;
            import java.util.*;
            import java.util.regex.*;
            public class Edited implements JobDefinition {
                %s
                public void define(JobBuilder job) {
                    DataSet<Long> all = job.generate(1);
                    %s
                    all.map(%s)/* end */.writeText();
                }
            }
            """;

    private static final String LIBRARY = """
            public class Library {
                public static long rate() { return %d; }
                public static long timed() { return System.currentTimeMillis() * 0; }
                public static long load(String path) throws Exception { return first(path); }
                static long first(String path) throws Exception { return new java.io.FileReader(path).read(); }
                public static long parse(java.io.File file) { return 1; }
                public static byte[] rates() {
                    try {
                        return Library.class.getResourceAsStream("/rates").readAllBytes();
                    } catch (java.io.IOException e) {
                        throw new IllegalStateException(e);
                    }
                }
            }
            """;

    @TempDir
    Path directory;

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            enum E { A(11); final int x; E(int x) { this.x = x; } } | | n -> n + E.A.x
            enum E { A(11); final int x; E(int x) { this.x = x; } } | | n -> n + E.valueOf("A").x
            enum E { A; final List<Long> x = new ArrayList<>(); } | E.A.x.add(11L); | n -> E.A.x.contains(n)
            enum E { A; int x; } | E.A.x = 11; | n -> n + E.A.x
            static final Set<Long> S = new HashSet<>(); static { S.add(11L); } | | n -> S.contains(n)
            static long x; | x = 11; | n -> n + x
            static class C { static long x; } | C.x = 11; | n -> n + C.x
            static final Map<Long, Long> M = new HashMap<>(); static void put(long v) { M.put(0L, v); } | put(11); | n -> M.get(n)
            static final long[] A = {11}; | | n -> n + A[0]
            static final long X; static { if (Math.abs(5) > 11) X = 1; else X = 2; } | | n -> n + X
            interface I { long[] A = {11}; } static class C implements I {} | | n -> n + C.A[0]
            static final Pattern P = Pattern.compile("11"); | | n -> P.matcher("" + n).find()
            final List<Long> list = new ArrayList<>(); { list.add(11L); } | | n -> list.contains(n)
            | List<Long> list = new ArrayList<>(); list.add(11L); | n -> list.contains(n)
            | List<Long> list = new ArrayList<>(); List<Long> alias = list; alias.add(11L); | list::contains
            | List<Long> list = new ArrayList<>(); List.of(1L).forEach(x -> list.add(x + 11)); | list::contains
            | List<Long> list = new ArrayList<>(); list.add(11L); long first = list.get(0); | n -> n + first
            static class C { long x; } | C c = new C(); c.x = 11; | n -> n + c.x
            | long x = Math.abs(5) > 11 ? 1 : 2; | n -> n + x
            | long sum = 0; for (int i = 0; i < 11; i++) sum += i; long x = sum; | n -> n + x
            | long[] a = {11}; | n -> n + a[0]
            record F(long x) implements MapFunction<Long, Long> { public Long map(Long n) { return n + x; } } | | new F(11)
            static DataSet<Long> add(DataSet<Long> d, long x) { return d.map(n -> n + x); } | all = add(all, 11); | n -> n
            static DataSet<Long> use(DataSet<Long> d, MapFunction<Long, Long> f) { return d.map(f); } | all = use(all, n -> n + 11); | n -> n
            | long x = 11; long y = Math.abs(x); all = all.iterate(2, (d, round) -> d.map(n -> n + y)); | n -> n
            | | n -> "11" + n
            | | n -> "" + <<"1"~1>> + Objects.hash(n, <<"1"~(Object) 1>>)
            static long twice(long n) { return 11 * n; } | | Edited::twice
            static final int X = 11; | | n -> n + X
            | long a = Math.abs(2), b = Math.abs(3); | n -> <<a - b~b - a>>
            | long[] a = new long[1], b = new long[1]; a[0] = 1; | n -> <<a~b>>[0]
            | Broadcast<Long> a = all.broadcastReduce(0L, Long::sum), b = all.broadcastReduce(0L, Long::max); | n -> <<a~b>>.get()
            | long x = 1; if (Math.abs(5) > 6) { x += 1; <<} x *= 2;~x *= 2; }>> long y = x; | n -> n + y
            | long x = job.arguments().longValue("x", 11); | n -> n + x
            | TimeZone.setDefault(TimeZone.getDefault()); System.getProperties().remove("no.11"); | n -> n
            static class C { static long x; } static class D { static final Long Y = 1L; static { C.x = 11; } } | Long y = D.Y; | n -> n + C.x
            enum E { <<A, B~B, A>> } | | n -> E.values()[0].name()
            static class B { long f() { return 0; } } static class C extends B { long f() { return 11; } } | B b = new C(); | n -> b.f()
            static class B { long f() { return 0; } long g() { return 0; } } static class C extends B { long f() { return 1; } } | | n -> ((B) new C()).<<f~g>>()
            interface I { default long f() { return 11; } } static class C implements I {} | | n -> new C().f()
            interface I { long f(); } static class B { public long f() { return 11; } } static class C extends B implements I {} | | n -> ((I) new C()).f()
            static class C { public String toString() { return "11"; } } | | n -> "" + ((java.util.function.Supplier<C>) C::new).get()
            record R(long x) { public long x() { return x + 11; } } | | R::new
            interface M {} static class C <<~implements M>> {} | | n -> (Object) new C() instanceof M
            public static long hidden() { return 11; } | | n -> "" + Edited.class.getMethod("hidden").invoke(null)
            public static long hidden() { return List.of(1L).stream().mapToLong(x -> x + 11).sum(); } | | n -> "" + Edited.class.getMethod("hidden").invoke(null)
            public static class Plugin implements Runnable { public void run() { Math.abs(11); } } | | n -> ServiceLoader.load(Runnable.class).stream().count()
            /* resource */ | | n -> Edited.class.getResourceAsStream("/rates").read()
            /* resource */ | byte[] rates = Library.rates(); | n -> rates[0]
            /* library */ | | n -> Library.rate()
            """)
    void editThatAffectsAFunctionChangesIt(String members, String statements, String function) throws Exception {
        assertResumeAndCacheNotice(members, statements, function);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            public static class B { long x; public void setX(long v) { x = v * 11; } } | all = all.union(job.read(Tsv.of(B.class)).map(b -> b.x)); | n -> n
            interface I { long f(); } static class B implements I { public long f() { return 11; } } | | n -> ((I) B.class.cast(null)).f()
            static class M { long x; } | job.type(M.class, Long.class, m -> m.x / 11, x -> new M()); | n -> n
            | MapFunction<Long, Long> f = n -> n + 11; long x; try { x = f.map(1L); } catch (Exception e) { x = 0; } long y = x; all = all.map(n -> n + y).cache().map(f); | n -> n
            | MapFunction<Long, Long> f = n -> n + 11; all.map(f).writeText("a"); all = all.map(f); all.filter(n -> true).writeText("b"); | f /* named */
            record F(long[] x) implements MapFunction<Long, Long> { public Long map(Long n) { return n + x[0]; } } | F a = new F(new long[1]), b = new F(new long[1]); a.x()[0] = 1; | <<a~b>>
            | long a = 1, b = 2, x = <<a~b>>; if (Math.abs(5) > 1) x = <<b~a>>; long y = x; | n -> n + y
            | long[] a = {1}; <<long x = a[0]; a[0] = 2;~a[0] = 2; long x = a[0];>> | n -> n + x
            | long x = 1; try { Integer.parseInt("<<1~a>>"); } catch (RuntimeException e) { x = 2; } long y = x; | n -> n + y
            static void add(DataSet<Long> d) { d.writeText("a"); Integer.parseInt("<<1~a>>"); } | long x = 1; try { add(all); } catch (RuntimeException e) { x = 2; } long y = x; | n -> n + y /* named */
            static final long A = Math.abs(11), B = A + 1; | | n -> n + B
            static class C { C(long <<a~b>>) {} } | | n -> C.class.getDeclaredConstructors()[0].getParameters()[0].getName()
            | Counter c = job.counter("c"); all = all.iterate(2, (d, round) -> { round.until(c, x -> x > 11); return d.filter(n -> true); }); | n -> n
            static DataSet<Long> keys(KeyedDataSet<Long, Long> d) { return d.count().keys(); } | all = keys(all.keyBy(n -> n).partitionBy((k, parts) -> 11 % parts)); | n -> n
            """)
    void indirectEditChangesAFunction(String members, String statements, String function) throws Exception {
        assertResumeAndCacheNotice(members, statements, function);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            long x = 1; if (Math.abs(5) < 11) { x = 2; if (x < 0) throw new IllegalStateException(); } long y = x; | n -> n + y
            long x = 1; if (Math.abs(5) < 11 && x++ < 0) throw new IllegalStateException(); long y = x; | n -> n + y
            Broadcast<Long> b = all.broadcastReduce(11L, Long::sum); | n -> n + b.get()
            """)
    void editBesideAGuardOrOfAnEmptyValueChangesAFunction(String statements, String function) throws Exception {
        assertResumeAndCacheNotice("", statements, function);
    }

    private void assertResumeAndCacheNotice(String members, String statements, String function) throws Exception {
        assertThat(changed(members, statements, function)).containsAnyOf("map", "setup");

        String source = JOB.formatted(Objects.toString(members, ""), Objects.toString(statements, ""), function);
        List<List<String>> keys = cacheKeys(source.replace("/* end */", ".cache()"));
        if (!source.matches("(?s).*(iterate|count\\(\\)\\.keys).*")) { // A cache has no effect after these.
            assertThat(keys.get(0)).isNotEmpty().isNotEqualTo(keys.get(1));
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            Library.load("rates") | calls Library.load, which may call new FileReader
            Library.parse(new java.io.File("rates")) | calls Library.parse
            new Scanner(new java.io.File("rates")).nextLong() | calls new Scanner
            new java.io.File("rates").length() | calls File.length
            java.nio.file.Files.size(java.nio.file.Path.of("rates")) | calls Files.size
            java.util.prefs.Preferences.userRoot().getLong("rate", 1) | calls Preferences.userRoot
            new javax.naming.InitialContext().lookup("rate").hashCode() | calls new InitialContext
            System.currentTimeMillis() | calls System.currentTimeMillis
            new Random().nextLong() | calls new Random
            new Random(n).nextLong() |
            Library.rate() + Library.timed() + Library.rates().length |
            java.nio.file.Path.of("a").resolve(java.nio.file.Path.of("b")).getNameCount() |
            """)
    void cacheDoubtsCodeThatReadsFromOutside(String value, @Nullable String doubt) throws Exception {
        String source = JOB.formatted("", "", "n -> n + " + value).replace("/* end */", ".cache()");

        List<OperatorCode> code = compare(source, new ArrayList<>());

        assertThat(code.get(0).operators().stream().flatMap(each -> each.doubt().stream()))
                .isEqualTo(Stream.ofNullable(doubt).toList());
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                ".filter(n -> n > 11)",
                "<<~.filter(n -> true)>>",
                "<<.map(n -> n + 1)~.keyBy(n -> n % 2).count()>>",
                ".orderBy(by -> by.<<asc~desc>>(n -> n))",
                "<<~.orderBy(by -> by.asc(n -> -n)).limit(3)>>",
                "<<~.join(job.readText(\"more\"), n -> n, Long::parseLong).map((n, line) -> line)>>",
                "<<~.keyBy(n -> n).partitionBy((key, parts) -> 0).count().named(\"counts\")>>",
                "<<~.map(n -> { record Out(long n) {} return new Out(n); })>>",
                "<<~.filter(Set.of(1L, 2L)::contains)>>",
                ".filter(n -> n > Library.rate() + 11)"
            })
    void editBelowACacheLeavesItValid(String operators) throws Exception {
        List<List<String>> keys =
                cacheKeys(JOB.formatted("", "", "n -> n + 1").replace("/* end */", ".cache()" + operators));

        assertThat(keys.get(0)).isNotEmpty().isEqualTo(keys.get(1));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            static final Pattern A = Pattern.compile("a"), B = Pattern.compile("11"); | all = all.filter(n -> B.matcher("").find()); | n -> A.matcher("").find()
            static final Set<Long> S = Set.of(1L, 2L); | long x = Math.abs(11); all = all.filter(n -> n > x); | n -> S.contains(n)
            enum E { A, B } | long x = Math.abs(11); all = all.filter(n -> n > x); | n -> switch (E.valueOf("A")) { case A -> 1; case B -> 2; }
            | List<Long> list = new ArrayList<>(); list.add(1L); all = all.filter(n -> n > 11); | list::contains
            static long x; static boolean large(long n) { return n > 11; } | x = 1; all = all.filter(Edited::large); | n -> n + x
            | all = all.filter(n -> <<true~List.of(n).stream().anyMatch(x -> ("" + x).isEmpty())>>); | n -> List.of(n).stream().map(x -> x + 1).count()
            <<~static final Pattern P = Pattern.compile("a"); static boolean ok(long n) { return P.matcher("").find(); }>> | all = all.filter(n -> <<true~ok(n)>>); | n -> n
            | <<~long x = Math.abs(1);>> long y = Math.abs(2); all = all.filter(n -> n > <<0~x>>); | n -> n + y
            boolean large(long n) { return n > 11; } long same(long n) { return n; } | all = all.filter(this::large); | this::same
            | all = all.filter(new FilterFunction<Long>() { public boolean test(Long n) { return n > 11; } }); | n -> n
            | all = all.iterate(2, (d, round) -> d.filter(n -> n > 11)); | n -> n
            static DataSet<Long> large(DataSet<Long> d) { return d.filter(n -> n > 11); } | all = large(all); | n -> n
            | long x = Math.abs(11); if (x < 0 && x > -5) throw new IllegalStateException("" + x); all = all.filter(n -> n > x); | n -> n
            | long x = Math.abs(11); System.out.println("x=" + x); all = all.filter(n -> n > x); | n -> n
            | all = all.filter(n -> n > 11); | n -> Edited.class.getResourceAsStream("/rates").read()
            static final int LIMIT = 11; | all = all.filter(n -> n > LIMIT); | n -> n
            record F(long x) implements FilterFunction<Long> { public boolean test(Long n) { return n > x; } } | all = all.filter(new F(11)); | n -> n
            """)
    void editOfOneFunctionLeavesTheOthersUnchanged(String members, String statements, String function)
            throws Exception {
        assertThat(changedBeside(members, statements, function)).containsExactly("filter");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            record R(long x) { R { x = Math.min(x, 11); } } | all = all.union(job.read(Tsv.of(R.class)).map(r -> 1L)); | read
            record Q(long x) { Q { x = Math.min(x, 11); } } record R(Q q) {} | all = all.union(job.read(Tsv.of(R.class)).map(r -> 1L)); | read
            record R(long x) {} | all = all.aggregate(R.class, a -> a.sum(n -> n + 11)).map(r -> 1L); | aggregate
            | all = all.orderBy(by -> by.asc(n -> n % 11)); | orderBy
            | all = all.keyBy(n -> n % 11).count().keys(); | keyBy
            | all = all.keyBy(n -> n).partitionBy((key, parts) -> 11 % parts).count().keys(); | count
            @interface Name { String value(); } record R(@Name("11") long x) {} | all = all.union(job.read(Tsv.of(R.class)).map(r -> 1L)); | read
            """)
    void editChangesOnlyTheOperatorThatUsesIt(String members, String statements, String operator) throws Exception {
        String withList = "List<Long> list = new ArrayList<>(); " + statements;
        assertThat(changedBeside(members, withList, "list::contains"))
                .contains(operator)
                .doesNotContain("setup", "generate");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            all = all.filter(n -> true)<<~.named("all")>>;
            all = all.filter(n -> true).named("version " + 11);
            all = all.keyBy(n -> n).count()<<.named("counts")~>>.keys();
            all = all.orderBy(by -> by.asc(n -> n))<<~.named("sorted")>>;
            all = all.iterate(2, (d, round) -> d.filter(n -> true)<<~.named("round")>>);
            """)
    void namesDoNotMatter(String statements) throws Exception {
        assertThat(changed("", statements, "n -> n")).isEmpty();
    }

    @Test
    void linesAndUnusedCodeDoNotMatter() throws Exception {
        assertThat(changed("<<~\n\nstatic long unused() { return 1; }>>", "<<~\n>>", "n -> n"))
                .isEmpty();
    }

    @Test
    void operatorsBeyondTheLimitAreCompared() throws Exception {
        assertThat(changed("", "for (int i = 0; i < 250; i++) all = all.filter(n -> true);", "n -> n + 11"))
                .contains("map");
    }

    @Test
    void classesBeyondTheLimitAreCompared() throws Exception {
        String chain = IntStream.range(200, 500)
                .mapToObj(i -> "class C%s { static long f() { return C%s.f(); } }".formatted(i, i + 1))
                .collect(Collectors.joining())
                .replace("11", "xx");
        String last = "class C500 { static long f() { return 11; } }";
        assertThat(changedSource(JOB.formatted("", "", "n -> C200.f()") + chain + last))
                .containsExactly("setup");
    }

    /** Like {@link #changed}, but the {@code map} does not get the records of the statements. */
    private List<String> changedBeside(String members, String statements, String function) throws Exception {
        String source = JOB.formatted(Objects.toString(members, ""), statements + " all.writeText(\"a\");", function);
        return changedSource(source.replace("all.map(" + function, "job.generate(1).map(" + function)
                        .replace(".writeText();", ".writeText(\"b\");"))
                .stream()
                .filter(method -> !method.equals("writeText"))
                .toList();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            | long x = job.arguments().longValue("x"); | n -> n | n -> n > x | false
            | long x = job.arguments().longValue("x"); if (x < 0 && x > -9) throw new IllegalStateException(); | n -> n | n -> n > x | false
            | Pattern x = Pattern.compile(job.arguments().string("x")); System.out.println("x=" + x); | n -> n | n -> x.matcher("").find() | false
            | Arguments given = job.arguments(); given.string("x"); | n -> n | n -> n > given.longValue("x") | false
            | long x = job.arguments().longValue("x"); | n -> n + x | n -> n > x | true
            | long x = job.arguments().longValue("x") > 1 ? 1 : 2; | n -> n + x | n -> true | true
            | Arguments given = job.arguments(); given.string("x"); | n -> n + given.longValue("x") | n -> true | true
            | job.arguments().string("x"); Map<String, String> given = job.arguments().asMap(); | n -> given.get("x") | n -> true | true
            static long x; static void read(JobBuilder job) { x = job.arguments().longValue("x"); } | read(job); | n -> n + x | n -> true | true
            | Object given = job.arguments(); job.arguments().string("x"); | n -> "" + given.getClass().getMethod("asMap").invoke(given) | n -> true | true
            | List<Long> list = new ArrayList<>(); list.add(job.arguments().longValue("x")); | list::contains | n -> true | true
            """)
    void argumentMattersToACacheUnlessOnlyLaterOperatorsUseIt(
            String members, String statements, String function, String later, boolean matters) throws Exception {
        String source = JOB.formatted(Objects.toString(members, ""), statements, function)
                .replace("/* end */", ".cache().filter(" + later + ")");
        Set<List<PlanIdentity.Part>> keys = new HashSet<>();
        try (UserClassLoader loader = compile(source, 0)) {
            for (String value : List.of("1", "2")) {
                TreeMap<String, String> arguments = new TreeMap<>(Map.of("x", value));
                Class<?> job = loader.loadClass("Edited");
                JobGraph graph = JobGraph.of(job, Arguments.of(arguments), OutputOptions.NONE);
                keys.add(new PlanIdentity(graph, OperatorCode.of(graph, job, arguments))
                        .ofCachedChains()
                        .get(0)
                        .parts());
            }
        }
        assertThat(keys).hasSize(matters ? 2 : 1);
    }

    @Test
    void secondCacheNoticesAnEditOfAClassThatOnlyTheFirstOneNames() throws Exception {
        List<PlanIdentity> both = new ArrayList<>();
        compare(
                JOB.formatted(
                        "interface I { long f(); } record R(long x) implements I { public long f() { return 11; } }",
                        "all = all.map(R::new).cache().map(I::f).cache();",
                        "n -> n"),
                both);

        assertThat(both.get(0).ofCachedChains().get(1))
                .isNotEqualTo(both.get(1).ofCachedChains().get(1));
    }

    private List<String> changed(String members, String statements, String function) throws Exception {
        return changedSource(
                JOB.formatted(members == null ? "" : members, statements == null ? "" : statements, function));
    }

    /** Returns the methods of the operators that an edit changes, or {@code setup}. */
    private List<String> changedSource(String source) throws Exception {
        List<PlanIdentity> both = new ArrayList<>();
        List<OperatorCode> code = compare(source, both);
        List<CallSite> sites = both.get(1).graph().callSites();
        return !code.get(0).settings().equals(code.get(1).settings())
                ? List.of("setup")
                : IntStream.range(0, sites.size())
                        .filter(i -> !wholeOf(code.get(0), i).equals(wholeOf(code.get(1), i)))
                        .mapToObj(i -> sites.get(i).method())
                        .toList();
    }

    private static String wholeOf(OperatorCode code, int operator) {
        return code.operators().get(operator).whole();
    }

    /** Returns the code before and after an edit, and adds the identities of both programs to a list. */
    private List<OperatorCode> compare(String job, List<PlanIdentity> identities) throws Exception {
        String source = job.contains("/* named */") ? job.replace(".writeText();", ".writeText(\"c\");") : job;
        String edit = "(?s)<<(.*?)~(.*?)>>";
        List<String> sources = List.of(
                source.replaceAll(edit, "$1"), source.replaceAll(edit, "$2").replace("11", "12"));
        List<OperatorCode> code = new ArrayList<>();
        for (String each : sources) {
            try (UserClassLoader loader = compile(each, code.size())) {
                JobGraph graph = graph(loader);
                code.add(OperatorCode.of(graph, loader.loadClass("Edited"), new TreeMap<>()));
                identities.add(new PlanIdentity(graph, code.get(code.size() - 1)));
            }
        }
        return code;
    }

    /** Returns the hashes that identify the cached records of a job, before and after an edit. */
    private List<List<String>> cacheKeys(String source) throws Exception {
        List<PlanIdentity> both = new ArrayList<>();
        compare(source, both);
        return both.stream()
                .map(identity -> identity.ofCachedChains().stream()
                        .flatMap(chain -> chain.parts().stream().map(PlanIdentity.Part::hash))
                        .toList())
                .toList();
    }

    private static JobGraph graph(ClassLoader loader) throws ClassNotFoundException {
        return JobGraph.of(loader.loadClass("Edited"), Arguments.none(), OutputOptions.NONE);
    }

    /** Builds the job's jar and a library. A comment in the source tells whether the library or a resource changes. */
    private UserClassLoader compile(String source, int version) throws Exception {
        Path classes = Files.createTempDirectory(directory, "v" + version);
        Path job = Files.writeString(classes.resolve("Edited.java"), source);
        Path library = Files.writeString(
                classes.resolve("Library.java"), LIBRARY.formatted(source.contains("/* library */") ? version : 0));
        assertThat(ToolProvider.getSystemJavaCompiler()
                        .run(null, null, null, "-proc:none", "-g", "-parameters", job.toString(), library.toString()))
                .isZero();
        Files.delete(job);
        Files.delete(library);
        Files.writeString(classes.resolve("rates"), source.contains("/* resource */") ? "v" + version : "same");
        return new UserClassLoader(
                List.of(jar(classes, false), jar(classes, true)), getClass().getClassLoader());
    }

    private static Path jar(Path classes, boolean isLibrary) throws IOException {
        Path jar = classes.resolveSibling(classes.getFileName() + (isLibrary ? "-library.jar" : ".jar"));
        try (JarOutputStream out = new JarOutputStream(Files.newOutputStream(jar));
                Stream<Path> files = Files.list(classes)) {
            for (Path file : files.filter(each -> each.endsWith("Library.class") == isLibrary)
                    .toList()) {
                out.putNextEntry(new JarEntry(file.getFileName().toString()));
                Files.copy(file, out);
            }
        }
        return jar;
    }
}
