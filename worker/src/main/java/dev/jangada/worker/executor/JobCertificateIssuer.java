package dev.jangada.worker.executor;

import dev.jangada.common.DaemonThreads;
import dev.jangada.protocol.v1.Assignment;
import dev.jangada.protocol.v1.AttemptRef;
import dev.jangada.protocol.v1.Inspection;
import dev.jangada.protocol.v1.InspectionAnswer;
import dev.jangada.protocol.v1.JobCertificate;
import dev.jangada.protocol.v1.JobDescription;
import dev.jangada.protocol.v1.MapOutputs;
import dev.jangada.security.Credentials;
import dev.jangada.security.PemFiles;
import dev.jangada.worker.job.JobRuntime;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;

/**
 * An executor decorator that adds a job certificate to each job description. Attempts present that certificate to other
 * workers' data ports. It is renewed every hour, and whenever the worker's own credentials change. Thread-safe.
 */
public final class JobCertificateIssuer implements Executor {
    private static final long RENEWED_NANOS = TimeUnit.HOURS.toNanos(1);

    private final Executor executor;
    private final Credentials own;
    private final Map<String, JobDescription> steps = new LinkedHashMap<>();
    private final Map<String, JobCertificate> certificates = new HashMap<>();
    private final ScheduledExecutorService timer = DaemonThreads.scheduler("passes");
    private String version;
    private long renewedAt = System.nanoTime();

    public JobCertificateIssuer(Executor executor, Credentials own) {
        this.executor = executor;
        this.own = own;
        this.version = own.version();
        var unused = timer.scheduleWithFixedDelay(this::renew, 500, 500, TimeUnit.MILLISECONDS);
    }

    private synchronized void renew() {
        String now = own.version();
        if (!now.equals(version) || System.nanoTime() - renewedAt > RENEWED_NANOS) {
            version = now;
            renewedAt = System.nanoTime();
            certificates.clear();
            List.copyOf(steps.values()).forEach(this::describe);
        }
    }

    @Override
    public synchronized void describe(JobDescription step) {
        steps.put(step.getJob(), step);
        JobCertificate certificate = certificates.computeIfAbsent(JobRuntime.owner(step), job -> {
            PemFiles made = own.issueJobCertificate(job);
            return JobCertificate.newBuilder()
                    .setAuthorities(made.authorities())
                    .setChain(made.chain())
                    .setKey(made.key())
                    .build();
        });
        executor.describe(step.toBuilder().setCertificate(certificate).build());
    }

    @Override
    public synchronized void mapOutputs(MapOutputs changes) {
        executor.mapOutputs(changes);
    }

    @Override
    public synchronized void start(Assignment assignment) {
        executor.start(assignment);
    }

    @Override
    public synchronized void stop(AttemptRef attempt) {
        executor.stop(attempt);
    }

    @Override
    public synchronized void grantCommit(AttemptRef attempt) {
        executor.grantCommit(attempt);
    }

    @Override
    public CompletableFuture<InspectionAnswer> inspect(Inspection query) {
        return executor.inspect(query);
    }

    @Override
    public synchronized CompletableFuture<Void> closeJob(String job) {
        steps.remove(job);
        certificates
                .keySet()
                .retainAll(steps.values().stream().map(JobRuntime::owner).collect(Collectors.toSet()));
        return executor.closeJob(job);
    }

    @Override
    public synchronized void close() {
        timer.shutdown();
        steps.clear();
        executor.close();
    }
}
