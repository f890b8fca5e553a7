package dev.jangada.client;

import dev.jangada.api.JobDefinition;
import dev.jangada.api.internal.DataSetNames;
import dev.jangada.client.address.MasterAddresses;
import dev.jangada.client.internal.rpc.MasterClient;
import dev.jangada.client.internal.rpc.StatusDecoder;
import dev.jangada.client.internal.shipping.JobSubmission;
import dev.jangada.client.internal.shipping.SharedPathCheck;
import dev.jangada.client.spi.EmbeddedClusterProvider;
import dev.jangada.client.spi.EmbeddedClusterProvider.RunningCluster;
import dev.jangada.data.DataSetAddress;
import dev.jangada.data.NamedDataSet;
import dev.jangada.data.Warehouse;
import dev.jangada.protocol.RemovalJob;
import dev.jangada.storage.AbsolutePaths;
import dev.jangada.storage.StorageException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;

/**
 * The way to a cluster, or to a whole cluster in this JVM.
 *
 * <pre>{@code
 * try (Jangada jangada = Jangada.connect("m1:7101,m2:7101,m3:7101")) {
 *     jangada.run(Job.of(WordCount.class).input("books").output("counts"));
 * }
 * }</pre>
 *
 * <p>Nothing is sent before the first call. A call looks for the leader for ten seconds; waiting for a job looks for
 * {@link #WAIT_TIMEOUT} each time the leader is lost. Thread-safe.
 */
public final class Jangada implements AutoCloseable {
    /** The environment variable that names the masters. */
    public static final String MASTERS_VARIABLE = "JANGADA_MASTERS";

    /** How long a call looks for a leader. */
    public static final Duration CALL_TIMEOUT = Duration.ofSeconds(10);

    /** How long a wait for a job looks for a leader, each time there is none. */
    public static final Duration WAIT_TIMEOUT = Duration.ofSeconds(90);

    private final MasterClient masters;
    private final Duration waitPatience;
    private final @Nullable RunningCluster embedded;

    /** Keeps the classes of embedded jobs from being unloaded: the worker finds them by a weak reference. */
    private final Set<Class<?>> embeddedClasses = ConcurrentHashMap.newKeySet();

    private Jangada(MasterClient masters, Duration waitPatience, @Nullable RunningCluster embedded) {
        this.masters = masters;
        this.waitPatience = waitPatience;
        this.embedded = embedded;
    }

    /** Goes to the cluster that the environment variable {@code JANGADA_MASTERS} names; without it, runs one in here. */
    public static Jangada connect() {
        String named = System.getenv(MASTERS_VARIABLE);
        return named == null || named.isBlank() ? embedded() : connect(named);
    }

    /**
     * Goes to a cluster.
     *
     * @param masters {@code host:port,host:port,...}; one is enough to find the others, more survive its loss
     * @throws IllegalArgumentException when it is not such a list
     */
    public static Jangada connect(String masters) {
        return over(MasterAddresses.parse(masters), CALL_TIMEOUT, WAIT_TIMEOUT);
    }

    /**
     * Runs a cluster of one master and one worker in this JVM, with nothing left behind once this is closed.
     *
     * @throws IllegalStateException when {@code jangada-embedded} is not on the class path, or its cluster cannot start
     */
    public static Jangada embedded() {
        RunningCluster cluster = EmbeddedClusterProvider.find().start();
        return new Jangada(new MasterClient(cluster.masters(), CALL_TIMEOUT), WAIT_TIMEOUT, cluster);
    }

    /** Goes to a cluster with patience of one's own choice. */
    public static Jangada over(MasterAddresses masters, Duration callPatience, Duration waitPatience) {
        return new Jangada(new MasterClient(masters, callPatience), waitPatience, null);
    }

    /**
     * Runs the job that a class defines, from the main method of its program:
     *
     * <pre>{@code
     * public static void main(String... words) {
     *     Jangada.launch(WordCount.class, words);
     * }
     * }</pre>
     *
     * <p>The words are those of {@code jangada run}: {@code INPUT... --output DIR}, and if need be {@code --overwrite} or {@code --append}, {@code --home PLACE},
     * {@code --reducers N}, {@code --arg KEY=VALUE}, {@code --library FILE} and {@code --masters HOST:PORT,...}. The
     * libraries on the class path travel with the job. It says how the job has ended. If it has
     * not succeeded, that ends the JVM, with exit code 2 when the words are wrong and 1 otherwise.
     */
    @SuppressWarnings("SystemExitOutsideMain") // it stands for the main method
    public static void launch(Class<? extends JobDefinition> program, String... words) {
        try {
            JobStatus end = MainLauncher.launch(program, List.of(words));
            System.err.println(end.id() + " has succeeded"
                    + end.output().map(output -> ": " + output).orElse(""));
        } catch (IllegalArgumentException e) {
            System.err.println(e.getMessage());
            System.exit(2);
        } catch (JangadaException | IllegalStateException e) {
            System.err.println(e.getMessage());
            System.exit(1);
        }
    }

