package dev.jangada.client.internal;

import dev.jangada.client.InvalidJobException;
import dev.jangada.client.Jangada;
import dev.jangada.client.Job;
import dev.jangada.client.JobHandle;
import dev.jangada.client.JobStatus;
import dev.jangada.client.MastersStatus;
import dev.jangada.client.WorkerStatus;
import dev.jangada.client.internal.rpc.MasterClient;
import dev.jangada.client.internal.rpc.StatusDecoder;
import dev.jangada.client.internal.shipping.JobSettings;
import dev.jangada.client.internal.shipping.JobSubmission;
import dev.jangada.client.internal.shipping.ReturnedOutput;
import dev.jangada.client.internal.shipping.SharedPathCheck;
import dev.jangada.client.internal.shipping.Token;
import dev.jangada.client.spi.EmbeddedClusterProvider.RunningCluster;
import dev.jangada.common.DataSetNames;
import dev.jangada.data.Warehouse;
import dev.jangada.protocol.JobRequests;
import dev.jangada.protocol.v1.JobPriority;
import dev.jangada.protocol.v1.OutputTarget;
import dev.jangada.protocol.v1.WriteMode;
import dev.jangada.storage.AbsolutePaths;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;

/** Implements {@link Jangada} for remote and embedded clusters. Thread-safe. */
final class ClusterClient implements Jangada {

    private final MasterClient masters;
    private final @Nullable RunningCluster embedded;
    private final Completions completions = new Completions();

    /** Prevents the classes of embedded jobs from being unloaded. The worker holds only weak references to them. */
    private final Set<Class<?>> embeddedClasses = ConcurrentHashMap.newKeySet();

    ClusterClient(MasterClient masters, @Nullable RunningCluster embedded) {
        this.masters = masters;
        this.embedded = embedded;
    }

    @Override
    public JobHandle submit(Job given) {
        JobSettings job = JobSettings.of(given);
        return submit(
                job,
                Token.of(job.token(), false, job.onStale()),
                JobSubmission.of(job, embedded != null, this::defaultWarehouse));
    }

    @Override
    public <R> List<R> collect(Job given, Class<R> result) {
        JobSettings job = JobSettings.of(given);
        if (job.outputPath().isPresent()) {
            throw new InvalidJobException(
                    InvalidJobException.Fault.REQUEST,
                    "collect returns the records and writes no files: remove the job's output path",
                    null);
        }
        Token token = Token.of(job.token(), false, job.onStale());
        try (ReturnedOutput output = ReturnedOutput.create(
                embedded == null ? Optional.of(masters.masters()) : Optional.empty(),
                token,
                () -> job.warehouse().orElseGet(this::defaultWarehouse),
                Long.MAX_VALUE)) {
            Job redirected = output.redirect(job);
            JobSubmission submission = output.submission(redirected, this::defaultWarehouse);
            var decoder = ReturnedOutput.decoder(submission.resultTypes().orElseThrow(), result);
            JobStatus end = submit(redirected, token, submission).await();
            return decoder.apply(token.awaiting(end.id(), () -> output.fetch(masters, end, Long.MAX_VALUE)));
        }
    }

    private JobHandle submit(Job job, Token token, JobSubmission submission) {
        if (embedded != null) {
            JobSettings.of(job).type().ifPresent(embeddedClasses::add);
        }
        SharedPathCheck paths = new SharedPathCheck(masters, job, ClusterClient::log);
        String id = token.submit(
                masters,
                JobRequests.fingerprint(submission.request()),
                () -> embedded == null ? paths.prepare(submission) : submission,
                ClusterClient::log);
        return new ClusterJobHandle(
                masters,
                completions,
                id,
                token,
                paths::verifyOutput,
                JobSettings.of(job).type().map(Class::getClassLoader));
    }

    static void log(String notice) {
        LoggerFactory.getLogger(Jangada.class).info("{}", notice);
    }

    @Override
    public String warehouse() {
        return defaultWarehouse().location();
    }

    private Warehouse defaultWarehouse() {
        return embedded != null
                ? Warehouse.forUser(System.getenv())
                : Warehouse.fromEnvironment(System.getenv()).orElseGet(masters::warehouse);
    }

    @Override
    public void remove(String output) {
        remove(output, Token.of(Optional.empty(), false, Token.OnStale.REFUSE));
    }

    @Override
    public void remove(String output, String token) {
        remove(output, Token.of(Optional.of(token), false, Token.OnStale.REFUSE));
    }

    private void remove(String output, Token token) {
        OutputTarget location = output.startsWith(DataSetNames.PREFIX)
                ? JobRequests.dataSet(
                        warehouse(),
                        DataSetNames.check(output.substring(DataSetNames.PREFIX.length())),
                        WriteMode.REPLACE)
                : JobRequests.files(AbsolutePaths.of(output), false);
        new ClusterJobHandle(
                        masters,
                        completions,
                        token.submitRemoval(masters, location, JobPriority.NORMAL, ClusterClient::log),
                        token,
                        () -> {},
                        Optional.empty())
                .await();
    }

    @Override
    public JobHandle job(String id) {
        return new ClusterJobHandle(masters, completions, id, null, () -> {}, Optional.empty());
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
    public MastersStatus mastersWithHashes() {
        return StatusDecoder.masters(masters.masterList(true));
    }

    @Override
    public void close() {
        completions.close();
        masters.close();
        if (embedded != null) {
            embedded.close();
            embeddedClasses.clear();
        }
    }
}
