package dev.jangada.integration.deployment;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import dev.jangada.integration.support.ExternalCommand;
import dev.jangada.integration.support.OperatorSession;
import dev.jangada.integration.support.UserShell;
import dev.jangada.testsupport.LongForm;
import dev.jangada.testsupport.Timeouts;
import dev.jangada.testsupport.Tool;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs the script of the guide on a real Slurm. */
@LongForm
@Tag("processes")
class SlurmIT {
    private static final int FILES = 12;

    /**
     * Each function logs when it has finished a record. It first waits until the test has opened the record's gate,
     * so every generation of workers ends with unfinished tasks.
     */
    private static final String JOB = """
            import os, time, jangada
            HERE = os.getcwd()
            def gated(stage, number):
                with open(f"{HERE}/began", "a") as log:
                    log.write(f"{stage} {number}\\n")
                while not os.path.exists(f"{HERE}/gates/{stage}-{number}"):
                    time.sleep(0.05)
                with open(f"{HERE}/finished", "a") as log:
                    log.write(f"{stage} {number}\\n")
                return number
            def define(job):
                numbers = job.read_text().map(lambda line: gated("map", int(line))).key_by(lambda n: n % 4).sum()
                numbers.values().key_by(lambda n: 0).sum().values().map(lambda n: gated("last", n)).write_text()
            jangada.run(define)
            """;

    @TempDir
    private Path directory;

    private String environment = "";

    private String run(String script) {
        return new UserShell(directory).succeed(environment + script);
    }

    private JsonNode status() throws IOException {
        run("jangada jobs status job-1 --json > status");
        return OperatorSession.JSON.readTree(directory.resolve("status").toFile());
    }

    private List<String> lines(String file) throws IOException {
        return Files.readAllLines(directory.resolve(file));
    }

    private void submitWorkers(String options) {
        run("sbatch --array=1-2 --cpus-per-task=1 --mem-per-cpu=1G " + options + " workers.sbatch --allow-write=$PWD");
    }

    private void awaitNoAllocation() {
        await().atMost(Duration.ofMinutes(4))
                .pollInterval(Duration.ofSeconds(1))
                .until(() -> run("squeue -h").isBlank());
    }

    /** Lets the workers finish the files up to a number, and waits until each is in a task that it cannot finish. */
    private void advanceTo(int files) throws IOException {
        int begun = lines("began").size();
        int finished = lines("finished").size();
        for (int file = 0; file < files; file++) {
            new UserShell(directory).write("gates/map-" + file, "");
        }
        await().atMost(Timeouts.LONG)
                .until(() -> lines("began").size() >= begun + files - finished + (files < FILES ? 2 : 1));
    }

    @Test
    void jobOutlivesItsAllocationsAndItsMasters() throws Exception {
        UserShell shell = new UserShell(directory);
        Tool.PYTHON_NEWEST.require();
        String guide = Files.readString(ExternalCommand.PROJECT.resolve("docs/guides/slurm.md"));
        shell.write(
                "workers.sbatch",
                guide.replaceFirst("(?s).*?```bash\n(.*?)```.*", "$1").replace("idle 5m", "idle 15s"));
        shell.write("job.py", JOB);
        for (int file = 0; file < FILES; file++) {
            shell.write("data/in/%02d".formatted(file), "%02d\n".formatted(file));
        }
        run("touch began finished; mkdir gates tmp");
        try (SlurmServer slurm = new SlurmServer(directory.resolve("slurm"))) {
            environment = slurm.export() + "unset JANGADA_SECURITY; export TMPDIR=$PWD/tmp; ";
            environment += "export JANGADA_MASTERS="
                    + run("jangada cluster start --dir cluster --host $(hostname) --worker-count 0 2>/dev/null")
                            .strip()
                    + "; ";
            try {
                outlive(shell);
            } finally {
                run(
                        "scancel --name jangada --signal KILL --full; scancel --name jangada; jangada cluster stop --dir cluster");
            }
        }
    }

    private void outlive(UserShell shell) throws IOException {
        run("python3 job.py $PWD/data/in --output $PWD/data/out --split-size 3 --reduce-tasks 2 --attempts 1"
                + " --no-speculation --detach");

        // The first generation reaches its time limit. Slurm then signals all of its processes at once.
        submitWorkers("--time=1 --signal=B:CONT@1");
        advanceTo(4);
        awaitNoAllocation();

        run("jangada cluster stop --dir cluster; jangada cluster start --dir cluster");

        // The second is cancelled.
        submitWorkers("");
        advanceTo(8);
        run("scancel --name jangada");
        awaitNoAllocation();

        // The third finishes the job, and then exits by itself.
        submitWorkers("");
        advanceTo(FILES);
        shell.write("gates/last-66", "");
        run("jangada jobs watch job-1");
        awaitNoAllocation();

        assertThat(shell.lines("data/out")).containsExactly("66");
        assertThat(lines("finished")).hasSize(FILES + 1).doesNotHaveDuplicates();
        assertThat(lines("began")).hasSize(FILES + 1 + 4);
        assertThat(status().path("state").asText()).contains("SUCCEEDED");
    }
}
