package dev.jangada.benchmarks.suite;

import dev.jangada.benchmarks.support.BenchmarkCluster;
import dev.jangada.benchmarks.support.DataGenerator;
import dev.jangada.benchmarks.support.Summary;
import dev.jangada.client.Jangada;
import dev.jangada.client.Job;
import dev.jangada.client.JobStatus;
import dev.jangada.client.Stage;
import dev.jangada.client.StageProgress;
import dev.jangada.s3server.S3Gateway;
import dev.jangada.s3server.S3Server;
import java.io.IOException;
import java.io.PrintWriter;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.IntStream;
import software.amazon.awssdk.auth.credentials.AwsBasicCredentials;
import software.amazon.awssdk.auth.credentials.StaticCredentialsProvider;
import software.amazon.awssdk.core.checksums.RequestChecksumCalculation;
import software.amazon.awssdk.core.checksums.ResponseChecksumValidation;
import software.amazon.awssdk.http.urlconnection.UrlConnectionHttpClient;
import software.amazon.awssdk.regions.Region;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.model.S3Object;

/**
 * Compares a word count from S3Proxy with the same job from a directory, and with reading through the AWS SDK alone. It
 * also checks that the outputs are equal.
 */
public final class StorageBenchmark {
    private static final int LARGE_OBJECTS = 10;
    private static final int SMALL_BYTES = 10_000;
    private static final int BUFFER_BYTES = 256 << 10;
    /** The approximate request latency of an object store in the same region. */
    private static final long LATENCY_MILLIS = 20;

    private final Path directory;
    private final PrintWriter out;
    private final int rounds;
    private final Map<String, OutputDigest> results = new HashMap<>();

    /** Creates a benchmark that works in {@code directory} and prints to {@code out}. */
    public StorageBenchmark(Path directory, PrintWriter out, int rounds) {
        this.directory = directory.toAbsolutePath();
        this.out = out;
        this.rounds = rounds;
    }

    /** Runs the benchmark and prints one line per measurement. */
    public void run(int megabytes, int objects) throws Exception {
        try (S3Server server = S3Server.start(directory.resolve("s3"));
                S3Client sdk = client(server.environment())) {
            String large = fill(sdk, LARGE_OBJECTS, megabytes * 1_000_000L / LARGE_OBJECTS);
            String small = fill(sdk, objects, SMALL_BYTES);
            out.printf(
                    "%d cores for S3Proxy, a master and a worker; medians of %d rounds%n",
                    Runtime.getRuntime().availableProcessors(), rounds);
            try (BenchmarkCluster cluster = cluster(server.port());
                    Jangada jangada = Jangada.connect(cluster.masters())) {
                count(jangada, large, true); // warm-up run
                compare(jangada, sdk, large);
                compare(jangada, sdk, small);
            }
            try (S3Gateway gateway = new S3Gateway(server.port());
                    BenchmarkCluster cluster = cluster(gateway.port());
                    Jangada jangada = Jangada.connect(cluster.masters())) {
                gateway.follow((request, store) -> {
                    Thread.sleep(LATENCY_MILLIS);
                    return store.call();
                });
                JobStatus job = count(jangada, small, true);
                out.printf(
                        Locale.ROOT,
                        "%s, one run with %d ms added to each request: %.1f s, %d requests, %d map tasks%n",
                        small,
                        LATENCY_MILLIS,
                        seconds(job),
                        gateway.requests(),
                        maps(job));
            }
        }
    }

    private BenchmarkCluster cluster(int port) throws IOException, InterruptedException {
        return BenchmarkCluster.start(
                System.getProperty("jangada.launcher", "bin/jangada"),
                directory.resolve("cluster-" + port),
                List.of("--masters", "1", "--workers", "1"),
                S3Server.environment(port));
    }

