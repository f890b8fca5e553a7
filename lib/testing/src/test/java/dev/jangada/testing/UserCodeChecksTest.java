package dev.jangada.testing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.jangada.api.JobBuilder;
import dev.jangada.api.JobDefinition;
import dev.jangada.testsupport.Tier;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.stream.Stream;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.FieldSource;

/**
 * Tests the rule of all checks: a job may log, cache and count, but its result must not depend on that.
 *
 * <p>A case has members of the job's class and statements of {@code define}, separated by a tilde. A case that begins
 * with {@code VAR} stands for three jobs, in which that declaration is a local variable, a field and a static field.
 */
class UserCodeChecksTest {
    private static final String IMPORTS = """
            import dev.jangada.api.*; import dev.jangada.api.annotation.*; import dev.jangada.api.function.*;
            import dev.jangada.api.type.*; import java.time.*; import java.util.*; import java.util.logging.*;
            import java.util.concurrent.*; import java.util.concurrent.atomic.*; import java.text.*;
            class Log { static final Logger LOG = Logger.getLogger("job"); }
            """;
    private static final String JOB = """
            class Job%d extends Log implements JobDefinition { %s
                public void define(JobBuilder job) { DataSet<String> all = job.readText(); %s; all.writeText(); } }
            """;
    private static final String INPUT = "b\na\nbad\nc\na\nbad\n".repeat(4);

