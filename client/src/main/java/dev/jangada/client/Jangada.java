package dev.jangada.client;

import dev.jangada.api.JobDefinition;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * A client for submitting and monitoring jobs. It connects to a cluster or runs an embedded cluster in this JVM.
 *
 * <pre>{@code
 * try (Jangada jangada = Jangada.connect("m1:7102,m2:7102,m3:7102")) {
 *     jangada.run(Job.of(WordCount.class).input("books").output("counts"));
 * }
 * }</pre>
 *
 * <p>The client connects on its first call and follows the leader across failovers. Every method that calls the
 * cluster can throw these exceptions:
 *
 * <ul>
 *   <li>{@link NoLeaderException} if no leader serves it within the client's timeout
 *   <li>{@link RefusedException} if the masters refuse the request
 *   <li>{@link InterruptedCallException} if the calling thread is interrupted
 * </ul>
 *
 * <p>By default, a call waits for 10 minutes while the masters name a leader, and for 3 minutes while they start or
 * elect one. If the first call cannot connect to a majority, it fails after 15 seconds. Time in which this process is
 * paused does not count. {@value #TIMEOUT_VARIABLE} replaces these three limits with one.
 *
 * <p>Instances are thread-safe. Applications should not implement this interface, because methods may be added.
 */
public interface Jangada extends AutoCloseable {

    /** The environment variable from which {@link #connect()} reads the masters. */
    String MASTERS_VARIABLE = "JANGADA_MASTERS";

    /** The environment variable that sets the client's timeout, such as {@code 90s} or {@code 10m}. */
    String TIMEOUT_VARIABLE = "JANGADA_CLIENT_TIMEOUT";

    /**
     * Creates a client for the cluster named by {@value #MASTERS_VARIABLE}. If the variable is not set, starts an
     * {@linkplain #embedded embedded} cluster.
     *
     * @return a client, which the caller must close
     * @throws IllegalArgumentException if the variable is malformed
     * @throws IllegalStateException if the variable is not set and {@code jangada-embedded} is not on the class path
     */
    static Jangada connect() {
        String masters = System.getenv(MASTERS_VARIABLE);
        return masters == null || masters.isBlank() ? embedded() : connect(masters);
    }

    /**
     * Creates a client for a cluster. One master is enough to discover the others, but the first call fails if no
     * listed master is reachable.
     *
     * @param masters the path of a profile, {@code PROFILE@host:port,...}, or {@code host:port,...} for a cluster
     *     without security
     * @return a client, which the caller must close
     * @throws IllegalArgumentException if {@code masters} or {@value #TIMEOUT_VARIABLE} is malformed, or the profile
     *     cannot be read
     */
    static Jangada connect(String masters) {
        return JangadaProvider.load().connect(masters, Optional.empty());
    }

    /**
     * Creates a client for a cluster, with one timeout in place of the defaults and of {@value #TIMEOUT_VARIABLE}.
     *
     * @param masters the cluster, in any form that {@link #connect(String)} accepts
     * @param timeout how long a call waits for a leader without progress; it does not limit how long a job may run
     * @return a client, which the caller must close
     * @throws IllegalArgumentException if {@code masters} is malformed, or the timeout is not positive
     */
    static Jangada connect(String masters, Duration timeout) {
        return JangadaProvider.load().connect(masters, Optional.of(timeout));
    }

    /**
     * Starts a cluster of one master and one worker in this JVM. Closing the client stops the cluster and deletes its
     * temporary files.
     *
     * @return a client for the new cluster, which the caller must close
     * @throws IllegalStateException if {@code jangada-embedded} is not on the class path
     * @throws JangadaException if the cluster cannot start, for example for lack of disk space
     */
    static Jangada embedded() {
        return JangadaProvider.load().embedded();
    }

    /**
     * Runs a job from a program's {@code main} method and prints the result to stderr.
     *
     * <pre>{@code
     * public static void main(String... args) {
     *     Jangada.launch(WordCount.class, args);
     * }
     * }</pre>
     *
     * <p>The arguments are a subset of those of {@code jangada run}: {@code INPUT... --output DIR}, and optionally
     * {@code --overwrite}, {@code --append}, {@code --compress gzip|zstd},
     * {@code --warehouse LOCATION}, {@code --reduce-tasks N}, {@code --split-size SIZE},
     * {@code --arg KEY=VALUE}, {@code --library FILE}, {@code --token TOKEN} and {@code --masters PROFILE}. Without
     * {@code --masters}, the cluster is chosen as in {@link #connect()}. The libraries on the class path are uploaded
     * with the job.
     *
     * <p>This method returns only if the job succeeds. Otherwise it exits the JVM, with code 2 if the arguments are
     * malformed, with code 7 if the outcome is unknown, and with code 1 for any other failure.
     *
     * @param program the class that defines the job
     * @param args the command-line arguments
     */
    @SuppressWarnings("SystemExitOutsideMain") // this method acts as the program's main method
    static void launch(Class<? extends JobDefinition> program, String... args) {
        try {
            JobStatus end = JangadaProvider.load().launch(program, List.of(args));
            System.err.println(end.id() + " has succeeded"
                    + end.output().map(output -> ": " + output).orElse(""));
        } catch (IllegalArgumentException e) {
            System.err.println(e.getMessage());
            System.exit(2);
        } catch (JangadaException | IllegalStateException e) {
            System.err.println(e.getMessage());
            System.exit(e instanceof NoLeaderException lost && lost.isOutcomeUnknown() ? 7 : 1);
        }
    }

    /**
     * Submits a job and returns once a majority of the masters has stored it. The job is submitted only once, even if
     * the leader changes during the call.
     *
     * @param job the job to submit
     * @return a handle for monitoring the job
     * @throws InvalidJobException if the job cannot run as described; nothing was submitted
     * @throws PathMismatchException if a path refers to different files on this host and on the workers; nothing was
     *     submitted
     * @throws RefusedException if the masters refuse the job
     * @throws NoLeaderException if no leader is found in time; if the job may have been accepted, retry only with the
     *     {@linkplain NoLeaderException#token() exception's token}
     */
    JobHandle submit(Job job);

    /**
     * Submits a job and waits until it succeeds. This is shorthand for {@code submit(job).await()} and throws the
     * exceptions of both {@link #submit} and {@link JobHandle#await()}.
     *
     * @param job the job to run
     * @return the final status of the job
     * @throws InvalidJobException if the job cannot run as described
     * @throws JobFailedException if the job fails
     * @throws JobCancelledException if the job is cancelled
     */
    default JobStatus run(Job job) {
        return submit(job).await();
    }

    /**
     * Runs a job and returns the records that it writes, instead of leaving them in files. The job ends with one write
     * method, whose format is not used. The client needs no access to the cluster's storage.
     *
     * <pre>{@code
     * record WordCount(String word, long count) {}
     *
     * List<WordCount> counts = jangada.collect(Job.builtIn("wordcount").input("README.md"), WordCount.class);
     * }</pre>
     *
     * <p>With a {@linkplain Job#token(String) token}, the records stay in the warehouse for later calls.
     *
     * @param <R> the class of the records
     * @param job a job without an output path
     * @param result the class of the records, or one with the same components; for key-value pairs, a record of the two
     * @return the records in the order of the output
     * @throws InvalidJobException if the job has an output path or named outputs, or the class does not fit
     * @throws JobFailedException if the job fails
     * @throws ResultUnavailableException if the encoded records take more than 64 MiB, or cannot be fetched
     */
    <R> List<R> collect(Job job, Class<R> result);

    /**
     * Returns the default location of named data sets.
     *
     * @return the warehouse named by {@code JANGADA_WAREHOUSE} if that is set; otherwise the cluster's warehouse, or
     *     for an embedded cluster the directory {@code jangada} in {@code XDG_DATA_HOME} or {@code ~/.local/share}
     * @throws InvalidJobException if the variable is not set and the masters have no warehouse or disagree about it
     */
    String warehouse();

    /**
     * Opens a named data set in the {@linkplain #warehouse warehouse}, to read or add objects without running a job.
     * This program needs direct access to the storage.
     *
     * @param <K> the key type
     * @param <V> the value type
     * @param name the name of the data set, without the {@code data:} prefix
     * @param keyClass the class of the keys
     * @param valueClass the class of the values
     * @return the data set
     * @throws IOException if the storage cannot be accessed
     */
    default <K, V> NamedDataSet<K, V> data(String name, Class<K> keyClass, Class<V> valueClass) throws IOException {
        return NamedDataSet.open(warehouse(), name, keyClass, valueClass);
    }

    /**
     * Deletes a job's output or a named data set, and waits until it is gone. The workers delete it, so this program
     * needs no access to the storage. On a secure cluster, the caller must be the owner or an operator.
     *
     * @param output a directory as given to {@link Job#output(String)}, or {@code data:NAME} for a data set in the
     *     {@linkplain #warehouse warehouse}
     * @throws JobFailedException if the output does not exist, belongs to another user, or contains files that no job
     *     wrote
     * @throws PathMismatchException if the path refers to different files on this host and on the workers
     * @throws RefusedException if a job is writing to the output, or the caller may not submit jobs
     */
    void remove(String output);

    /**
     * Deletes an output like {@link #remove(String)}. A second call with the same token waits for the first removal,
     * and deletes nothing more.
     *
     * @param output a directory, or {@code data:NAME}
     * @param token identifies the removal, like {@link Job#token(String)}
     */
    void remove(String output, String token);

    /**
     * Returns a handle for a job that any client submitted earlier. This method does not check that the job exists.
     *
     * @param id the job's id, such as {@code job-17}
     * @return a handle for the job
     */
    JobHandle job(String id);

    /**
     * Lists jobs, newest first.
     *
     * @param limit the maximum number of jobs, or 0 for all that the masters retain
     * @return the status of each job
     */
    List<JobStatus> jobs(int limit);

    /**
     * Lists the workers.
     *
     * @return the status of every worker that the leader knows
     */
    List<WorkerStatus> workers();

    /**
     * Stops assigning tasks to a worker. The worker leaves the cluster when no job needs its map outputs. This method
     * does not wait for that.
     *
     * @param worker the worker's id
     * @return the status of the workers after the request
     * @throws RefusedException if the worker is unknown or the caller is not an operator
     */
    List<WorkerStatus> drain(String worker);

    /**
     * Lists the masters. This method works without a leader.
     *
     * @return the state of all masters, as reported by the first one that responds
     * @throws NoLeaderException if no master responds
     */
    MastersStatus masters();

    /**
     * Lists the masters with the hashes of their states. Masters at the same log index must have the same hash. Hashing
     * takes each master about a second for a million tasks, so do not poll this method on a busy cluster.
     *
     * @return the state of all masters, as reported by the first one that responds
     * @throws NoLeaderException if no master responds
     */
    MastersStatus mastersWithHashes();

    /** Closes the connections and stops an embedded cluster. Jobs on a remote cluster keep running. */
    @Override
    void close();
}
