package dev.jangada.benchmarks.suite;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.jangada.api.text.Utf8;
import dev.jangada.benchmarks.jobs.ExecWorkflow;
import dev.jangada.benchmarks.support.BenchmarkCluster;
import dev.jangada.benchmarks.support.DataGenerator;
import dev.jangada.benchmarks.support.Summary;
import dev.jangada.client.Jangada;
import dev.jangada.client.Job;
import dev.jangada.client.JobStatus;
import dev.jangada.data.Snapshot;
import dev.jangada.data.Warehouse;
import dev.jangada.engine.task.Counter;
import dev.jangada.s3server.S3Server;
import dev.jangada.storage.fs.FileTrees;
import java.io.BufferedInputStream;
import java.io.BufferedWriter;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;

/**
 * Measures named data sets with a warehouse in S3Proxy: the workers' cache, the {@code memory} option of {@code Exec},
 * and single-key lookups. It also checks that repeated jobs give the same output.
 */
public final class DataSetBenchmark {
    private static final int OBJECT_BYTES = 1_000;
    private static final int ROUNDS = 3;
    private static final int GETS = 100;

    /** The workflows read this fraction (1/n) of the text. */
    private static final int WORKFLOW_SHARE = 20;

    private final Path directory;
    private final PrintWriter out;
    private final Warehouse warehouse = Warehouse.at("s3://" + S3Server.BUCKET + "/home");
    private final Map<String, OutputDigest> results = new HashMap<>();
    private final Map<String, List<Double>> seconds = new LinkedHashMap<>();

    /** Creates a benchmark that works in {@code directory} and prints to {@code out}. */
    public DataSetBenchmark(Path directory, PrintWriter out) {
        this.directory = directory.toAbsolutePath();
        this.out = out;
    }

    /** Runs the benchmark and prints one line per measurement. */
    public void run(int megabytes, Programs programs) throws Exception {
        try (S3Server server = S3Server.start(directory.resolve("s3"));
                BenchmarkCluster cluster = BenchmarkCluster.start(
                        programs.launcher(),
                        directory.resolve("cluster"),
                        List.of("--masters", "1", "--slots", "1"),
                        server.environment());
                Jangada jangada = Jangada.connect(cluster.masters())) {
            S3Server.useInThisProcess(server.port());
            int objects = put(jangada, "large", megabytes * 1_000_000L, 8);
            put(jangada, "texts", megabytes * 1_000_000L / WORKFLOW_SHARE, 2);
            get(objects);
            Job count = Job.builtIn("wordcount").input("data:large");
            for (int round = 0; round < ROUNDS; round++) {
                FileTrees.delete(directory.resolve("cluster/nodes/w1/cache"));
                FileTrees.delete(directory.resolve("cluster/nodes/w2/cache"));
                for (String which : List.of("first job", "second job")) {
                    JobStatus job = time(jangada, count, "word count", which);
                    out.printf(
                            "word count, %s: %d MB read from the warehouse%n",
                            which, job.counters().getOrDefault(Counter.DATA_FETCHED_BYTES.label(), 0L) / 1_000_000);
                }
                for (String workflow : ExecWorkflow.ALL) {
                    for (boolean memory : List.of(round % 2 == 1, round % 2 == 0)) {
                        time(
                                jangada,
                                Job.jar(programs.jobsJar(), ExecWorkflow.class.getName())
                                        .arg("workflow", workflow)
                                        .arg("memory", String.valueOf(memory))
                                        .reducers(2),
                                workflow,
                                memory ? "memory" : "files");
                    }
                }
            }
        }
        seconds.forEach((what, all) -> out.println(what + ": " + Summary.of(all).in("s")));
    }

    /** Creates a data set with numeric keys and returns the number of objects. */
    private int put(Jangada jangada, String name, long bytes, int parts) throws IOException {
        Path text = directory.resolve("text");
        Path lines = directory.resolve("objects");
        DataGenerator.text(text, bytes, Inputs.SEED);
        int count = 0;
        try (InputStream in = new BufferedInputStream(Files.newInputStream(text));
                BufferedWriter to = Files.newBufferedWriter(lines)) {
            for (byte[] value = in.readNBytes(OBJECT_BYTES); value.length > 0; value = in.readNBytes(OBJECT_BYTES)) {
                to.write(count++ + "\t" + new String(value, UTF_8).replace('\n', ' ') + "\n");
            }
        }
        jangada.run(Job.builtIn("put")
                .arg("key", "1")
                .input(lines)
                .output("data:" + name)
                .overwrite()
                .reducers(parts)
                .warehouse(warehouse));
        return count;
    }

    private void get(int objects) throws IOException {
        Random random = new Random(Inputs.SEED);
        List<Double> millis = new ArrayList<>();
        List<Double> kilobytes = new ArrayList<>();
        for (int i = 0; i < GETS; i++) {
            long begin = System.nanoTime();
            Snapshot snapshot = warehouse.versions("large").snapshot();
            snapshot.requireKeys(List.of(Utf8.of(String.valueOf(random.nextInt(objects)))));
            millis.add((System.nanoTime() - begin) / 1e6);
            kilobytes.add(snapshot.fetchedBytes() / 1e3);
        }
        out.println("one get of " + objects + " objects: " + Summary.of(millis).in("ms") + ", "
                + Summary.of(kilobytes).in("kB"));
    }

    private JobStatus time(Jangada jangada, Job job, String work, String how) throws IOException {
        Path output = directory.resolve("output");
        JobStatus end = jangada.run(job.warehouse(warehouse).output(output).overwrite());
        seconds.computeIfAbsent(work + ", " + how, absent -> new ArrayList<>())
                .add(end.duration().orElseThrow().toMillis() / 1e3);
        OutputDigest result = OutputDigest.of(output, false);
        if (!results.computeIfAbsent(work, absent -> result).equals(result)) {
            throw new IOException(work + " with " + how + " gave a different output than before: see " + output);
        }
        return end;
    }
}
