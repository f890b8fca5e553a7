package dev.jangada.integration.security;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.jangada.api.Command;
import dev.jangada.api.JobBuilder;
import dev.jangada.api.JobDefinition;
import dev.jangada.api.Secret;
import dev.jangada.api.annotation.Check;
import dev.jangada.api.annotation.SuppressCheck;
import dev.jangada.api.type.Type;
import dev.jangada.chaos.junit.JangadaCluster;
import dev.jangada.client.Jangada;
import dev.jangada.client.Job;
import dev.jangada.client.JobStatus;
import dev.jangada.common.CacheReport;
import dev.jangada.integration.support.ExternalCommand;
import dev.jangada.integration.support.Grants;
import dev.jangada.integration.support.OperatorSession;
import dev.jangada.protocol.v1.GrantFact;
import dev.jangada.security.CertificateAuthority;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** Two users have a secret with the same name, on a cluster with certificates and the sandbox. */
@Tag("processes")
class SecretsIT {
    @TempDir
    private static Path secrets;

    @RegisterExtension
    static final JangadaCluster cluster = JangadaCluster.of(1, 1)
            .secured()
            .launchedWith(options -> options.withVariable("JANGADA_SANDBOX", "auto")
                    .withVariable("JANGADA_SECRET_DIR", secrets.toString()));

    private static final OperatorSession OPERATOR = new OperatorSession(cluster);

    /** Caches and writes the length of the secret for each line. */
    public static final class Measuring implements JobDefinition {
        @Override
        public void define(JobBuilder job) {
            Secret token = job.secret(job.arguments().string("name", "token"));
            job.readText()
                    .map(line -> line + " " + token.get().length())
                    .cache()
                    .writeText();
        }
    }

    /** Prints and throws the secret in every way. */
    @SuppressCheck(Check.HOST)
    public static final class Leaking implements JobDefinition {
        @Override
        public void define(JobBuilder job) {
            Secret token = job.secret("token");
            job.generate(1)
                    .pipe(Command.shell("cat; echo command $TOKEN >&2").secret("TOKEN", token))
                    .<String>flatMap(Type.STRING, (line, out) -> {
                        out.context().count("counter " + token.get(), 1);
                        out.emit(line);
                    })
                    .countByValue()
                    .mapValues(count -> leak(token.get()))
                    .writeText();
        }

        private static String leak(String value) throws IOException, InterruptedException {
            ("printed " + value + "\n").chars().forEach(System.out::write);
            ProcessBuilder child = new ProcessBuilder("sh", "-c", "echo inherited $TOKEN >&2").inheritIO();
            child.environment().put("TOKEN", value);
            child.start().waitFor();
            throw new IllegalStateException("thrown " + value, new IOException("cause " + value));
        }
    }

    /** The values are computed, because the masters store the classes of this test as the jar of its jobs. */
    private static String valueOf(String user) {
        return new StringBuilder("c3e71b9f-" + user + "-x04d").reverse().toString();
    }

    @BeforeAll
    static void createUsers() throws IOException {
        new Grants(cluster.masterAddresses()).share(cluster.data());
        for (String user : List.of("ana", "robert")) {
            Files.writeString(Files.createDirectory(secrets.resolve(user)).resolve("token"), valueOf(user) + "\n");
            new CertificateAuthority(cluster.cluster().directory().resolve("security"))
                    .issue(
                            "user/" + user + "/submit",
                            List.of(),
                            Duration.ofDays(1),
                            cluster.data().resolve("profile-" + user));
        }
    }

    private static String masters(String user) {
        return cluster.data().resolve("profile-" + user) + "@"
                + cluster.cluster().master("m1").api();
    }

    private static JobStatus run(String user, Job job) {
        try (Jangada jangada = Jangada.connect(masters(user))) {
            return jangada.run(job);
        }
    }

