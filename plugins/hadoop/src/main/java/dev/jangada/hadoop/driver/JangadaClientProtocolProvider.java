package dev.jangada.hadoop.driver;

import dev.jangada.hadoop.job.Settings;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.HashMap;
import java.util.Map;
import org.apache.hadoop.conf.Configuration;
import org.apache.hadoop.mapreduce.MRConfig;
import org.apache.hadoop.mapreduce.protocol.ClientProtocol;
import org.apache.hadoop.mapreduce.protocol.ClientProtocolProvider;
import org.jspecify.annotations.Nullable;

/**
 * Serves {@code mapreduce.framework.name=jangada}. Hadoop finds it with {@link java.util.ServiceLoader}. All jobs of a
 * driver share one connection for each cluster, which ends with the driver. Thread-safe.
 */
public final class JangadaClientProtocolProvider extends ClientProtocolProvider {
    private static final Map<String, JangadaClientProtocol> BY_CLUSTER = new HashMap<>();

    @Override
    public @Nullable ClientProtocol create(Configuration configuration) throws IOException {
        if (!"jangada".equalsIgnoreCase(configuration.getTrimmed(MRConfig.FRAMEWORK_NAME))) {
            return null;
        }
        SettingRules.beforeSubmission(configuration);
        if (DriverTokens.given(configuration).isPresent()) {
            DeferredOutputCheck.install(configuration);
        }
        String masters =
                configuration.getTrimmed(Settings.MASTERS, System.getenv().getOrDefault("JANGADA_MASTERS", ""));
        synchronized (BY_CLUSTER) {
            JangadaClientProtocol client = BY_CLUSTER.get(masters);
            if (client == null) {
                client = new JangadaClientProtocol(GatewayProcess.start(masters, configuration), masters.isBlank());
                BY_CLUSTER.put(masters, client);
            }
            return client;
        }
    }

    @Override
    public @Nullable ClientProtocol create(InetSocketAddress jobTracker, Configuration configuration)
            throws IOException {
        return create(configuration);
    }

    @Override
    public void close(ClientProtocol client) {
        // Other jobs of the driver share the client.
    }
}
