package dev.jangada.worker.executor.process;

import dev.jangada.storage.routing.Storages;
import java.util.Map;
import java.util.Set;

/** Selects the environment variables that user code can see. The worker's own environment may contain secrets. */
final class ChildEnvironment {
    private static final Set<String> ALWAYS_PASSED =
            Set.of("PATH", "HOME", "USER", "LOGNAME", "LANG", "LANGUAGE", "TZ", "TMPDIR", "LD_LIBRARY_PATH");

    private static final String LOCALE = "LC_";

    private ChildEnvironment() {}

    /** Removes all variables except common ones, storage settings, and those in {@code named}. */
    static void filter(Map<String, String> environment, Set<String> named) {
        environment
                .keySet()
                .removeIf(name -> !ALWAYS_PASSED.contains(name)
                        && !name.startsWith(LOCALE)
                        && !Storages.isSetting(name)
                        && !named.contains(name));
    }
}
