package dev.jangada.hadoop.task;

import dev.jangada.common.Causes;
import dev.jangada.engine.run.KeyComparator;
import dev.jangada.engine.task.CorruptSegmentException;
import dev.jangada.engine.task.JobContractException;
import dev.jangada.engine.task.Segment;
import dev.jangada.engine.task.SegmentUnavailableException;
import dev.jangada.hadoop.job.Committers;
import dev.jangada.hadoop.job.CounterNames;
import dev.jangada.hadoop.job.KeyEncoding;
import dev.jangada.hadoop.job.Settings;
import dev.jangada.hadoop.job.Splits;
import dev.jangada.hadoop.job.TemporarySettings;
import dev.jangada.hadoop.protocol.Field;
import dev.jangada.hadoop.protocol.Message;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.apache.hadoop.fs.FileSystem;
import org.apache.hadoop.mapred.JobConf;
import org.apache.hadoop.mapred.MapTask;
import org.apache.hadoop.mapred.ReduceTask;
import org.apache.hadoop.mapred.Task;
import org.apache.hadoop.mapred.TaskAttemptID;
import org.apache.hadoop.mapreduce.JobID;
import org.apache.hadoop.mapreduce.MRConfig;
import org.apache.hadoop.mapreduce.MRJobConfig;
import org.apache.hadoop.mapreduce.TaskCounter;
import org.apache.hadoop.mapreduce.TaskType;
import org.apache.hadoop.mapreduce.split.JobSplit;
import org.apache.hadoop.util.StringUtils;
import org.jspecify.annotations.Nullable;

/**
 * The attempt that this JVM is running. Hadoop creates the collector and the shuffle by reflection, so they find it
 * with {@link #current}. The main thread runs it, and any thread may report a failure.
 */
final class Attempt {
    private static final int MAX_TRACE_LENGTH = 1 << 16;
    private static final int DEFAULT_SORT_MEBIBYTES = 100;

    private static volatile @Nullable Attempt running;

    private final Message request;
    private final Umbilical umbilical;
    private final Message done = new Message(Message.Kind.DONE);
    private final FirstFailure failure = new FirstFailure();

    private Optional<String> splitName = Optional.empty();
    private boolean allowsReuse;
    private long bufferBytes;

    Attempt(Message request, ExecutorLink executor) {
        this.request = request;
        this.umbilical = new Umbilical(executor, failure);
    }

    static Attempt current() {
        return Objects.requireNonNull(running);
    }

    /** Runs the attempt, and returns the answer for the executor. */
    Message run(JobSetup setup) {
        running = this;
        try {
            JobConf job = setup.prepare(workDirectory(), umbilical::reportAlive);
            long asked = job.getLong(MRJobConfig.IO_SORT_MB, DEFAULT_SORT_MEBIBYTES) << 20;
            bufferBytes = Math.max(1 << 20, Math.min(asked, Runtime.getRuntime().maxMemory() / 2));
            boolean isReduce = request.kind() == Message.Kind.REDUCE;
            JobID jobId = JobID.forName(job.get(MRJobConfig.ID));
            TaskAttemptID id = new TaskAttemptID(
                    jobId.getJtIdentifier(),
                    jobId.getId(),
                    isReduce ? TaskType.REDUCE : TaskType.MAP,
                    request.number(Field.INDEX),
                    request.number(Field.ATTEMPT));
            if (isReduce || request.kind() == Message.Kind.MAP) {
                runTask(setup, job, id);
            } else if (request.kind() == Message.Kind.LOCALIZE) {
                done.addAll(Field.CLASS_PATH, setup.classPath());
            } else {
                new JobCommitter(job, id, umbilical).call(request.kind());
            }
            FileSystem
                    .closeAll(); // As at the exit of a task on YARN, this completes files in HDFS that were left open.
            allowsReuse = job.getBoolean(Settings.REUSE_JVM, true)
                    && !job.getBoolean(Settings.FLAT_CLASS_PATH, false)
                    && hasOwnClasses(job);
        } catch (Throwable e) {
            failed(e);
        }
        return failure.get().map(this::describe).orElse(done);
    }

    private void runTask(JobSetup setup, JobConf job, TaskAttemptID id) throws Exception {
        int index = id.getTaskID().getId();
        String file = setup.configurationFile();
        String[] split = request.find(Field.SPLIT).orElse("0 0").split(" ", 2);
        long offset = Long.parseLong(split[0]);
        Splits splits = new Splits(job, new org.apache.hadoop.fs.Path(setup.splits()));
        Task task = request.kind() == Message.Kind.MAP
                ? new MapTask(file, id, index, new JobSplit.TaskSplitIndex(setup.splits(), offset), 1)
                : new ReduceTask(file, id, index, job.getNumMapTasks(), 1);
        for (String directory : request.all(Field.OUTPUT)) {
            Committers.redirect(
                    job,
                    directory.startsWith("/")
                            ? JobSetup.hadoopPath(Path.of(directory))
                            : new org.apache.hadoop.fs.Path(directory));
            FileSystem.getLocal(job).setWriteChecksum(false); // The worker computes its own checksums.
        }
        // The two plugins restore the settings when Hadoop has loaded them, before the mapper or the reducer starts.
        if (!task.isMapTask()) {
            TemporarySettings.replace(job, MRConfig.SHUFFLE_CONSUMER_PLUGIN, MergingShuffle.class.getName());
            TemporarySettings.replace(job, MRJobConfig.MAP_OUTPUT_COMPRESS, "false"); // Hadoop would load the codec.
        } else if (job.getNumReduceTasks() > 0) {
            TemporarySettings.replace(
                    job, MRJobConfig.MAP_OUTPUT_COLLECTOR_CLASS_ATTR, SortingOutputCollector.class.getName());
        }
        task.localizeConfiguration(job);
        task.setConf(job);
        try {
            task.run(job, umbilical.protocol());
            long planned = Long.parseLong(split[1]);
            long version = planned == 0 ? 0 : splits.version(offset);
            if (version != 0 && version != planned) {
                throw new JobContractException(
                        "the input " + splits.describe(offset).orElse("of a map task")
                                + " changed after the job was submitted: run the job on files that no"
                                + " program is writing");
            }
        } catch (Exception | Error e) {
            failed(e);
            splitName = task.isMapTask() ? splits.describe(offset) : Optional.empty();
            if (request.all(Field.OUTPUT).isEmpty()) {
                new JobCommitter(job, id, umbilical).abortTask();
            }
            return;
        }
        Set<TaskCounter> written = !task.isMapTask()
                ? Set.of(TaskCounter.REDUCE_OUTPUT_RECORDS)
                : job.getNumReduceTasks() == 0 ? Set.of(TaskCounter.MAP_OUTPUT_RECORDS) : Set.of();
        done.addPairs(Field.COUNTER, CounterNames.toJangada(umbilical.counters(), written));
    }

