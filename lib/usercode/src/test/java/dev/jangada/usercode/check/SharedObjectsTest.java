package dev.jangada.usercode.check;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.FieldSource;

/** A case has members of the job's class and statements of {@code define}, separated by a tilde. */
class SharedObjectsTest {
    private static final String IMPORTS = """
            import dev.jangada.api.*; import dev.jangada.api.annotation.*; import dev.jangada.api.function.*;
            import java.security.*; import java.text.*; import java.util.*; import java.util.concurrent.*;
            import java.util.concurrent.locks.*; import java.util.function.*; import java.util.random.*;
            import java.util.regex.*; import java.util.stream.*;
            """;
    private static final String JOB = """
            class Job%d implements JobDefinition { static final SimpleDateFormat F = new SimpleDateFormat("yyyy"); %s
                public void define(JobBuilder job) { DataSet<Long> all = job.generate(1); %s; } }
            """;

    private static final List<String> REPEATED = """
            ~ Random r = new Random(22); all.map(n -> new UUID(r.nextLong(), r.nextLong()))
            ~ var r = new SplittableRandom(job.hashCode()); all.filter(n -> r.nextDouble() < 0.1)
            ~ RandomGenerator r = RandomGeneratorFactory.of("L32X64MixRandom").create(1); all.map(n -> r.nextInt())
            ~ Random r = new Random(); r.setSeed(1); all.map(n -> r.nextInt())
            ~ Random r = new Random(1); all.map(r::nextLong)
            ~ Random r = new Random(1); all.map(n -> { var l = Arrays.asList(n, 1L); Collections.shuffle(l, r); return l; })
            ~ Random r = new Random(1); Supplier<Long> id = () -> r.nextLong(); all.map(n -> id.get())
            ~ Random r = new Random(1); all.iterate(2, (d, loop) -> d.map(n -> r.nextLong()))
            Random r = new Random(1); ~ all.map(n -> r.nextGaussian())
            static final Random R = new Random(1); ~ all.map(n -> { synchronized (R) { return R.nextInt(); } })
            static int pick(Random r) { return r.nextInt(); } ~ Random r = new Random(1); all.map(n -> pick(r))
            static ThreadLocal<Random> R = ThreadLocal.withInitial(() -> new Random(1)); ~ all.map(n -> R.get().nextInt())
            static class M implements MapFunction<Long, Long> { final Random r; M(long s) { r = new Random(s); } \
                public Long map(Long n) { return r.nextLong(); } } ~ all.map(new M(1))
            """.lines().toList();

    private static final List<String> RACES = """
            ~ all.map(n -> F.format(new Date(n)))
            ~ all.map(F::format)
            ~ DateFormat f = F; all.map(n -> f.parse("" + n))
            ~ String year = F.format(new Date(0)); all.map(n -> n + year)
            ~ all.map(n -> Stream.of(n).map(x -> F.format(x)).toList())
            ~ all.map(n -> { synchronized (this) { return F.format(n); } })
            synchronized String text(long n) { return F.format(n); } ~ all.map(this::text)
            static String text(long n) { return F.format(n); } ~ all.map(n -> { synchronized (F) { text(n); } return text(n); })
            static DateFormat get() { return F; } ~ all.map(n -> get().format(n))
            static final NumberFormat D = new DecimalFormat("0.0"); ~ all.map(n -> D.format(n))
            static final Calendar C = new GregorianCalendar(2000, 1, 1); ~ all.map(n -> { C.setTimeInMillis(n); return C.get(1); })
            static final Matcher M = Pattern.compile("1").matcher(""); ~ all.filter(n -> M.reset("" + n).find())
            static final MessageDigest D; static { try { D = MessageDigest.getInstance("MD5"); } \
                catch (Exception e) { throw new Error(e); } } ~ all.map(n -> D.digest(new byte[n.intValue()]))
            static final StringBuilder B = new StringBuilder(); ~ all.map(n -> { B.setLength(0); return "" + B.append(n); })
            static final Random R = new Random(); ~ all.map(n -> { R.setSeed(n); return R.nextInt(); })
            static final List<DateFormat> L = List.of(F); ~ all.map(n -> { for (DateFormat f : L) return f.format(n); return ""; })
            enum P { I; final DateFormat f = new SimpleDateFormat(); String of(long n) { return f.format(n); } } \
                ~ all.map(n -> P.I.of(n))
            static class M implements MapFunction<Long, String> { public String map(Long n) { return F.format(n); } } \
                ~ all.map(new M())
            """.lines().toList();

