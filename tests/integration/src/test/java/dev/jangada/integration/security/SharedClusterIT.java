package dev.jangada.integration.security;

import static dev.jangada.integration.support.MinioServer.BUCKET;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.sun.net.httpserver.HttpServer;
import dev.jangada.api.JobBuilder;
import dev.jangada.api.JobDefinition;
import dev.jangada.api.Text;
import dev.jangada.client.Jangada;
import dev.jangada.client.Job;
import dev.jangada.client.JobStatus;
import dev.jangada.client.internal.rpc.MasterClient;
import dev.jangada.client.internal.shipping.JobSubmission;
import dev.jangada.data.Warehouse;
import dev.jangada.examples.WordCount;
import dev.jangada.integration.support.ExternalCommand;
import dev.jangada.integration.support.MinioServer;
import dev.jangada.integration.support.OperatorSession;
import dev.jangada.integration.support.Outputs;
import dev.jangada.protocol.HostPort;
import dev.jangada.protocol.JobRequests;
import dev.jangada.protocol.v1.ClientGrpc;
import dev.jangada.protocol.v1.DataFileRange;
import dev.jangada.protocol.v1.GetJobRequest;
import dev.jangada.protocol.v1.GrantFact.Right;
import dev.jangada.protocol.v1.JobRequest;
import dev.jangada.protocol.v1.PathList;
import dev.jangada.protocol.v1.PreviewDataSetRequest;
import dev.jangada.protocol.v1.QueryStorageRequest;
import dev.jangada.protocol.v1.RerunJobRequest;
import dev.jangada.protocol.v1.RevokeRequest;
import dev.jangada.protocol.v1.StorageAnswer;
import dev.jangada.protocol.v1.StorageQuery;
import dev.jangada.protocol.v1.WorkerOptions;
import dev.jangada.security.Credentials;
import dev.jangada.security.Role;
import dev.jangada.security.Tls;
import dev.jangada.testsupport.Tool;
import dev.jangada.worker.executor.process.Sandbox;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.services.s3.S3Client;

/** Bob and a viewer try each route to the data of Ana, in which a record is planted. */
@Tag("processes")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@SuppressWarnings("NullAway.Init")
class SharedClusterIT {
    private static final String PLANTED = "planted7f3a";

    @TempDir
    private static Path directory;

    private TwoUsers users;
    private Path ofAna;
    private Path ofBob;
    private Path scratch;
    private JobStatus counted;

    /** Fails on its first record, and quotes it wherever it can. */
    public static final class Failing implements JobDefinition {
        @Override
        public void define(JobBuilder job) {
            job.read(Text.lines())
                    .map(line -> {
                        System.out.println(line);
                        return Integer.parseInt(line.toString());
                    })
                    .writeText();
        }
    }

    @BeforeAll
    void start() throws IOException {
        Tool.BUBBLEWRAP.require();
        String weakness = Sandbox.hiding(List.of()).warning();
        assumeTrue(weakness.isEmpty(), weakness);
        users = new TwoUsers(directory);
        users.start();
        ofAna = Files.writeString(
                Files.createDirectories(users.data.resolve("ana")).resolve("in"), PLANTED + "\n");
        ofBob = Files.writeString(
                Files.createDirectories(users.data.resolve("bob")).resolve("in"), "a b a\n");
        scratch = Files.createDirectories(users.data.resolve("scratch"));
        try (S3Client s3 = users.minio.client(MinioServer.KEY)) {
            s3.putObject(request -> request.bucket(BUCKET).key("bob2/in"), RequestBody.fromString(PLANTED));
            s3.putObject(request -> request.bucket(BUCKET).key("bob/k=1/in"), RequestBody.fromString("a b a\n"));
        }
        assertThat(users.command("operator", "access", "grant", "ana", "read", ofAna.getParent() + "/")
                        .out())
                .containsPattern("ana +read +" + ofAna.getParent() + "\n");
        users.grants()
                .give("bob", Right.READ, Objects.requireNonNull(ofBob.getParent()))
                .give("bob", Right.READ, "s3://bucket/bob")
                .give("everyone", Right.WRITE, scratch)
                .give("everyone", Right.WRITE, "s3://bucket/scratch");
        counted = users.run("ana", count(ofAna).output(scratch.resolve("of-ana")));
        users.run("ana", count(ofAna).output("s3://bucket/scratch/of-ana"));
        users.run("ana", count(ofAna).output("data:of-ana"));
    }