    /**
     * Returns false if the job's functions are on Hadoop's class path, where their static fields outlive the attempt.
     */
    private static boolean hasOwnClasses(JobConf job) {
        return Stream.of(
                        MRJobConfig.MAP_CLASS_ATTR,
                        MRJobConfig.REDUCE_CLASS_ATTR,
                        MRJobConfig.INPUT_FORMAT_CLASS_ATTR,
                        "mapred.mapper.class",
                        "mapred.reducer.class",
                        "mapred.input.format.class")
                .map(setting -> job.get(setting, ""))
                .filter(name -> !name.isEmpty() && !name.startsWith("org.apache.hadoop."))
                .allMatch(name -> ClassLoader.getSystemResource(name.replace('.', '/') + ".class") == null);
    }

    /** Records a failure, and returns it as an exception that Hadoop's interfaces allow. */
    IOException failed(Throwable thrown) {
        return failure.record(thrown);
    }

    /** Returns the exception, the outermost cause that quotes the root cause, and a remedy for common mistakes. */
    private static String summarize(Throwable thrown) {
        List<Throwable> chain = Causes.of(thrown).toList();
        Throwable root = chain.get(chain.size() - 1);
        String reason = Objects.requireNonNullElse(root.getMessage(), root.toString());
        Throwable telling = chain.stream()
                .filter(cause -> cause.toString().contains(reason))
                .findFirst()
                .orElse(root);
        String message = telling.equals(thrown) ? thrown.toString() : thrown + ", caused by " + telling;
        if (root instanceof ClassNotFoundException) {
            return message
                    + "; put the class in the job's jar and call Job.setJarByClass, or add its jar with -libjars;"
                    + " if a library cannot find it there, set "
                    + Settings.REUSE_JVM + "=false";
        }
        return message.contains("Cannot run program")
                ? message + "; ship the program with -files, or install it on every worker"
                : message;
    }

    private Message describe(Throwable thrown) {
        String message = summarize(thrown);
        String trace = StringUtils.stringifyException(thrown);
        boolean isPermanent =
                thrown instanceof JobCommitter.UnrepeatableCommitException || thrown instanceof JobContractException;
        Message answer = new Message(Message.Kind.FAILED)
                .add(Field.MESSAGE, isPermanent ? String.valueOf(thrown.getMessage()) : message)
                .add(Field.PERMANENT, isPermanent)
                .add(Field.TRACE, trace.substring(0, Math.min(trace.length(), MAX_TRACE_LENGTH)));
        splitName.ifPresent(name -> answer.add(Field.SPLIT_NAME, name));
        if (thrown instanceof SegmentUnavailableException lost) {
            answer.add(Field.LOST_MAP, lost.mapIndex());
        } else if (thrown instanceof CorruptSegmentException corrupt) {
            corrupt.mapIndex().ifPresent(index -> answer.add(Field.LOST_MAP, index));
        }
        return answer;
    }

    boolean allowsReuse() {
        return allowsReuse;
    }

    /** Returns the size of the sort buffer. */
    long bufferBytes() {
        return bufferBytes;
    }

    Path workDirectory() {
        return Path.of(request.text(Field.WORK_DIRECTORY));
    }

    /** Records the output of a map task. */
    void wrote(Path runFile) {
        done.add(Field.RUN_FILE, runFile);
    }

    /** Returns the input of a reduce task. */
    List<Segment.InFile> segments() {
        List<String> values = request.all(Field.SEGMENT);
        List<Segment.InFile> segments = new ArrayList<>();
        for (int i = 0; i < values.size(); i += 4) {
            segments.add(new Segment.InFile(
                    Integer.parseInt(values.get(i)),
                    Path.of(values.get(i + 1)),
                    Long.parseLong(values.get(i + 2)),
                    Long.parseLong(values.get(i + 3))));
        }
        return segments;
    }

    static KeyEncoding keyEncoding(JobConf job) {
        return job.getEnum(Settings.KEY_ENCODING, KeyEncoding.CUSTOM);
    }

    /** Returns the order of the encoded keys. */
    static KeyComparator comparator(JobConf job) {
        return keyEncoding(job) == KeyEncoding.CUSTOM
                ? new JobComparator(job.getOutputKeyComparator())
                : KeyComparator.BYTES;
    }
}
