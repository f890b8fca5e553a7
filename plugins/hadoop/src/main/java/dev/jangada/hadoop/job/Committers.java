package dev.jangada.hadoop.job;

import java.io.IOException;
import org.apache.hadoop.conf.Configuration;
import org.apache.hadoop.fs.Path;
import org.apache.hadoop.mapred.JobConf;
import org.apache.hadoop.mapreduce.JobContext;
import org.apache.hadoop.mapreduce.OutputCommitter;
import org.apache.hadoop.mapreduce.TaskAttemptContext;
import org.apache.hadoop.mapreduce.TaskAttemptID;
import org.apache.hadoop.mapreduce.lib.output.FileOutputCommitter;
import org.apache.hadoop.mapreduce.lib.output.PathOutputCommitter;
import org.apache.hadoop.mapreduce.lib.output.PathOutputCommitterFactory;
import org.apache.hadoop.mapreduce.task.TaskAttemptContextImpl;
import org.apache.hadoop.util.ReflectionUtils;

/**
 * Finds a job's committer, and replaces {@code FileOutputCommitter}. The replacements only direct an attempt's files to
 * the directory that the worker has given it. The worker commits that directory, and the publish task makes it visible.
 */
public final class Committers {
    /** The setting that names the committer of the {@code mapred} API. */
    public static final String OLD_API_CLASS = "mapred.output.committer.class";

    private Committers() {}

    /** Returns whether the job's output is written with the {@code mapreduce} API. */
    public static boolean usesNewApi(JobConf job) {
        return job.getNumReduceTasks() == 0 ? job.getUseNewMapper() : job.getUseNewReducer();
    }

    /** Creates the job's committer. */
    public static OutputCommitter create(JobConf job, TaskAttemptID attempt)
            throws IOException, InterruptedException, ClassNotFoundException {
        if (!usesNewApi(job)) {
            return job.getOutputCommitter();
        }
        TaskAttemptContext context = new TaskAttemptContextImpl(job, attempt);
        return ReflectionUtils.newInstance(context.getOutputFormatClass(), job).getOutputCommitter(context);
    }

    /** Makes both APIs write to an attempt's directory. */
    public static void redirect(JobConf job, Path directory) {
        job.set(PathOutputCommitterFactory.COMMITTER_FACTORY_CLASS, Factory.class.getName());
        job.set(OLD_API_CLASS, OldApi.class.getName());
        job.set(Settings.ATTEMPT_DIRECTORY, directory.toString());
        job.set(JobContext.TASK_OUTPUT_DIR, directory.toString());
    }

    /** Returns whether a committer is the result of {@link #redirect}. */
    public static boolean isRedirected(OutputCommitter committer) {
        return committer instanceof NewApi || committer instanceof OldApi;
    }

    /** Creates the committers of the {@code mapreduce} API. Hadoop loads it by name. */
    public static final class Factory extends PathOutputCommitterFactory {
        @Override
        public PathOutputCommitter createOutputCommitter(Path output, TaskAttemptContext context) throws IOException {
            Configuration job = context.getConfiguration();
            Path ofJob = new Path(job.get(Settings.OUTPUT));
            Path attempt = new Path(job.get(Settings.ATTEMPT_DIRECTORY));
            if (output == null) {
                return new NewApi(ofJob, attempt, context);
            }
            // Some formats write further outputs by changing the output path in a copy of the configuration.
            String path = output.getFileSystem(job).makeQualified(output) + "/";
            if (!path.startsWith(ofJob + "/")) {
                return super.createOutputCommitter(output, context);
            }
            return new NewApi(
                    output, new Path(attempt + path.substring(ofJob.toString().length())), context);
        }
    }

    /** The committer of the {@code mapreduce} API. It is public, because Avro calls it by reflection. */
    public static final class NewApi extends FileOutputCommitter {
        private final Path directory;

        NewApi(Path output, Path directory, TaskAttemptContext context) throws IOException {
            super(output, (JobContext) context);
            this.directory = directory;
        }

        @Override
        public Path getWorkPath() {
            return directory;
        }

        @Override
        public Path getTaskAttemptPath(TaskAttemptContext context) {
            return directory;
        }

        @Override
        public void setupJob(JobContext context) {}

        @Override
        public void commitJob(JobContext context) {}

        @Override
        public boolean needsTaskCommit(TaskAttemptContext context) {
            return false;
        }

        @Override
        public void commitTask(TaskAttemptContext context) {}
    }

    /**
     * The committer of the {@code mapred} API, which takes its directory from the configuration. Hadoop loads it by
     * name.
     */
    public static final class OldApi extends org.apache.hadoop.mapred.FileOutputCommitter {
        @Override
        public void setupJob(org.apache.hadoop.mapred.JobContext context) {}

        @Override
        public boolean needsTaskCommit(org.apache.hadoop.mapred.TaskAttemptContext context) {
            return false;
        }

        @Override
        public void commitTask(org.apache.hadoop.mapred.TaskAttemptContext context) {}
    }
}
