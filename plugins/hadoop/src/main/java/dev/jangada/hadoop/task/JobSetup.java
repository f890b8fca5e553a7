package dev.jangada.hadoop.task;

import dev.jangada.hadoop.protocol.ShippedNames;
import java.io.File;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.apache.hadoop.fs.FileSystem;
import org.apache.hadoop.fs.FileUtil;
import org.apache.hadoop.mapred.JobConf;
import org.apache.hadoop.mapreduce.MRConfig;
import org.apache.hadoop.mapreduce.MRJobConfig;
import org.apache.hadoop.mapreduce.counters.Limits;
import org.apache.hadoop.security.UserGroupInformation;
import org.apache.hadoop.util.ApplicationClassLoader;
import org.jspecify.annotations.Nullable;

/**
 * Gives each attempt in this JVM a configuration, a working directory and classes of its own. Owned by the main thread.
 */
final class JobSetup {
    private static final String REPORT_MILLIS = "500";
    private static final Path WORKING_DIRECTORY = Path.of("").toAbsolutePath();

    private final Path shipped;
    private final DistributedCache cache;
    private @Nullable JobConf base;

    JobSetup(Path shipped, Path cacheDirectory, Optional<Path> jar) {
        this.shipped = shipped;
        this.cache = new DistributedCache(shipped, cacheDirectory, jar);
    }

    /** Returns the location of the serialized splits. */
    String splits() {
        return hadoopPath(shipped.resolve(ShippedNames.SPLITS)).toString();
    }

    /** Returns the job's class path. Call this after {@link #prepare}. */
    List<Path> classPath() {
        return cache.classPath();
    }

    String configurationFile() {
        return shipped.resolve(ShippedNames.CONFIGURATION).toString();
    }

    static org.apache.hadoop.fs.Path hadoopPath(Path local) {
        return new org.apache.hadoop.fs.Path("file", null, local.toString());
    }

    /** Prepares an attempt, and sets the thread's context class loader to its classes. */
    JobConf prepare(Path work, Runnable progress) throws IOException {
        JobConf loaded = base == null ? load(progress) : base;
        base = loaded;
        JobConf job = new JobConf(loaded);
        job.set(MRConfig.LOCAL_DIR, work.toString());
        job.set(MRJobConfig.JOB_LOCAL_DIR, work.toString());
        for (File left : FileUtil.listFiles(WORKING_DIRECTORY.toFile())) {
            FileUtil.fullyDelete(left);
        }
        Files.createDirectories(WORKING_DIRECTORY.resolve("tmp"));
        cache.link(WORKING_DIRECTORY);
        ClassLoader classes = newLoader(job, cache.classPath());
        job.setClassLoader(classes);
        Thread.currentThread().setContextClassLoader(classes);
        FileSystem.clearStatistics();
        FileSystem.get(job).setWorkingDirectory(job.getWorkingDirectory());
        return job;
    }

    private JobConf load(Runnable progress) throws IOException {
        JobConf job = new JobConf(hadoopPath(shipped.resolve(ShippedNames.CONFIGURATION)));
        UserGroupInformation.setConfiguration(job);
        Limits.init(job);
        job.setIfUnset(MRJobConfig.TASK_PROGRESS_REPORT_INTERVAL, REPORT_MILLIS);
        job.setIfUnset("fs.file.impl", TaskFileSystem.class.getName());
        FileSystem.get(job).setWorkingDirectory(job.getWorkingDirectory());
        cache.localize(job, progress);
        FileSystem.closeAll();
        return job;
    }

    private static ClassLoader newLoader(JobConf job, List<Path> classPath) throws IOException {
        URL[] urls = new URL[classPath.size()];
        for (int i = 0; i < urls.length; i++) {
            urls[i] = classPath.get(i).toUri().toURL();
        }
        ClassLoader hadoop = JobSetup.class.getClassLoader();
        if (!job.getBoolean(MRJobConfig.MAPREDUCE_JOB_CLASSLOADER, false)) {
            return new URLClassLoader(urls, hadoop);
        }
        String system = job.get(
                MRJobConfig.MAPREDUCE_JOB_CLASSLOADER_SYSTEM_CLASSES, ApplicationClassLoader.SYSTEM_CLASSES_DEFAULT);
        ClassLoader first =
                new ApplicationClassLoader(urls, hadoop, List.of((system + ",dev.jangada.").split("\\s*,\\s*", -1)));
        // That loader never looks in the job's jars for a class in one of Hadoop's packages. This one does, last.
        return new URLClassLoader(urls, first);
    }
}
