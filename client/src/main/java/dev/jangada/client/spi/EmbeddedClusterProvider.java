package dev.jangada.client.spi;

import dev.jangada.client.address.MasterAddresses;
import java.util.ServiceLoader;

/**
 * Starts a cluster inside this JVM. {@code jangada-embedded} registers an implementation with {@link ServiceLoader}.
 * Implementations must be thread-safe.
 */
public interface EmbeddedClusterProvider {

    /** A cluster that runs until it is closed. */
    interface RunningCluster extends AutoCloseable {
        /**
         * Returns the addresses and credentials for connecting to the cluster.
         *
         * @return the cluster's masters
         */
        MasterAddresses masters();

        @Override
        void close();
    }

    /**
     * Starts a cluster and waits until it accepts jobs.
     *
     * @return the cluster, which the caller must close
     */
    RunningCluster start();

    /**
     * Finds the provider on the class path.
     *
     * @return the first provider
     * @throws IllegalStateException if there is none
     */
    static EmbeddedClusterProvider find() {
        return ServiceLoader.load(EmbeddedClusterProvider.class, EmbeddedClusterProvider.class.getClassLoader())
                .findFirst()
                .orElseThrow(() -> new IllegalStateException("no cluster is available: set JANGADA_MASTERS, or add"
                        + " dev.jangada:jangada-embedded to the class path to run jobs in this JVM"));
    }
}
