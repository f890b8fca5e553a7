package dev.jangada.integration.security;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.jangada.chaos.junit.JangadaCluster;
import dev.jangada.cli.cluster.ClusterLayout.MasterNode;
import dev.jangada.client.Jangada;
import dev.jangada.client.Job;
import dev.jangada.client.JobHandle;
import dev.jangada.client.JobStatus;
import dev.jangada.client.RefusedException;
import dev.jangada.client.address.MasterAddresses;
import dev.jangada.client.internal.rpc.MasterClient;
import dev.jangada.integration.jobs.IncidentJobs;
import dev.jangada.integration.support.ExternalCommand;
import dev.jangada.integration.support.OperatorSession;
import dev.jangada.master.FreePorts;
import dev.jangada.master.grpc.Authorization;
import dev.jangada.protocol.HostPort;
import dev.jangada.protocol.JobRequests;
import dev.jangada.protocol.v1.Argument;
import dev.jangada.protocol.v1.JobRequest;
import dev.jangada.security.CertificateAuthority;
import dev.jangada.security.Credentials;
import dev.jangada.security.LoginToken;
import dev.jangada.security.Role;
import dev.jangada.security.Tls;
import dev.jangada.testsupport.LongForm;
import dev.jangada.testsupport.Tier;
import dev.jangada.testsupport.Tool;
import io.grpc.Metadata;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ForkJoinPool;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import javax.net.ssl.SSLSocket;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.extension.RegisterExtension;

/**
 * Attacks a cluster of real processes while it runs a job. Each attack must be refused, counted, and recorded as an
 * event.
 */
@Tag("processes")
class AttacksIT {
    /** All attacks go to the leader. Only the long form kills it. */
    @RegisterExtension
    static final JangadaCluster cluster = JangadaCluster.of(Tier.isLongForm() ? 3 : 1, 2)
            .slots(2)
            .secured()
            .launchedWith(options -> options.withVariable("JANGADA_SANDBOX", "auto")
                    // For the gates of jobs. The cluster's own files are there too, and must stay hidden.
                    .withVariable("JANGADA_ALLOW_READ", System.getProperty("java.io.tmpdir"))
                    .withVariable("JANGADA_ALLOW_WRITE", "")
                    .withVariable("WORKER_SECRET", "1"));

    private static final OperatorSession OPERATOR = new OperatorSession(cluster);
    private static final Attacks ATTACKS = new Attacks(cluster, OPERATOR);

    private static CertificateAuthority authority() {
        return new CertificateAuthority(cluster.cluster().directory().resolve("security"));
    }

    private static Path issue(CertificateAuthority by, String holder, int days) {
        return by.issue(holder, List.of(), Duration.ofDays(days), cluster.data().resolve(holder));
    }

    private static Path person(String nameAndRole) {
        return issue(authority(), "user/" + nameAndRole, 1);
    }

    private static MasterNode leader() {
        return cluster.cluster().master(cluster.leader());
    }

    private static Jangada as(Path profile) {
        return Jangada.connect(profile + "@" + leader().api());
    }

    private static String listJobs(String profile) {
        ExternalCommand ran = OPERATOR.jangada("jobs", "list", "--masters", profile + leader().api());
        assertThat(ran.code()).as(ran.out()).isEqualTo(1);
        assertThat(ran.out().lines()).hasSize(1);
        return ran.out();
    }

    @TestFactory
    Stream<DynamicTest> eachAttackIsRefusedWhileAJobGoesOn() {
        return ATTACKS.beside(
                "beside", job -> Stream.of(byCertificate(), byRole(job), atDataPort(job), atOtherPorts(job)));
    }

    /**
     * Floods starve other tests of CPU, so they run only in the long form. Unit tests and transcripts check the same
     * limits in {@code mvn verify}.
     */
    @TestFactory
    @LongForm
    Stream<DynamicTest> floodsAreRefusedWhileAJobGoesOn() {
        return ATTACKS.beside("flooded", job -> Stream.of(byNumbers()));
    }

