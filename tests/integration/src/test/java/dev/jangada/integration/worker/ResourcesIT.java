package dev.jangada.integration.worker;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.jangada.api.Command;
import dev.jangada.api.JobBuilder;
import dev.jangada.api.JobDefinition;
import dev.jangada.api.Resources;
import dev.jangada.api.function.Collector;
import dev.jangada.api.function.Operator;
import dev.jangada.api.function.TaskContext;
import dev.jangada.api.type.Type;
import dev.jangada.chaos.junit.JangadaCluster;
import dev.jangada.cli.TestTerminal;
import dev.jangada.client.Job;
import dev.jangada.client.JobHandle;
import dev.jangada.client.JobState;
import dev.jangada.client.JobStatus;
import dev.jangada.integration.support.Outputs;
import dev.jangada.testsupport.Timeouts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Tests resources with real processes. The GPUs are pretended: a task locks a device by creating a directory. */
@Tag("processes")
class ResourcesIT {
    @RegisterExtension
    static final JangadaCluster CLUSTER = JangadaCluster.of(1, 1)
            .slots(4)
            .launchedWith(options -> options.withVariable("CUDA_VISIBLE_DEVICES", "3,5")
                    .withVariable("JANGADA_RESOURCE", "memory=1GiB"));

    /** Pipes its input through a script, and adds the GPUs that a Java operator of the same task sees. */
    public static final class Script implements JobDefinition {
        @Override
        public void define(JobBuilder job) {
            Resources needs = Resources.NONE
                    .with("gpu", job.arguments().intValue("gpus", 0))
                    .memory((long) job.arguments().intValue("mebibytes", 0) << 20)
                    .maxTasks(job.arguments().intValue("tasks", 0));
            job.readText()
                    .pipe(Command.shell("cat >/dev/null; " + job.arguments().string("script"))
                            .env("MKL_NUM_THREADS", "7"))
                    .withResources(needs)
                    .transform(Type.STRING, AppendGpus::new)
                    .writeText();
        }
    }

    @SuppressWarnings("NullAway.Init") // Set by open.
    private static final class AppendGpus implements Operator<String, String> {
        private Collector<String> out;
        private String gpus;

        @Override
        public void open(TaskContext context, Collector<String> collector) {
            out = collector;
            gpus = context.gpus();
        }

        @Override
        public void accept(String line) {
            out.emit(line + " java=" + gpus);
        }
    }

    private static Job job(String name, int tasks, String script) throws IOException {
        Path input = Files.write(
                CLUSTER.data().resolve(name + ".txt"),
                IntStream.range(0, tasks).mapToObj(n -> "x".repeat(1023)).toList());
        return Job.of(Script.class)
                .input(input)
                .output(CLUSTER.data().resolve(name))
                .splitSize(1024)
                .attempts(1)
                .arg("script", script);
    }

    private static JobStatus end(JobHandle job, JobState expected) {
        JobStatus end = job.watch(status -> {}, Timeouts.LONG);
        assertThat(end.state()).as("%s", end.reason()).isEqualTo(expected);
        return end;
    }

    private static List<String> lines(String name) throws IOException {
        return Outputs.parts(CLUSTER.data().resolve(name)).values().stream()
                .flatMap(hex -> new String(HexFormat.of().parseHex(hex), UTF_8).lines())
                .toList();
    }

    /** Returns a script that fails if another task holds the lock. */
    private static String holding(String lock) {
        String directory = CLUSTER.data() + "/lock-" + lock;
        return "mkdir " + directory + "; sleep 0.3; rmdir " + directory + "; echo gpu=$CUDA_VISIBLE_DEVICES";
    }

    @Test
    void tasksOfTwoJobsNeverShareAGpu() throws IOException {
        String script = holding("$CUDA_VISIBLE_DEVICES");
        JobHandle first = CLUSTER.client().submit(job("first", 8, script).arg("gpus", "1"));
        JobHandle second = CLUSTER.client().submit(job("second", 8, script).arg("gpus", "1"));
        end(first, JobState.SUCCEEDED);
        end(second, JobState.SUCCEEDED);

        assertThat(List.of(lines("first"), lines("second")))
                .flatMap(all -> all)
                .hasSize(16)
                .containsOnly("gpu=3 java=3", "gpu=5 java=5");
    }

    @Test
    void limitOnTasksHoldsAndIsExplained() throws IOException {
        Path gate = CLUSTER.data().resolve("gate");
        String script = "until [ -e " + gate + " ]; do sleep 0.1; done; " + holding("all")
                + " $MKL_NUM_THREADS ${OMP_NUM_THREADS:+set}";
        JobHandle job = CLUSTER.client().submit(job("limited", 4, script).arg("tasks", "1"));
        CLUSTER.awaitThat("the limit is explained", () -> {
            TestTerminal terminal = new TestTerminal();
            terminal.run("jobs", "explain", job.id(), "--details", "--masters", CLUSTER.masterAddresses());
            return terminal.out().contains("allows at most 1 task at once");
        });
        Files.createFile(gate);
        end(job, JobState.SUCCEEDED);

        assertThat(lines("limited")).hasSize(4).containsOnly("gpu= 7 set java=");
    }

    @Test
    void commandThatExceedsItsMemoryIsNamed() throws IOException {
        Job job = job("greedy", 1, "{ head -c 100000000 /dev/zero; sleep 60; } | tail -n 1")
                .arg("mebibytes", "32");

        assertThat(end(CLUSTER.client().submit(job), JobState.FAILED).reason())
                .contains("ran out of memory: it used", "its task reserved 32 MiB; reserve more");
    }

    @Test
    void needThatNoWorkerMeetsIsRefused() throws IOException {
        Job job = job("unmet", 1, "true").arg("gpus", "3");

        assertThat(end(CLUSTER.client().submit(job), JobState.FAILED).reason()).contains("--resource gpu=3");
    }
}
