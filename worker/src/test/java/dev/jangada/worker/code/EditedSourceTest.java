package dev.jangada.worker.code;

import static org.assertj.core.api.Assertions.assertThat;

import dev.jangada.api.Arguments;
import dev.jangada.planner.JobGraph;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Compiles a job before and after an edit. An edit that can change what a function returns must change its hash.
 *
 * <p>A case consists of members of the job's class, statements of {@code define}, and the arguments of a {@code map}.
 * The edit replaces {@code 11} with {@code 12}.
 */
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
                    all.map(%s).writeText();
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
            """)
    void editThatAffectsAFunctionChangesIt(String members, String statements, String function) throws Exception {
        assertThat(changed(members, statements, function)).containsOnly("map");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            static final Pattern A = Pattern.compile("a"), B = Pattern.compile("11"); | all = all.filter(n -> B.matcher("").find()); | n -> A.matcher("").find()
            static final Set<Long> S = Set.of(1L, 2L); | long x = Math.abs(11); all = all.filter(n -> n > x); | n -> S.contains(n)
            enum E { A, B } | long x = Math.abs(11); all = all.filter(n -> n > x); | n -> switch (E.valueOf("A")) { case A -> 1; case B -> 2; }
            | List<Long> list = new ArrayList<>(); list.add(1L); all = all.filter(n -> n > 11); | list::contains
            static long x; static boolean large(long n) { return n > 11; } | x = 1; all = all.filter(Edited::large); | n -> n + x
            """)
    void editOfOneFunctionLeavesTheOthersUnchanged(String members, String statements, String function)
            throws Exception {
        assertThat(changed(members, statements, function)).containsExactly("filter");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            record R(long x) { R { x = Math.min(x, 11); } } | all = all.union(job.readTsv(R.class).map(r -> 1L)); | readTsv
            record Q(long x) { Q { x = Math.min(x, 11); } } record R(Q q) {} | all = all.union(job.readTsv(R.class).map(r -> 1L)); | readTsv
            record R(long x) {} | all = all.aggregate(R.class, a -> a.sum(n -> n + 11)).map(r -> 1L); | aggregate
            | all = all.orderBy(by -> by.asc(n -> n % 11)); | orderBy
            """)
    void editChangesOnlyTheOperatorThatUsesIt(String members, String statements, String operator) throws Exception {
        String withList = "List<Long> list = new ArrayList<>(); " + statements;
        assertThat(changed(members, withList, "list::contains")).containsOnly(operator);
    }

    private List<String> changed(String members, String statements, String function) throws Exception {
        String source = JOB.formatted(members == null ? "" : members, statements == null ? "" : statements, function);
        try (URLClassLoader before = compile("before", source);
                URLClassLoader after = compile("after", source.replace("11", "12"))) {
            JobGraph graph = graph(after);
            return OperatorCode.changed(OperatorCode.hashes(graph(before)), OperatorCode.hashes(graph)).stream()
                    .mapToObj(operator -> OperatorCode.callSite(graph, operator).method())
                    .toList();
        }
    }

    private static JobGraph graph(ClassLoader loader) throws ClassNotFoundException {
        return JobGraph.of(loader.loadClass("Edited"), Arguments.none());
    }

    private URLClassLoader compile(String name, String source) throws Exception {
        Path classes = Files.createDirectory(directory.resolve(name));
        Path file = Files.writeString(classes.resolve("Edited.java"), source);
        assertThat(ToolProvider.getSystemJavaCompiler().run(null, null, null, "-proc:none", file.toString()))
                .isZero();
        return new URLClassLoader(
                new URL[] {classes.toUri().toURL()}, getClass().getClassLoader());
    }
}