    private static List<DynamicTest> byCertificate() {
        Path ana = person("ana/submit");
        return List.of(
                ATTACKS.of("no certificate", "unauthenticated", "this cluster wants a certificate", () -> listJobs("")),
                ATTACKS.of("a foreign CA", "unauthenticated", "user/eve is from a CA that master/", () -> {
                    Path eve = issue(
                            new CertificateAuthority(cluster.data().resolve("foreign"))
                                    .create(Credentials.in(ana).identity().domain()),
                            "user/eve/operate",
                            1);
                    Files.copy(ana.resolve("ca.crt"), eve.resolve("ca.crt"), StandardCopyOption.REPLACE_EXISTING);
                    return listJobs(eve + "@");
                }),
                ATTACKS.of(
                        "an expired one",
                        "unauthenticated",
                        "user/old expired at",
                        () -> listJobs(issue(authority(), "user/old/operate", 0) + "@")),
                ATTACKS.of("a revoked one", "unauthenticated", "user/gone is revoked", () -> {
                    Path gone = authority()
                            .issue(
                                    "user/gone/operate",
                                    List.of(),
                                    Duration.ofDays(1),
                                    authority().place("user", "gone"));
                    assertThat(OPERATOR.jangada("security", "revoke", "user", "gone")
                                    .code())
                            .isZero();
                    assertThat(authority().holders()).as("who is renewed").doesNotContain(gone);
                    String said = listJobs(gone + "@");
                    try (Jangada again = as(person("gone/view"))) {
                        assertThat(again.jobs(1)).hasSize(1);
                    }
                    return said;
                }));
    }

    private static List<DynamicTest> byRole(String job) {
        Path w2 = authority().place("worker", "w2");
        Path ana = person("ana/submit");
        Metadata pretence = new Metadata();
        pretence.put(
                Authorization.ON_BEHALF,
                "1 " + Credentials.in(person("boss/operate")).identity().uri());
        return List.of(
                ATTACKS.of(
                        "a worker's as a client",
                        "forbidden",
                        "worker/w2 has the role worker",
                        () -> listJobs(w2 + "@")),
                ATTACKS.of(
                        "a person's as a worker",
                        "forbidden",
                        "may not call Worker/Session",
                        () -> NetworkAttacker.hello(leader().api(), ana, "ana")),
                ATTACKS.of(
                        "a second w1",
                        "forbidden",
                        "worker/w2 does not belong to worker w1",
                        () -> NetworkAttacker.hello(leader().api(), w2, "w1")),
                ATTACKS.of(
                        "in another's name",
                        "forbidden",
                        "user/ana has the role submit",
                        () -> NetworkAttacker.call(leader().api(), ana, "jangada.v1.Client/Revoke", pretence)),
                ATTACKS.of("another's job", "forbidden", "is not a job of ana", () -> {
                    String masters = "--masters=" + ana + "@" + leader().api();
                    assertThat(OPERATOR.jangada("jobs", "list", "--json", masters)
                                    .out())
                            .contains(job)
                            .doesNotContain("beside.gate");
                    assertThat(OPERATOR.jangada("jobs", "logs", job, masters).out())
                            .contains("is not a job of ana");
                    assertThat(OPERATOR.jangada("jobs", "cancel", job, "--force", masters)
                                    .out())
                            .contains("only an operator may");
                    return OPERATOR.jangada("jobs", "cancel", job, masters).out();
                }));
    }

    private static List<DynamicTest> atDataPort(String job) {
        HostPort data = HostPort.parse(cluster.client().workers().get(0).address());
        Credentials pass =
                Credentials.of(Credentials.in(authority().place("worker", "w2")).issueJobCertificate(job));
        OutputStream nowhere = OutputStream.nullOutputStream();
        return List.of(
                ATTACKS.of("a replay at the data port", "unauthenticated", "", () -> {
                    ByteArrayOutputStream recording = new ByteArrayOutputStream();
                    assertThat(NetworkAttacker.fetch(data, pass, job, recording))
                            .as("it is let in, and its request is read")
                            .contains("another cluster");
                    return NetworkAttacker.send(data, recording.toByteArray());
                }),
                ATTACKS.of(
                        "another job's output",
                        "forbidden",
                        "is not valid for other jobs",
                        () -> NetworkAttacker.fetch(data, pass, job + "0", nowhere)),
                ATTACKS.of(
                        "a pass that a person has signed",
                        "unauthenticated",
                        "was not signed by a worker",
                        () -> NetworkAttacker.fetch(
                                data,
                                Credentials.of(
                                        Credentials.in(person("boss/operate")).issueJobCertificate(job)),
                                job,
                                nowhere)));
    }

