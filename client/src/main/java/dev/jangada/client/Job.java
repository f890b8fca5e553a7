package dev.jangada.client;

import dev.jangada.api.JobDefinition;
import dev.jangada.api.Priority;
import dev.jangada.api.format.Codec;
import java.nio.file.Path;
import java.time.Duration;

/**
 * Describes a job to submit: its program, inputs, output and options.
 *
 * <pre>{@code
 * Job job = Job.of(WordCount.class).input("books").output("counts").reducers(4);
 * jangada.run(job);
 * }</pre>
 *
 * <p>A {@code Job} is immutable and thread-safe. Methods that set an option return a modified copy. Relative paths are
 * resolved against the client's working directory when the job is submitted. Applications must not implement this
 * interface.
 */
public interface Job {

    /**
     * Creates a job from a class of this program. The jar or directory that contains the class is uploaded when the job
     * is submitted. Add other jars with {@link #library} or {@link #libraryOf}. A Kotlin class brings Kotlin's
     * standard library.
     *
     * <p>If the program was started from a source file, as in {@code java WordCount.java}, the file is compiled and
     * uploaded together with the libraries on the class path.
     *
     * @param type the class that defines the job
     * @return a job without inputs or output
     * @throws InvalidJobException if the program was started from a source file that cannot be compiled
     */
    static Job of(Class<? extends JobDefinition> type) {
        return JangadaProvider.load().job(type);
    }

    /**
     * Creates a job from a class in a jar. The jar does not need to be on this program's class path.
     *
     * @param jar the jar, at most 256 MiB
     * @param className the binary name of the class that defines the job, such as {@code com.example.TopUsers}
     * @return a job without inputs or output
     */
    static Job jar(Path jar, String className) {
        return JangadaProvider.load().job(jar, className);
    }

    /**
     * Creates one of the built-in jobs. Submitting it requires {@code dev.jangada:jangada-examples} on the class path.
     *
     * @param name the name of the job, such as {@code wordcount}
     * @return a job without inputs or output
     */
    static Job builtIn(String name) {
        return JangadaProvider.load().builtInJob(name);
    }

    /**
     * Sets the display name. The default is the simple name of the job's class.
     *
     * @param newName the name to show in job lists and the console
     * @return the modified copy
     */
    Job named(String newName);

    /**
     * Adds an input.
     *
     * @param path a file, directory, glob pattern or URI, or {@code data:NAME} for a named data set
     * @return the modified copy
     * @throws IllegalArgumentException if {@code path} is blank
     */
    Job input(String path);

    /**
     * Uploads the input files from this host, even if the workers have files at the same paths. By default, only inputs
     * that no worker has are uploaded. Uploads are limited to 256 MiB in total. An embedded cluster ignores this
     * option.
     *
     * @return the modified copy
     */
    Job uploadInputs();

    /**
     * Declares that the job's paths refer to the workers' storage, so they are not compared with this host's files. All
     * workers must still see the same files.
     *
     * @return the modified copy
     */
    Job remotePaths();

    /**
     * Adds an input.
     *
     * @param path a file or directory
     * @return the modified copy
     * @throws IllegalArgumentException if {@code path} is empty
     */
    Job input(Path path);

    /**
     * Adds a named input. The definition reads it by name, as in {@code job.read(Tsv.of(User.class), "users")}.
     *
     * @param inputName the name that the definition uses
     * @param path the location, in any form that {@link #input(String)} accepts
     * @return the modified copy
     * @throws IllegalArgumentException if {@code path} is blank
     */
    Job input(String inputName, String path);

    /**
     * Sets the output. It must not exist, unless {@link #overwrite()} or {@link #append()} is used.
     *
     * @param path a directory or URI, or {@code data:NAME} for a named data set
     * @return the modified copy
     * @throws IllegalArgumentException if {@code path} is blank
     */
    Job output(String path);