    /** Each job copies the lines that are not "bad". */
    private static final List<String> CORRECT = jobs("""
            ~ System.out.println("defined at " + Instant.now())
            ~ LOG.info(String.format("defined at %tT", new Date()))
            static class Meter { final long start = System.nanoTime(); long n; \
                void tick() { if (n++ % 5 == 0) LOG.fine(n + " in " + (System.nanoTime() - start)); } } \
                ~ Meter m = new Meter(); all = all.map(w -> { m.tick(); return w; })
            ~ all = all.map(w -> { if (System.getenv("DEBUG") != null) LOG.fine("" + Arrays.asList(w)); return w; })
            java.text.Collator c = java.text.Collator.getInstance(Locale.ROOT); Map<String, String> m = new HashMap<>(); \
                String of(String w) { try { return c.getCollationKey(w).getSourceString(); } \
                catch (Exception e) { return "?"; } } ~ all = all.map(w -> m.computeIfAbsent(w, this::of))
            static final ThreadLocal<List<String>> B = ThreadLocal.withInitial(ArrayList::new); long n; \
                ~ all = all.flatMap(w -> Collections.nCopies(100, w)).keyBy(w -> 0).flatMapGroups((k, group) -> { \
                n++; List<String> b = B.get(); b.clear(); group.forEach(b::add); Collections.sort(b); \
                for (int i = 0; i < b.size() / 100; i++) b.set(i, b.get(100 * i)); \
                b.subList(b.size() / 100, b.size()).clear(); return b; }).values()
            ~ LOG.fine(() -> "defined at " + LocalDateTime.now())
            ~ System.getLogger("job").log(System.Logger.Level.DEBUG, "at {0}", System.currentTimeMillis())
            ~ long t = System.nanoTime(); all = all.map(String::trim); LOG.fine("took " + (System.nanoTime() - t))
            ~ LOG.fine(new StringBuilder("at ").append(Instant.now()).append('.').toString())
            ~ LOG.fine("user " + System.getProperty("user.name") + " in " + System.getenv().getOrDefault("PWD", "?"))
            ~ String host = System.getenv("HOST"); if (host == null) host = "unknown"; LOG.fine(host)
            ~ all = all.map(w -> { if (System.getenv("DEBUG") != null) LOG.fine(w); return w; })
            static void log(String text) { System.err.println(Instant.now() + " " + text); } ~ log("defined")
            static void log(Object text) { LOG.fine("" + text); } ~ log(Instant.now())
            static String now() { return LocalTime.now().toString(); } ~ LOG.fine(now())
            static boolean verbose; public static void main(String[] a) { verbose = true; } \
                ~ all = all.map(w -> { if (verbose) LOG.fine(w); return w; })
            static AtomicLong n = new AtomicLong(); public static void main(String[] a) { LOG.fine("read " + n); } \
                ~ n.set(0); all = all.map(w -> { n.incrementAndGet(); return w; })
            static int n; ~ all = all.flatMap(Type.STRING, (w, out) -> { \
                if (w.equals("bad")) { if (n++ < 10) LOG.fine(w); } else out.emit(w); })
            int n; ~ all = all.map(w -> { if (++n % 5 == 0) LOG.fine(n + " records"); return w; })
            int n; boolean ok(String w) { if (w.length() == 1) return true; if (n++ < 3) LOG.fine(w); return false; } \
                ~ all = all.filter(this::ok)
            static int n; static void warn(String w) { if (++n > 3) return; LOG.fine(w); } \
                ~ all = all.filter(w -> { if (w.length() > 1) { warn(w); return false; } return true; })
            String key, value; ~ all = all.map(w -> { if (!w.equals(key)) { key = w; value = w.trim(); } return \
                value; })
            Set<String> bad; ~ all = all.filter(w -> { if (bad == null) bad = Set.of("bad"); return !bad.contains(w); })
            java.util.regex.Matcher m; \
                ~ all = all.filter(w -> { if (m == null) m = java.util.regex.Pattern.compile(".").matcher(""); \
                return m.reset(w).matches(); })
            static class F implements MapFunction<String, String> { int n; Map<String, String> m = new HashMap<>(); \
                public String map(String w) { n++; return m.computeIfAbsent(w, k -> k); } } ~ all = all.map(new F())
            static class E { String w = "?"; } static final E SAME = new E(); Map<String, E> m = new HashMap<>(); \
                ~ all = all.map(w -> { E e = m.computeIfAbsent(w, k -> SAME); return e == SAME ? w : e.w; })
            int step; ~ for (step = 0; step < 2; step++) all = all.map(w -> { LOG.fine("step " + step); return w; })
            int a, b = 7; ~ a = 1; all = all.filter(w -> w.length() == a); b = 1; all = all.map(w -> w.repeat(b))
            ~ Counter c = job.counter("c"); all = all.map(w -> { c.add(1); return w; })
            Counter c; int n; ~ c = job.counter("c"); all = all.map(w -> { c.add(1); n++; return w; })
            ~ LOG.setLevel(Level.parse(System.getenv().getOrDefault("JOB_LEVEL", "INFO")))
            ~ int n; try { n = Integer.parseInt(System.getenv("T")); } catch (RuntimeException e) { n = 2; } \
                LOG.fine("" + n)
            ~ Optional.ofNullable(System.getenv("T")).ifPresent(t -> LOG.fine("on " + t))
            ~ LOG.fine(java.text.MessageFormat.format("at {0}", Instant.now()))
            static class Watch { final long start = System.nanoTime(); long read() { return System.nanoTime() - start; \
                } } ~ Watch t = new Watch(); all = all.map(w -> { LOG.fine("at " + t.read()); return w; })
            record Run(Instant at) {} ~ Run r = new Run(Instant.now()); LOG.fine(r + " " + r.at())
            static String text(Object o) { return "" + o; } ~ LOG.fine(text(Instant.now())); all = all.map(w -> text(w))
            ~ int[] n = {0}; for (; n[0] < 2; n[0]++) all = all.map(w -> { LOG.fine("step " + n[0]); return w; })
            ~ List<String> b = new ArrayList<>(), view = Collections.unmodifiableList(b); \
                all = all.map(w -> { b.clear(); b.add(w); return String.join("", view); })
            Map<Integer, String> m = new HashMap<>(); Collection<String> view = m.values(); \
                ~ all = all.map(w -> { m.put(0, w); return String.join("", view); })
            VAR int every = Optional.ofNullable(System.getenv("EVERY")).map(Integer::parseInt).orElse(5); \
                ~ all = all.map(w -> { if (w.hashCode() % every == 0) LOG.fine(w); return w; })
            VAR int[] n = {0}; ~ all = all.filter(w -> { if (w.length() == 1) return true; \
                if (n[0]++ > 3) return false; LOG.fine(w); return false; })
            VAR int[] n = {0}; ~ all = all.map(w -> { if (n[0]++ > 3) return w; LOG.fine(w); return w; })
            VAR int[] n = {0}; ~ all = all.flatMap(w -> { if (w.length() == 1) return List.of(w); \
                if (n[0]++ > 3) return List.<String>of(); LOG.fine(w); return List.<String>of(); })
            ~ System.getenv().forEach((k, v) -> LOG.fine(k + "=" + v))
            ~ for (var e : System.getenv().entrySet()) LOG.fine(e.getKey() + "=" + e.getValue())
            ~ LOG.fine("at " + Calendar.getInstance().getTime())
            ~ LOG.fine("in " + java.nio.file.Path.of(System.getProperty("user.dir")).getFileName())
            record Cfg(boolean debug, int min) {} ~ Cfg c = new Cfg(Boolean.getBoolean("debug"), 1); all = \
                all.filter(w -> { if (c.debug()) LOG.fine(w); return w.length() >= c.min(); })
            static class Cfg { boolean debug = Boolean.getBoolean("debug"); int min = 1; } ~ Cfg c = new Cfg(); \
                all = all.filter(w -> { if (c.debug) LOG.fine(w); return w.length() >= c.min; })
            record Watch(long t) { static Watch start() { return new Watch(System.nanoTime()); } long read() { \
                return System.nanoTime() - t; } } ~ Watch t = Watch.start(); LOG.fine("" + t.read())
            VAR Instant start = Instant.now(); ~ all = all.map(w -> { \
                LOG.fine("after " + Duration.between(start, Instant.now()).toMillis()); return w; })
            VAR String run = UUID.randomUUID().toString(); ~ all = all.map(w -> { LOG.fine(run + w); return w; })
            VAR boolean debug = Boolean.getBoolean("debug"); ~ all = all.map(w -> { if (debug) LOG.fine(w); return w; })
            VAR long[] last = {System.currentTimeMillis()}; ~ all = all.map(w -> { long t = \
                System.currentTimeMillis(); \
                if (t - last[0] > 1000) { last[0] = t; LOG.fine(w); } return w; })
            VAR AtomicInteger n = new AtomicInteger(); ~ all = all.flatMap(Type.STRING, (w, out) -> { \
                if (w.equals("bad")) { if (n.incrementAndGet() <= 3) LOG.fine("bad: " + w); } else out.emit(w); })
            VAR int[] n = {0}; ~ all = all.flatMap(Type.STRING, (w, out) -> { for (String x : w.split(" ")) { \
                if (x.length() > 1) { if (n[0]++ < 3) System.err.printf("%s%n", x); continue; } out.emit(x); } })
            VAR AtomicLong n = new AtomicLong(); ~ all = all.flatMap(w -> { try { Integer.parseInt(w, 13); \
                return List.of(w); } catch (RuntimeException e) { if (n.getAndIncrement() < 3) \
                LOG.fine(e.getMessage()); \
                return List.<String>of(); } })
            VAR Set<String> warned = ConcurrentHashMap.newKeySet(); ~ all = all.flatMap(Type.STRING, (w, out) -> { \
                if (w.length() > 1) { if (warned.add(w)) LOG.fine(w); } else out.emit(w); })
            VAR Map<String, Long> n = new HashMap<>(); ~ all = all.flatMap(Type.STRING, (w, out) -> { \
                if (w.length() > 1) { if (n.merge(w, 1L, Long::sum) < 3) LOG.fine(w); } else out.emit(w); })
            VAR LongAdder n = new LongAdder(); ~ all = all.map(w -> { n.increment(); LOG.fine("" + n.sum()); return \
                w; })
            VAR Map<String, String> m = new ConcurrentHashMap<>(); ~ all = all.map(w -> m.computeIfAbsent(w, k -> k))
            VAR Map<String, String> m = new HashMap<>(); \
                ~ all = all.map(w -> { if (!m.containsKey(w)) m.put(w, w.trim()); return m.get(w); })
            VAR Map<String, String> m = new HashMap<>(); \
                ~ all = all.map(w -> { if (m.size() > 2) m.clear(); return m.computeIfAbsent(w, k -> k); })
            VAR Map<String, String> m = new HashMap<>(); int[] hits = {0}; ~ all = all.map(w -> { String v = m.get(w); \
                if (v != null) { hits[0]++; return v; } m.put(w, w); return w; })
            VAR Map<String, String> m = new LinkedHashMap<>(4, 1, true) { \
                protected boolean removeEldestEntry(Map.Entry<String, String> e) { return size() > 2; } }; \
                ~ all = all.map(w -> m.computeIfAbsent(w, k -> k))
            ~ StringBuilder b = new StringBuilder(); all = all.map(w -> { b.setLength(0); return "" + b.append(w); })
            StringBuilder b = new StringBuilder(); ~ all = all.map(w -> { b.setLength(0); return "" + b.append(w); })
            VAR int[] n = {0}; ~ all = all.keyBy(w -> w).flatMapGroups((w, group) -> { if (n[0]++ == 0) LOG.fine(w); \
                List<String> l = new ArrayList<>(); group.forEach(l::add); return l; }).values()
            """);

