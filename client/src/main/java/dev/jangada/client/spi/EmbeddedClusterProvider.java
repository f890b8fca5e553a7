package dev.jangada.client.spi;

import dev.jangada.client.address.MasterAddresses;
import java.util.ServiceLoader;

/** Starts a cluster within this JVM. Found by {@link ServiceLoader} in {@code jangada-embedded}. Thread-safe. */
public interface EmbeddedClusterProvider {

    /** A cluster that runs until it is closed. */
    interface RunningCluster extends AutoCloseable {
        /** Where its masters answer. */
        MasterAddresses masters();

        @Override
        void close();
    }

    /** Starts a cluster and returns once it takes jobs. */
    RunningCluster start();

    /**
     * The provider on the class path.
     *
     * @throws IllegalStateException when there is none
     */
    static EmbeddedClusterProvider find() {
        return ServiceLoader.load(EmbeddedClusterProvider.class, EmbeddedClusterProvider.class.getClassLoader())
                .findFirst()
                .orElseThrow(() -> new IllegalStateException(
                        "no masters are named, and this program has no cluster of its own: set JANGADA_MASTERS, or add"
                                + " dev.jangada:jangada-embedded to the class path to run jobs in this JVM"));
    }
}