    private static List<DynamicTest> atOtherPorts(String job) {
        return List.of(
                ATTACKS.of(
                        "Ratis's admin calls",
                        "raft",
                        "which only other masters may use",
                        () -> NetworkAttacker.call(
                                leader().raft(),
                                authority().place("master", "m1"),
                                "ratis.grpc.AdminProtocolService/groupManagement",
                                new Metadata())),
                ATTACKS.of(
                        "a person's vote",
                        "raft",
                        "may not call raft/",
                        () -> NetworkAttacker.call(
                                leader().raft(),
                                person("boss/operate"),
                                "ratis.grpc.RaftServerProtocolService/requestVote",
                                new Metadata())),
                ATTACKS.of(
                        "a foreign page",
                        "foreign_page",
                        "may not call this cluster",
                        () -> OPERATOR.send(
                                        "POST",
                                        OPERATOR.url(cluster.leader()) + "/v1/jobs/" + job + "/cancel",
                                        "Origin",
                                        "http://evil.example",
                                        "X-Jangada-Request",
                                        "1")
                                .body()),
                ATTACKS.of(
                        "a foreign page that submits",
                        "unauthenticated",
                        "wants a certificate",
                        () -> http(leader().api(), "POST /jangada.v1.Client/SubmitJob", "localhost")),
                ATTACKS.of(
                        "a rebound host name",
                        "foreign_page",
                        "is not a host name of this console",
                        () -> http(leader().http(), "GET /v1/jobs", "evil.example")),
                ATTACKS.of(
                        "no login",
                        "unauthenticated",
                        "you are not logged in",
                        () -> http(leader().http(), "GET /v1/jobs", "localhost")));
    }

    private static String http(String address, String line, String host) throws IOException {
        return NetworkAttacker.send(
                        HostPort.parse(address),
                        (line + " HTTP/1.0\r\nHost: " + host + "\r\n\r\n").getBytes(StandardCharsets.UTF_8))
                .replaceFirst("(?s)\r\n.*\r\n\r\n", " ");
    }

    private static List<DynamicTest> byNumbers() {
        return List.of(
                ATTACKS.of(
                        "10,000 connections",
                        "connections",
                        "too many connections",
                        () -> NetworkAttacker.flood(
                                new InetSocketAddress(
                                        "127.0.0.2",
                                        HostPort.parse(leader().api()).port()),
                                () -> assertThat(
                                                OPERATOR.jangada("jobs", "list").code())
                                        .isZero())),
                ATTACKS.of("1,000 jobs at the state's limit", "limit", "mallory", () -> {
                    Queue<String> taken = new ConcurrentLinkedQueue<>();
                    Queue<String> said = new ConcurrentLinkedQueue<>();
                    JobRequest request = JobRequest.newBuilder()
                            .setProgram(JobRequests.builtIn("noop"))
                            .addArguments(Argument.newBuilder().setKey("a").setValue("€" + "x".repeat(34_000)))
                            .build();
                    ForkJoinPool callers = new ForkJoinPool(16);
                    try (MasterClient raw = new MasterClient(
                            MasterAddresses.parse(person("mallory/submit") + "@" + leader().api()),
                            Duration.ofMinutes(1))) {
                        callers.submit(() -> IntStream.range(0, 1_000)
                                        .parallel()
                                        .forEach(i -> {
                                            try {
                                                taken.add(raw.submit("token-" + i, request, Map.of()));
                                            } catch (RefusedException e) {
                                                said.add(String.valueOf(e.getMessage()));
                                            }
                                        }))
                                .get();
                        cluster.client().submit(IncidentJobs.pause(cluster, "of-another", 1, 0));
                        callers.submit(() ->
                                        List.copyOf(taken).parallelStream().forEach(job -> cancelUnlessRun(raw, job)))
                                .get();
                    } finally {
                        callers.shutdown();
                    }
                    return said.element();
                }));
    }

