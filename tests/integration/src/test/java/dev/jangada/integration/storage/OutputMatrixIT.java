package dev.jangada.integration.storage;

import static org.assertj.core.api.Assertions.assertThat;

import dev.jangada.cli.TestTerminal;
import dev.jangada.client.Jangada;
import dev.jangada.client.JangadaException;
import dev.jangada.client.Job;
import dev.jangada.client.JobHandle;
import dev.jangada.client.JobState;
import dev.jangada.client.JobStatus;
import dev.jangada.integration.support.Outputs;
import dev.jangada.integration.support.ServerGroup;
import dev.jangada.storage.JobIdentity;
import dev.jangada.storage.local.KilledRun;
import dev.jangada.storage.routing.Storages;
import dev.jangada.storage.table.Tables;
import dev.jangada.testsupport.LongForm;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.assertj.core.api.SoftAssertions;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests sequences of runs that write to one output path. The matrix combines the earlier runs, the existing contents,
 * the spelling of the path, and the kind of cluster. Each sequence must end with the complete result of the last run,
 * or with an error and the previous contents.
 */
@Tag("processes")
class OutputMatrixIT {
    private static final String OLD = "old old words\nof the first run\n";
    private static final String EARLIER = "earlier earlier run\n";
    private static final String LAST = "the last run is the one that counts the last\n";
    private static final String RIVAL = "two at once are one too many\n";
    private static final Map<String, Long> KILLED = Map.of("killed", 7L, "run", 1L, "parts", 3L);

    @TempDir
    private Path directory;

    /** The runs that precede the last run. */
    private enum History {
        FIRST_RUN,
        SECOND_RUN,
        TWO_AT_ONCE,
        KILLED
    }

    /** The existing contents of the output path, and whether the last run may overwrite them. */
    private enum Target {
        NEW,
        EXISTING,
        OVERWRITTEN,
        FOREIGN,
        NESTED;

        boolean overwrites() {
            return this != NEW && this != EXISTING;
        }

        boolean hasOldOutput() {
            return this == EXISTING || this == OVERWRITTEN;
        }

        boolean isStrange() {
            return this == FOREIGN || this == NESTED;
        }
    }

    private enum Spelling {
        PLAIN,
        RELATIVE,
        LINK,
        FILE,
        SLASH
    }

    /** A run that the masters have accepted. */
    private record Run(String text, JobHandle job) {}

    /** The clusters on which the runs of a sequence execute. They may all be the same cluster. */
    private interface Clusters extends AutoCloseable {
        Jangada earlier();

        /** Called when all earlier runs are done, before the others begin. */
        void change() throws IOException;

        Jangada last();

        Jangada rival();

        /**
         * Returns the identity of a killed job of the earlier cluster.
         *
         * @param someOutput an output that the earlier cluster has written
         * @param next the id of the job that will write to the same path, if that job runs on another cluster
         */
        JobIdentity killed(Path someOutput, String next) throws IOException;

        @Override
        void close();
    }

    /** Runs each job on its own embedded cluster, as commands on a laptop do. */
    private static final class Embedded implements Clusters {
        private final Jangada earlier = Jangada.embedded();
        private final Jangada last = Jangada.embedded();
        private final Jangada rival = Jangada.embedded();

        @Override
        public Jangada earlier() {
            return earlier;
        }

        @Override
        public void change() {
            earlier.close();
        }

        @Override
        public Jangada last() {
            return last;
        }

        @Override
        public Jangada rival() {
            return rival;
        }

        @Override
        public JobIdentity killed(Path someOutput, String next) {
            return KilledRun.embedded(next);
        }

        @Override
        public void close() {
            earlier.close();
            last.close();
            rival.close();
        }
    }

    /** How the cluster loses its state between runs. After a loss it reuses job ids. */
    private enum Loss {
        NONE,
        BOOTSTRAPPED_AGAIN,
        RECOVERED
    }

    /** A cluster of processes. */
    private static final class Processes implements Clusters {
        private final ServerGroup servers;
        private final Path directory;
        private final Loss loss;
        private Jangada jangada;

        Processes(Path directory, Loss loss) throws IOException {
            this.directory = directory;
            this.loss = loss;
            servers = ServerGroup.founded(directory, 1, 0);
            if (loss == Loss.RECOVERED) {
                servers.kill("m1");
                servers.copyHome("m1", directory.resolve("m1-recovered"));
                servers.start("m1");
                servers.leader();
            }
            servers.startWorker("w1");
            jangada = Jangada.connect(servers.api());
        }

        @Override
        public Jangada earlier() {
            return jangada;
        }

