package dev.jangada.embedded;

import dev.jangada.client.spi.EmbeddedClusterProvider;

/** Provides {@link EmbeddedCluster} to {@code Jangada.embedded()}. */
public final class EmbeddedProvider implements EmbeddedClusterProvider {
    @Override
    public RunningCluster start() {
        return EmbeddedCluster.start();
    }
}
