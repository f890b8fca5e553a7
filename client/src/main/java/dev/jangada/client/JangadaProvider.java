package dev.jangada.client;

import dev.jangada.api.JobDefinition;
import dev.jangada.client.address.MasterAddresses;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.ServiceLoader;

/**
 * Connects this API to its implementation in {@code dev.jangada.client.internal}, so that the API does not depend on
 * internal packages. Applications do not use this interface. The implementation is found with
 * {@link java.util.ServiceLoader} and is thread-safe.
 */
public interface JangadaProvider {

    /**
     * Finds the implementation on the class path.
     *
     * @return the provider
     * @throws IllegalStateException if there is none
     */
    static JangadaProvider load() {
        return ServiceLoader.load(JangadaProvider.class, JangadaProvider.class.getClassLoader())
                .findFirst()
                .orElseThrow(() -> new IllegalStateException(
                        "jangada-client is incomplete: if you repackaged it, keep the files in META-INF/services"));
    }

    /**
     * Implements {@link Jangada#connect(MasterAddresses, Duration)}.
     *
     * @param masters the addresses and credentials of the cluster
     * @param timeout the client's timeout, or empty for that of the environment or the defaults
     * @return a new client
     */
    Jangada connect(MasterAddresses masters, Optional<Duration> timeout);

    /**
     * Implements {@link Jangada#embedded}.
     *
     * @return a client for a new embedded cluster
     */
    Jangada embedded();

    /**
     * Implements {@link Jangada#launch}, but throws instead of exiting.
     *
     * @param program the class that defines the job
     * @param arguments the command-line arguments
     * @return the final status of the successful job
     * @throws IllegalArgumentException if the arguments are malformed
     */
    JobStatus launch(Class<? extends JobDefinition> program, List<String> arguments);

    /**
     * Compiles the source file from which a class was launched, as in {@code java WordCount.java}.
     *
     * @param type the class
     * @return a temporary jar, or empty if the class was loaded from a class file
     * @throws InvalidJobException if the source file cannot be compiled
     */
    Optional<Path> compileSourceFile(Class<?> type);

    /**
     * Finds the libraries that a job needs from this JVM's class path.
     *
     * @return the libraries as jars, without Jangada's own
     * @throws InvalidJobException if a class directory cannot be packed
     */
    List<Path> classPathLibraries();
}
