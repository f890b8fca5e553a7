package dev.jangada.embedded;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.jangada.api.JobBuilder;
import dev.jangada.api.JobDefinition;
import dev.jangada.api.annotation.Check;
import dev.jangada.api.annotation.SuppressCheck;
import dev.jangada.client.Jangada;
import dev.jangada.client.Job;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Retries jobs that are part of this program. Each reads 0 to 3 in one task, whose first attempt fails at 2. */
@SuppressCheck({Check.HOST, Check.STATE})
class RetryIT {
    @SuppressWarnings("NullAway.Init")
    private static Jangada jangada;

    @TempDir
    private Path directory;

    private static final class Settings {
        static int factor = 1;
    }

    private abstract static class FailsOnce implements JobDefinition {
        abstract long compute(int number);

        @Override
        public void define(JobBuilder job) {
            String marker = job.arguments().string("marker");
            job.readText()
                    .map(line -> {
                        long result = compute(Integer.parseInt(line));
                        if (line.equals("2")
                                && (marker.isEmpty() || Path.of(marker).toFile().createNewFile())) {
                            throw new IOException("a transient failure");
                        }
                        return result;
                    })
                    .writeText();
        }
    }

    static final class Remembers extends FailsOnce {
        private static final Map<Integer, Integer> SEEN = new HashMap<>();

        @Override
        long compute(int number) {
            return SEEN.put(number, number) == null ? number : -1;
        }
    }

    static final class RemembersInBits extends FailsOnce {
        private static final BitSet SEEN = new BitSet();

        @Override
        long compute(int number) {
            SEEN.flip(number);
            return SEEN.get(number) ? number : -1;
        }
    }

    static final class Scales extends FailsOnce {
        @Override
        long compute(int number) {
            return (long) number * Settings.factor;
        }
    }

    static final class CountsAndScales extends FailsOnce {
        private static long calls;

        @Override
        long compute(int number) {
            return calls++ * Settings.factor;
        }
    }

    @BeforeAll
    static void start() {
        Settings.factor = 10;
        jangada = Jangada.embedded();
    }

    @AfterAll
    static void stop() {
        jangada.close();
    }

    private List<String> run(Class<? extends JobDefinition> type, UnaryOperator<Job> options) throws IOException {
        Path work = Files.createTempDirectory(directory, "job");
        jangada.run(options.apply(Job.of(type)
                .arg("marker", work.resolve("marker").toString())
                .input(Files.writeString(work.resolve("in"), "0\n1\n2\n3\n"))
                .output(work.resolve("out"))));
        return Files.readAllLines(work.resolve("out/part-m-00000"));
    }

    @Test
    void retryGetsNewStaticFields() throws IOException {
        assertThat(run(Remembers.class, job -> job.attempts(2))).containsExactly("0", "1", "2", "3");
        assertThat(run(Remembers.class, job -> job.skippableRecords(1).arg("marker", "")))
                .as("each of three attempts, although an earlier job has filled the field")
                .containsExactly("0", "1", "3");
        assertThat(run(RemembersInBits.class, job -> job.attempts(2))).containsExactly("0", "1", "2", "3");
    }

    @Test
    void retryKeepsAValueThatTheProgramHasSet() throws IOException {
        assertThat(run(Scales.class, job -> job.attempts(2))).containsExactly("0", "10", "20", "30");
    }

    @Test
    void jobFailsIfNeitherTheOldNorNewClassesAreRight() {
        assertThatThrownBy(() -> run(CountsAndScales.class, job -> job.attempts(2)))
                .hasMessageContainingAll("cannot be retried", "CountsAndScales.calls", "Settings.factor");
    }
}