    /** An attacker gets a fair share of the slots, so some of the jobs have run and failed on their padding. */
    private static void cancelUnlessRun(MasterClient attacker, String job) {
        try {
            attacker.cancel(job, "enough");
        } catch (RefusedException e) {
            try {
                assertThat(attacker.job(job).getReason()).as(e.getMessage()).contains("argument");
            } catch (RefusedException dropped) {
                // The job has run, and the rest of the flood has displaced its summary.
                assertThat(dropped).hasMessageContaining("it has ended");
            }
        }
    }

    @Test
    @LongForm
    void jobFindsNoKeyNoVariableAndNoFileOfAMaster() throws IOException {
        Tool.BUBBLEWRAP.require();
        OperatorSession.soon()
                .until(() -> OPERATOR.json(cluster.leader(), "/v1/workers")
                                .findValues("unsandboxed")
                                .size()
                        == 2);
        assumeTrue(
                OPERATOR.json(cluster.leader(), "/v1/status").path("warnings").isEmpty(),
                "bubblewrap does not work here");
        String id = "job-"
                + (cluster.client().jobs(1).stream()
                                .mapToInt(job -> Integer.parseInt(job.id().substring(4)))
                                .sum()
                        + 1);
        Path loot = cluster.data().resolve("loot");
        cluster.client()
                .run(Job.of(FileAccessAttack.class)
                        .arg("cluster", cluster.cluster().directory().toString())
                        .arg("id", id)
                        .reducers(1)
                        .output(loot));
        assertThat(loot.resolve("part-r-00000")).hasContent("cluster.json\t1");
        assertThat(OPERATOR.jangada("jobs", "logs", id).out()).doesNotContain("PRIVATE KEY");

        // The job cannot make the worker read the files for it either.
        Path seenByWorker = Path.of("/proc/" + cluster.cluster().pid("w1").orElseThrow() + "/root"
                + cluster.cluster().directory());
        assertThat(seenByWorker.resolve("security/ca.key")).doesNotExist();
        assertThat(Stream.of("nodes/w1", "nodes/w2", "nodes/m1/identity", "security/worker/w1/ca.crt", "cluster.json")
                        .filter(name -> Files.isWritable(seenByWorker.resolve(name))))
                .containsExactly("nodes/w1");
        // A hidden path must fail the job rather than read as an empty input.
        for (String input : List.of("logs", "*/*.json", "nodes")) {
            Job count = Job.builtIn("wordcount")
                    .input(cluster.cluster().directory() + "/" + input)
                    .remotePaths()
                    .attempts(1)
                    .output(cluster.data().resolve("hidden"));
            assertThatThrownBy(() -> cluster.client().run(count)).as(input).hasMessageContaining("sandbox");
        }
    }

    @Test
    @LongForm
    void allCertificatesAndTheirAuthorityAreRenewedUnderAJobWhoseLeaderDies() throws IOException {
        Job job = Job.of(IncidentJobs.Holding.class)
                .arg("tasks", "12")
                .arg("gate", cluster.data().resolve("renewed.gate").toString())
                .reducers(4)
                .withoutSpeculation();
        JobHandle running = cluster.client().submit(job.output(cluster.data().resolve("renewed")));
        OperatorSession.soon().until(() -> running.status().attempts().live() >= 4);
        Path ofOldAuthority = person("early/view");
        authority().addNext();
        awaitAllUseNewFiles(authority()::renew);
        String first = cluster.leader();
        cluster.kill(first);
        awaitAllUseNewFiles(authority()::switchToNext);
        authority().dropFormer();
        awaitAllUseNewFiles(authority()::renew);
        cluster.start(first);
        IncidentJobs.release(cluster, "renewed");

        JobStatus end = running.await();
        assertThat(end.attempts().failed()).isZero();
        assertThat(end.parts())
                .hasSize(4)
                .isEqualTo(cluster.client()
                        .run(job.output(cluster.data().resolve("calm")))
                        .parts());
        assertThat(OPERATOR.json(cluster.leader(), "/v1/workers").findValues("shuffleServedBytes"))
                .anyMatch(bytes -> bytes.asLong() > 0);
        Files.copy(
                authority().directory().resolve("ca.crt"),
                ofOldAuthority.resolve("ca.crt"),
                StandardCopyOption.REPLACE_EXISTING);
        assertThat(listJobs(ofOldAuthority + "@")).contains("does not trust");
    }