    private static Job measuring(String output) throws IOException {
        Path input = cluster.data().resolve("input");
        if (!Files.exists(input)) {
            Files.writeString(input, "length\n");
        }
        return Job.of(Measuring.class)
                .input(input)
                .cache(cluster.data().resolve("cache").toString())
                .output(cluster.data().resolve(output));
    }

    private static Path part(String output) {
        return cluster.data().resolve(output).resolve("part-m-00000");
    }

    @Test
    void eachUserGetsOnlyTheirOwnSecrets() throws IOException {
        Files.writeString(secrets.resolve("robert/private"), "of robert");

        run("ana", measuring("ana"));
        run("robert", measuring("robert"));
        Files.writeString(secrets.resolve("robert/token"), "rotated");
        JobStatus cached = run("robert", measuring("cached"));

        assertThat(part("ana")).hasContent("length 17");
        assertThat(part("robert")).hasContent("length 20");
        assertThat(cached.counters()).containsEntry(CacheReport.HITS, 1L);
        assertThatThrownBy(() ->
                        run("ana", measuring("missing").arg("name", "private").attempts(1)))
                .hasMessageContaining("put its value into the file " + secrets.resolve("ana/private"));
        new Grants(cluster.masterAddresses()).give("ana", GrantFact.Right.READ, secrets);
        Job copying = Job.builtIn("wordcount")
                .input(secrets.resolve("robert/private"))
                .remotePaths()
                .output(cluster.data().resolve("copy"));
        assertThatThrownBy(() -> run("ana", copying)).hasMessageContaining("robert/private");
    }

    @Test
    void valueThatAJobPrintsAndThrowsIsStoredAndShownNowhere() throws IOException {
        String id;
        try (Jangada jangada = Jangada.connect(masters("ana"))) {
            var handle = jangada.submit(
                    Job.of(Leaking.class).attempts(1).output(cluster.data().resolve("leaked")));
            id = handle.id();
            assertThatThrownBy(handle::await).hasMessageContainingAll("thrown ***", "cause ***");
        }
        Path saved = Files.createDirectory(cluster.data().resolve("saved"));
        List<String> shown = Stream.of(
                        OPERATOR.jangada("jobs", "explain", id),
                        OPERATOR.jangada("jobs", "logs", id),
                        OPERATOR.jangada("events"),
                        OPERATOR.jangada("jobs", "report", id, "--output", saved + "/report.html"),
                        OPERATOR.jangada("masters", "backup", saved + "/backup.zip"))
                .map(ExternalCommand::out)
                .toList();
        List<String> stored = new ArrayList<>(contents(cluster.cluster().directory()));
        stored.addAll(contents(saved));

        assertThat(contents(saved)).hasSize(2).allMatch(text -> text.contains("thrown ***"));
        assertThat(String.join("\n", shown))
                .contains("command ***", "printed ***", "thrown ***")
                .doesNotContain(valueOf("ana"));
        for (String masked : List.of("counter ***", "inherited ***")) {
            assertThat(stored.stream().filter(text -> text.contains(masked)).count())
                    .as(masked)
                    .isPositive();
        }
        assertThat(stored.stream().filter(text -> text.contains(valueOf("ana"))).count())
                .isZero();
    }

    private static List<String> contents(Path path) throws IOException {
        List<String> contents = new ArrayList<>();
        try {
            if (Files.isDirectory(path, LinkOption.NOFOLLOW_LINKS)) {
                try (Stream<Path> children = Files.list(path)) {
                    for (Path child : children.toList()) {
                        contents.addAll(contents(child));
                    }
                }
            } else if (path.endsWith("backup.zip")) {
                try (FileSystem archive = FileSystems.newFileSystem(path)) {
                    contents.add(String.join("", contents(archive.getPath("/"))));
                }
            } else if (Files.isRegularFile(path)) {
                contents.add(new String(Files.readAllBytes(path), StandardCharsets.ISO_8859_1));
            }
        } catch (NoSuchFileException e) {
            // The worker is deleting the files of the job.
        }
        return contents;
    }
}