    /**
     * Sets the output directory. It must not exist, unless {@link #overwrite()} is used.
     *
     * @param path the directory
     * @return the modified copy
     * @throws IllegalArgumentException if {@code path} is empty
     */
    Job output(Path path);

    /**
     * Replaces an existing output. The old output stays in place until this job publishes its own.
     *
     * @return the modified copy
     */
    Job overwrite();

    /**
     * Compresses the output. Text files get the suffix {@code .gz} or {@code .zst}. Parquet and Avro use the codec
     * inside their files.
     *
     * @param codec the compression
     * @return the changed job
     */
    Job compress(Codec codec);

    /**
     * Keeps the results of {@link dev.jangada.api.DataSet#cache()} in a directory, and reuses those that earlier jobs
     * of the same user have left there. The output equals that of a run with an empty cache.
     *
     * @param directory a path or an S3 URI that all workers can reach. It is created if it does not exist
     * @return the changed job
     */
    Job cache(String directory);

    /**
     * Adds the output to an existing named data set. Keys that already exist get the new values. The output must have
     * the form {@code data:NAME}, or be a table of Iceberg or PostgreSQL, to which the rows are added.
     *
     * @return the modified copy
     */
    Job append();

    /**
     * Sets the warehouse that holds this job's named data sets. The default is {@link Jangada#warehouse}.
     *
     * @param location a directory or URI
     * @return the modified copy
     * @throws IllegalArgumentException if {@code location} is blank
     */
    Job warehouse(String location);

    /**
     * Sets the number of reduce tasks, which is also the number of output parts. By default, the planner chooses.
     *
     * @param number the number of reduce tasks
     * @return the modified copy
     * @throws IllegalArgumentException if {@code number} is less than 1
     */
    Job reducers(int number);

    /**
     * Sets how many bytes of the input files each map task reads. By default, the size grows with the input. A file
     * that cannot be split is still read by one task.
     *
     * @param bytes the size of a split, before decompression
     * @return the modified copy
     * @throws IllegalArgumentException if {@code bytes} is less than 1
     */
    Job splitSize(long bytes);

    /**
     * Sets an argument that the job's definition can read. It replaces any earlier value for the key.
     *
     * @param key the name of the argument
     * @param value its value
     * @return the modified copy
     */
    Job arg(String key, String value);

    /**
     * Adds a label. Operators use labels to search for jobs and to report usage. The job's code does not see them.
     *
     * <p>Keys and values consist of 1 to 63 ASCII letters, digits, dots, hyphens, slashes or underscores. All labels
     * together may have at most 250 characters. The masters refuse a job that breaks these rules.
     *
     * @param key the name of the label
     * @param value its value
     * @return the modified copy
     */
    Job label(String key, String value);

    /**
     * Sets the priority. The masters refuse {@link Priority#URGENT} from a user who is not an operator.
     *
     * @param level the priority; the default is {@link Priority#NORMAL}
     * @return the modified copy
     */
    Job priority(Priority level);

    /**
     * Starts Java Flight Recorder with the job's first task, for a more exact flame graph. That costs about a second of
     * CPU time in each executor. Without this option, executors sample thread stacks, and start the recorder after a
     * minute of task time.
     *
     * @return the changed job
     */
    Job profile();

    /**
     * Adds a library that the job needs and the cluster does not provide. It is uploaded with the job.
     *
     * @param path a jar of at most 256 MiB
     * @return the modified copy
     */
    Job library(Path path);

    /**
     * Adds the library of this program that contains a class. The library may be inside a Spring Boot executable jar.
     * The libraries that it depends on are not added.
     *
     * @param member any class of the library
     * @return the modified copy
     * @throws InvalidJobException if the class was not loaded from a jar or directory
     */
    Job libraryOf(Class<?> member);

    /**
     * Ships a file or directory to the commands that the job runs with {@code pipe}, under its last name.
     *
     * @param path a local path; all shipped files together may have 256 MiB after compression
     * @return the modified copy
     */
    Job file(Path path);