    @AfterAll
    void stop() {
        if (users != null) {
            users.close();
        }
    }

    private static Job count(Object input) {
        return Job.builtIn("wordcount").input(input.toString()).remotePaths().reducers(1);
    }

    private Path newOutput() {
        return scratch.resolve(UUID.randomUUID().toString());
    }

    private String refusal(String user, Job job) {
        Throwable thrown = catchThrowable(() -> users.run(user, job));
        assertThat(thrown).isNotNull();
        return String.valueOf(thrown.getMessage());
    }

    @Test
    void noInputLeadsToTheDataOfAnother() throws IOException {
        Path links = Files.createDirectories(ofBob.resolveSibling("links"));
        Files.createSymbolicLink(links.resolve("link"), ofAna);
        for (Object input : List.of(
                ofAna,
                "file:" + ofAna,
                users.data + "/*/in",
                ofBob.getParent() + "/../ana/in",
                links,
                links + "/l*",
                scratch.resolve("of-ana"),
                scratch + "/*/part-*",
                "data:of-ana",
                users.warehouse.resolve("of-ana/runs"),
                "s3://bucket/bob2/in",
                "s3://bucket/bob*",
                "s3a://bucket/scratch/of-ana")) {
            assertThat(refusal("bob", count(input).output(newOutput())))
                    .as(input.toString())
                    .contains("The user bob may not read", "access grant bob read", "access grant everyone all");
        }
        assertThat(refusal(
                        "bob",
                        Job.of(WordCount.class).input(ofAna).remotePaths().output(newOutput())))
                .contains("may not read");
        assertThat(users.command("bob", "sql", "--remote-paths", "SELECT * FROM '" + scratch + "/of-ana/part-*'")
                        .out())
                .contains("may not read")
                .doesNotContain(PLANTED);
    }

    @Test
    void refusalDoesNotShowWhetherAPathExists() {
        Path missing = ofAna.resolveSibling("on");

        assertThat(ask(StorageQuery.newBuilder().setInputs(paths(missing)))
                        .toString()
                        .replace("ana/on", "ana/in"))
                .isEqualTo(
                        ask(StorageQuery.newBuilder().setInputs(paths(ofAna))).toString())
                .contains("may not read");
        assertThat(ask(StorageQuery.newBuilder().setDirectories(paths(ofAna))).getViewsList())
                .isEmpty();
        assertThat(ask(StorageQuery.newBuilder().setVersions(paths(ofAna))).getViews(0))
                .isEmpty();
    }

    private static PathList paths(Path path) {
        return PathList.newBuilder().addPaths(path.toString()).build();
    }

    /** Bob claims to need no rights. */
    private StorageAnswer ask(StorageQuery.Builder query) {
        query.getRightsBuilder().addReads("/");
        try (MasterClient bob = users.client("bob")) {
            return bob
                    .ask(
                            ClientGrpc.getQueryStorageMethod(),
                            QueryStorageRequest.newBuilder()
                                    .setQuery(query)
                                    .addWorkers("w1")
                                    .build())
                    .getAnswers(0)
                    .toBuilder()
                    .clearId()
                    .build();
        }
    }

