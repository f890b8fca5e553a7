package dev.jangada.benchmarks.suite;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/**
 * Runs Hadoop's word count and TeraSort examples on YARN. The resource manager and node manager start before the measurement. The job
 * and each task get their own JVM, and one task runs per core.
 */
final class YarnContestant implements Contestant {
    private static final String SERVER = "org.apache.hadoop.yarn.server.";
    /** The resource manager's default metrics endpoint, which reports the number of nodes. */
    private static final URI METRICS = URI.create("http://localhost:8088/ws/v1/cluster/metrics");

    private static final Duration START_TIMEOUT = Duration.ofMinutes(2);
    private static final Duration START_POLL = Duration.ofMillis(200);
    private static final int STOP_TIMEOUT_SECONDS = 20;

    private static final int JOB_MEGABYTES = 2048;
    private static final int TASK_MEGABYTES = 3072;
    private static final String TASK_JVM = "-Xmx2400m -XX:+UseParallelGC";
    /** Larger than a text file, so that each is one task. Starting a JVM per 32 MB would be slower. */
    private static final long SPLIT_BYTES = 256L << 20;

    private final Programs programs;
    private final Path directory;
    private final int cores = Runtime.getRuntime().availableProcessors();
    private final List<Process> daemons = new ArrayList<>();

    /** Creates a contestant whose daemons write to {@code directory}. */
    YarnContestant(Programs programs, Path directory) {
        this.programs = programs;
        this.directory = directory.toAbsolutePath();
    }

    @Override
    public String name() {
        return "Hadoop 3.4.2 on YARN";
    }

    @Override
    public void open(Workload workload) throws IOException, InterruptedException {
        if (HadoopContestant.example(workload).isEmpty()) {
            return;
        }
        Files.createDirectories(directory);
        start(
                "resourcemanager.ResourceManager",
                "yarn.scheduler.capacity.root.queues=default",
                "yarn.scheduler.capacity.root.default.capacity=100",
                "yarn.scheduler.capacity.maximum-am-resource-percent=1");
        start(
                "nodemanager.NodeManager",
                "yarn.nodemanager.aux-services=mapreduce_shuffle",
                "yarn.nodemanager.log-dirs=" + directory.resolve("containers"),
                "yarn.nodemanager.resource.memory-mb=" + (JOB_MEGABYTES + cores * TASK_MEGABYTES),
                "yarn.nodemanager.vmem-check-enabled=false",
                "yarn.nodemanager.disk-health-checker.max-disk-utilization-per-disk-percentage=100");
        awaitNode();
    }

    @Override
    public Optional<List<String>> command(Workload workload, Path input, Path output) {
        if (HadoopContestant.example(workload).isEmpty()) {
            return Optional.empty();
        }
        return Optional.of(hadoop(
                "org.apache.hadoop.examples.ExampleDriver",
                List.of(HadoopContestant.example(workload)),
                List.of(
                        "mapreduce.framework.name=yarn",
                        "mapreduce.application.classpath=" + programs.yarnClassPath(),
                        "yarn.app.mapreduce.am.staging-dir=" + directory.resolve("staging"),
                        "yarn.app.mapreduce.am.resource.mb=" + JOB_MEGABYTES,
                        "mapreduce.job.ubertask.enable=false",
                        "mapreduce.map.memory.mb=" + TASK_MEGABYTES,
                        "mapreduce.map.java.opts=" + TASK_JVM,
                        "mapreduce.reduce.memory.mb=" + TASK_MEGABYTES,
                        "mapreduce.reduce.java.opts=" + TASK_JVM,
                        "mapreduce.job.reduces=" + cores,
                        // A reduce task that waits for map tasks would take a core from them.
                        "mapreduce.job.reduce.slowstart.completedmaps=1",
                        // Without HDFS, TeraSort's tasks look for its split points in the job's working directory.
                        "mapreduce.job.working.dir=" + output.toAbsolutePath(),
                        "fs.local.block.size=" + SPLIT_BYTES),
                List.of(
                        input.toAbsolutePath().toString(),
                        output.toAbsolutePath().toString())));
    }

    @Override
    public void close() throws InterruptedException {
        for (Process daemon : daemons) {
            daemon.destroy();
        }
        for (Process daemon : daemons) {
            if (!daemon.waitFor(STOP_TIMEOUT_SECONDS, TimeUnit.SECONDS)) {
                daemon.destroyForcibly();
            }
        }
        daemons.clear();
    }

    private void start(String daemon, String... settings) throws IOException {
        ProcessBuilder process = new ProcessBuilder(hadoop(SERVER + daemon, List.of(), List.of(settings), List.of()))
                .redirectErrorStream(true)
                .redirectOutput(directory.resolve(daemon + ".log").toFile());
        process.environment().put("JAVA_HOME", System.getProperty("java.home")); // Tasks inherit this variable.
        daemons.add(process.start());
    }

    private List<String> hadoop(String program, List<String> before, List<String> settings, List<String> after) {
        List<String> command = new ArrayList<>(List.of(Programs.java(), "-Xmx1g"));
        command.add("--add-opens=java.base/java.lang=ALL-UNNAMED");
        command.add("-Dlog4j.configuration=" + programs.yarnLogging().toUri());
        command.addAll(List.of("-cp", programs.yarnClassPath(), program));
        command.addAll(before);
        // Local files are reported to be on localhost. A node with another name would be passed over at first.
        command.addAll(List.of("-D", "yarn.resourcemanager.hostname=localhost"));
        command.addAll(List.of("-D", "yarn.nodemanager.hostname=localhost"));
        command.addAll(List.of("-D", "hadoop.tmp.dir=" + directory));
        settings.forEach(setting -> command.addAll(List.of("-D", setting)));
        command.addAll(after);
        return command;
    }

    private void awaitNode() throws IOException, InterruptedException {
        long deadline = System.nanoTime() + START_TIMEOUT.toNanos();
        while (!hasNode()) {
            if (System.nanoTime() > deadline || !daemons.stream().allMatch(Process::isAlive)) {
                throw new IOException("YARN did not start; " + directory + " has its logs");
            }
            Thread.sleep(START_POLL.toMillis());
        }
    }

    private static boolean hasNode() throws InterruptedException {
        try {
            HttpRequest request = HttpRequest.newBuilder(METRICS).build();
            return HttpClient.newHttpClient()
                    .send(request, BodyHandlers.ofString())
                    .body()
                    .contains("\"activeNodes\":1");
        } catch (IOException e) {
            return false; // The resource manager is not listening yet.
        }
    }
}