    private static final List<String> STATEFUL = jobs("""
            VAR Set<String> seen = new HashSet<>(); ~ all = all.filter(seen::add)
            VAR Set<String> seen = new HashSet<>(); ~ all = all.filter(w -> seen.add(w))
            VAR Set<String> seen = new HashSet<>(); ~ job.nonDeterministic(); all = all.filter(w -> seen.add(w))
            VAR Logger log = Logger.getLogger("a"); Set<String> seen = ConcurrentHashMap.newKeySet(); \
                ~ all = all.filter(w -> { log.fine(w); return seen.add(w); })
            VAR AtomicLong id = new AtomicLong(); ~ all = all.map(w -> w + id.incrementAndGet())
            VAR int[] n = {0}; ~ all = all.filter(w -> n[0]++ < 5)
            VAR int[] n = {0}; ~ all = all.filter(w -> { if (n[0]++ < 5) { LOG.fine(w); return false; } return true; })
            VAR int[] n = {0}; ~ all = all.flatMap(Type.STRING, (w, out) -> { if (n[0]++ < 5) LOG.fine(w); else \
                out.emit(w); })
            VAR long[] n = {0}; ~ all = all.keyBy(w -> w).mapGroups((w, group) -> w + n[0]++).values()
            VAR long[] n = {0}; ~ all = all.join(all, w -> w, w -> w).map((a, b) -> a + n[0]++)
            VAR Random r = new Random(22); ~ all = all.map(w -> w + new UUID(r.nextLong(), r.nextLong()))
            static DateFormat f = new SimpleDateFormat("yyyy"); ~ all = all.map(w -> f.format(new Date(w.length())))
            long id; ~ all = all.map(w -> w + id++)
            boolean isHeader = true; ~ all = all.filter(w -> { boolean was = isHeader; isHeader = false; return !was; })
            Set<String> seen; boolean isNew(String w) { if (seen == null) seen = new HashSet<>(); return seen.add(w); \
                } \
                ~ all = all.filter(this::isNew)
            Random unused = new Random(1); long[] large = new long[20_000]; Set<String> seen = new HashSet<>(); \
                ~ all = all.filter(w -> seen.add(w))
            Set<String> seen = new HashSet<>(); ~ all = all.flatMap(w -> java.util.stream.IntStream.range(0, 500) \
                .mapToObj(i -> w + i + Math.random()).toList()).filter(w -> seen.add(w))
            static class F implements FilterFunction<String> { Set<String> seen = new HashSet<>(); \
                public boolean test(String w) { return seen.add(w); } } ~ all = all.filter(new F())
            Set<String> seen = new HashSet<>(); boolean debugs; ~ all = all.filter(w -> seen.add(w)).filter(w -> { \
                if (debugs) java.nio.file.Files.writeString(java.nio.file.Path.of("debug"), w); return true; })
            Locale l = Locale.ROOT; Set<String> seen = new HashSet<>(); ~ all = all.filter(w -> seen.add(w.toLowerCase(l)))
            Map<String, Integer> ids = new HashMap<>(); Map<String, Integer> view = \
                Collections.unmodifiableMap(ids); ~ all = all.map(w -> w + ids.computeIfAbsent(w, k -> ids.size()))
            static class Row { static int next; int id = next++; } ~ all = all.map(w -> w + new Row().id)
            static class Ids { long next; } ~ Ids ids = new Ids(); all = all.map(w -> w + ids.next++)
            """);

