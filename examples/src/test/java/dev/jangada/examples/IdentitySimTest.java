package dev.jangada.examples;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.jangada.api.Arguments;
import dev.jangada.api.JobDefinition;
import dev.jangada.api.error.JobDefinitionException;
import dev.jangada.engine.task.TaskException;
import dev.jangada.examples.Mutants.Mutant;
import dev.jangada.planner.JobGraph;
import dev.jangada.planner.OperatorCode;
import dev.jangada.planner.PlanHistory;
import dev.jangada.planner.PlanIdentity;
import dev.jangada.planner.graph.OutputOptions;
import dev.jangada.planner.physical.PlanCursor;
import dev.jangada.testsupport.Slow;
import dev.jangada.testsupport.Tier;
import dev.jangada.usercode.loader.UserClassLoader;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.jar.JarEntry;
import java.util.jar.JarOutputStream;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Mutates real jobs, and runs each mutant in the engine. A step that a resume would keep, and the records that a cache
 * would return, must be those of the original. The long form tries every mutant, and the short form a sample.
 */
@Slow
class IdentitySimTest {
    private static final long SEED = Long.getLong("seed", 1);
    private static final int SAMPLE = 60;
    private static final Pattern JAVA_BLOCK = Pattern.compile("(?s)```java\n(.*?)```");
    private static final String FAILED = "failed";

    @TempDir
    private Path directory;

    private final SortedMap<String, Integer> counts = new TreeMap<>();
    private final List<String> missed = new ArrayList<>();

    private record Job(String name, SortedMap<String, byte[]> files, Map<String, String> arguments, String... inputs) {}

    /**
     * What a version of a job has done.
     *
     * @param results for each step, all that is stored when it ends
     * @param cached the first step that computes cached records, from 1, or 0
     */
    private record Run(List<String> results, List<PlanCursor> cursors, int cached) {}

    private record Original(Job job, Run run, PlanHistory history, List<?> cacheKey) {}

    private record Case(Original original, Mutant mutant) {}

    @Test
    void anotherResultHasAnotherIdentity() throws Exception {
        System.out.println("seed " + SEED);
        List<Case> cases = new ArrayList<>();
        for (Job job : jobs()) {
            Original original = original(job);
            Mutants.of(job.files()).forEach(mutant -> cases.add(new Case(original, mutant)));
        }
        Collections.shuffle(cases, new Random(SEED));
        for (Case each : Tier.isLongForm() ? cases : cases.subList(0, SAMPLE)) {
            check(each.original(), each.mutant());
        }
        System.out.println(counts);

        assertThat(missed).isEmpty();
        assertThat(count("another output")).isGreaterThanOrEqualTo(Tier.isLongForm() ? 1_000 : SAMPLE / 4);
        int share = Tier.isLongForm() ? 80 : 50; // A sample has few of these.
        assertThat(count("after cache, kept")).isPositive().isGreaterThanOrEqualTo(count("after cache") * share / 100);
        assertThat(count("later step, kept")).isPositive().isGreaterThanOrEqualTo(count("later step") * share / 100);
    }

    private int count(String name) {
        return counts.getOrDefault(name, 0);
    }

    private void countIf(boolean holds, String name) {
        counts.merge(name, holds ? 1 : 0, Integer::sum);
    }

    private Original original(Job job) throws Exception {
        Run run = run(job, job.files());
        try (UserClassLoader loader = load(job.files())) {
            PlanIdentity identity = identity(job, loader);
            PlanHistory history = PlanHistory.EMPTY;
            for (int step = 1; step <= run.cursors().size(); step++) {
                history = history.with(identity, run.cursors().get(step - 1), step);
            }
            return new Original(job, run, PlanHistory.decode(history.encode()), cacheKey(identity));
        }
    }

    private static List<?> cacheKey(PlanIdentity identity) {
        return identity.ofCachedChains().stream()
                .flatMap(chain -> chain.parts().stream().map(PlanIdentity.Part::hash))
                .toList();
    }

