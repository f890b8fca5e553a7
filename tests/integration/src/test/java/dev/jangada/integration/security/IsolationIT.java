package dev.jangada.integration.security;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.jangada.api.JobBuilder;
import dev.jangada.api.JobDefinition;
import dev.jangada.api.Text;
import dev.jangada.api.annotation.Check;
import dev.jangada.api.annotation.SuppressCheck;
import dev.jangada.api.type.Type;
import dev.jangada.chaos.junit.JangadaCluster;
import dev.jangada.client.Jangada;
import dev.jangada.client.Job;
import dev.jangada.client.JobStatus;
import dev.jangada.client.address.MasterAddresses;
import dev.jangada.client.internal.rpc.MasterClient;
import dev.jangada.client.internal.shipping.JobSubmission;
import dev.jangada.common.CacheReport;
import dev.jangada.data.Warehouse;
import dev.jangada.integration.support.ExternalCommand;
import dev.jangada.integration.support.Grants;
import dev.jangada.integration.support.OperatorSession;
import dev.jangada.integration.support.Outputs;
import dev.jangada.protocol.v1.GrantFact;
import dev.jangada.protocol.v1.JobRequest;
import dev.jangada.security.CertificateAuthority;
import dev.jangada.storage.CacheFiles;
import dev.jangada.testsupport.LongForm;
import dev.jangada.testsupport.Tool;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Two users with the role {@code submit} share a cluster with certificates and the sandbox. */
@Tag("processes")
class IsolationIT {
    @RegisterExtension
    static final JangadaCluster cluster = JangadaCluster.of(1, 2)
            .secured()
            .launchedWith(options -> options.withVariable("JANGADA_SANDBOX", "auto")
                    .withVariable("JANGADA_ALLOW_WRITE", "")
                    .withVariable("AWS_SECRET_ACCESS_KEY", "key-of-the-worker"));

    private static final OperatorSession OPERATOR = new OperatorSession(cluster);
    private static final Map<String, Path> PROFILES = new HashMap<>();

    @BeforeEach
    void shareData() {
        new Grants(cluster.masterAddresses()).share(cluster.data());
    }

    /** Caches the lengths of lines. */
    public static final class Lengths implements JobDefinition {
        @Override
        public void define(JobBuilder job) {
            job.read(Text.lines()).map(String::length).cache().writeText();
        }
    }

    /** Prints a secret in each task, and shuffles between the workers. */
    public static final class Printing implements JobDefinition {
        @Override
        public void define(JobBuilder job) {
            job.inMemory();
            job.generate(8)
                    .flatMapToPairs(Type.STRING, Type.LONG, (task, out) -> {
                        System.out.println("ana's secret");
                        out.emit("tasks", 1);
                    })
                    .sum()
                    .writeText();
        }
    }

    /** Writes the number of its calls in this class loader, and the start time of its JVM. */
    public static final class Counting implements JobDefinition {
        @SuppressCheck(Check.STATE)
        private static final AtomicInteger CALLS = new AtomicInteger();

        @Override
        public void define(JobBuilder job) {
            job.generate(1)
                    .map(task -> CALLS.incrementAndGet() + " "
                            + ManagementFactory.getRuntimeMXBean().getStartTime())
                    .writeText();
        }
    }

    /** Runs {@link Counting} often enough that a worker gets it twice, and returns the distinct results. */
    private static Set<String> jvms(String user, Job job) throws IOException {
        Set<String> lines = new HashSet<>();
        for (int i = 0; i < 4; i++) {
            Path output = Files.createTempDirectory(cluster.data(), "jvms").resolve("out");
            run(user, job.output(output));
            lines.add(Files.readString(output.resolve("part-m-00000")));
            cluster.awaitThat(
                    "the workers have closed the job",
                    () -> cluster.workers().stream().noneMatch(IsolationIT::hasOpenJob));
        }
        return lines;
    }

    private static boolean hasOpenJob(String worker) {
        String[] links = cluster.cluster()
                .directory()
                .resolve("nodes/" + worker + "/jobs")
                .toFile()
                .list();
        return links != null && links.length > 0;
    }

    @Test
    @LongForm
    void confinedExecutorsAreNeverReused() throws IOException {
        assumeSandbox();
        Job counting = Job.of(Counting.class);
        Set<String> ana = jvms("ana", counting);

        assertThat(ana).hasSize(4).allMatch(line -> line.startsWith("1 "));
        assertThat(jvms("bob", counting)).doesNotContainAnyElementsOf(ana);
    }

    private static String masters(String user) {
        Path profile = PROFILES.computeIfAbsent(
                user,
                name -> new CertificateAuthority(cluster.cluster().directory().resolve("security"))
                        .issue(
                                "user/" + name + "/submit",
                                List.of(),
                                Duration.ofDays(1),
                                cluster.data().resolve("profile-" + name)));
        return profile + "@" + cluster.cluster().master("m1").api();
    }