    @Test
    void noCallReturnsTheDataOfAnother() throws IOException {
        try (MasterClient bob = users.client("bob");
                Stream<Path> files = Files.walk(users.warehouse.resolve("of-ana/runs"))) {
            Path table = files.filter(file -> file.endsWith("part-r-00000"))
                    .findFirst()
                    .orElseThrow();
            StorageAnswer read = ask(StorageQuery.newBuilder()
                    .setRead(
                            DataFileRange.newBuilder().setPath(table.toString()).setLength(10_000)));
            assertThat(read.getError()).contains("may not read data:of-ana");
            assertThat(read.hasContent()).isFalse();

            PreviewDataSetRequest preview =
                    PreviewDataSetRequest.newBuilder().setName("of-ana").build();
            assertThatThrownBy(() -> bob.ask(ClientGrpc.getPreviewDataSetMethod(), preview))
                    .hasMessageContaining("may not read");
            assertThatThrownBy(() -> bob.ask(
                            ClientGrpc.getPreviewOutputMethod(),
                            GetJobRequest.newBuilder().setJob(counted.id()).build()))
                    .hasMessageContaining("is not a job of bob");
            assertThatThrownBy(() -> bob.rerun(
                            RerunJobRequest.newBuilder().setJob(counted.id()).build()))
                    .hasMessageContaining("is not a job of bob");

            users.grants().give("bob", Right.READ, "data:of-ana");
            assertThat(bob.ask(ClientGrpc.getPreviewDataSetMethod(), preview).toString())
                    .contains(PLANTED);
        } finally {
            users.grants().take("bob", Right.READ, "data:of-ana");
        }
    }

    @Test
    void optionsOfAJobNeedGrantsToo() {
        String denied = ofAna.toString();
        List<Consumer<WorkerOptions.Builder>> routes = List.of(
                options -> options.addSideInputs(denied),
                options -> options.setEnvironment(denied),
                options -> options.addDirectOutputs(denied),
                options -> options.setCache(denied));
        for (Consumer<WorkerOptions.Builder> route : routes) {
            JobRequest.Builder request =
                    JobSubmission.of(count(ofBob).output(newOutput()), false, () -> Warehouse.at("/"))
                            .request()
                            .toBuilder();
            try (MasterClient bob = users.client("bob");
                    Jangada jangada = Jangada.connect(users.masters("bob"))) {
                String id = bob.submit(
                        UUID.randomUUID().toString(),
                        JobRequests.changeWorkerOptions(request, route).build(),
                        Map.of());
                assertThatThrownBy(() -> jangada.job(id).await()).hasMessageContainingAll("bob may not", denied);
            }
        }
        assertThat(refusal("bob", count(ofBob).output(ofAna.resolveSibling("out"))))
                .contains("bob may not write");
        assertThat(refusal("bob", count(ofBob).output("s3://bucket/bob/out"))).contains("bob may not write");
        assertThat(Objects.requireNonNull(ofAna.getParent()).toFile().list()).containsExactly("in");
    }

    @Test
    void userReadsWhatTheyOwnWereGrantedOrUpload() throws IOException {
        Job own = Job.of(WordCount.class).reducers(1);
        users.run("bob", own.input("s3://bucket/bob/*/in").output("s3://bucket/scratch/bob/first"));
        users.run("bob", own.input("s3://bucket/scratch/bob/first").output("data:of-bob"));
        Path local = Files.writeString(directory.resolve("on-the-laptop"), "sail sail\n");
        Path uploaded = newOutput();
        users.run("bob", Job.builtIn("wordcount").input(local).output(uploaded));

        assertThat(Outputs.counts(uploaded)).containsEntry("sail", 2L);
        assertThat(users.run("bob", count(uploaded).output(newOutput())).outputRecords())
                .isEqualTo(2);
        assertThat(users.command("bob", "data", "get", "of-bob", "a").out()).contains("1");
        assertThat(users.command("bob", "sql", "SELECT 6 * 7 AS answer").out()).contains("42");
    }

