package dev.jangada.hadoop.driver;

import java.io.IOException;
import org.apache.hadoop.conf.Configuration;
import org.apache.hadoop.fs.FileSystem;
import org.apache.hadoop.fs.Path;
import org.apache.hadoop.mapred.JobConf;
import org.apache.hadoop.mapred.RecordWriter;
import org.apache.hadoop.mapreduce.JobContext;
import org.apache.hadoop.mapreduce.JobID;
import org.apache.hadoop.mapreduce.MRJobConfig;
import org.apache.hadoop.mapreduce.lib.output.FileOutputFormat;
import org.apache.hadoop.mapreduce.lib.output.NullOutputFormat;
import org.apache.hadoop.mapreduce.task.JobContextImpl;
import org.apache.hadoop.util.Progressable;
import org.apache.hadoop.util.ReflectionUtils;

/**
 * Postpones Hadoop's check of an existing output until it is known whether the driver attaches to the job that wrote
 * it. Hadoop's client makes that check before it calls the plugin. This class stands in for the job's output format in
 * both APIs, and puts the real format back when the check calls it. Stateless.
 */
public final class DeferredOutputCheck<K, V> extends NullOutputFormat<K, V>
        implements org.apache.hadoop.mapred.OutputFormat<K, V> {
    private static final String REAL_FORMAT = "jangada.internal.output-format";
    private static final String IS_DEFERRED = "jangada.internal.output-check-deferred";

    /** Stands in for the output format of a job whose output exists. */
    static void install(Configuration job) throws IOException {
        String real = job.get(formatSetting(job), "");
        if (outputExists(job) && !real.equals(DeferredOutputCheck.class.getName())) {
            job.set(REAL_FORMAT, real);
            job.set(formatSetting(job), DeferredOutputCheck.class.getName());
        }
    }

    /** Returns whether the job has an output directory, and that directory exists. */
    static boolean outputExists(Configuration job) throws IOException {
        String output = job.get(FileOutputFormat.OUTDIR, "");
        return !output.isEmpty() && new Path(output).getFileSystem(job).exists(new Path(output));
    }

    /** Makes the check of the job's own format, if it was postponed. */
    static void run(JobConf job, JobID id) throws IOException, InterruptedException, ClassNotFoundException {
        if (job.getBoolean(IS_DEFERRED, false) && usesNewApi(job)) {
            JobContext context = new JobContextImpl(job, id);
            ReflectionUtils.newInstance(context.getOutputFormatClass(), job).checkOutputSpecs(context);
        } else if (job.getBoolean(IS_DEFERRED, false)) {
            job.getOutputFormat().checkOutputSpecs(FileSystem.getLocal(job), job);
        }
    }

    private static boolean usesNewApi(Configuration job) {
        boolean hasReduces = job.getInt(MRJobConfig.NUM_REDUCES, 1) > 0;
        return job.getBoolean(hasReduces ? "mapred.reducer.new-api" : "mapred.mapper.new-api", false);
    }

    private static String formatSetting(Configuration job) {
        return usesNewApi(job) ? MRJobConfig.OUTPUT_FORMAT_CLASS_ATTR : "mapred.output.format.class";
    }

    private static void restore(Configuration job) {
        String real = job.get(REAL_FORMAT, "");
        if (real.isEmpty()) {
            job.unset(formatSetting(job));
        } else {
            job.set(formatSetting(job), real);
        }
        job.setBoolean(IS_DEFERRED, true);
    }

    @Override
    public void checkOutputSpecs(JobContext context) {
        restore(context.getConfiguration());
    }

    @Override
    public void checkOutputSpecs(FileSystem ignored, JobConf job) {
        restore(job);
    }

    @Override
    public RecordWriter<K, V> getRecordWriter(FileSystem ignored, JobConf job, String name, Progressable progress)
            throws IOException {
        throw new IOException("the job's OutputFormat was not restored: submit the job without a token");
    }
}
