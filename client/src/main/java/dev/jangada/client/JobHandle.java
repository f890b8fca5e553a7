package dev.jangada.client;

import dev.jangada.api.Priority;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.SortedMap;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;

/**
 * Monitors and controls a submitted job. The job runs independently of this handle and of this process.
 *
 * <pre>{@code
 * JobHandle handle = jangada.submit(job);
 * JobStatus result = handle.await(Duration.ofMinutes(10));
 * }</pre>
 *
 * <p>A handle is thread-safe, works across leader changes, and is usable until its {@link Jangada} client is closed.
 * Its methods can throw the exceptions listed for {@link Jangada}; an unknown job causes a {@link RefusedException}.
 * Applications should not implement this interface, because methods may be added.
 */
public interface JobHandle {

    /**
     * Returns the job's id.
     *
     * @return an id such as {@code job-17}
     */
    String id();

    /**
     * Fetches the job's status from the leader.
     *
     * @return the current status
     */
    JobStatus status();

    /**
     * Fetches the job's counters. Only the committed attempt of each task is counted, so retries do not inflate them.
     *
     * @return an unmodifiable map from counter name to value
     */
    default SortedMap<String, Long> counters() {
        return status().counters();
    }

    /**
     * Requests the cancellation of the job, without waiting for it to stop. A job that has already published its
     * output still succeeds.
     *
     * @param reason the reason to record in the job's history
     * @return the status after the request
     */
    JobStatus cancel(String reason);

    /**
     * Stops the job's running attempts and assigns no new ones. Workers then copy its finished work to its storage, and
     * {@link JobStatus.Suspension#needsWorkers} tells when they are done. A held job stays held.
     *
     * @return the status after the request
     * @throws RefusedException if the job is publishing, stopping or has ended
     */
    JobStatus pause();

    /**
     * Changes the job's priority. It takes effect within seconds, also for attempts that are running.
     *
     * @param priority the new priority
     * @return the status after the change
     * @throws RefusedException if the job has ended, or the priority is urgent and the caller is not an operator
     */
    JobStatus setPriority(Priority priority);

    /**
     * Lets a paused or held job continue. Unless the options {@linkplain ResumeOptions#keepResults keep results}, its
     * output is that of a fresh run: finished work runs again if its code, its options or the inputs have changed. This
     * method waits until a worker has compared them. It does not wait for the job to end.
     *
     * @param options the changes, or {@link ResumeOptions#NONE}
     * @return a description of the results that are kept, such as {@code the results of steps 1 to 3}, followed by
     *     sentences about any finished work that runs again
     * @throws RefusedException if the job is neither paused nor held, or cannot continue with these options; the job is
     *     then unchanged
     * @throws InvalidJobException if a jar cannot be read, or the job has no jar to replace
     */
    String resume(ResumeOptions options);

    /**
     * Tells what {@link #resume} would keep, and throws the same exceptions. The job stays paused or held, with all of
     * its finished work.
     *
     * @param options the changes, or {@link ResumeOptions#NONE}
     * @return the description that {@link #resume} would return
     */
    String previewResume(ResumeOptions options);

    /**
     * Fetches the job's history and an analysis of its retries and delays.
     *
     * @return the information that {@code jangada jobs explain} prints
     */
    JobExplanation explain();

    /**
     * Waits until the job succeeds.
     *
     * @return the final status
     * @throws JobFailedException if the job fails, even if it is then held
     * @throws JobCancelledException if the job is cancelled
     * @throws PathMismatchException if this handle submitted the job, and its output exists on a worker but not on
     *     this host
     * @throws NoLeaderException if no leader responds within the client's timeout; the job does not depend on the
     *     client
     */
    JobStatus await();

    /**
     * Waits for a limited time until the job succeeds. Also throws the exceptions of {@link #await()}.
     *
     * @param timeout the maximum time to wait
     * @return the final status
     * @throws WaitTimedOutException if the timeout expires; the job keeps running
     */
    JobStatus await(Duration timeout);

    /**
     * Returns a future for the end of the job. One thread of the client serves the futures of all its jobs, and asks
     * for their states about five times a second.
     *
     * <p>The future has the result or the exception of {@link #await()}. If the client is closed first, it fails with
     * {@link IllegalStateException}. It is completed in the {@linkplain CompletableFuture#defaultExecutor default
     * executor}. Cancelling it ends only the wait; {@link #cancel} cancels the job.
     *
     * @return a new future for the final status
     */
    CompletableFuture<JobStatus> completion();

