package dev.jangada.chaos.testbed;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.jangada.chaos.system.CommandResult;
import dev.jangada.cli.cluster.LocalCluster;
import dev.jangada.client.Jangada;
import dev.jangada.testsupport.LongForm;
import dev.jangada.testsupport.Timeouts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests that a job is refused unless its paths name the same files on the client and on all workers. Each host has its
 * own {@code /tmp}.
 */
class SharedPathsIT {
    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    private static Path directory;

    private static TestBedCluster cluster;
    private static String sharedInput;

    @BeforeAll
    static void start() throws IOException {
        TestBedRequirement.check();
        cluster = TestBedCluster.create(directory.resolve("a"), new LocalCluster.Size(1, 2, 2, "process"));
        cluster.start();
        sharedInput = Files.writeString(cluster.data().resolve("in"), "to be or not to be\n")
                .toString();
    }

    @AfterAll
    static void stop() throws IOException {
        if (cluster != null) {
            cluster.close();
        }
    }

    private static String shared(String name) {
        return cluster.data().resolve(name).toString();
    }

    private static Host client() {
        return cluster.host(TestBedCluster.CLIENT);
    }

    private static String succeeds(String... words) throws IOException {
        CommandResult result = cluster.jangada(words);
        assertThat(result.exitCode()).as(result.output()).isZero();
        return result.output();
    }

    private static String fails(String... words) throws IOException {
        CommandResult result = cluster.jangada(words);
        assertThat(result.exitCode()).as(result.output()).isEqualTo(1);
        return result.output();
    }

    @Test
    void outputInADirectoryThatEachHostHasForItselfIsRefused() throws IOException {
        assertThat(fails("run", "wordcount", sharedInput, "--output", "out"))
                .contains("not on shared storage", "client on host client", "w1 on host w1", "w2 on host w2", "Mount");
    }

    @Test
    void inputWithOtherContentsButEqualLengthAndTimeIsRefused() throws IOException {
        cluster.host("w1").shell("echo aaa > /tmp/twin && touch -d 2020-01-01 /tmp/twin");
        cluster.host("w2").shell("echo bbb > /tmp/twin && touch -d 2020-01-01 /tmp/twin");

        assertThat(fails("run", "wordcount", "/tmp/twin", "--output", shared("twin")))
                .contains("w1 on host w1 sees 1 file of 4 bytes", "w2 on host w2", "other names, contents or times");
    }

    @Test
    void inputsThatOnlyTheClientHasAreUploaded() throws IOException {
        client().shell("mkdir /tmp/mine && cd /tmp/mine && echo to do > a && echo do | gzip > b.gz && : > c");

        String output = succeeds("run", "wordcount", "mine", "mine/a", sharedInput, "--output", shared("mixed"));

        assertThat(output).contains("uploading 2 inputs");
        assertThat(Path.of(shared("mixed/part-r-00000"))).hasContent("be\t2\ndo\t2\nnot\t1\nor\t1\nto\t3\n");
    }

    @Test
    @LongForm
    void clientWithoutTheStoragePutsAndGetsObjects() throws IOException {
        // Random data does not compress, so the table is large enough to need several reads.
        client().shell("head -c 600000 /dev/urandom | base64 | cat -n | tr -d ' ' > /tmp/rows");
        String script =
                "umount " + cluster.data() + " && cd /tmp && export JANGADA_MASTERS=" + TestBedCluster.CREDENTIALS
                        + " && jangada data put rows rows --key-column 1 && jangada data get rows | sort -n"
                        + " | cmp - rows"
                        + " && test \"$(jangada data get rows 7)\" = \"$(sed -n 7p rows | cut -f 2)\" && jangada"
                        + " data list && jangada data remove rows";

        CommandResult result = client().run("unshare", "-m", "sh", "-c", script);

        assertThat(result.exitCode()).as(result.output()).isZero();
        assertThat(result.output()).containsPattern("(?m)^rows ");
    }

    @Test
    @LongForm
    void inputThatOneWorkerLacksIsRefusedUnlessItIsUploaded() throws IOException {
        client().shell("echo mine > /tmp/partly");
        cluster.host("w1").shell("echo other > /tmp/partly");

        assertThat(fails("run", "wordcount", "partly", "--output", shared("partly")))
                .contains("w2 on host w2 sees nothing", "--upload");
        succeeds("run", "wordcount", "partly", "--upload", "--output", shared("partly"));
        assertThat(Path.of(shared("partly/part-r-00000"))).hasContent("mine\t1\n");
    }