    /** The value also reaches a log. */
    private static final List<String> HOST_DEPENDENT = jobs("""
            VAR Instant now = Instant.now(); ~ LOG.fine("" + now); all = all.map(w -> w + now)
            VAR boolean on = Boolean.getBoolean("on"); ~ all = all.filter(w -> { if (on) { LOG.fine(w); return false; \
                } return true; })
            VAR long[] t = {0}; ~ t[0] = System.nanoTime(); LOG.fine("" + t[0]); all = all.map(w -> w + t[0])
            VAR List<Object> l = new ArrayList<>(); ~ l.add(Instant.now()); LOG.fine("" + l); all = all.map(w -> w + l)
            ~ String a = "a", s = "b"; if (System.getenv("T") != null) { LOG.fine(a); s = a; } all = \
                all.union(job.of(List.of(s)))
            ~ if (System.getenv("T") != null) { LOG.fine("t"); all = all.distinct(); }
            ~ int n = 1; try { LOG.fine("" + Long.parseLong(System.getenv("T"))); } catch (RuntimeException e) { \
                n = 2; } all = all.limit(n)
            static void log() { LOG.fine("" + Long.parseLong(System.getenv("T"))); } \
                ~ try { log(); all = all.distinct(); } catch (RuntimeException e) { LOG.fine("no"); }
            ~ TimeZone.setDefault(TimeZone.getTimeZone(System.getenv("T")))
            ~ List<String> l = new ArrayList<>(); LOG.fine("" + Collections.addAll(l, System.getenv("T"))); \
                all = all.map(w -> w + l)
            ~ List<String> l = new ArrayList<>(); Optional.ofNullable(System.getenv("T")).ifPresent(l::add); \
                all = all.map(w -> w + l)
            String s; ~ Optional.ofNullable(System.getenv("T")).ifPresent(t -> s = t); all = all.map(w -> w + s)
            ~ Random r = new Random(1); if (System.getenv("T") != null) LOG.fine("" + r.nextInt()); \
                all = all.limit(r.nextInt(9))
            static class Box { long t = System.nanoTime(); } ~ Box b = new Box(); all = all.map(w -> w + b.t)
            record Row(String host) {} ~ all = all.map(w -> new Row(System.getenv("T"))).distinct().map(r -> "")
            static String text(Object o) { return "" + o; } \
                ~ Instant t = Instant.now(); LOG.fine(text(t)); all = all.map(w -> text(t))
            ~ all = all.map(w -> { String s = w.trim(); if (System.getenv("T") != null) return s; return w; })
            ~ all = all.map(w -> { if (System.getenv("T") != null) return 1L; return 0L; }).map(n -> "" + n)
            enum Stage { PROD(System.getenv("T")); final String url; Stage(String u) { url = u; } } ~ Stage s = \
                Stage.valueOf("PROD"); all = all.map(w -> w + s.url)
            enum Cfg { I; final String s = System.getenv("T"); } ~ for (Cfg c : EnumSet.allOf(Cfg.class)) all = \
                all.map(w -> w + c.s)
            ~ all = all.filter(w -> { if (System.getenv("T") == null) return true; try { new \
                java.math.BigDecimal(w); return true; } catch (NumberFormatException e) { return false; } })
            static boolean ok(String w) { if (!Boolean.getBoolean("strict")) return true; try { \
                UUID.fromString(w); } catch (IllegalArgumentException e) { return false; } return true; } ~ all = \
                all.filter(w -> ok(w))
            ~ all = all.filter(w -> { try { if (System.getenv("T") != null) UUID.fromString(w); return true; } \
                catch (RuntimeException e) { return false; } })
            ~ int n = Integer.parseInt(System.getenv().getOrDefault("T", "0")); all = all.filter(w -> { try { \
                String f = w.split(",")[n]; return true; } catch (RuntimeException e) { return false; } })
            boolean sample; ~ Optional.ofNullable(System.getenv("T")).ifPresentOrElse(t -> LOG.fine(t), () -> \
                sample = true); if (sample) all = all.limit(1)
            ~ LOG.setLevel(Level.parse(System.getenv().getOrDefault("T", "INFO"))); if \
                (LOG.isLoggable(Level.FINE)) all = all.limit(1)
            ~ try { LOG.fine(Optional.ofNullable(System.getenv("T")).orElseThrow()); } catch (RuntimeException \
                e) { all = all.limit(1); }
            ~ String[] a = new String[1]; LOG.fine("" + List.of("" + System.getenv("T")).toArray(a).length); all \
                = all.map(w -> w + a[0])
            ~ all = all.map(w -> { char c = w.charAt(0); if (System.getenv("T") != null) return \
                String.valueOf((int) c); return String.valueOf(c); })
            static boolean ok(Runnable r) { try { r.run(); return true; } catch (RuntimeException e) { return \
                false; } } ~ if (ok(() -> LOG.fine("" + Integer.parseInt(System.getenv("T"))))) all = all.limit(1)
            ~ if (System.getenv("T") != null) throw new IllegalStateException()
            ~ int n = 1; try { Long.parseLong(System.getenv("T")); } catch (RuntimeException e) { n = 2; } all = \
                all.limit(n)
            ~ StringBuilder b = new StringBuilder(); b.append("a").append(Instant.now()); all = all.map(w -> w + b)
            ~ var bytes = new java.io.ByteArrayOutputStream(); new java.io.PrintStream(bytes, true, \
                java.nio.charset.StandardCharsets.UTF_8).print(Instant.now()); all = all.map(w -> w + bytes.size())
            String last; void log(Object o) { LOG.fine(last = "" + o); } ~ log(Instant.now()); all = all.map(w -> last)
            int n; void log() { LOG.fine("" + n++); } ~ if (Math.random() < 0.5) log(); all = all.map(w -> w + n)
            static <T> T log(T o) { LOG.fine("" + o); return o; } ~ all = all.limit(log(LocalDate.now()).getYear())
            """);

