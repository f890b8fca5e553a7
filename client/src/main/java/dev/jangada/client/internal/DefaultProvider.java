package dev.jangada.client.internal;

import dev.jangada.api.JobDefinition;
import dev.jangada.client.Jangada;
import dev.jangada.client.JangadaProvider;
import dev.jangada.client.JobStatus;
import dev.jangada.client.address.MasterAddresses;
import dev.jangada.client.internal.classpath.ClassPathLibraries;
import dev.jangada.client.internal.classpath.SourceFileCompiler;
import dev.jangada.client.internal.rpc.ClientTimeouts;
import dev.jangada.client.internal.rpc.MasterClient;
import dev.jangada.client.spi.EmbeddedClusterProvider;
import dev.jangada.client.spi.EmbeddedClusterProvider.RunningCluster;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** The implementation of {@link JangadaProvider}, registered in {@code META-INF/services}. Stateless. */
public final class DefaultProvider implements JangadaProvider {

    @Override
    public Jangada connect(MasterAddresses masters, Optional<Duration> timeout) {
        ClientTimeouts timeouts =
                timeout.map(ClientTimeouts::of).orElseGet(() -> ClientTimeouts.DEFAULT.overriddenBy(System.getenv()));
        return new ClusterClient(new MasterClient(masters, timeouts, ClusterClient::log), null);
    }

    @Override
    public Jangada embedded() {
        RunningCluster cluster = EmbeddedClusterProvider.find().start();
        return new ClusterClient(
                new MasterClient(cluster.masters(), ClientTimeouts.DEFAULT, ClusterClient::log), cluster);
    }

    @Override
    public JobStatus launch(Class<? extends JobDefinition> program, List<String> arguments) {
        return MainLauncher.launch(program, arguments);
    }

    @Override
    public Optional<Path> compileSourceFile(Class<?> type) {
        return SourceFileCompiler.of(type).map(SourceFileCompiler::compile);
    }

    @Override
    public List<Path> classPathLibraries() {
        return ClassPathLibraries.ofThisProgram();
    }
}
