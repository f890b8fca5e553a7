package dev.jangada.console;

import dev.jangada.console.http.ApiClient;
import dev.jangada.console.http.ConsoleServer;
import dev.jangada.console.http.HttpAuthenticator;
import dev.jangada.console.monitor.ClusterMonitor;
import dev.jangada.console.monitor.EndedAttempts;
import dev.jangada.console.monitor.JobTelemetry;
import dev.jangada.console.monitor.MasterMetrics;
import dev.jangada.console.monitor.MetricHistory;
import dev.jangada.console.monitor.MetricRecorder;
import dev.jangada.console.query.QueryCalls;
import dev.jangada.master.Master;
import dev.jangada.master.MasterConfiguration;
import dev.jangada.master.MasterExtension;
import dev.jangada.master.MasterParts;
import dev.jangada.master.grpc.RequestGuard;
import dev.jangada.master.replication.AppliedBatch;
import dev.jangada.master.replication.Leadership.MasterAddress;
import dev.jangada.master.replication.MasterStartException;
import dev.jangada.master.replication.MasterStartException.Reason;
import dev.jangada.protocol.v1.DescribeRequest;
import io.grpc.ServerMethodDefinition;
import java.net.InetSocketAddress;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.function.Consumer;

/**
 * Adds the query calls, the cluster monitor, metrics and traces to a master. If the master has an HTTP address, it also
 * serves the web console there. Pass {@code ConsoleExtension::new} to {@code Master.start}.
 */
public final class ConsoleExtension implements MasterExtension {

    private final MasterParts master;
    private final boolean monitors;
    private final MetricHistory history = new MetricHistory();
    private final List<ServerMethodDefinition<?, ?>> calls;
    private final Deque<AutoCloseable> parts = new ArrayDeque<>();
    private volatile Consumer<AppliedBatch> observer = batch -> {};

    public ConsoleExtension(MasterParts master) {
        this(master, true);
    }

    /** Creates the extension. Without {@code monitors}, it only answers queries, and records no metrics. */
    public ConsoleExtension(MasterParts master, boolean monitors) {
        this.master = master;
        this.monitors = monitors;
        this.calls = QueryCalls.of(master, history);
    }

    @Override
    public List<ServerMethodDefinition<?, ?>> calls() {
        return calls;
    }

    @Override
    public void start() throws MasterStartException {
        if (!monitors) {
            return;
        }
        RequestGuard guard = master.guard();
        JobTelemetry telemetry = new JobTelemetry(
                guard.core(), guard.clusterId(), master.configuration().otlpEndpoint());
        parts.push(telemetry);
        EndedAttempts attempts = new EndedAttempts();
        ClusterMonitor monitor = new ClusterMonitor(guard.core(), guard.currentLeadership(), master.peers());
        parts.push(monitor);
        MetricRecorder recorder = new MetricRecorder(
                guard.core(),
                guard.currentLeadership(),
                master.peers(),
                monitor::masters,
                master.commitTimes(),
                attempts,
                history);
        parts.push(recorder);
        observer = telemetry.andThen(attempts).andThen(batch -> recorder.stateChanged());
        if (!master.configuration().self().httpAddress().isEmpty()) {
            parts.push(serveHttp(new MasterMetrics(
                    guard.core(),
                    master.lastLogIndex(),
                    guard.currentLeadership(),
                    () -> master.peers().describeSelf(DescribeRequest.getDefaultInstance()),
                    monitor,
                    telemetry,
                    guard.refusals())));
        }
    }

    private AutoCloseable serveHttp(MasterMetrics metrics) throws MasterStartException {
        MasterConfiguration configuration = master.configuration();
        InetSocketAddress address = configuration.listenAt(configuration.self().httpAddress());
        String own = configuration.ownApiAddress();
        try {
            return ConsoleServer.start(
                    address,
                    new ApiClient(
                            List.of(own),
                            configuration.security(),
                            api -> api.equals(own) || master.peers().isResponsiveLeader(api)),
                    new HttpAuthenticator(
                            configuration.security(),
                            master.callers()::require,
                            master.guard().refusals()),
                    () -> master.guard().core().leadership().masters().stream()
                            .map(MasterAddress::httpAddress)
                            .filter(http -> !http.isEmpty())
                            .toList(),
                    metrics);
        } catch (Exception e) {
            throw new MasterStartException(
                    Reason.ADDRESS_UNAVAILABLE,
                    "master " + configuration.self().id() + " cannot serve its console at " + address.getHostString()
                            + ":" + address.getPort() + " (" + e.getMessage()
                            + "): stop the process that uses this port, or choose another HTTP address",
                    e);
        }
    }

    @Override
    public void applied(AppliedBatch batch) {
        observer.accept(batch);
    }

    @Override
    public void close() {
        Master.closeAll(parts);
    }
}