    private void check(Original original, Mutant mutant) throws Exception {
        Job job = original.job();
        Run before = original.run();
        int steps = before.results().size();
        SortedMap<String, byte[]> files = mutant.applyTo(job.files());
        try (UserClassLoader loader = load(files)) {
            boolean isValid = !mutant.file().endsWith(".class") || Mutants.isValid(mutant.content(), loader);
            Run after = isValid ? run(job, files) : new Run(List.of(), List.of(), 0);
            countIf(true, after.results().isEmpty() ? "refused" : "mutants");
            if (after.results().isEmpty()) {
                return;
            }
            PlanIdentity identity = identity(job, loader);
            int equal = (int) IntStream.range(0, Math.min(steps, after.results().size()))
                    .takeWhile(
                            i -> before.results().get(i).equals(after.results().get(i)))
                    .count();
            int kept = original.history().changes(identity, before.cursors().get(steps - 1), steps).stream()
                    .mapToInt(change -> change.step() - 1)
                    .min()
                    .orElse(steps);
            boolean hits = before.cached() > 0 && cacheKey(identity).equals(original.cacheKey());
            if (kept > equal || (hits && equal < before.cached())) {
                missed.add("%s: %d equal steps, %d kept, hit %s".formatted(mutant.description(), equal, kept, hits));
            }
            boolean isLater = equal > 0 && equal < steps;
            boolean isAfterCache = isLater && before.cached() > 0 && equal >= before.cached();
            countIf(equal < steps, "another output");
            countIf(isLater, "later step");
            countIf(isLater && kept > 0, "later step, kept");
            countIf(isAfterCache, "after cache");
            countIf(isAfterCache && hits, "after cache, kept");
        }
    }

    private static PlanIdentity identity(Job job, ClassLoader loader) throws ClassNotFoundException {
        Class<?> type = loader.loadClass(job.name());
        JobGraph graph = JobGraph.of(type, Arguments.of(job.arguments()), OutputOptions.NONE);
        return new PlanIdentity(graph, OperatorCode.of(graph, type, new TreeMap<>(job.arguments())));
    }

    /** Runs a job. The run has no steps if the JVM or the planner refuses the job. */
    private Run run(Job job, SortedMap<String, byte[]> files) throws IOException {
        Path work = Files.createTempDirectory(directory, "run");
        List<String> results = new ArrayList<>();
        List<PlanCursor> cursors = new ArrayList<>();
        List<Integer> cached = new ArrayList<>();
        try (UserClassLoader loader = load(Mutants.bounded(files))) {
            EngineRun engine = new EngineRun(work, 2, 1 << 20).observe((step, cursor) -> {
                if (!cursors.isEmpty()) {
                    results.add(contents(work.resolve("work"), "task-"));
                }
                cursors.add(cursor);
                if (step.hasUnits()) {
                    cached.add(cursors.size());
                }
            });
            JobDefinition definition = (JobDefinition)
                    loader.loadClass(job.name()).getConstructor().newInstance();
            engine.run(definition, job.arguments(), directory, job.inputs());
            results.add(contents(work.resolve("out"), "part-"));
        } catch (TaskException | ReflectiveOperationException | JobDefinitionException | LinkageError e) {
            assertThat(files).as("%s fails without an edit: %s", job.name(), e).isNotSameAs(job.files());
            results.addAll(Collections.nCopies(cursors.size() - results.size(), FAILED));
        }
        return new Run(results, cursors, cached.isEmpty() ? 0 : cached.get(0));
    }