        @Override
        public void change() throws IOException {
            if (loss == Loss.NONE) {
                return;
            }
            jangada.close();
            servers.kill("w1");
            servers.kill("m1");
            Path recovered = directory.resolve("m1-recovered");
            servers.home("m1", recovered);
            if (loss == Loss.RECOVERED) {
                TestTerminal console = new TestTerminal();
                assertThat(console.run("masters", "recover", "--directory", recovered.toString(), "--accept-data-loss"))
                        .as(console.err())
                        .isZero();
                servers.start("m1");
            } else {
                servers.home("w1", directory.resolve("w1-recovered"));
                servers.start("m1", "--bootstrap");
            }
            servers.leader();
            servers.startWorker("w1");
            jangada = Jangada.connect(servers.api());
        }

        @Override
        public Jangada last() {
            return jangada;
        }

        @Override
        public Jangada rival() {
            return jangada;
        }

        @Override
        public JobIdentity killed(Path someOutput, String next) throws IOException {
            return loss == Loss.NONE
                    ? KilledRun.inTheLifeOf(someOutput, "job-0")
                    : KilledRun.inAnotherLifeOf(someOutput, next);
        }

        @Override
        public void close() {
            jangada.close();
            servers.close();
        }
    }

    private final class Sequence {
        private final History history;
        private final Target target;
        private final Spelling spelling;
        private final int killedAt;
        private final Path home;
        private final Path output;
        /** The counts in the output before the last run, or null if there is no output. */
        private @Nullable SortedMap<String, Long> before;

        private final List<Run> runs = new ArrayList<>();
        private final List<String> refusals = new ArrayList<>();

        Sequence(int number, History history, int killedAt, Target target) throws IOException {
            this.history = history;
            this.killedAt = killedAt;
            this.target = target;
            List<Spelling> spellings = List.of(Spelling.values());
            this.spelling = spellings.get(number % spellings.size());
            this.home = Files.createDirectory(directory.resolve("s" + number));
            this.output = home.resolve("out");
        }

        @Override
        public String toString() {
            return history + (history == History.KILLED ? " after step " + killedAt : "") + ", " + target + ", "
                    + spelling + " in " + home.getFileName();
        }

        /** Returns the path of another job's output, which the test moves into this output. */
        private Path elsewhere() {
            return directory.resolve("elsewhere-" + home.getFileName());
        }

        private String spelt() throws IOException {
            return switch (spelling) {
                case PLAIN -> output.toString();
                case RELATIVE -> Path.of("").toAbsolutePath().relativize(output).toString();
                case LINK -> {
                    Path link = directory.resolve("link-to-" + home.getFileName());
                    if (!Files.exists(link)) {
                        Files.createSymbolicLink(link, home);
                    }
                    yield link.resolve("out").toString();
                }
                case FILE -> "file://" + output;
                case SLASH -> output + "/";
            };
        }

        void leaveWhatAKilledRunLeft(JobIdentity killed) throws IOException {
            if (history == History.KILLED) {
                List<String> lines = KILLED.entrySet().stream()
                        .map(word -> word.getKey() + "\t" + word.getValue())
                        .toList();
                if (KilledRun.leave(output, killed, killedAt, lines)) {
                    before = new TreeMap<>(KILLED);
                }
            }
            if (target == Target.FOREIGN) {
                Files.createDirectories(output);
                Files.writeString(output.resolve("photo.jpg"), "precious");
            }
            if (target == Target.NESTED) {
                Files.createDirectories(output);
                Files.move(elsewhere(), output.resolve("nested"));
            }
        }

        void submit(Jangada jangada, String text, String place, boolean overwrites) throws IOException {
            Path input = directory.resolve("text-" + text.hashCode());
            if (!Files.exists(input)) {
                Files.writeString(input, text);
            }
            Job job = Job.builtIn("wordcount").input(input).output(place).reducers(text.equals(OLD) ? 4 : 2);
            try {
                runs.add(new Run(text, jangada.submit(overwrites ? job.overwrite() : job)));
            } catch (JangadaException e) {
                refusals.add(e.getMessage());
            }
        }

        /** Waits for all runs, and returns the counts of those that succeeded. */
        List<SortedMap<String, Long>> awaitRuns() {
            List<SortedMap<String, Long>> counted = new ArrayList<>();
            for (Run run : runs) {
                JobStatus end = run.job().watch(status -> {});
                if (end.state() == JobState.SUCCEEDED) {
                    counted.add(countsOf(run.text()));
                } else {
                    refusals.add(end.reason());
                }
            }
            runs.clear();
            return counted;
        }

