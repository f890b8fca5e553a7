package dev.jangada.hadoop.task;

import dev.jangada.hadoop.job.Committers;
import dev.jangada.hadoop.protocol.Message;
import java.io.IOException;
import org.apache.hadoop.mapred.JobConf;
import org.apache.hadoop.mapred.JobContextImpl;
import org.apache.hadoop.mapred.TaskAttemptContextImpl;
import org.apache.hadoop.mapred.TaskAttemptID;
import org.apache.hadoop.mapreduce.JobContext;
import org.apache.hadoop.mapreduce.JobStatus;
import org.apache.hadoop.mapreduce.OutputCommitter;
import org.jspecify.annotations.Nullable;

/** Makes the calls to a job's own committer that Hadoop's application master would make. */
final class JobCommitter {
    private final JobConf job;
    private final TaskAttemptID attempt;
    private final Umbilical umbilical;

    JobCommitter(JobConf job, TaskAttemptID attempt, Umbilical umbilical) {
        this.job = job;
        this.attempt = attempt;
        this.umbilical = umbilical;
    }

    /** Says that a job's commit may have begun, and cannot be tried again. */
    static final class UnrepeatableCommitException extends IOException {
        UnrepeatableCommitException(OutputCommitter committer, String what, @Nullable Throwable cause) {
            super(
                    "the commit of the job " + what + ", and "
                            + committer.getClass().getName()
                            + " cannot repeat it: the output may be incomplete, so delete it and run the job again",
                    cause);
        }
    }

    /** Sets up, commits or aborts the job. */
    void call(Message.Kind call) throws IOException, InterruptedException, ClassNotFoundException {
        // Like the application master, this uses the first attempt of the first map task.
        OutputCommitter committer = Committers.create(job, new TaskAttemptID(attempt.getTaskID(), 0));
        JobContext context = new JobContextImpl(job, attempt.getJobID(), umbilical::reportAlive);
        if (call == Message.Kind.SETUP) {
            committer.setupJob(context);
        } else if (call == Message.Kind.ABORT) {
            committer.abortJob(context, JobStatus.State.FAILED);
        } else {
            commit(committer, context);
        }
    }

    private void commit(OutputCommitter committer, JobContext context) throws IOException {
        boolean isRepeatable = committer.isCommitJobRepeatable(context);
        if (attempt.getId() > 0 && !isRepeatable) {
            throw new UnrepeatableCommitException(committer, "was interrupted", null);
        }
        umbilical.awaitCommitRight();
        try {
            committer.commitJob(context);
        } catch (IOException | RuntimeException e) {
            if (isRepeatable) {
                throw e;
            }
            throw new UnrepeatableCommitException(committer, "has failed (" + e + ")", e);
        }
    }

    /** Lets the committer discard what a failed attempt has written. */
    void abortTask() throws IOException, InterruptedException, ClassNotFoundException {
        Committers.create(job, attempt).abortTask(new TaskAttemptContextImpl(job, attempt));
    }
}
