package dev.jangada.client.internal;

import dev.jangada.api.internal.DataSetNames;
import dev.jangada.client.InvalidJobException;
import dev.jangada.client.Jangada;
import dev.jangada.client.Job;
import dev.jangada.client.JobHandle;
import dev.jangada.client.JobStatus;
import dev.jangada.client.MastersStatus;
import dev.jangada.client.RefusedException;
import dev.jangada.client.WorkerStatus;
import dev.jangada.client.internal.rpc.MasterClient;
import dev.jangada.client.internal.rpc.StatusDecoder;
import dev.jangada.client.internal.shipping.JobSubmission;
import dev.jangada.client.internal.shipping.ReturnedOutput;
import dev.jangada.client.internal.shipping.SharedPathCheck;
import dev.jangada.client.spi.EmbeddedClusterProvider.RunningCluster;
import dev.jangada.data.Warehouse;
import dev.jangada.protocol.JobRequests;
import dev.jangada.protocol.v1.OutputTarget;
import dev.jangada.protocol.v1.WriteMode;
import dev.jangada.storage.AbsolutePaths;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;

/** Implements {@link Jangada} for remote and embedded clusters. Thread-safe. */
final class ClusterClient implements Jangada {

    private final MasterClient masters;
    private final Duration waitTimeout;
    private final @Nullable RunningCluster embedded;

    /** Prevents the classes of embedded jobs from being unloaded. The worker holds only weak references to them. */
    private final Set<Class<?>> embeddedClasses = ConcurrentHashMap.newKeySet();

    ClusterClient(MasterClient masters, Duration waitTimeout, @Nullable RunningCluster embedded) {
        this.masters = masters;
        this.waitTimeout = waitTimeout;
        this.embedded = embedded;
    }

    @Override
    public JobHandle submit(Job job) {
        return submit(job, JobSubmission.of(job, embedded != null, this::warehouse));
    }

    @Override
    public <R> List<R> collect(Job job, Class<R> result) {
        if (job.outputPath().isPresent()) {
            throw new InvalidJobException(
                    InvalidJobException.Fault.REQUEST,
                    "collect returns the records and writes no files: remove the job's output path",
                    null);
        }
        try (ReturnedOutput output = ReturnedOutput.create(
                embedded != null, () -> job.warehouse().orElseGet(this::warehouse), Long.MAX_VALUE)) {
            Job redirected = output.redirect(job);
            JobSubmission submission = output.submission(redirected, this::warehouse);
            var decoder = ReturnedOutput.decoder(submission.resultTypes().orElseThrow(), result);
            return decoder.apply(
                    output.fetch(masters, submit(redirected, submission).await(), Long.MAX_VALUE));
        }
    }

    private JobHandle submit(Job job, JobSubmission submission) {
        if (embedded != null) {
            job.type().ifPresent(embeddedClasses::add);
        }
        SharedPathCheck paths = new SharedPathCheck(
                masters, job, notice -> LoggerFactory.getLogger(Jangada.class).info("{}", notice));
        JobSubmission checked = embedded == null ? paths.prepare(submission) : submission;
        String token = job.token().orElseGet(() -> UUID.randomUUID().toString());
        try {
            String id = masters.submit(token, checked.request(), checked.artifacts());
            return new ClusterJobHandle(masters, id, waitTimeout, paths::verifyOutput);
        } catch (RefusedException e) {
            if (e.reason() != RefusedException.Reason.TOKEN_CONFLICT) {
                throw e;
            }
            String hint = ", or submit exactly the same job again: a rebuilt jar or a different argument, input or"
                    + " option makes it a different job";
            throw new RefusedException(e.reason(), e.getMessage() + hint, e);
        }
    }

    @Override
    public Warehouse warehouse() {
        return embedded != null
                ? Warehouse.forUser(System.getenv())
                : Warehouse.fromEnvironment(System.getenv()).orElseGet(masters::warehouse);
    }

    @Override
    public void remove(String output) {
        OutputTarget location = output.startsWith(DataSetNames.PREFIX)
                ? JobRequests.dataSet(
                        warehouse().location(),
                        DataSetNames.check(output.substring(DataSetNames.PREFIX.length())),
                        WriteMode.REPLACE)
                : JobRequests.files(AbsolutePaths.of(output), false);
        SharedPathCheck.checkRemoval(masters, location);
        job(masters.submit(UUID.randomUUID().toString(), JobRequests.removal(location), Map.of()))
                .await();
    }

    @Override
    public JobHandle job(String id) {
        return new ClusterJobHandle(masters, id, waitTimeout, () -> {});
    }

    @Override
    public List<JobStatus> jobs(int limit) {
        return masters.jobs(limit).stream().map(StatusDecoder::job).toList();
    }

    @Override
    public List<WorkerStatus> workers() {
        return masters.workers().stream().map(StatusDecoder::worker).toList();
    }

    @Override
    public List<WorkerStatus> drain(String worker) {
        return masters.drain(worker).stream().map(StatusDecoder::worker).toList();
    }

    @Override
    public MastersStatus masters() {
        return StatusDecoder.masters(masters.masterList());
    }

    @Override
    public void close() {
        masters.close();
        if (embedded != null) {
            embedded.close();
            embeddedClasses.clear();
        }
    }
}