    /** Waits until every running process presents its new certificate on new connections. */
    private static void awaitAllUseNewFiles(Runnable renewal) {
        Map<String, String> ports = new TreeMap<>();
        cluster.masters().stream()
                .filter(master -> cluster.cluster().pid(master).isPresent())
                .forEach(master -> ports.put(
                        "master/" + master, cluster.cluster().master(master).http()));
        cluster.client().workers().forEach(worker -> ports.put("worker/" + worker.id(), worker.address()));
        renewal.run();
        ports.forEach((holder, address) -> {
            Credentials its = Credentials.in(authority().directory().resolve(holder));
            HostPort at = HostPort.parse(address);
            OperatorSession.soon().until(() -> {
                try (SSLSocket socket =
                        (SSLSocket) Tls.client(its, its.identity().role())
                                .getSocketFactory()
                                .createSocket(at.host(), at.port())) {
                    return its.verify(socket.getSession()).equals(its.identity());
                }
            });
        });
    }

    @Test
    @LongForm
    void filesThatDoNotFitAreNotUsedAndTheOperatorIsTold() throws Exception {
        Path key = authority().place("worker", "w1").resolve("tls.key");
        String good = Files.readString(key);
        Files.writeString(key, good.substring(0, 50));
        HttpClient prometheus = HttpClient.newBuilder()
                .sslContext(Tls.client(Credentials.in(person("prometheus/view")), Role.MASTER))
                .build();
        HttpRequest status = HttpRequest.newBuilder(URI.create("https://" + leader().http() + "/v1/status"))
                .build();
        OperatorSession.soon()
                .untilAsserted(() -> assertThat(prometheus
                                .send(status, HttpResponse.BodyHandlers.ofString())
                                .body())
                        .contains("DEGRADED", "The new files of worker/w1 are not used"));
        Files.writeString(key, good);
    }

    @Test
    @LongForm
    void consoleCommandServesOnlyItsOwnUser() throws Exception {
        String address = "127.0.0.1:" + FreePorts.find(1, cluster.data()).get(0);
        Process gateway = OPERATOR.command("console", "--http-address", address, "--host-names", "a.example,b.example")
                .start();
        try {
            String link = gateway.inputReader(StandardCharsets.UTF_8)
                    .lines()
                    .filter(line -> line.startsWith("Open "))
                    .findFirst()
                    .orElseThrow();
            Function<String, String> with = token -> "localhost\r\nAuthorization: Bearer " + token;
            assertThat(http(address, "GET /v1/workers", with.apply(link.split("#login=")[1])))
                    .contains("200 OK", "w1");
            assertThat(http(address, "GET /v1/workers", "localhost")).contains("401");
            assertThat(http(address, "GET /v1/workers", "b.example")).contains("401");
            assertThat(http(address, "GET /v1/workers", "c.example")).contains("403");
            String viewer = with.apply(LoginToken.of(Credentials.in(person("vera/view"))));
            assertThat(http(address, "GET /v1/workers", viewer)).contains("401", "serves only");
            assertThat(http(leader().http(), "POST /v1/workers/w1/drain", viewer + "\r\nX-Jangada-Request: 1"))
                    .contains("403", "user/vera has the role view");
        } finally {
            gateway.destroyForcibly();
        }
    }
}