    /**
     * Submits a job and returns once the masters hold it safely. Changes of leader on the way are survived, and submit it
     * once.
     *
     * @throws InvalidJobException when the job cannot be run as described; nothing was sent then
     * @throws PathMismatchException when a path does not mean the same on this host and on all workers; nothing was submitted then
     * @throws RefusedException when the masters refuse it
     * @throws NoLeaderException when no leader was found in time; the job may have been accepted or not, and a repeat with
     *     the same {@link Job#token} is safe
     */
    public JobHandle submit(Job job) {
        JobSubmission submission = JobSubmission.of(job, embedded != null, this::warehouse);
        if (embedded != null) {
            job.type().ifPresent(embeddedClasses::add);
        }
        SharedPathCheck paths = new SharedPathCheck(
                masters, job, notice -> LoggerFactory.getLogger(Jangada.class).info("{}", notice));
        JobSubmission checked = embedded == null ? paths.prepare(submission) : submission;
        String token = job.token().orElseGet(() -> UUID.randomUUID().toString());
        try {
            String id = masters.submit(token, checked.request(), checked.artifacts());
            return new JobHandle(masters, id, waitPatience, paths::verifyOutput);
        } catch (RefusedException e) {
            if (e.reason() != RefusedException.Reason.TOKEN_CONFLICT) {
                throw e;
            }
            String hint =
                    ", or submit what was submitted then: a jar that was built anew makes another job, and so does any"
                            + " other argument, input or option";
            throw new RefusedException(e.reason(), e.getMessage() + hint, e);
        }
    }

    /**
     * Submits a job and waits for its success.
     *
     * @see #submit
     * @see JobHandle#await()
     */
    public JobStatus run(Job job) {
        return submit(job).await();
    }

    /**
     * Where named data sets lie: what {@value Warehouse#VARIABLE} names, or else the cluster's home, which for an embedded one is {@link Warehouse#forUser the user's}.
     *
     * @throws InvalidJobException when the cluster has none
     */
    public Warehouse warehouse() {
        return embedded != null
                ? Warehouse.forUser(System.getenv())
                : Warehouse.fromEnvironment(System.getenv()).orElseGet(masters::warehouse);
    }

    /** A named data set in the {@link #warehouse}, to read or add objects without a job. This program has to reach that storage itself. */
    public <K, V> NamedDataSet<K, V> data(String name, Class<K> keyClass, Class<V> valueClass) throws StorageException {
        return warehouse().data(name, keyClass, valueClass);
    }

    /**
     * Deletes the output of a job or a named data set, and waits until that is done. Workers do it, so this program needs no access to
     * the storage. On a cluster with certificates, only the owner or an operator may.
     *
     * @param output a directory as it was given to {@link Job#output(String)}, or {@code data:NAME} for a data set in the {@link #warehouse}
     * @throws JobFailedException when there is no such output, it belongs to another user, or it holds files that no job wrote
     * @throws PathMismatchException when the path does not mean the same on this host and on all workers
     * @throws RefusedException when a job is writing there, or the caller may not submit jobs
     */
    public void remove(String output) {
        String place = output.startsWith(DataSetNames.PREFIX)
                ? new DataSetAddress(warehouse().location(), output.substring(DataSetNames.PREFIX.length()), false)
                        .toString()
                : AbsolutePaths.of(output);
        SharedPathCheck.checkRemoval(masters, place);
        job(masters.submit(UUID.randomUUID().toString(), RemovalJob.of(place), Map.of()))
                .await();
    }

    /** A job that was submitted before, here or elsewhere. */
    public JobHandle job(String id) {
        return new JobHandle(masters, id, waitPatience, () -> {});
    }

    /** The newest jobs first; a limit of 0 means all. */
    public List<JobStatus> jobs(int limit) {
        return masters.jobs(limit).stream().map(StatusDecoder::job).toList();
    }

    /** All workers that the leader knows. */
    public List<WorkerStatus> workers() {
        return masters.workers().stream().map(StatusDecoder::worker).toList();
    }

    /** Gives a worker no more work, and lets it go once nobody needs it. */
    public List<WorkerStatus> drain(String worker) {
        return masters.drain(worker).stream().map(StatusDecoder::worker).toList();
    }

    /** The masters, as any one of them sees them; works without a leader. */
    public MastersStatus masters() {
        return StatusDecoder.masters(masters.masterList());
    }

    /** Ends the connections, and the cluster if it is embedded. Jobs on other clusters go on. */
    @Override
    public void close() {
        masters.close();
        if (embedded != null) {
            embedded.close();
            embeddedClasses.clear();
        }
    }
}
