package dev.jangada.client.internal;

import dev.jangada.api.JobDefinition;
import dev.jangada.client.Jangada;
import dev.jangada.client.JangadaProvider;
import dev.jangada.client.Job;
import dev.jangada.client.JobStatus;
import dev.jangada.client.NamedDataSet;
import dev.jangada.client.address.MasterAddresses;
import dev.jangada.client.internal.rpc.ClientTimeouts;
import dev.jangada.client.internal.rpc.MasterClient;
import dev.jangada.client.internal.shipping.JobSettings;
import dev.jangada.client.spi.EmbeddedClusterProvider;
import dev.jangada.client.spi.EmbeddedClusterProvider.RunningCluster;
import dev.jangada.data.Warehouse;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiConsumer;

/** The implementation of {@link JangadaProvider}, registered in {@code META-INF/services}. Stateless. */
public final class DefaultProvider implements JangadaProvider {

    @Override
    public Jangada connect(String masters, Optional<Duration> timeout) {
        ClientTimeouts timeouts =
                timeout.map(ClientTimeouts::of).orElseGet(() -> ClientTimeouts.DEFAULT.overriddenBy(System.getenv()));
        return new ClusterClient(new MasterClient(MasterAddresses.parse(masters), timeouts, ClusterClient::log), null);
    }

    @Override
    public Jangada embedded() {
        RunningCluster cluster = EmbeddedClusterProvider.find().start();
        try {
            return new ClusterClient(
                    new MasterClient(cluster.masters(), ClientTimeouts.DEFAULT, ClusterClient::log), cluster);
        } catch (RuntimeException | Error e) {
            cluster.close();
            throw e;
        }
    }

    @Override
    public JobStatus launch(Class<? extends JobDefinition> program, List<String> arguments) {
        return MainLauncher.launch(program, arguments);
    }

    @Override
    public Job job(Class<? extends JobDefinition> type) {
        return JobSettings.of(type);
    }

    @Override
    public Job job(Path jar, String className) {
        return JobSettings.jar(jar, className);
    }

    @Override
    public Job builtInJob(String name) {
        return JobSettings.builtIn(name);
    }

    @Override
    public <K, V> NamedDataSet<K, V> data(String warehouse, String name, Class<K> keyClass, Class<V> valueClass)
            throws IOException {
        return new DirectDataSet<>(Warehouse.at(warehouse).data(name, keyClass, valueClass));
    }

    /** Hides the classes of the storage modules, which are not part of the API. */
    private static final class DirectDataSet<K, V> implements NamedDataSet<K, V> {
        private final dev.jangada.data.NamedDataSet<K, V> stored;

        DirectDataSet(dev.jangada.data.NamedDataSet<K, V> stored) {
            this.stored = stored;
        }

        @Override
        public boolean exists() throws IOException {
            return stored.exists();
        }

        @Override
        public Optional<V> get(K key) throws IOException {
            return stored.get(key);
        }

        @Override
        public void forEach(BiConsumer<? super K, ? super V> action) throws IOException {
            stored.forEach(action);
        }

        @Override
        public void putAll(Map<? extends K, ? extends V> objects) throws IOException {
            stored.putAll(objects);
        }

        @Override
        public void remove() throws IOException {
            stored.remove();
        }
    }
}