    /**
     * Waits until the job ends or is held, and reports each change to a listener. Unlike {@link #await()}, this method
     * does not throw if the job fails or is cancelled.
     *
     * @param listener receives the changes on the calling thread
     * @return the final status
     * @throws PathMismatchException if this handle submitted the job, and its output exists on a worker but not on
     *     this host
     * @throws NoLeaderException if no leader responds within the client's timeout; the job does not depend on the
     *     client
     */
    JobStatus watch(JobListener listener);

    /**
     * Like {@link #watch(JobListener)}, but waits for a limited time.
     *
     * @param listener receives the changes on the calling thread
     * @param timeout the maximum time to wait
     * @return the final status
     * @throws WaitTimedOutException if the timeout expires; the job keeps running
     */
    JobStatus watch(JobListener listener, Duration timeout);

    /**
     * The changes with which a job is {@linkplain JobHandle#resume resumed}. Immutable.
     *
     * <pre>{@code
     * handle.resume(ResumeOptions.NONE.jar(Path.of("fixed.jar")));
     * }</pre>
     *
     * @param jar replaces the jar that contains the job's class
     * @param libraries replace all other jars of the job; empty to keep them
     * @param skippableRecords replaces the number of records that the whole job may skip
     * @param fromStep the first step whose results are discarded, starting at 1
     * @param keepsResults whether results are kept even if the code or the inputs have changed
     */
    record ResumeOptions(
            Optional<Path> jar,
            List<Path> libraries,
            OptionalInt skippableRecords,
            OptionalInt fromStep,
            boolean keepsResults) {
        /** Changes nothing. The job keeps all finished work, unless its inputs have changed. */
        public static final ResumeOptions NONE =
                new ResumeOptions(Optional.empty(), List.of(), OptionalInt.empty(), OptionalInt.empty(), false);

        /** Copies the list, and throws {@link IllegalArgumentException} if a number is out of range. */
        public ResumeOptions {
            libraries = List.copyOf(libraries);
            if (skippableRecords.orElse(0) < 0) {
                throw new IllegalArgumentException(
                        "the number of records to skip must be at least 0, not " + skippableRecords.getAsInt());
            }
            if (fromStep.orElse(1) < 1) {
                throw new IllegalArgumentException(
                        "the step to resume from must be at least 1, not " + fromStep.getAsInt());
            }
        }

        /**
         * Replaces the job's code. Finished work that the new code may change runs again.
         *
         * @param fixed a jar whose job has the same class name, inputs and output
         * @return the modified copy
         */
        public ResumeOptions jar(Path fixed) {
            return new ResumeOptions(Optional.of(fixed), libraries, skippableRecords, fromStep, keepsResults);
        }

        /**
         * Adds a library. If any is added, the job loses the libraries that it had.
         *
         * @param library a jar that the job needs
         * @return the modified copy
         */
        public ResumeOptions library(Path library) {
            return new ResumeOptions(
                    jar,
                    Stream.concat(libraries.stream(), Stream.of(library)).toList(),
                    skippableRecords,
                    fromStep,
                    keepsResults);
        }

        /**
         * Lets the job skip records on which its code fails.
         *
         * @param records the limit for the whole job, including the records that finished tasks have skipped
         * @return the modified copy
         */
        public ResumeOptions skippableRecords(int records) {
            return new ResumeOptions(jar, libraries, OptionalInt.of(records), fromStep, keepsResults);
        }

        /**
         * Discards the results of a step and of all later steps.
         *
         * @param step 1, the current step, or the step after the last checkpoint
         * @return the modified copy
         */
        public ResumeOptions fromStep(int step) {
            return new ResumeOptions(jar, libraries, skippableRecords, OptionalInt.of(step), keepsResults);
        }

        /**
         * Keeps finished results even if the code or the inputs have changed. Use this only if the new code gives the
         * same results for the records that were already processed. Otherwise the output is wrong. The request is
         * refused if keys, types or operators have changed, or files that finished tasks have read.
         *
         * @return the modified copy
         */
        public ResumeOptions keepResults() {
            return new ResumeOptions(jar, libraries, skippableRecords, fromStep, true);
        }
    }
}