    /** Each case begins with the check that refuses it. */
    private static final List<String> MISTAKES = jobs("""
            /*HOST*/ ~ LOG.fine(""); all = all.filter(w -> System.getenv("T") == null)
            /*STATE*/ static int n; ~ all = all.filter(w -> n++ >= 0)
            /*STATE*/ ~ int[] n = {0}; all = all.map(w -> "" + n[0]++).filter(String::isEmpty)
            /*CAPTURE*/ ~ for (int[] n = {1}; n[0] < 3; n[0]++) { int[] k = n; all = all.map(w -> w + k[0]); }
            /*CAPTURE*/ ~ int[] n = {1}; for (; n[0] < 3; n[0]++) \
                all = all.map(w -> w + n[0]).filter(w -> { LOG.fine("" + n[0]); return true; })
            /*CAPTURE*/ int n; ~ for (n = 1; n < 3; n++) all = all.map(w -> w + n)
            /*STATE*/ long id; ~ all = all.map(w -> "" + ++id).filter(String::isEmpty)
            /*MERGE*/ ~ all = all.keyBy(w -> w).mapValues(w -> 1L).reduce((a, b) -> a - b).map((w, n) -> w)
            /*COMBINER*/ int n; ~ all = all.keyBy(w -> w).mapValues(w -> 2L).combine((w, v, out) -> out.emit(1L)) \
                .mapGroups((w, v) -> { n++; return v.iterator().next(); }).map((w, x) -> w)
            /*LOST_ORDER*/ ~ all = all.orderBy(by -> by.asc(w -> w)).distinct()
            /*OPTIONAL_NULL*/ ~ all = all.leftJoin(all, w -> w, w -> w).map((a, b) -> b == null ? "" : a)
            /*TEXT_COMPARISON*/ ~ all = all.filter(w -> !w.equals(dev.jangada.api.text.Utf8.of("a")))
            /*RECORD_COMPARISON*/ record K(String w) { public boolean equals(Object o) { \
                return o instanceof K k && k.w.equalsIgnoreCase(w); } } \
                ~ all = all.keyBy(K::new).count().map((k, n) -> k.w())
            """);

