package dev.jangada.usercode.check;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.jangada.api.error.JobDefinitionException;
import dev.jangada.usercode.loader.UserClassLoader;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A case consists of members of the job's class, statements of {@code main} and of {@code define}, and a function. */
class HostCheckTest {
    private static final String JOB = """
            package com.acme.jobs;
            import dev.jangada.api.*; import dev.jangada.api.annotation.*; import dev.jangada.api.function.*; import dev.jangada.api.text.*;
            import java.nio.file.*; import java.time.*; import java.util.*; import java.util.function.*;
            public class Job implements JobDefinition { %s
                public static void main(String[] args) throws Exception { %s }
                public void define(JobBuilder job) { DataSet<Long> all = job.generate(1); %s
                    all.filter(%s).writeText(); }
            }
            """;
    private static final String READER =
            "package %s; public class Settings { public static boolean on() { return Boolean.getBoolean(\"x\"); } }";

    @TempDir
    Path directory;

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            | | long t = Long.parseLong(System.getenv().getOrDefault("T", "1")); | n -> n > t | Job.java:6 calls System.getenv
            | | | n -> System.getenv("T") == null | Job.java:7 calls System.getenv
            | | Object o = Optional.of("T").map(System::getenv); | n -> o.equals(n) | environment variable
            static final String T = System.getenv("T"); | | | n -> T == null | environment variable
            final String t = System.getenv("T"); | | | n -> t == null | environment variable
            static final long A, B; static { String t = System.getenv("T"); A = 1; B = t.length(); } | | | n -> n > B | environment variable
            static long a = 0, b = 0; static { if (System.getenv("T") != null) { a = 1; b = 2; } } | | | n -> n > b | environment variable
            static class F implements FilterFunction<Long> { public boolean test(Long n) { return System.getenv("T") == null; } } | | | new F() | environment variable
            interface I { String get(); } static class C implements I { public String get() { return System.getenv("T"); } } | | I i = new C(); | n -> i.get() == null | environment variable
            enum E { A(System.getenv("T")); final String t; E(String t) { this.t = t; } } | | | n -> E.values()[0].t == null | environment variable
            record R(long x) { R { x = Long.getLong("x", x); } } | | Object type = R.class; | n -> true | system property
            | | int t = Integer.getInteger("t", 1); | n -> n > t | system property
            | | | n -> com.acme.util.Settings.on() | Settings.java:1 calls Boolean.getBoolean
            | | | n -> util.Settings.on() | system property
            static long t = 1; | t = 2; | | n -> n > t | static field t, which Job.java:5 sets outside the job
            static long t; | | | n -> n > t | static field t, which the job never sets
            static class C { static long t = 1; static void set(long x) { t = x; } } | C.set(2); | long t = C.t; | n -> n > t | static field t
            static final Set<Long> S = new HashSet<>(); | S.add(1L); | | S::contains | static field S
            static final Set<Long> S = new HashSet<>(); | List.of(1L).forEach(S::add); | | S::contains | static field S
            static final Set<Long> S = new HashSet<>(); | Collections.addAll(S, 1L); | | S::contains | static field S
            static final long[] T = {1}; | T[0] = 2; | | n -> n > T[0] | static field T
            static class C { long t; } static final C T = new C(); | C c = T; c.t = 2; | | n -> n > T.t | static field T
            static class C { static final C I = new C(); long t; static C get() { return I; } void t(long x) { t = x; } } | C.get().t(2); | | n -> n > C.get().t | static field I
            static final Set<Long> S = new HashSet<>(); static void fill(long x, Set<Long> to) { to.add(x); } | fill(1, S); | | S::contains | static field S
            static final Set<Long> S = new HashSet<>(); static int a(Set<Long> to) { b(to); return 1; } static void b(Set<Long> to) { List.of(1L).forEach(x -> to.add(x)); } | a(S); | | S::contains | static field S
            static final Set<Long> S = new HashSet<>(); static void fill(Set<Long> to) { to.add(1L); } | fill(S); | fill(new HashSet<>()); | S::contains | static field S
            static final Set<Long> S = new HashSet<>(); static void stop(long x) { S.add(x); } | stop(1); | stop(2); | S::contains | static field S
            static long t; static void set(long x) { t = x; } static { set(1); } | set(2); | | n -> n > t | static field t
            static class C { long t; C t(long x) { t = x; return this; } } static final C T = new C().t(1); | T.t(2); | | n -> n > T.t | static field T
            static final Map<String, List<Long>> M = Map.of("a", new ArrayList<>()); | M.get("a").add(1L); | | n -> M.get("a").contains(n) | static field M
            static final Random R = new Random(42); | | long x = R.nextLong(); | n -> n > x | static field R
            static final Random R = new Random(42); static long pick(Random r) { return r.nextLong(); } | | long x = pick(R); | n -> n > x | static field R
            static final Random R = new Random(42); | | List<Long> l = new ArrayList<>(); Collections.shuffle(l, R); | l::contains | static field R
            | | | n -> Files.readString(Files.createTempFile("a", "b")).equals(Files.readString(Path.of("stop.txt"))) | local file
            | | | n -> Files.createTempFile("a", "b") != null && new java.io.File("stop.txt").exists() | local file
            | | boolean b = Files.exists(Path.of("stop.txt")); | n -> b | named input
            | | | n -> Files.readAllLines(Path.of("stop.txt")).isEmpty() | local file
            | | LocalDate today = LocalDate.now(); | n -> today.getYear() > n | the clock
            static final long START = System.currentTimeMillis(); | | | n -> n > START | the clock
            | | int year = Calendar.getInstance().get(Calendar.YEAR); | n -> n > year | the clock
            | | Supplier<Instant> s = Instant::now; Instant now = s.get(); | n -> now == null | the clock
            | | all = all.iterate(2, (d, round) -> { double x = Math.random(); return d.filter(n -> n > x); }); | n -> true | random number
            | | List<Double> l = List.of(1).stream().map(i -> Math.random()).toList(); | n -> l.isEmpty() | random number
            | | long x = new Random().nextLong(); | n -> n > x | without a seed
            static final String RUN = UUID.randomUUID().toString(); | | | n -> RUN.isEmpty() | random number
            static @SuppressCheck(Check.HOST) String t() { return System.getenv("T"); } | | | n -> t().equals(System.getenv("U")) | environment variable
            """)
    void refusesCodeThatDependsOnItsHost(String members, String main, String define, String function, String message)
            throws Exception {
        withJob(
                JOB.formatted(text(members), text(main), text(define), function),
                job -> assertThatThrownBy(() -> CodeChecks.check(job, UTF_8))
                        .isInstanceOf(JobDefinitionException.class)
                        .hasMessageContainingAll(message, "@SuppressCheck(Check.HOST)"));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            | System.getenv("T"); Files.readString(Path.of("a")); System.nanoTime(); | | n -> true
            static final String MASTERS = System.getenv("M"); static final List<Long> L = List.of(1L); | MASTERS.length(); L.size(); | | L::contains
            static long limit = 10; static long runs; | runs++; | | n -> n > limit
            static List<Long> cache; static List<Long> get() { if (cache == null) { cache = List.of(1L); } return cache; } | get(); | | n -> get().isEmpty()
            static final Set<Long> S = new HashSet<>(); static { S.add(1L); } | new ArrayList<Long>().addAll(S); | | S::contains
            static final java.util.logging.Logger L = java.util.logging.Logger.getLogger("a"); | L.setLevel(null); | | n -> L.getName() == null
            | | | n -> Math.random() < 0.5 && System.nanoTime() > 0 && LocalDate.now() != null
            static final Random R = new Random(); | | Random r = new Random(); | n -> R.nextBoolean() && r.nextBoolean()
            static final Clock C = Clock.systemUTC(); | | | n -> Instant.now(C) == null
            static final Set<Long> S = Set.of(1L); static void copy(Set<Long> from, Set<Long> to) { to.addAll(from); copy(from, to); } | copy(S, new HashSet<>()); | | S::contains
            static final Map<Long, Long> M = new HashMap<>(); static long square(long x) { return M.computeIfAbsent(x, k -> k * k); } | square(2); | | n -> square(n) > 1
            static long t; static void set(long x) { t = x; } | set(1); | set(2); | n -> n > t
            static final Set<Long> S = new HashSet<>(); static void load() { S.add(1L); } | load(); | load(); | S::contains
            static final Random R = new Random(42); static long draw() { return R.nextLong(); } static final long X = draw(); | | long x = X; | n -> n > x
            static final Random R = new Random(42); | | R.setSeed(1); long x = R.nextLong(); | n -> n > x
            | | | n -> Files.exists(Path.of(Files.createTempDirectory("a").toString(), "b").resolve("c"))
            | | Set<Utf8> s = Set.of(Utf8.of("a")); Utf8 w = Utf8.of("a"); | n -> s.contains(w) && Objects.equals(w, w.copy()) && "a".equals(w.toString())
            static final Map<Utf8, String> M = new HashMap<>(); | | | n -> "a".equals(M.get(Utf8.of("a"))) && M.containsValue("a")
            static final List<Set<String>> L = List.of(); | | Object o = job == null ? "a" : Utf8.of("a"); | n -> L.contains(Set.of(Utf8.of("a"))) || "a".equals(o)
            | | long x = new Random(42).nextLong(); | n -> n > x
            static final Supplier<UUID> ID = UUID::randomUUID; | | | n -> ID.get() == null
            static class F implements FilterFunction<Long> { public boolean test(Long n) { return System.nanoTime() > n; } } | | | new F()
            | | | n -> Files.readString(Files.createTempFile("a", "b")).isEmpty() && System.getProperty("java.io.tmpdir") != null
            | | | n -> Job.class.getResourceAsStream("/a").read() > 0
            | | | n -> String.format("%.2f", 1.0).toLowerCase().getBytes().length > 0 && ZoneId.systemDefault() != null
            | | | n -> org.library.Settings.on()
            static @SuppressCheck(Check.HOST) boolean on() { return List.of("T").stream().anyMatch(t -> System.getenv(t) == null); } | | | n -> on()
            static final @SuppressCheck(Check.HOST) String T = System.getenv("T"); static @SuppressCheck(Check.HOST) long u; | u = 1; | | n -> T.length() > u
            @SuppressCheck(Check.HOST) static class C { static class D { static final String T = System.getenv("T"); } } | | | n -> C.D.T == null
            """)
    void acceptsOrdinaryCode(String members, String main, String define, String function) throws Exception {
        withJob(JOB.formatted(text(members), text(main), text(define), function), job -> CodeChecks.check(job, UTF_8));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            | | w -> "raft".equals(w)
            | | "raft"::equals
            | String s = job.toString(); | w -> !s.equals(w.slice(1))
            | | w -> Objects.equals("a" + w.length(), w)
            | | w -> { for (Utf8 x : w.words()) { if ("a".equals(x)) return true; } return false; }
            record R(Utf8 name) {} | | w -> "a".equals(new R(w).name())
            | String[] all2 = {"a"}; | w -> all2[0].equals(w)
            static final Set<String> S = new HashSet<>(); | | S::contains
            static final Hashtable<String, Long> M = new Hashtable<>(); | | w -> M.get(w) != null
            static final Set<Utf8> S = new HashSet<>(); | | w -> S.contains(w.toString())
            static Map<Utf8, Long> m() { return Map.of(); } | | w -> m().getOrDefault("a", 0L) > 0
            | List<Utf8> l = new ArrayList<>(); | w -> l.contains("a")
            """)
    void refusesAComparisonOfUtf8WithString(String members, String define, String function) throws Exception {
        String texts = "job.read(Text.utf8()).filter(%s).writeText();".formatted(function);
        withJob(
                JOB.formatted(text(members), "", text(define) + texts, "n -> true"),
                job -> assertThatThrownBy(() -> CodeChecks.check(job, UTF_8))
                        .hasMessageContainingAll("Job.java:6 compares a Utf8 with a String", "contentEquals"));
    }

    @Test
    void refusesTheDefaultCharsetIfItIsNotThatOfTheWorkers() throws Exception {
        Charset laptop = ISO_8859_1;
        withJob(
                JOB.formatted("", "", "", "n -> n.toString().getBytes().length > 1"),
                job -> assertThatThrownBy(() -> CodeChecks.check(job, laptop)).hasMessageContaining("default charset"));
    }

    private static String text(String column) {
        return column == null ? "" : column;
    }

    private void withJob(String source, Consumer<Class<?>> action) throws Exception {
        List<String> arguments = new ArrayList<>(List.of("-proc:none", "-g", "-d", directory.toString()));
        arguments.add(Files.writeString(directory.resolve("Job.java"), source).toString());
        for (String name : List.of("com.acme.util", "util", "org.library")) {
            Path file =
                    Files.createDirectory(directory.resolve("source." + name)).resolve("Settings.java");
            arguments.add(Files.writeString(file, READER.formatted(name)).toString());
        }
        assertThat(ToolProvider.getSystemJavaCompiler().run(null, null, null, arguments.toArray(String[]::new)))
                .isZero();
        try (UserClassLoader loader =
                new UserClassLoader(List.of(directory), getClass().getClassLoader())) {
            action.accept(loader.loadClass("com.acme.jobs.Job"));
        }
    }
}
