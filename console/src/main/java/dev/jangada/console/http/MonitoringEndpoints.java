package dev.jangada.console.http;

import dev.jangada.protocol.HealthProbe;
import java.io.IOException;

/** Supplies the metrics and health probes that a {@link ConsoleServer} serves for its own process. Thread-safe. */
public interface MonitoringEndpoints {
    /** The endpoints of a process that only serves the console. */
    MonitoringEndpoints NONE = () -> new byte[0];

    /** Returns the body of {@code /metrics}, in the Prometheus text format. */
    byte[] metrics() throws IOException;

    /** Returns the liveness probe, which fails only if a restart would help. */
    default HealthProbe liveness() {
        return new HealthProbe().check("http", true, "responding", "");
    }

    /** Returns the readiness probe, which fails while the process cannot serve requests. */
    default HealthProbe readiness() {
        return liveness();
    }
}