    /** The operators and options that tell the engine how to run functions. Each follows the operators of a case. */
    private static final List<String> OPTIONS = List.of(
            "all.cache()",
            "all.cache(\"1\")",
            "all.withResources(Resources.NONE.memory(1 << 20))",
            "all.named(\"all\")",
            "job.expensiveFunctions()",
            "job.nonDeterministic()",
            "job.inMemory()");

    /** Declares each state as a captured variable, a field and a static field, for each kind of function. */
    private static final List<String> REMEMBERING =
            jobs("""
            VAR int[] id = {0}; ~ all = all.map(w -> w + ++id[0])
            VAR Set<String> seen = new HashSet<>(); ~ all = all.filter(seen::add)
            VAR int[] n = {0}; ~ all = all.keyBy(w -> w).mapGroups((w, group) -> w + n[0]++).values()
            VAR int[] n = {0}; ~ all = all.join(all, w -> w, w -> w).map((a, b) -> a + n[0]++)
            VAR int[] n = {0}; ~ all = all.flatMapToPairs(Type.STRING, Type.LONG, (w, out) -> out.emit(w, n[0]++)) \
                .sum().map((w, sum) -> w + sum)
            VAR AtomicLong id = new AtomicLong(); \
                ~ all = all.map(w -> { LOG.fine(w); return w + id.incrementAndGet(); })
            static long id; ~ all = all.map(w -> w + ++id)
            """).stream().map(job -> "/*STATE*/ " + job).toList();