    private static JobStatus run(String user, Job job) {
        try (Jangada jangada = Jangada.connect(masters(user))) {
            return jangada.run(job);
        }
    }

    private static Job count() throws IOException {
        return Job.builtIn("wordcount").input(Files.writeString(cluster.data().resolve("words"), "a b a\n"));
    }

    private static Warehouse home() {
        return Warehouse.at(cluster.data().resolve("home").toString());
    }

    @Test
    void onlyTheOwnerOrAnOperatorReplacesAnOutput() throws IOException {
        Path output = cluster.data().resolve("replaced");
        Job job = count().output(output).overwrite();
        run("ana", job);

        assertThatThrownBy(() -> run("bob", job)).hasMessageContaining("belongs to ana");
        assertThatThrownBy(() -> run("bob", count().output(output.resolve("inside"))))
                .hasMessageContaining("belongs to ana");
        run("ana", job);
        cluster.client().run(job);
    }

    @Test
    void userNeitherReadsNorPlantsTheCacheEntriesOfAnother() throws IOException {
        Path cache = cluster.data().resolve("cache");
        Job job = Job.of(Lengths.class)
                .input(Files.writeString(cluster.data().resolve("lines"), "a\nbb\n"))
                .cache(cache.toString());
        Path[] outputs = Stream.of("1", "2", "3")
                .map(name -> cluster.data().resolve("lengths" + name))
                .toArray(Path[]::new);

        assertThat(run("ana", job.output(outputs[0])).counters()).containsEntry(CacheReport.MISSES, 1L);
        Path ofAna = Objects.requireNonNull(cache.toFile().listFiles())[0].toPath();
        assertThat(run("bob", job.output(outputs[1])).counters()).containsEntry(CacheReport.MISSES, 1L);
        assertThatThrownBy(() -> run("bob", count().output(ofAna.resolve("planted"))))
                .hasMessageContaining(CacheFiles.DIRECTORY_MARK);
        JobStatus again = run("ana", job.output(outputs[2]));
        assertThat(again.counters()).containsEntry(CacheReport.HITS, 1L);
        assertThat(OPERATOR.jangada("jobs", "explain", again.id()).out()).contains("The cache had 1 hit, 0 misses");

        assumeSandbox();
        String script = "ls %1$s && echo listed; touch %1$s/planted; echo x > %2$s/planted".formatted(ofAna, cache);
        run(
                "bob",
                Job.of(FileAccessAttack.class)
                        .arg("script", script)
                        .cache(cache.toString())
                        .output(outputs[0].resolveSibling("loot")));
        assertThat(Outputs.counts(outputs[0].resolveSibling("loot"))).doesNotContainKey("listed");
        assertThat(ofAna.resolve("planted")).doesNotExist();
        assertThat(cache.resolve("planted")).doesNotExist();
    }

    @Test
    void whatAClientClaimsAboutItselfIsIgnored() throws IOException {
        Job job = count().output(cluster.data().resolve("claimed")).overwrite();
        run("ana", job);
        JobRequest forged = JobSubmission.of(job, false, IsolationIT::home).request().toBuilder()
                .setSubmitter("ana")
                .setPrincipal("")
                .setOperator(true)
                .build();

        try (MasterClient bob = new MasterClient(MasterAddresses.parse(masters("bob")), Duration.ofMinutes(1))) {
            String id = bob.submit("forged", forged, Map.of());
            assertThatThrownBy(() -> cluster.client().job(id).await()).hasMessageContaining("belongs to ana");
        }
    }

    @Test
    void onlyTheOwnerRemovesAnOutput() throws IOException {
        Path output = cluster.data().resolve("removed");
        run("ana", count().output(output));

        ExternalCommand ofBob = OPERATOR.jangada("output", "remove", output.toString(), "--masters", masters("bob"));
        assertThat(ofBob.out()).contains("belongs to ana");
        assertThat(ofBob.code()).isEqualTo(1);
        assertThat(output.resolve("_SUCCESS")).exists();

        try (Jangada ana = Jangada.connect(masters("ana"))) {
            ana.remove(output.toString());
            assertThat(output).doesNotExist();
            assertThatThrownBy(() -> ana.remove(output.toString())).hasMessageContaining("no output of a job");
        }
    }

    @Test
    void onlyTheOwnerChangesOrRemovesADataSet() throws IOException {
        Job job = count().output("data:counts").warehouse(home().location());
        run("ana", job);

        assertThatThrownBy(() -> run("bob", job.overwrite())).hasMessageContaining("belongs to ana");
        assertThatThrownBy(() -> run("bob", job.append())).hasMessageContaining("belongs to ana");
        assertThat(removeDataSet("bob").out()).contains("belongs to ana");
        assertThat(home().list()).containsKey("counts");
        assertThat(removeDataSet("ana").out()).contains("removed the data set 'counts'");
        assertThat(home().list()).isEmpty();
    }

