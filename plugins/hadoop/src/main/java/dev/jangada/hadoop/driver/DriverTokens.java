package dev.jangada.hadoop.driver;

import dev.jangada.hadoop.job.Settings;
import dev.jangada.hadoop.protocol.Field;
import dev.jangada.hadoop.protocol.Message;
import java.io.File;
import java.io.IOException;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import java.util.zip.ZipFile;
import org.apache.hadoop.conf.Configuration;
import org.apache.hadoop.fs.FileStatus;
import org.apache.hadoop.fs.FileSystem;
import org.apache.hadoop.fs.Path;
import org.apache.hadoop.io.MD5Hash;
import org.apache.hadoop.mapred.FileOutputFormat;
import org.apache.hadoop.mapred.JobConf;

/**
 * Matches the jobs of a driver with those of an earlier run that had the same token. Thread-safe.
 *
 * <p>A job's key is its output directory, or its name and count if it has none. The order of submission would not do:
 * many drivers write to a temporary directory with a new name in each run, and would attach to a job that wrote
 * elsewhere.
 */
final class DriverTokens {
    private final GatewayProcess gateway;
    private final boolean isEmbedded;
    private final String generated = UUID.randomUUID().toString();
    /** How many jobs this driver has had for each output or name. */
    private final Map<String, Integer> counts = new ConcurrentHashMap<>();
    /** The input version of the latest job that this driver has had for each output. */
    private final Map<String, Long> versions = new ConcurrentHashMap<>();

    /**
     * The identity of a job.
     *
     * @param existing the gateway's description of the job to attach to, if there is one
     */
    record Claim(
            String token,
            String key,
            List<String> fingerprint,
            int retry,
            long inputVersion,
            Optional<Message> existing) {
        Message addTo(Message request) {
            return request.add(Field.TOKEN, token)
                    .add(Field.TOKEN, key)
                    .addAll(Field.FINGERPRINT, fingerprint)
                    .add(Field.RETRY, retry);
        }
    }

    DriverTokens(GatewayProcess gateway, boolean isEmbedded) {
        this.gateway = gateway;
        this.isEmbedded = isEmbedded;
    }

    /** Returns the user's token, from the job's settings or from {@code jangada hadoop --token}. */
    static Optional<String> given(Configuration job) {
        return Optional.ofNullable(job.get(Settings.TOKEN, System.getProperty(Settings.TOKEN)));
    }

    /**
     * Decides whether a job attaches to an earlier one. A job that has succeeded runs again if its output is gone,
     * because many drivers delete their output before they submit.
     *
     * @throws IOException if the token belongs to a different job, or to one whose result is stale
     */
    Claim claim(JobConf job, File jar) throws IOException {
        Optional<String> given = given(job);
        if (given.isPresent() && (isEmbedded || given.get().isBlank())) {
            throw new IOException(Settings.TOKEN + " must not be blank, and requires a cluster: set JANGADA_MASTERS");
        }
        Path output = FileOutputFormat.getOutputPath(job);
        String place = output == null
                ? job.getJobName()
                : output.getFileSystem(job).makeQualified(output).toString();
        int count = counts.merge(place, 1, Integer::sum);
        String key = output == null ? place + " " + count : place;
        // The name is left out, because Hadoop names a streaming job after its temporary jar.
        List<String> fingerprint = List.of(String.valueOf(count), digest(jar), commandLine());
        Claim first = new Claim(
                given.orElse(generated), key, fingerprint, output == null ? 0 : count - 1, 0, Optional.empty());
        if (given.isEmpty()) {
            return first;
        }
        Message found = gateway.call(first.addTo(new Message(Message.Kind.FIND)));
        boolean retriesFailed = job.getBoolean(Settings.RETRY_FAILED, Boolean.getBoolean(Settings.RETRY_FAILED));
        boolean isOwn = output != null && count > 1; // The latest job with this key is from this run of the driver.
        boolean isNew = isOwn
                || switch (found.find(Field.STATE).orElse("")) {
                    case "" -> true;
                    case "FAILED" -> retriesFailed;
                    case "SUCCEEDED" -> output != null && !DeferredOutputCheck.outputExists(job);
                    default -> false;
                };
        if (!isNew && !found.is(Field.IS_SAME)) {
            throw new IOException("this token was used to submit " + found.text(Field.JOB_ID) + ", which is a different"
                    + " job: use a new token, or run the same jar with the same arguments");
        }
        long version = inputVersion(job, place);
        versions.put(place, version);
        if (!isNew
                && found.text(Field.STATE).equals("SUCCEEDED")
                && !job.getBoolean(Settings.ACCEPT_STALE, Boolean.getBoolean(Settings.ACCEPT_STALE))) {
            requireCurrent(found, output != null, place, version);
        }
        return new Claim(
                first.token,
                key,
                fingerprint,
                found.number(Field.RETRY),
                version,
                isNew ? Optional.empty() : Optional.of(found));
    }

    /** A Hadoop job's output usually has no manifest, so only the masters can tell that another job has replaced it. */
    private static void requireCurrent(Message found, boolean hasOutput, String place, long version)
            throws IOException {
        String writer = found.text(Field.LATER_WRITER);
        boolean isReplaced = hasOutput && !writer.isEmpty();
        if (isReplaced || version != Long.parseLong(found.text(Field.INPUT_VERSION))) {
            throw new IOException(found.text(Field.JOB_ID) + " has this token and has succeeded, but "
                    + (isReplaced ? writer + " has replaced its output" : "its inputs have changed") + " since: remove "
                    + place
                    + " to compute it again, or set " + Settings.ACCEPT_STALE + "=true to keep it");
        }
    }

    /**
     * Hashes the names, lengths and modification times of a job's input files. The output of an earlier job of this
     * driver stands for that job's inputs, because each run may write it again.
     */
    private long inputVersion(JobConf job, String output) throws IOException {
        Set<Long> parts = new HashSet<>();
        for (Path input : JobPacker.inputPaths(job)) {
            FileSystem storage = input.getFileSystem(job);
            for (FileStatus match : Objects.requireNonNullElse(storage.globStatus(input), new FileStatus[0])) {
                addVersions(storage, match, output, parts);
            }
        }
        return parts.stream().mapToLong(Long::longValue).sum();
    }

    private void addVersions(FileSystem storage, FileStatus file, String output, Set<Long> parts) throws IOException {
        for (Path above = file.getPath(); above != null; above = above.getParent()) {
            Long derived = versions.get(above.toString());
            if (derived != null || above.toString().equals(output)) {
                parts.add(derived == null ? 0 : derived);
                return;
            }
        }
        if (!file.isDirectory()) {
            parts.add(MD5Hash.digest(file.getPath() + " " + file.getLen() + " " + file.getModificationTime())
                    .halfDigest());
            return;
        }
        for (FileStatus entry :
                storage.listStatus(file.getPath(), path -> !path.getName().matches("(?s)[._].*"))) {
            addVersions(storage, entry, output, parts);
        }
    }

    /** The driver's arguments stand for its inputs and settings, which may contain names that differ in each run. */
    private static String commandLine() {
        return System.getProperty("sun.java.command", "");
    }

    /** Hashes the entries of a jar without their times, because Hadoop Streaming packs a new jar in each run. */
    private static String digest(File jar) throws IOException {
        if (!jar.exists()) {
            return "";
        }
        try (ZipFile zip = new ZipFile(jar)) {
            return MD5Hash.digest(zip.stream()
                            .map(entry -> entry.getName() + " " + entry.getSize() + " " + entry.getCrc())
                            .sorted()
                            .collect(Collectors.joining("\n")))
                    .toString();
        }
    }
}
