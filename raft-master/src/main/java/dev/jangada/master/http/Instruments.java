package dev.jangada.master.http;

import dev.jangada.protocol.Probe;
import java.io.IOException;

/** Provides what a {@link ConsoleServer} tells of its own process. Thread-safe. */
public interface Instruments {
    /** Those of a process that only serves the console. */
    Instruments NONE = () -> new byte[0];

    /** The answer to {@code /metrics}, in the text form of Prometheus. */
    byte[] metrics() throws IOException;

    /** Fails only if starting the process again would help. */
    default Probe liveness() {
        return new Probe().check("http", true, "it answers", "");
    }

    /** Fails while the process can't do its part. */
    default Probe readiness() {
        return liveness();
    }
}