        void checkEnd(SoftAssertions softly) throws IOException {
            boolean isFree = !target.isStrange() && (target.overwrites() || before == null);
            List<SortedMap<String, Long>> allowed = new ArrayList<>(awaitRuns());
            softly.assertThat(allowed.isEmpty())
                    .as("%s is refused: %s", this, refusals)
                    .isEqualTo(!isFree);
            softly.assertThat(refusals).as("%s", this).allMatch(refusal -> refusal.contains("out"));
            if (allowed.isEmpty() && before != null) {
                allowed.add(before);
            }
            if (allowed.isEmpty()) {
                softly.assertThat(output.resolve("_SUCCESS")).as("%s", this).doesNotExist();
            } else {
                softly.assertThat(Outputs.counts(output)).as("%s", this).isIn(allowed);
                if (target != Target.FOREIGN && target != Target.NESTED) {
                    softly.assertThat(new Tables(Storages.forPath("/"))
                                    .verify(output.toString())
                                    .damages())
                            .as("%s", this)
                            .isEmpty();
                }
            }
            if (target == Target.FOREIGN) {
                softly.assertThat(output.resolve("photo.jpg")).as("%s", this).hasContent("precious");
            }
            if (target == Target.NESTED) {
                softly.assertThat(Outputs.counts(output.resolve("nested")))
                        .as("%s", this)
                        .isEqualTo(countsOf(OLD));
            }
            try (Stream<Path> names = Files.list(home)) {
                softly.assertThat(names).as("%s", this).isSubsetOf(List.of(output));
            }
        }
    }

    @Test
    void commandsOnALaptop() throws IOException {
        run(new Embedded());
    }

    @Test
    @LongForm
    void jobsOfOneCluster() throws IOException {
        run(new Processes(directory.resolve("servers"), Loss.NONE));
    }

    @Test
    @LongForm
    void clusterThatWasBootstrappedAgain() throws IOException {
        run(new Processes(directory.resolve("servers"), Loss.BOOTSTRAPPED_AGAIN));
    }

    @Test
    @LongForm
    void clusterThatWasRecoveredWithLossOfData() throws IOException {
        run(new Processes(directory.resolve("servers"), Loss.RECOVERED));
    }

    private List<Sequence> sequences() throws IOException {
        List<Sequence> all = new ArrayList<>();
        for (Target target : Target.values()) {
            for (History history : History.values()) {
                for (int step = 0; step < (history == History.KILLED ? KilledRun.STEPS : 1); step++) {
                    all.add(new Sequence(all.size(), history, step, target));
                }
            }
        }
        return all;
    }

    private void run(Clusters kind) throws IOException {
        List<Sequence> sequences = sequences();
        SoftAssertions softly = new SoftAssertions();
        try (Clusters clusters = kind) {
            runEarlier(clusters.earlier(), sequences);
            clusters.change();
            Path someOutput = sequences.get(sequences.size() - 1).elsewhere();
            for (int i = 0; i < sequences.size(); i++) {
                sequences.get(i).leaveWhatAKilledRunLeft(clusters.killed(someOutput, "job-" + (i + 1)));
            }
            for (Sequence sequence : sequences) {
                sequence.submit(clusters.last(), LAST, sequence.spelt(), sequence.target.overwrites());
            }
            for (Sequence sequence : sequences) {
                if (sequence.history == History.TWO_AT_ONCE) {
                    sequence.submit(clusters.rival(), RIVAL, sequence.output.toString(), sequence.target.overwrites());
                }
            }
            for (Sequence sequence : sequences) {
                sequence.checkEnd(softly);
            }
        }
        softly.assertAll();
    }

    /** Runs one job for each sequence, so that a cluster that restarts its job ids gives the last run the same id. */
    private static void runEarlier(Jangada jangada, List<Sequence> sequences) throws IOException {
        for (Sequence sequence : sequences) {
            Path place = sequence.target.hasOldOutput() ? sequence.output : sequence.elsewhere();
            sequence.submit(jangada, OLD, place.toString(), false);
        }
        for (Sequence sequence : sequences) {
            List<SortedMap<String, Long>> counted = sequence.awaitRuns();
            assertThat(sequence.refusals).isEmpty();
            if (sequence.target.hasOldOutput()) {
                sequence.before = counted.get(0);
            }
        }
        for (Sequence sequence : sequences) {
            if (sequence.history == History.SECOND_RUN && !sequence.target.isStrange()) {
                sequence.submit(jangada, EARLIER, sequence.output.toString(), true);
                sequence.before = sequence.awaitRuns().get(0);
            }
        }
    }

    private static SortedMap<String, Long> countsOf(String text) {
        return Outputs.countsOf(text.getBytes(StandardCharsets.UTF_8));
    }
}