    private static String contents(Path folder, String prefix) {
        try (Stream<Path> files = Files.walk(folder)) {
            StringBuilder all = new StringBuilder();
            for (Path file : files.filter(each -> each.getFileName().toString().startsWith(prefix))
                    .sorted()
                    .toList()) {
                all.append(HexFormat.of().formatHex(Files.readAllBytes(file))).append(' ');
            }
            return all.toString();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private UserClassLoader load(SortedMap<String, byte[]> files) throws IOException {
        Path jar = Files.createTempFile(directory, "job", ".jar");
        try (JarOutputStream out = new JarOutputStream(Files.newOutputStream(jar))) {
            for (Map.Entry<String, byte[]> file : files.entrySet()) {
                out.putNextEntry(new JarEntry(file.getKey()));
                out.write(file.getValue());
            }
        }
        return new UserClassLoader(List.of(jar), getClass().getClassLoader());
    }

    private List<Job> jobs() throws Exception {
        Random random = new Random(SEED);
        write("numbers", IntStream.range(1, 40).mapToObj(n -> n + "\n"));
        write(
                "sales.csv",
                Stream.concat(
                        Stream.of("country,units,price,sold_on,amount\n"),
                        IntStream.range(1, 30)
                                .mapToObj(n -> "%s,%d,%d,2026-01-%02d,%d.50\n"
                                        .formatted(n % 3 == 0 ? "PT" : "BR", n % 9, random.nextInt(90), n, n))));
        write("orders.tsv", Stream.of("ana\t30\n", "bob\t20\n", "ana\t5\n", "zoe\t99\n"));
        write("edges.tsv", Stream.of("1\t2\n", "2\t3\n", "7\t8\n"));
        Path classes = compile();
        String data = ExampleCase.DATA + "/";
        List<Job> jobs = new ArrayList<>(List.of(
                compiled(classes, "Beans", "sales.csv"),
                compiled(classes, "Wiring", "numbers"),
                compiled(classes, "Lookups", "numbers"),
                compiled(classes, "Report", "sales.csv"),
                compiled(classes, "LongWords", data + "dlib.txt"),
                compiled(classes, "Revenue", "orders=orders.tsv", "customers=" + data + "users.tsv"),
                compiled(classes, "Components", "edges.tsv")));
        jobs.get(2).files().put("rates", "2".getBytes(UTF_8));
        for (ExampleCase example : ExampleCase.withReference()) {
            if (!example.job().equals("link-graph")) { // It needs a library.
                jobs.add(example(example));
            }
        }
        return jobs;
    }

    private void write(String name, Stream<String> lines) throws IOException {
        Files.writeString(directory.resolve(name), lines.collect(Collectors.joining()));
    }

    /** Compiles the jobs of this test and those of the tutorials. */
    private Path compile() throws IOException {
        Path classes = Files.createDirectory(directory.resolve("classes"));
        List<String> line = new ArrayList<>(List.of("-proc:none", "-g", "-d", classes.toString()));
        Stream.of("Beans", "Wiring", "Lookups")
                .forEach(job -> line.add("src/test/resources/identity/" + job + ".java"));
        for (String page : List.of("first-job", "csv-to-parquet", "joins-and-iteration")) {
            String text = Files.readString(Path.of("../docs/tutorials", page + ".md"));
            for (String block : JAVA_BLOCK
                    .matcher(text)
                    .results()
                    .map(found -> found.group(1))
                    .toList()) {
                String name = block.replaceFirst("(?s).*public class (\\w+) implements JobDefinition.*|.*", "$1");
                if (!name.isEmpty()) {
                    line.add(Files.writeString(directory.resolve(name + ".java"), block)
                            .toString());
                }
            }
        }
        assertThat(ToolProvider.getSystemJavaCompiler().run(null, null, null, line.toArray(String[]::new)))
                .isZero();
        return classes;
    }

    private static Job compiled(Path classes, String name, String... inputs) throws IOException {
        SortedMap<String, byte[]> files = new TreeMap<>();
        try (Stream<Path> all = Files.list(classes)) {
            for (Path file : all.filter(each -> each.getFileName().toString().matches(name + "[$.].*"))
                    .toList()) {
                files.put(file.getFileName().toString(), Files.readAllBytes(file));
            }
        }
        return new Job(name, files, Map.of(), inputs);
    }

    private static Job example(ExampleCase example) throws Exception {
        Class<?> job = example.definition().getClass();
        SortedMap<String, byte[]> files = new TreeMap<>();
        List<Class<?>> hosts = new ArrayList<>(List.of(job));
        for (int i = 0; i < hosts.size(); i++) {
            for (Class<?> member : hosts.get(i).getNestMembers()) {
                String file = member.getName().replace('.', '/') + ".class";
                try (InputStream in = Objects.requireNonNull(job.getResourceAsStream("/" + file))) {
                    files.put(file, in.readAllBytes());
                }
                String constants = new String(files.get(file), UTF_8);
                Stream.of(Visit.class, User.class, Posting.class, WordCount.class, Grep.class)
                        .filter(other ->
                                constants.contains(other.getName().replace('.', '/')) && !hosts.contains(other))
                        .forEach(hosts::add);
            }
        }
        Map<String, String> arguments =
                example.job().equals("pagerank") ? Map.of("iterations", "2") : example.arguments();
        String[] inputs = example.inputs().stream()
                .map(input -> input.replaceFirst("^(\\w+=)?", "$1" + ExampleCase.DATA + "/"))
                .toArray(String[]::new);
        return new Job(job.getName(), files, arguments, inputs);
    }
}