    /**
     * Ships a file or directory under another name.
     *
     * @param path a local path
     * @param shippedName its path in a command's working directory, such as {@code lib/words.txt}
     * @return the modified copy
     * @throws IllegalArgumentException if the name is absolute, contains {@code ..}, or is in use
     */
    Job file(Path path, String shippedName);

    /**
     * Sets how many attempts of one task may fail before the job fails. By default, the masters choose, and a class
     * that runs in an embedded cluster gets one attempt.
     *
     * @param number the maximum number of attempts per task
     * @return the modified copy
     * @throws IllegalArgumentException if {@code number} is less than 1
     */
    Job attempts(int number);

    /**
     * Disables speculative execution, so a slow task does not get a second, concurrent attempt. Use this if the job's
     * code has side effects that should not run twice at the same time.
     *
     * @return the modified copy
     */
    Job withoutSpeculation();

    /**
     * Sets how long an attempt may run without progress before it fails. The default is 10 minutes.
     *
     * @param timeout at least one second, or zero for no timeout
     * @return the modified copy
     * @throws IllegalArgumentException if {@code timeout} is negative
     */
    Job attemptTimeout(Duration timeout);

    /**
     * Sets the checkpoint interval of a multi-step job. When a step ends and the interval has passed, the job writes a
     * checkpoint next to its output. If a worker with intermediate results is lost, the job resumes from the last
     * checkpoint.
     *
     * <p>The default is 30 seconds. An embedded cluster writes no checkpoints by default.
     *
     * @param interval the time after which a step waits for a checkpoint, or zero for no checkpoints
     * @return the modified copy
     * @throws IllegalArgumentException if {@code interval} is negative
     */
    Job checkpointEvery(Duration interval);

    /**
     * Sets how long the job must have run for a failure to {@linkplain JobState#HELD hold} it. The default is one
     * minute. An embedded cluster holds no jobs by default.
     *
     * @param time the time since the job's start, or zero to hold it after any failure of a planned job's task
     * @return the modified copy
     * @throws IllegalArgumentException if the time is negative
     */
    Job holdAfter(Duration time);

    /**
     * Sets how long a held job can be resumed. Its files are then removed. The default is 24 hours.
     *
     * @param time at most a year, or zero to never hold the job
     * @return the modified copy
     * @throws IllegalArgumentException if the time is negative
     */
    Job holdFor(Duration time);

    /**
     * Sets a time limit after which the job fails. By default, there is none.
     *
     * @param limit the maximum time from submission to completion, or zero for no limit
     * @return the modified copy
     * @throws IllegalArgumentException if {@code limit} is negative
     */
    Job deadline(Duration limit);

    /**
     * Lets the job skip records on which its code fails repeatedly. By default, such a record fails the job.
     *
     * @param number the maximum number of records to skip in the whole job
     * @return the modified copy
     * @throws IllegalArgumentException if {@code number} is negative
     */
    Job skippableRecords(int number);

    /**
     * Sets an idempotency token. Submitting the same job again with the same token returns the existing job, even from
     * another process or after it has ended. A different job is refused. Without a token, each submission is a new job.
     * If the job has succeeded, but its inputs have changed or its output is gone or replaced, the submission is
     * refused too.
     *
     * @param unique 1 to 200 characters that identify this submission among the user's own
     * @return the modified copy
     */
    Job token(String unique);

    /**
     * Makes a repeated {@link #token(String) token} accept an earlier success whatever has happened to its files since.
     *
     * @return the modified copy
     */
    Job acceptStale();

    /**
     * Makes a repeated {@link #token(String) token} run the job again if the earlier one has ended and no longer
     * answers the submission: its inputs have changed, its output is gone or replaced, or it is a different job. The
     * new job may replace the output of the earlier one. It is refused if it would add to that output, because it
     * appends or reads rows that it replaces.
     *
     * @return the modified copy
     */
    Job rerunStale();
}
