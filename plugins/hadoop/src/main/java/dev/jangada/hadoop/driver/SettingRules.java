package dev.jangada.hadoop.driver;

import dev.jangada.hadoop.job.Settings;
import dev.jangada.hadoop.job.TemporarySettings;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.apache.hadoop.conf.Configuration;
import org.apache.hadoop.io.Text;
import org.apache.hadoop.mapred.JobConf;
import org.apache.hadoop.mapreduce.Job;
import org.apache.hadoop.mapreduce.MRJobConfig;
import org.apache.hadoop.security.Credentials;

/** Decides which of a job's settings are refused, ignored or kept from the masters. Thread-safe. */
final class SettingRules {
    private static final String PARTIAL = "Jangada publishes no partial output";
    private static final String SKIPPING = "Hadoop jobs cannot skip records; handle bad records in the program";

    /** The settings that must have their default values, and why. */
    static final Map<String, String> REFUSED = new TreeMap<>(Map.of(
            "hadoop.security.authentication", "Kerberos tokens would be stored in the masters' log",
            "mapreduce.job.encrypted-intermediate-data",
                    "Jangada encrypts the shuffle on the network, but not on disk; encrypt the workers' disks",
            "mapreduce.job.map.output.collector.class", "Jangada sorts the map output itself",
            "mapreduce.job.reduce.shuffle.consumer.plugin.class", "Jangada has its own shuffle",
            "mapreduce.job.shuffle.provider.services", "Jangada has its own shuffle",
            "mapreduce.map.failures.maxpercent", PARTIAL,
            "mapreduce.reduce.failures.maxpercent", PARTIAL,
            "mapreduce.map.skip.maxrecords", SKIPPING,
            "mapreduce.reduce.skip.maxgroups", SKIPPING));

    /** The beginnings of the names of the settings that have no effect. None of them changes a job's result. */
    static final List<String> IGNORED = List.of(
            "map.sort.class",
            "mapreduce.am.",
            "mapreduce.application.",
            "mapreduce.job.acl-",
            "mapreduce.job.end-notification.",
            "mapreduce.job.jvm.numtasks",
            "mapreduce.job.node-label-expression",
            "mapreduce.job.queuename",
            "mapreduce.job.reduce.slowstart.",
            "mapreduce.job.running.",
            "mapreduce.job.speculative.",
            "mapreduce.job.ubertask.",
            "mapreduce.map.cpu.vcores",
            "mapreduce.map.output.compress",
            "mapreduce.map.sort.spill.percent",
            "mapreduce.reduce.cpu.vcores",
            "mapreduce.reduce.merge.",
            "mapreduce.reduce.shuffle.",
            "mapreduce.task.files.preserve.",
            "mapreduce.task.io.sort.factor",
            "mapreduce.task.profile",
            "yarn.app.mapreduce.am.");

    private static final Pattern SECRET = Pattern.compile(
            "(?i).*(secret|password|passwd|secret.?(access.?)?key|private.?key|keystore\\.pass|session\\.token)"
                    + "|fs\\.azure\\.(account\\.key|sas)\\..*|fs\\.s3a\\..*encryption\\.key");

    /** The submitter adds this key for Hadoop's own shuffle. */
    private static final Text SHUFFLE_KEY = new Text("MapReduceShuffleToken");

    private static final String POLL_MILLIS = "50";
    private static final Set<String> REPORTED = ConcurrentHashMap.newKeySet();

    private SettingRules() {}

    /** Holds Hadoop's defaults, which are loaded on first use. */
    private static final class Defaults {
        static final Configuration VALUES = new Configuration(false);

        static {
            Stream.of("core", "mapred", "yarn").forEach(name -> VALUES.addResource(name + "-default.xml"));
        }
    }

