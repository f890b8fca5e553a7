package dev.jangada.embedded;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.jangada.client.Jangada;
import org.junit.jupiter.api.Test;

class StrangerIT {
    @Test
    void embeddedMasterRefusesClientsWithoutCredentials() {
        try (EmbeddedCluster cluster = EmbeddedCluster.start();
                Jangada stranger = Jangada.connect(cluster.masters().toString())) {
            assertThatThrownBy(() -> stranger.jobs(1)).hasMessageContaining("serves only its own process");
        }
    }
}