    /**
     * Each mistake with each option, and a fifth of them in the short form. Only a second call of an expensive function
     * could show a wrong merge.
     */
    private static final List<String> WITH_OPTIONS = Stream.concat(MISTAKES.stream(), REMEMBERING.stream())
            .flatMap(job -> OPTIONS.stream().map(option -> job + "; all = all.map(String::trim); " + option))
            .filter(job -> !job.matches("/\\*(MERGE|COMBINER).*expensiveFunctions.*"))
            .filter(job -> Tier.isLongForm() || job.hashCode() % 5 == 0)
            .toList();

    private static final List<String> ALL = Stream.of(CORRECT, STATEFUL, HOST_DEPENDENT, MISTAKES, WITH_OPTIONS)
            .flatMap(List::stream)
            .toList();

    @SuppressWarnings("NullAway.Init") // Set by compile.
    private static URLClassLoader loader;

    private static List<String> jobs(String table) {
        return table.lines()
                .flatMap(line -> {
                    String[] parts = line.replaceFirst("^VAR", "").split("~", 2);
                    String statics = parts[0].replaceAll("(^|; )(?=\\s*(Set<|Map<|int\\[))|^", "$1 static ");
                    return line.startsWith("VAR")
                            ? Stream.of("~" + parts[0] + parts[1], parts[0] + "~" + parts[1], statics + "~" + parts[1])
                            : Stream.of(line);
                })
                .toList();
    }

    private static String checkOf(String mistake) {
        return mistake.substring(2, mistake.indexOf("*/"));
    }

