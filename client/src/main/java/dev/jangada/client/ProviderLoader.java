package dev.jangada.client;

import java.util.ServiceLoader;

/** Loads the {@link JangadaProvider} once, on first use. Thread-safe. */
final class ProviderLoader {

    private static final JangadaProvider PROVIDER = ServiceLoader.load(
                    JangadaProvider.class, JangadaProvider.class.getClassLoader())
            .findFirst()
            .orElseThrow(() -> new IllegalStateException(
                    "jangada-client is incomplete: if you repackaged it, keep the files in META-INF/services"));

    private ProviderLoader() {}

    static JangadaProvider get() {
        return PROVIDER;
    }
}
