package dev.jangada.integration.storage;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.jangada.chaos.hook.Hook;
import dev.jangada.chaos.junit.JangadaCluster;
import dev.jangada.cli.cluster.NodeOptions;
import dev.jangada.client.Job;
import dev.jangada.client.JobHandle;
import dev.jangada.data.Warehouse;
import dev.jangada.s3server.S3Gateway;
import dev.jangada.s3server.S3Server;
import dev.jangada.storage.s3.client.TestStore;
import dev.jangada.testsupport.Timeouts;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import software.amazon.awssdk.services.s3.S3Client;

/** Runs jobs that read and write S3 while processes and the network fail. */
class S3FaultsIT extends StorageFaults {

    private static final String ROOT = "faults/";
    private static final S3Client CLIENT = TestStore.client();
    private static final S3Gateway GATEWAY = gateway();

    @RegisterExtension
    static final JangadaCluster CLUSTER = JangadaCluster.of(3, 2)
            .inProcess()
            .launchedWith(options -> new NodeOptions(
                    options.wrapper(), options.jvm(), options.arguments(), S3Server.environment(GATEWAY.port())));

    private static S3Gateway gateway() {
        try {
            return new S3Gateway(TestStore.port());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @BeforeAll
    static void fill() {
        int number = 0;
        for (byte[] text : Commands.texts()) {
            TestStore.put(CLIENT, ROOT + "in/f" + number++, new String(text, UTF_8));
        }
    }

    @AfterEach
    void healNetwork() {
        GATEWAY.follow(S3Gateway.Rule.PASS);
    }

    @AfterAll
    static void stop() throws IOException {
        GATEWAY.close();
    }

    @Test
    void throttlingAndLostAnswersAreWaitedOutAndExplained() throws IOException {
        submit("sort", "slow").await(Timeouts.LONG);
        GATEWAY.follow((request, server) -> S3Gateway.error(request, 503, "SlowDown", ""));
        JobHandle job = submit("wordcount", "slow");
        CLUSTER.awaitThat(
                "the waiting is shown",
                () -> job.explain().findings().toString().contains("after throttling"));
        Set<String> lost = ConcurrentHashMap.newKeySet();
        GATEWAY.follow((request, server) -> {
            byte[] answer = server.call();
            return lost.add(request) ? new byte[0] : answer;
        });
        job.await(Timeouts.LONG);
        assertOutput("wordcount", "slow");
        assertThat(job.explain().findings())
                .filteredOn(finding -> finding.startsWith("Finished tasks"))
                .singleElement()
                .asString()
                .matches("Finished tasks retried .*, [1-9][0-9]* after throttling and [1-9][0-9]* after a broken"
                        + " connection .*");
    }

    @Test
    void conflictingWritesCostNoAttempt() throws IOException {
        Map<String, Integer> writes = new ConcurrentHashMap<>();
        GATEWAY.follow((request, server) ->
                request.startsWith("PUT") && !request.contains("?") && writes.merge(request, 1, Integer::sum) <= 3
                        ? S3Gateway.error(request, 409, "ConditionalRequestConflict", "")
                        : server.call());
        JobHandle job = submit("wordcount", "conflicts");
        job.await(Timeouts.LONG);

        assertOutput("wordcount", "conflicts");
        assertThat(writes).isNotEmpty();
        assertThat(job.status().attempts().failed()).isZero();
    }

    @Test
    void jobWaitsForASlowWarehouseAndFailsOnAnUnavailableOne() {
        Warehouse warehouse = Warehouse.at(path("home"));
        AtomicInteger requests = new AtomicInteger();
        GATEWAY.follow((request, server) ->
                requests.incrementAndGet() % 10 == 0 ? S3Gateway.error(request, 503, "SlowDown", "") : server.call());
        CLUSTER.client()
                .run(Job.builtIn("wordcount")
                        .input(path("in"))
                        .output("data:counts")
                        .warehouse(warehouse.location()));

        GATEWAY.follow((request, server) -> new byte[0]);
        Job reader = Job.builtIn("sort")
                .input("data:counts")
                .output(CLUSTER.data().resolve("sorted"))
                .warehouse(warehouse.location());
        assertThatThrownBy(() -> CLUSTER.client().run(reader.attempts(1)))
                .hasMessageContainingAll(path("home/counts"), "the store cannot be reached");
    }

    @Test
    void inputThatIsReplacedAfterPlanningFailsTheJob() throws IOException {
        Hook map = Hook.pause("dev.jangada.worker.task.MapAttempt#run", Hook.Position.ENTRY);
        hook(map);
        TestStore.put(CLIENT, ROOT + "changing/a", "old\n");
        TestStore.put(CLIENT, ROOT + "changing/b", "old\n");
        JobHandle job = CLUSTER.client()
                .submit(Job.builtIn("wordcount")
                        .input(path("changing"))
                        .output(path("changed"))
                        .reducers(2));
        awaitHeld(map);
        TestStore.put(CLIENT, ROOT + "changing/b", "new\n");
        release(map);
        CLUSTER.awaitThat("the job ends", () -> job.status().isTerminal());
        assertThat(job.status().reason()).contains("changing/b changed after the job was planned");
        assertThat(list("changed")).isEmpty();
    }

    @Override
    JangadaCluster cluster() {
        return CLUSTER;
    }

    @Override
    String path(String name) {
        return TestStore.path(ROOT + name);
    }

    @Override
    Map<String, String> environment() {
        return S3Server.environment(TestStore.port());
    }

    @Override
    String afterStep() {
        return "dev.jangada.storage.s3.output.S3PublishStep#passed";
    }

    @Override
    List<String> list(String directory) throws IOException {
        return TestStore.keys(CLIENT, ROOT + directory + "/").stream()
                .filter(key -> !key.startsWith("."))
                .toList();
    }

    @Override
    String read(String file) throws IOException {
        return TestStore.get(CLIENT, ROOT + file);
    }

    @Override
    boolean showsUnfinishedOutputs() {
        return true;
    }
}