    /** Changes the settings that Hadoop's client acts on before it submits a job. */
    static void beforeSubmission(Configuration job) {
        // Hadoop's client would wait up to five seconds after the end of each job.
        TemporarySettings.replace(job, Job.COMPLETION_POLL_INTERVAL_KEY, POLL_MILLIS);
        TemporarySettings.replace(job, Job.PROGRESS_MONITOR_POLL_INTERVAL_KEY, POLL_MILLIS);
        // It would ship all of Hadoop with each job, and contact YARN's shared cache.
        TemporarySettings.replace(job, MRJobConfig.MAPREDUCE_APPLICATION_FRAMEWORK_PATH, null);
        TemporarySettings.replace(job, MRJobConfig.SHARED_CACHE_MODE, null);
    }

    /**
     * Checks that a job can run, and reports the ignored settings that this driver has not reported yet.
     *
     * @throws IOException if it cannot; the message names the settings
     */
    static void check(JobConf job, Credentials credentials) throws IOException {
        List<String> problems = new ArrayList<>();
        REFUSED.forEach((name, reason) -> {
            if (isSet(job, name)) {
                problems.add(
                        name + "=" + job.get(name) + " is not supported, because " + reason + ": remove the setting");
            }
        });
        if (credentials.numberOfTokens() > 0 || !Set.of(SHUFFLE_KEY).containsAll(credentials.getAllSecretKeys())) {
            problems.add("the job has delegation tokens or secret keys (mapreduce.job.credentials.*, or"
                    + " Job.getCredentials), which would be stored in the masters' log: give them to the"
                    + " workers instead");
        }
        if (!problems.isEmpty()) {
            throw refusal(problems);
        }
        List<String> ignored = names(job).stream()
                .filter(name -> IGNORED.stream().anyMatch(name::startsWith) && isSet(job, name))
                .filter(REPORTED::add)
                .toList();
        if (!ignored.isEmpty()) {
            System.err.println("jangada: these settings have no effect: " + String.join(", ", ignored));
        }
    }

    /** Prints a notice, unless this driver has printed it before. */
    static void reportOnce(String notice) {
        if (REPORTED.add(notice)) {
            System.err.println("jangada: " + notice);
        }
    }

    private static boolean isSet(Configuration job, String name) {
        String value = job.getTrimmed(name, "");
        return !value.isEmpty()
                && !value.equalsIgnoreCase(Defaults.VALUES.getTrimmed(name, name.endsWith("maxpercent") ? "0" : ""))
                && !Objects.equals(job.getRaw(name), Defaults.VALUES.getRaw(name));
    }

    private static Set<String> names(Configuration job) {
        Set<String> names = new TreeSet<>();
        job.forEach(setting -> names.add(setting.getKey()));
        return names;
    }

    /**
     * Removes the secrets that come from site files, which workers have too.
     *
     * @throws IOException if the program or the command line has set a secret
     */
    static void removeSecrets(JobConf job) throws IOException {
        Configuration site = new JobConf();
        job.getTrimmedStringCollection(Settings.OMIT).forEach(job::unset);
        List<String> problems = new ArrayList<>();
        for (String name : names(job)) {
            String value = Objects.requireNonNullElse(job.getRaw(name), "");
            boolean isSecret = SECRET.matcher(name).matches()
                    && !value.matches("(?i)|true|false|\\$\\{env\\.\\w+}")
                    && !job.getTrimmedStringCollection(Settings.PUBLIC).contains(name);
            if (isSecret && value.equals(site.getRaw(name))) {
                job.unset(name);
            } else if (isSecret) {
                problems.add(name
                        + " looks like a secret, and would be stored in the masters' log: set it in the workers'"
                        + " core-site.xml and list it in " + Settings.OMIT + ", or list it in " + Settings.PUBLIC
                        + " if it is no secret");
            }
        }
        if (!problems.isEmpty()) {
            throw refusal(problems);
        }
    }

    private static IOException refusal(List<String> problems) {
        return new IOException("Jangada cannot run this job: " + String.join("; ", problems) + ".");
    }
}
