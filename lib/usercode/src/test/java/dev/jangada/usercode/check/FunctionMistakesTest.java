package dev.jangada.usercode.check;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.jangada.api.error.JobDefinitionException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A case consists of members of the job's class and the statements of {@code define}. */
class FunctionMistakesTest {
    private static final String JOB = """
            import dev.jangada.api.*; import dev.jangada.api.annotation.*; import dev.jangada.api.type.*; import java.util.*; import java.util.concurrent.atomic.*;
            public class Job implements JobDefinition {
                static long id; static Set<Long> seen = new HashSet<>(); static List<Long> list = new ArrayList<>();
                static Map<Long, Long> map = new HashMap<>(); static AtomicLong atomic = new AtomicLong();
                record User(long id, Optional<String> country) {} %s
                public void define(JobBuilder job) { DataSet<Long> all = job.generate(1); %s; }
            }
            """;

    @TempDir
    Path directory;

    @ParameterizedTest
    @CsvSource(delimiter = '~', textBlock = """
            ~ all.filter(n -> seen.add(n)) ~ static field seen
            ~ all.filter(seen::add) ~ static field seen
            ~ job.nonDeterministic(); all.filter(seen::add) ~ Check.STATE
            @SuppressCheck(Check.HOST) void add(DataSet<Long> all) { all.filter(seen::add); } ~ add(all) ~ Check.STATE
            ~ all.filter(n -> { if (id++ < 10) { System.err.println(n); return false; } return true; }) ~ static field id
            ~ all.filter(n -> !seen.add(n) && n > 1) ~ static field seen
            ~ all.filter(n -> { if (seen.contains(n)) return false; seen.add(n); return true; }) ~ static field seen
            ~ all.filter(n -> map.put(n, n) == null) ~ static field map
            ~ all.filter(n -> map.putIfAbsent(n, n) == null) ~ static field map
            ~ all.map(n -> map.merge(n, 1L, Long::sum)) ~ static field map
            ~ all.map(n -> ++id) ~ static field id
            ~ all.map(n -> new User(id++, Optional.empty())) ~ static field id
            ~ all.filter(n -> id++ > 0) ~ static field id
            ~ all.map(n -> { id += n; return n + ":" + id; }) ~ static field id
            static Long boxed = 0L; ~ all.map(n -> ++boxed) ~ static field boxed
            static long next() { return atomic.incrementAndGet(); } ~ all.map(n -> next()) ~ static field atomic
            static int[] c = {0}; ~ all.map(n -> c[0]++) ~ static field c
            static long[] c = {0}; ~ all.map(n -> { c[0] = c[0] + n; return c[0]; }) ~ static field c
            static int[] c = new int[9]; ~ all.filter(n -> ++c[n.intValue() % 9] < 3) ~ static field c
            static long[] c = {0}; ~ all.flatMap(Type.LONG, (n, out) -> { for (int i = 0; i < n; i++) out.emit(c[0]++); }) ~ static field c
            ~ all.map(n -> atomic.getAndAdd(n)) ~ static field atomic
            ~ all.map(n -> { list.add(n); return list.size(); }) ~ static field list
            ~ all.map(n -> { list.add(n); return n; }); job.of(list) ~ static field list
            public static void main(String[] a) { System.out.println(list); } ~ all.map(n -> { list.add(n); return n; }) ~ static field list
            ~ all.flatMap(Type.LONG, (n, out) -> { if (seen.add(n)) out.emit(n); }) ~ static field seen
            ~ all.flatMap(Type.LONG, (n, out) -> { if (!seen.add(n)) return; out.emit(n); }) ~ static field seen
            ~ all.flatMap(n -> { List<Long> r = new ArrayList<>(); if (seen.add(n)) r.add(n); return r; }) ~ static field seen
            ~ all.leftJoin(all, n -> n, n -> n).map((a, b) -> b == null ? 0 : 1) ~ never null
            ~ all.fullJoin(all, n -> n, n -> n).map((a, b) -> Objects.nonNull(a) ? a.get() : 0) ~ never null
            static int f(Long a, Optional<Long> b) { return b != null ? 1 : 0; } ~ all.leftJoin(all, n -> n, n -> n).map(Job::f) ~ never null
            ~ all.map(n -> new User(n, Optional.empty())).filter(user -> user.country() != null) ~ never null
            """)
    void refuses(String members, String define, String message) {
        assertThatThrownBy(() -> check(members, define))
                .isInstanceOf(JobDefinitionException.class)
                .hasMessageContainingAll("Job.java:", message);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '~', textBlock = """
            @SuppressCheck(Check.STATE) void add(DataSet<Long> all) { all.filter(n -> seen.add(n)); } ~ add(all)
            static @SuppressCheck(Check.STATE) long own; ~ all.map(n -> ++own)
            static int[] c = {0}; ~ all.map(n -> { if (++c[0] % 1000 == 0) System.err.println(c[0]); return n; })
            static long[] c = new long[9]; ~ all.map(n -> { int i = n.intValue(); if (c[i] == 0) c[i] = c[i - 1] + 1; return c[i]; })
            static int[] c = new int[9]; ~ all.map(n -> { if (c[0] == 0) for (int i = 0; i < 99; i++) c[i % 9]++; return c[1]; })
            ~ all.map(n -> { int[] c = {0}; c[0]++; return c[0]; })
            ~ all.map(n -> map.computeIfAbsent(n, k -> k * k))
            ~ all.map(n -> { Long v = map.get(n); if (v == null) { v = n * n; map.put(n, v); id++; } return v; })
            ~ all.map(n -> { Long old = map.putIfAbsent(n, n * n); return old != null ? old : n * n; })
            ~ all.map(n -> map.putIfAbsent(n, n * n) == null ? n * n : map.get(n))
            ~ all.map(n -> { if (seen.add(n)) map.put(n, n * n); return map.get(n); })
            ~ all.map(n -> { if (id == 0) id = "abc".length(); return n * id; })
            static String s; ~ all.map(n -> { s = s == null ? "a".repeat(2) : s; return s; })
            ~ all.filter(n -> { if (seen.isEmpty()) seen.add(1L); return seen.contains(n); })
            ~ all.filter(n -> { if (seen.isEmpty()) List.of(1L).forEach(seen::add); return seen.contains(n); })
            ~ all.filter(n -> { if (seen.isEmpty()) List.of(1L).forEach(x -> seen.add(x)); return seen.contains(n); })
            ~ all.map(n -> { while (list.size() <= n) list.add(2L * list.size()); return list.get(n.intValue()); })
            ~ all.filter(n -> { if (seen.contains(n)) return false; if (n % 7 == 0) { seen.add(n); return false; } return true; })
            ~ all.map(n -> { if (++id % 1000 == 0) System.err.println(id); return n; })
            ~ seen.clear(); all.map(n -> { if (seen.add(n)) System.err.println(n); return n; })
            ~ all.flatMap(Type.LONG, (n, out) -> { if (atomic.incrementAndGet() == 1) System.err.println(n); out.emit(n); })
            ~ all.flatMap(Type.LONG, (n, out) -> { out.emit(n); if (atomic.incrementAndGet() == 1) System.err.println(n); })
            ~ for (long x = 0; x < 3; x++) { boolean isNew = seen.add(x); } List.of(1L).forEach(seen::add); all.filter(seen::contains)
            ~ all.map(n -> { Set<Long> local = new HashSet<>(); return local.add(n); })
            ~ all.leftJoin(all, n -> n, n -> n).map((a, b) -> b == null || b.isEmpty() ? 0 : 1)
            ~ all.leftJoin(all, n -> n, n -> n).map((a, b) -> { if (b == null) throw new Error(); return a; })
            static int f(Optional<Long> b) { return b == null ? 0 : 1; } ~ all.map(n -> f(null))
            """)
    void accepts(String members, String define) throws Exception {
        check(members, define);
    }

    private void check(String members, String define) throws Exception {
        Path source =
                Files.writeString(directory.resolve("Job.java"), JOB.formatted(Objects.toString(members, ""), define));
        assertThat(ToolProvider.getSystemJavaCompiler().run(null, null, null, "-proc:none", source.toString()))
                .isZero();
        try (URLClassLoader loader = new URLClassLoader(
                new URL[] {directory.toUri().toURL()}, getClass().getClassLoader())) {
            CodeChecks.check(loader.loadClass("Job"));
        }
    }
}
