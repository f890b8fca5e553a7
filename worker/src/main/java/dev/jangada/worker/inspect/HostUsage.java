package dev.jangada.worker.inspect;

import dev.jangada.protocol.v1.WorkerMetrics;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;

/** Measures the CPU and the network of this host, or of this container if the worker runs in one. */
public final class HostUsage {
    private static final Path INTERFACES = Path.of("/proc/net/dev");

    /** The columns of that file after the interface's name; see proc(5). */
    private static final int RECEIVED_BYTES = 0;

    private static final int SENT_BYTES = 8;

    private HostUsage() {}

    /** Adds what can be measured on this system. The CPU load is the mean since the previous call. */
    public static WorkerMetrics.Builder addTo(WorkerMetrics.Builder metrics) {
        if (ManagementFactory.getOperatingSystemMXBean() instanceof com.sun.management.OperatingSystemMXBean system) {
            double load = system.getCpuLoad();
            if (load >= 0) {
                metrics.setCpuLoad(Math.min(1, load));
            }
        }
        return addTraffic(metrics);
    }

    /** Adds only the bytes that the network interfaces have received and sent. */
    public static WorkerMetrics.Builder addTraffic(WorkerMetrics.Builder metrics) {
        try {
            long received = 0;
            long sent = 0;
            for (String line : Files.readAllLines(INTERFACES)) {
                int colon = line.indexOf(':');
                if (colon > 0 && !line.substring(0, colon).strip().equals("lo")) {
                    String[] columns = line.substring(colon + 1).strip().split(" +", -1);
                    received += Long.parseLong(columns[RECEIVED_BYTES]);
                    sent += Long.parseLong(columns[SENT_BYTES]);
                }
            }
            return metrics.setNetworkReceivedBytes(received).setNetworkSentBytes(sent);
        } catch (IOException | RuntimeException e) {
            return metrics; // This is not Linux.
        }
    }
}