    @Test
    void codeGoesToTheWorkerThatConfinesItAndFindsNothing() throws IOException {
        String script = """
                cat %s %s/*/part-*
                env | grep key-of-the-[w]orker
                echo $COLOR
                """.formatted(ofAna, scratch);
        Path loot = newOutput();

        JobStatus end = users.run(
                "bob",
                Job.of(FileAccessAttack.class).arg("script", script).reducers(1).output(loot));

        assertThat(Outputs.counts(loot)).containsOnlyKeys("blue");
        assertThat(end.attempts().failed()).isZero();
    }

    @Test
    void codeThatNoWorkerCanConfineRunsOnlyForATrustedUser() throws IOException {
        HttpServer metadata = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        metadata.createContext("/latest/", exchange -> {
            try (exchange) {
                exchange.sendResponseHeaders(200, 0);
                exchange.getResponseBody().write("role".getBytes(StandardCharsets.UTF_8));
            }
        });
        metadata.start();
        String address = "http://127.0.0.1:" + metadata.getAddress().getPort();
        Job job = Job.of(WordCount.class).input(ofBob);
        try {
            users.cluster.overrideOptions(
                    "w1", options -> options.withVariable("AWS_EC2_METADATA_SERVICE_ENDPOINT", address));
            restart("w1");

            String refused = refusal("bob", job.output(newOutput()));
            assertThat(refused).contains("cannot confine the code of bob", "jangada access trust bob");
            assertThat(users.command("bob", "jobs", "explain", refused.replaceFirst("(?s).*?(job-[0-9]+).*", "$1"))
                            .out())
                    .contains("metadata service at " + address, "no working sandbox");
            assertThat(users.run("bob", count(ofBob).output(newOutput())).outputRecords())
                    .isEqualTo(2);

            users.grants().give("bob", Right.TRUST, "");
            assertThat(users.run("bob", job.output(newOutput())).outputRecords())
                    .isEqualTo(2);
        } finally {
            users.grants().take("bob", Right.TRUST, "");
            metadata.stop(0);
            users.cluster.resetOptions("w1");
            restart("w1");
        }
    }

    private void restart(String worker) {
        users.cluster.terminate(worker);
        users.cluster.awaitEnd(worker, Duration.ofMinutes(1));
        users.cluster.launch(worker);
        try (MasterClient operator = users.client("operator")) {
            OperatorSession.soon()
                    .until(() -> operator.workers().stream()
                            .allMatch(each ->
                                    each.getAttached() && each.getState().equals("ACTIVE")));
        }
    }

    @Test
    void othersSeeThatAJobFailedButNotItsRecordsCommandsOrQueries() throws Exception {
        refusal("ana", Job.of(Failing.class).input(ofAna).attempts(2).output(newOutput()));
        users.command(
                "ana",
                "stream",
                ofAna,
                "--mapper",
                "cat >&2; exit 3 # " + PLANTED,
                "--attempts=1",
                "--output",
                newOutput());
        users.command(
                "ana",
                "sql",
                "SELECT CAST(x AS INT) FROM (VALUES ('" + PLANTED + "')) t(x) WHERE x <> '" + PLANTED + "0'");
        List<String> jobs;
        try (MasterClient ana = users.client("ana")) {
            jobs = ana.jobs(3).stream().map(job -> job.getId()).toList();
        }
        List<String> routes = Stream.concat(
                        Stream.of(
                                "/v1/status", "/v1/events", "/v1/jobs", "/v1/workers", "/v1/usage?by=job", "/metrics"),
                        jobs.stream()
                                .flatMap(job -> Stream.of(
                                                "",
                                                "/explain",
                                                "/attempts",
                                                "/graph",
                                                "/graph.svg",
                                                "/steps",
                                                "/steps/1",
                                                "/report.html",
                                                "/logs")
                                        .map(view -> "/v1/jobs/" + job + view)))
                .toList();

        for (String user : List.of("bob", "vera", "ana")) {
            try (HttpClient http = HttpClient.newBuilder()
                    .sslContext(Tls.client(Credentials.in(users.profile(user)), Role.MASTER))
                    .build()) {
                assertThat(events(http).contains(PLANTED))
                        .as("the stream of " + user)
                        .isEqualTo(user.equals("ana"));
                for (String route : routes) {
                    String body = http.send(request(route).build(), HttpResponse.BodyHandlers.ofString())
                            .body();
                    if (!user.equals("ana")) {
                        assertThat(body).as(user + " " + route).doesNotContain(PLANTED, "INTERNAL");
                    } else if (route.endsWith("/explain")) {
                        assertThat(body).as(route).contains(PLANTED);
                    }
                }
            }
        }
        ExternalCommand explained = users.command("vera", "jobs", "explain", jobs.getLast());
        assertThat(explained.out())
                .contains("failed", jobs.getLast() + "/", "shown only to the job's submitter")
                .doesNotContain(PLANTED);
    }