    @Test
    @LongForm
    void removalOfWhatEachHostHasForItselfIsRefused() throws IOException {
        client().shell("mkdir /tmp/old");

        assertThat(fails("output", "remove", "old")).contains("Nothing was removed", "client on host client");
    }

    @Test
    @LongForm
    void jobOfSeveralStepsWithCheckpointsReadsSharedAndUploadedInputsAlike() throws IOException {
        client().shell("printf 'a b\\nb c\\nc a\\nc b\\n' | tr ' ' '\\t' | tee /tmp/links > " + shared("links"));
        String options = " --arg iterations=2 --arg tolerance=0 --reduce-tasks 4 --checkpoint-every 1ms --output ";

        succeeds(("run pagerank links" + options + shared("ranks-uploaded")).split(" "));
        succeeds(("run pagerank " + shared("links") + options + shared("ranks-shared")).split(" "));

        assertThat(client().shell("cat " + shared("ranks-uploaded") + "/part-*"))
                .isNotBlank()
                .isEqualTo(client().shell("cat " + shared("ranks-shared") + "/part-*"));
    }

    @Test
    @LongForm
    void homeThatEachWorkerHasForItselfIsRefused() throws IOException {
        assertThat(fails("data", "put", "lost", sharedInput, "--warehouse", "/tmp/home"))
                .contains("'lost' is not shared", "w1 on host w1", "w2 on host w2");
    }

    @Test
    @LongForm
    void clientWithoutTheStorageSaysThatItMeansThatOfTheWorkers() throws IOException {
        String run = "umount " + cluster.data() + " && JANGADA_MASTERS=" + TestBedCluster.CREDENTIALS
                + " jangada run wordcount " + sharedInput + " --output " + shared("remote");

        CommandResult refused = client().run("unshare", "-m", "sh", "-c", run);
        CommandResult meant = client().run("unshare", "-m", "sh", "-c", run + " --remote-paths");

        assertThat(refused.output()).contains("not on shared storage", "--remote-paths");
        assertThat(meant.exitCode()).as(meant.output()).isZero();
        assertThat(meant.output()).contains("will not be visible on this host");
        assertThat(Path.of(shared("remote/_SUCCESS"))).exists();
    }

    @Test
    @LongForm
    void uploadMayHave256MebibytesAndNoMore() throws IOException {
        client().shell("yes 1234567 | head -c 268435456 > /tmp/large && echo > /tmp/more");

        assertThat(fails("run", "wordcount", "large", "more", "--output", shared("large")))
                .contains("the workers do not have it (w1, w2)", "256 MiB");
        succeeds("run", "wordcount", "large", "--reduce-tasks", "1", "--output", shared("large"));
        assertThat(Path.of(shared("large/part-r-00000"))).hasContent("1234567\t33554432\n");
        client().shell("rm /tmp/large");
    }

    @Test
    @LongForm
    void workerThatJoinsAfterTheSubmitDoesNotWriteToItsOwnDisk() throws Exception {
        try (TestBedCluster late =
                        TestBedCluster.create(directory.resolve("b"), new LocalCluster.Size(1, 1, 2, "process"));
                Jangada jangada = Jangada.connect(late.masterAddresses())) {
            late.launch("m1");
            await().atMost(Timeouts.LONG)
                    .ignoreExceptions()
                    .until(() -> jangada.jobs(1).isEmpty());
            String input =
                    Files.write(late.data().resolve("in"), List.of("word")).toString();
            late.host(TestBedCluster.CLIENT).shell("mkdir /tmp/reports");
            FutureTask<CommandResult> run =
                    new FutureTask<>(() -> late.jangada("run", "wordcount", input, "--output", "reports/out"));
            FutureTask<CommandResult> atRoot =
                    new FutureTask<>(() -> late.jangada("run", "wordcount", input, "--output", "out"));
            new Thread(run).start();
            new Thread(atRoot).start();
            await().atMost(Timeouts.LONG).until(() -> jangada.jobs(2).size() == 2);

            late.launch("w1");

            assertThat(run.get().exitCode()).as(run.get().output()).isEqualTo(1);
            assertThat(run.get().output()).contains("w1", "cannot use /tmp/reports", "Mount");
            assertThat(late.host("w1").file("/tmp/reports")).doesNotExist();

            // The roots of two file systems of one type have the same inode, so only the client notices the difference.
            assertThat(atRoot.get().exitCode()).as(atRoot.get().output()).isEqualTo(1);
            assertThat(atRoot.get().output()).contains("not on this host", "w1 on host w1 sees a directory /tmp/out");
        }
    }
}