    private static S3Client client(Map<String, String> settings) {
        return S3Client.builder()
                .httpClientBuilder(UrlConnectionHttpClient.builder())
                .requestChecksumCalculation(RequestChecksumCalculation.WHEN_REQUIRED)
                .responseChecksumValidation(ResponseChecksumValidation.WHEN_REQUIRED)
                .endpointOverride(URI.create(settings.getOrDefault("AWS_ENDPOINT_URL_S3", "")))
                .credentialsProvider(StaticCredentialsProvider.create(AwsBasicCredentials.create(
                        settings.get("AWS_ACCESS_KEY_ID"), settings.get("AWS_SECRET_ACCESS_KEY"))))
                .region(Region.US_EAST_1)
                .forcePathStyle(true)
                .build();
    }

    /**
     * Writes the same texts to a directory and to the bucket, unless they exist from an earlier run. Returns their
     * name.
     */
    private String fill(S3Client sdk, int files, long bytes) throws IOException {
        String name = files + "-of-" + bytes + "-bytes";
        Path done = Files.createDirectories(directory.resolve(name)).resolve("_SUCCESS");
        if (!Files.exists(done)) {
            DataGenerator.Texts texts = new DataGenerator.Texts(1);
            for (int file = 0; file < files; file++) {
                texts.write(directory.resolve(name + "/" + file), bytes, file);
            }
            IntStream.range(0, files)
                    .parallel()
                    .mapToObj(file -> name + "/" + file)
                    .forEach(key -> sdk.putObject(
                            request -> request.bucket(S3Server.BUCKET).key(key), directory.resolve(key)));
            Files.createFile(done);
        }
        return name;
    }

    private void compare(Jangada jangada, S3Client sdk, String name) throws IOException {
        Map<String, List<Double>> seconds = new LinkedHashMap<>();
        for (int round = 0; round < rounds; round++) {
            for (boolean fromS3 : List.of(false, true)) {
                JobStatus job = count(jangada, name, fromS3);
                String what =
                        "word count from " + (fromS3 ? "S3Proxy" : "a directory") + ", " + maps(job) + " map tasks";
                seconds.computeIfAbsent(what, absent -> new ArrayList<>()).add(seconds(job));
            }
            seconds.computeIfAbsent("the SDK alone lists and reads", absent -> new ArrayList<>())
                    .add(readAll(sdk, name));
        }
        seconds.forEach((what, all) -> {
            Summary summary = Summary.of(all);
            out.printf(
                    Locale.ROOT,
                    "%s, %s: %.1f s (%.1f to %.1f)%n",
                    name,
                    what,
                    summary.median(),
                    summary.minimum(),
                    summary.maximum());
        });
    }

    private JobStatus count(Jangada jangada, String name, boolean fromS3) throws IOException {
        Path output = directory.resolve("counts");
        String input = fromS3
                ? "s3://" + S3Server.BUCKET + "/" + name
                : directory.resolve(name).toString();
        JobStatus job =
                jangada.run(Job.builtIn("wordcount").input(input).output(output).overwrite());
        OutputDigest result = OutputDigest.of(output, false);
        if (!results.computeIfAbsent(name, absent -> result).equals(result)) {
            throw new IOException("the counts of " + input + " differ from those before: see " + output);
        }
        return job;
    }

    private static double seconds(JobStatus job) {
        return job.duration().orElseThrow().toMillis() / 1e3;
    }

    private static long maps(JobStatus job) {
        return job.stages().stream()
                .filter(stage -> stage.stage() == Stage.MAP)
                .mapToLong(StageProgress::tasks)
                .sum();
    }

    /** Reads all objects with one thread per core, and returns the time in seconds. */
    private static double readAll(S3Client sdk, String name) {
        long begin = System.nanoTime();
        List<S3Object> all = sdk
                .listObjectsV2Paginator(
                        request -> request.bucket(S3Server.BUCKET).prefix(name + "/"))
                .contents()
                .stream()
                .toList();
        all.parallelStream()
                .forEach(object ->
                        sdk.getObject(request -> request.bucket(S3Server.BUCKET).key(object.key()), (response, in) -> {
                            byte[] buffer = new byte[(int) Math.min(BUFFER_BYTES, object.size())];
                            long bytes = 0;
                            for (int read = 0; read >= 0; read = in.read(buffer)) {
                                bytes += read;
                            }
                            return bytes;
                        }));
        return (System.nanoTime() - begin) / 1e9;
    }
}