    private static ExternalCommand removeDataSet(String user) {
        return OPERATOR.jangada(
                "data", "remove", "counts", "--warehouse", home().location(), "--masters", masters(user));
    }

    @Test
    void stepsOfAJobFindEachOthersResultsInTheirSandboxes() throws IOException {
        Path links = Files.writeString(cluster.data().resolve("links"), "a\tb\nb\tc\nc\ta\nd\ta\n");
        JobStatus end = run(
                "ana",
                Job.builtIn("pagerank")
                        .input(links)
                        .arg("iterations", "2")
                        .reducers(4)
                        .output(cluster.data().resolve("ranks")));

        assertThat(end.outputRecords()).isEqualTo(4);
        assertThat(end.attempts().failed()).isZero();
    }

    private static void assumeSandbox() throws IOException {
        Tool.BUBBLEWRAP.require();
        OperatorSession.soon()
                .until(() -> OPERATOR.json("m1", "/v1/workers")
                                .findValues("unsandboxed")
                                .size()
                        == 2);
        assumeTrue(OPERATOR.json("m1", "/v1/status").path("warnings").isEmpty(), "bubblewrap does not work here");
    }

    @Test
    void codeCannotChangeOrReadTheOutputOfAnotherUserAndFindsNoKey() throws IOException {
        assumeSandbox();
        Path part = cluster.data().resolve("of-ana/part-r-00000");
        run("ana", count().reducers(1).output(cluster.data().resolve("of-ana")));
        String before = Files.readString(part);
        String script = """
                env | grep -c key-of-the-worker
                grep -al key-of-the-[w]orker /proc/[0-9]*/environ
                sed -i s/a/b/ %1$s && echo changed
                cat %1$s /proc/[0-9]*/root%1$s
                mkdir %2$s/planted && echo planted
                """.formatted(part, cluster.data());
        Path loot = cluster.data().resolve("of-bob");

        run(
                "bob",
                Job.of(FileAccessAttack.class)
                        .arg("script", script.replace("-worker", "-[w]orker"))
                        .reducers(1)
                        .output(loot));

        assertThat(part).hasContent(before);
        assertThat(loot.resolve("part-r-00000")).hasContent("0\t1");
    }

    @Test
    void inputIsReadOnlyAndTheFailureNamesTheRemedy() throws IOException {
        assumeSandbox();
        Path output = cluster.data().resolve("input-of-bob");
        run("ana", count().reducers(1).output(output));

        ExternalCommand ran = OPERATOR.jangada(
                "stream",
                output.toString(),
                "--mapper",
                "cat; sed -i s/a/b/ " + output + "/part-*",
                "--attempts",
                "1",
                "--output",
                cluster.data().resolve("edited").toString(),
                "--masters",
                masters("bob"));

        assertThat(ran.out()).contains("Read-only file system", "as an input", "--allow-write");
        assertThat(output.resolve("part-r-00000")).content().startsWith("a");
        assertThatThrownBy(
                        () -> run("bob", Job.of(Printing.class).output(output).overwrite()))
                .hasMessageContaining("belongs to ana");
    }

    @Test
    void confinedJobAppendsToADataSet() throws IOException {
        Warehouse warehouse = Warehouse.at(cluster.data().resolve("appended").toString());
        Job job = Job.of(Printing.class).output("data:tasks").append().warehouse(warehouse.location());

        run("ana", job);

        assertThat(warehouse.data("tasks", String.class, Long.class).get("tasks"))
                .contains(8L);
        assertThatThrownBy(() -> run("bob", job)).hasMessageContaining("belongs to ana");
    }

    @Test
    void noInputLeadsIntoTheDirectoryOfAWorker() throws IOException {
        assumeSandbox();
        Path counted = cluster.data().resolve("printed");
        JobStatus ofAna = run("ana", Job.of(Printing.class).reducers(2).output(counted));
        assertThat(ofAna.outputRecords()).isEqualTo(1);
        assertThat(ofAna.attempts().failed()).isZero();
        assertThat(OPERATOR.jangada("jobs", "logs", ofAna.id(), "--masters", masters("ana"))
                        .out())
                .contains("ana's secret");

        for (String worker : cluster.workers()) {
            Path own = cluster.cluster().home(worker);
            new Grants(cluster.masterAddresses()).give("bob", GrantFact.Right.READ, own);
            Path link = Files.createSymbolicLink(cluster.data().resolve("link-" + worker), own.resolve("logs"));
            for (Path input : List.of(own, own.resolve("logs"), link)) {
                Job grep = Job.builtIn("grep")
                        .arg("pattern", "secret")
                        .input(input)
                        .remotePaths()
                        .attempts(1)
                        .output(cluster.data().resolve("found"));
                assertThatThrownBy(() -> run("bob", grep)).as(input.toString()).hasMessageContaining(input.toString());
            }
        }
    }
}
