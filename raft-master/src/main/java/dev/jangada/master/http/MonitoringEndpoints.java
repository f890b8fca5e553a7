package dev.jangada.master.http;

import dev.jangada.protocol.HealthProbe;
import java.io.IOException;

/** Provides what a {@link ConsoleServer} tells of its own process. Thread-safe. */
public interface MonitoringEndpoints {
    /** Those of a process that only serves the console. */
    MonitoringEndpoints NONE = () -> new byte[0];

    /** The answer to {@code /metrics}, in the text form of Prometheus. */
    byte[] metrics() throws IOException;

    /** Fails only if starting the process again would help. */
    default HealthProbe liveness() {
        return new HealthProbe().check("http", true, "it answers", "");
    }

    /** Fails while the process can't do its part. */
    default HealthProbe readiness() {
        return liveness();
    }
}