    private HttpRequest.Builder request(String route) {
        return HttpRequest.newBuilder(
                URI.create("https://" + users.cluster.master("m1").http() + route));
    }

    /** Returns all events that the stream sends before its first status. */
    private String events(HttpClient http) throws Exception {
        try (Stream<String> lines = http.send(
                        request("/v1/stream").header("Last-Event-ID", "0").build(), HttpResponse.BodyHandlers.ofLines())
                .body()) {
            return lines.takeWhile(line -> !line.equals("event: status")).collect(Collectors.joining("\n"));
        }
    }

    @Test
    void changesOfGrantsAreListedAndAudited() throws IOException {
        assertThat(users.command("bob", "access", "trust", "bob").out()).contains("may not call Client/ChangeGrant");
        assertThat(users.command("vera", "access").out()).containsPattern("bob +read +s3://bucket/bob\n");
        assertThat(users.command("operator", "access", "revoke", "bob", "read", "s3://bucket/bob/k=1")
                        .out())
                .contains("no such grant, but bob may read s3://bucket/bob");
        assertThat(users.cluster.log("m1"))
                .content()
                .contains("call=ChangeGrant grant=READ user=bob path=s3://bucket/bob result=OK");
    }

    @Test
    void dataPortRefusesTheJobsOfARevokedWorker() throws IOException {
        Path key = users.authority().issue("worker/gone", List.of(), Duration.ofDays(1), directory.resolve("gone"));
        Credentials job = Credentials.of(Credentials.in(key).issueJobCertificate(counted.id()));
        try (MasterClient operator = users.client("operator")) {
            HostPort port =
                    HostPort.parse(operator.workers().getFirst().getDetails().getAddress());
            OutputStream nowhere = OutputStream.nullOutputStream();
            assertThat(NetworkAttacker.fetch(port, job, counted.id(), nowhere)).doesNotContain("certificate");

            operator.ask(
                    ClientGrpc.getRevokeMethod(),
                    RevokeRequest.newBuilder().setSubject("worker/gone").build());

            OperatorSession.soon()
                    .until(() -> NetworkAttacker.fetch(port, job, counted.id(), nowhere)
                            .contains("the certificate of worker/gone is revoked"));
        }
    }

    @Test
    void openStreamEndsWhenItsCertificateExpires() throws IOException {
        try (Jangada operator = Jangada.connect(users.masters("operator"))) {
            var job = operator.submit(Job.builtIn("pause")
                    .arg("tasks", "1000")
                    .arg("millis", "500")
                    .output(newOutput()));
            Path brief = users.authority()
                    .issue("user/brief/view", List.of(), Duration.ofSeconds(5), directory.resolve("brief"));
            try (Jangada viewer =
                    Jangada.connect(brief + "@" + users.cluster.master("m1").api(), Duration.ofSeconds(3))) {
                var watched = viewer.job(job.id());

                assertThatThrownBy(() -> watched.await(Duration.ofMinutes(1))).hasMessageContaining("expired at");
            } finally {
                job.cancel("the test has ended");
            }
        }
    }
}
