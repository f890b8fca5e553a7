package dev.jangada.master.ratis;

import org.apache.ratis.metrics.MetricRegistries;
import org.apache.ratis.metrics.RatisMetricRegistry;
import org.apache.ratis.metrics.impl.RatisMetricRegistryImpl;
import org.apache.ratis.thirdparty.com.codahale.metrics.Counter;
import org.apache.ratis.thirdparty.com.codahale.metrics.Metric;
import org.apache.ratis.thirdparty.com.codahale.metrics.Timer;
import org.jspecify.annotations.Nullable;

/** Reads the metrics that Ratis keeps for one master. Thread-safe. */
public final class RaftMetrics {
    private static final double NANOS_PER_SECOND = 1e9;

    /** The master's member id. */
    private final String master;

    public RaftMetrics(String master) {
        this.master = master;
    }

    /** Returns the number of elections that the master has started. */
    public long elections() {
        return find("leader_election", "electionCount") instanceof Counter counter ? counter.getCount() : 0;
    }

    /** Returns a quantile of the recent times that a sync of the log took, or 0 before the first sync. */
    public double syncSeconds(double quantile) {
        return find("log_worker", "syncTime") instanceof Timer timer
                ? timer.getSnapshot().getValue(quantile) / NANOS_PER_SECOND
                : 0;
    }

    /** The registries are global, and one JVM can run several masters. */
    private @Nullable Metric find(String component, String name) {
        for (RatisMetricRegistry registry : MetricRegistries.global().getMetricRegistries()) {
            var info = registry.getMetricRegistryInfo();
            boolean isOurs = (info.getPrefix() + "@").startsWith(master + "@");
            if (isOurs
                    && info.getMetricsComponentName().equals(component)
                    && registry instanceof RatisMetricRegistryImpl shaded) {
                for (var metric :
                        shaded.getDropWizardMetricRegistry().getMetrics().entrySet()) {
                    if (metric.getKey().endsWith("." + name)) {
                        return metric.getValue();
                    }
                }
            }
        }
        return null;
    }
}