    private static final List<String> CORRECT = """
            ~ Random r = new Random(); all.map(n -> r.nextInt())
            static final Random R = new SecureRandom(); ~ all.map(n -> R.nextInt())
            ~ all.map(n -> new Random(n).nextInt() + ThreadLocalRandom.current().nextInt())
            ~ Random r = new Random(1); all.map(n -> { r.setSeed(n); return r.nextInt(); })
            ~ Random r = new Random(1); long salt = r.nextLong(); all.map(n -> new Random(n ^ salt).nextInt())
            ~ Random r = new Random(1); all.iterate(2, (d, loop) -> { long x = r.nextLong(); return d.map(n -> n + x); })
            ~ Random r = new Random(1); var m = Stream.of(1L).collect(Collectors.toMap(k -> r.nextLong(), k -> k)); \
                all.filter(m::containsKey)
            ~ Random r = new Random(1); all.map(n -> { if (r.nextInt(100) == 0) System.err.println(n); return n; })
            static Random of(long seed) { return new Random(seed); } ~ int x = of(1).nextInt(); all.map(n -> of(n).nextInt() + x)
            static int pick(Random r) { return r.nextInt(); } ~ int x = pick(new Random(1)); all.map(n -> x + pick(new Random(n)))
            static @SuppressCheck(Check.STATE) Random R = new Random(1); ~ all.map(n -> R.nextInt())
            static ThreadLocal<Random> R = ThreadLocal.withInitial(Random::new); ~ all.map(n -> R.get().nextInt())
            ~ DateFormat f = new SimpleDateFormat(); all.map(n -> f.format(n))
            final DateFormat f = new SimpleDateFormat(); ~ all.map(n -> f.format(n))
            ~ all.map(n -> { synchronized (F) { return F.format(n); } })
            ~ all.map(n -> ((DateFormat) F.clone()).format(n) + new SimpleDateFormat(F.toPattern()).format(n))
            ~ all.map(n -> { System.err.println(F.format(new Date()) + n); return n; })
            static synchronized String text(long n) { return F.format(n); } ~ all.map(n -> text(n))
            static String text(long n) { return F.format(n); } ~ all.map(n -> { synchronized (F) { return text(n); } })
            static synchronized String locked(Supplier<String> s) { return s.get(); } ~ all.map(n -> locked(() -> F.format(n)))
            static final Lock L = new ReentrantLock(); ~ all.map(n -> { L.lock(); try { return F.format(n); } finally { L.unlock(); } })
            static final ThreadLocal<DateFormat> T = ThreadLocal.withInitial(() -> new SimpleDateFormat()); \
                ~ all.map(n -> T.get().format(n))
            static final Map<Thread, DateFormat> M = new ConcurrentHashMap<>(); \
                ~ all.map(n -> M.computeIfAbsent(Thread.currentThread(), t -> new SimpleDateFormat()).format(n))
            static final Supplier<DateFormat> S = () -> new SimpleDateFormat(); ~ all.map(n -> S.get().format(n))
            static final Map<String, Long> M = Stream.of(1L).collect(Collectors.toMap(n -> F.format(n), n -> n)); \
                ~ all.filter(M::containsValue)
            static class P { final DateFormat f = new SimpleDateFormat(); String of(long n) { return f.format(n); } } \
                static final P ONE = new P(); static final String S = ONE.of(0); ~ P p = new P(); all.map(n -> S + p.of(n))
            enum P { I; final DateFormat f = new SimpleDateFormat(); synchronized String of(long n) { return f.format(n); } } \
                ~ all.map(n -> P.I.of(n))
            static final Pattern P = Pattern.compile("1"); static final String T = "{0}"; \
                ~ all.filter(n -> P.matcher(MessageFormat.format(T, n)).find())
            static final Format T = java.time.format.DateTimeFormatter.ISO_DATE.toFormat(); ~ all.map(T::format)
            static final Calendar C = new GregorianCalendar(2000, 1, 1); ~ all.filter(n -> n > C.getTimeInMillis())
            static @SuppressCheck(Check.STATE) DateFormat G = new SimpleDateFormat(); ~ all.map(n -> G.format(n))
            @SuppressCheck(Check.STATE) static String text(long n) { return F.format(n); } ~ all.map(n -> text(n))
            """.lines().toList();

    private static final List<String> ALL =
            Stream.of(REPEATED, RACES, CORRECT).flatMap(List::stream).toList();

    @SuppressWarnings("NullAway.Init") // Set by compile.
    private static URLClassLoader loader;

    @BeforeAll
    static void compile(@TempDir Path directory) throws Exception {
        StringBuilder source = new StringBuilder(IMPORTS);
        for (int i = 0; i < ALL.size(); i++) {
            String[] parts = ALL.get(i).split("~", 2);
            source.append(JOB.formatted(i, parts[0], parts[1]));
        }
        Path file = Files.writeString(directory.resolve("Jobs.java"), source);
        assertThat(ToolProvider.getSystemJavaCompiler().run(null, null, null, "-proc:none", file.toString()))
                .isZero();
        loader = new URLClassLoader(new URL[] {directory.toUri().toURL()}, SharedObjectsTest.class.getClassLoader());
    }

    @AfterAll
    static void close() throws Exception {
        loader.close();
    }

    private static void check(String job) throws ClassNotFoundException {
        CodeChecks.check(loader.loadClass("Job" + ALL.indexOf(job)));
    }

    @ParameterizedTest
    @FieldSource("REPEATED")
    void generatorWithOneSeedForAllTasksIsRefused(String job) {
        assertThatThrownBy(() -> check(job)).hasMessageContainingAll("Jobs.java:", "the same numbers", "Check.STATE");
    }

    @ParameterizedTest
    @FieldSource("RACES")
    void staticObjectThatIsNotThreadSafeIsRefused(String job) {
        assertThatThrownBy(() -> check(job)).hasMessageContainingAll("Jobs.java:", "without a lock", "Check.STATE");
    }

    @ParameterizedTest
    @FieldSource("CORRECT")
    void safeUseIsAccepted(String job) throws Exception {
        check(job);
    }
}