    /** Compiles all jobs at once. A job with a known check gets a second class that suppresses it. */
    @BeforeAll
    static void compile(@TempDir Path directory) throws Exception {
        StringBuilder source = new StringBuilder(IMPORTS);
        for (int i = 0; i < ALL.size(); i++) {
            String[] parts = ALL.get(i).split("~", 2);
            source.append(JOB.formatted(i, parts[0], parts[1]));
            if (MISTAKES.contains(ALL.get(i))) {
                String annotation = "@SuppressCheck(Check." + checkOf(ALL.get(i)) + ") ";
                String job = JOB.formatted(ALL.size() + i, parts[0], parts[1]);
                source.append(job.replaceFirst("record|public void", annotation + "$0"));
            }
        }
        Path file = Files.writeString(directory.resolve("Jobs.java"), source);
        assertThat(ToolProvider.getSystemJavaCompiler().run(null, null, null, "-proc:none", file.toString()))
                .isZero();
        loader = new URLClassLoader(new URL[] {directory.toUri().toURL()}, UserCodeChecksTest.class.getClassLoader());
    }

    @AfterAll
    static void close() throws Exception {
        loader.close();
    }

    private static List<String> run(int number) throws Exception {
        var constructor = loader.loadClass("Job" + number).getDeclaredConstructor();
        constructor.setAccessible(true);
        return LocalRun.of((JobDefinition) constructor.newInstance())
                .input(INPUT)
                .run()
                .output();
    }

    @Test
    void hasEnoughCorrectJobs() {
        assertThat(CORRECT).hasSizeGreaterThanOrEqualTo(40);
    }

    @ParameterizedTest
    @FieldSource("CORRECT")
    void jobMayLogCacheAndCount(String job) throws Exception {
        assertThat(run(ALL.indexOf(job)))
                .filteredOn(line -> !line.equals("bad"))
                .containsExactlyInAnyOrderElementsOf(
                        INPUT.replace("bad\n", "").lines().toList());
    }

    @ParameterizedTest
    @FieldSource("STATEFUL")
    void stateIsRefusedWhereverItIsKept(String job) {
        assertThatThrownBy(() -> run(ALL.indexOf(job))).hasMessageContaining("(Check.STATE)");
    }

    @ParameterizedTest
    @FieldSource("HOST_DEPENDENT")
    void valueThatReachesMoreThanALogIsRefused(String job) {
        assertThatThrownBy(() -> run(ALL.indexOf(job))).hasMessageContaining("(Check.HOST)");
    }

    @ParameterizedTest
    @FieldSource("MISTAKES")
    void messageNamesTheCheckAndTheAnnotationSuppressesIt(String job) throws Exception {
        assertThatThrownBy(() -> run(ALL.indexOf(job))).hasMessageContaining("@SuppressCheck(Check." + checkOf(job));
        run(ALL.size() + ALL.indexOf(job));
    }

    @ParameterizedTest
    @FieldSource("WITH_OPTIONS")
    void noOptionTurnsOffACheck(String job) {
        assertThatThrownBy(() -> run(ALL.indexOf(job))).hasMessageContaining("@SuppressCheck(Check." + checkOf(job));
    }

    @Test
    void countingDoesNotRepeatAnEffectOnAnotherSystem(@TempDir Path directory) throws Exception {
        LocalRun.of(new Sender(directory.resolve("plain").toString(), 0))
                .input(INPUT)
                .run();
        LocalRun.of(new Sender(directory.resolve("counted").toString(), 1))
                .input(INPUT)
                .run();

        assertThat(directory.resolve("counted")).hasSameTextualContentAs(directory.resolve("plain"));
    }

    private interface Sink {
        void send(String word) throws IOException;
    }

    private record FileSink(String file) implements Sink {
        @Override
        public void send(String word) throws IOException {
            Files.writeString(Path.of(file), word + "\n", StandardOpenOption.CREATE, StandardOpenOption.APPEND);
        }
    }

    private static final class Sender implements JobDefinition {
        private final Sink sink;
        private final int step;
        private int sent;

        Sender(String file, int step) {
            this.sink = new FileSink(file);
            this.step = step;
        }

        @Override
        public void define(JobBuilder job) {
            job.readText()
                    .map(word -> {
                        sent += step;
                        sink.send(word);
                        return sent < 0 ? "" : word;
                    })
                    .writeText();
        }
    }
}
