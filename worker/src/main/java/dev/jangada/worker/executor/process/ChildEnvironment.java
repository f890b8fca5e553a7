package dev.jangada.worker.executor.process;

import dev.jangada.storage.routing.Storages;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/** Selects the variables that the code of jobs finds: those of the worker may hold what is nobody's business, such as passwords. */
final class ChildEnvironment {
    private static final Set<String> ALWAYS_PASSED =
            Set.of("PATH", "HOME", "USER", "LOGNAME", "LANG", "LANGUAGE", "TZ", "TMPDIR", "LD_LIBRARY_PATH");

    private static final String LOCALE = "LC_";

    private ChildEnvironment() {}

    /** Removes what is neither usual, nor what a storage is set up by, nor in {@code named}. */
    static void filter(Map<String, String> environment, Set<String> named) {
        for (String name : new TreeSet<>(environment.keySet())) {
            boolean isUsual = ALWAYS_PASSED.contains(name) || name.startsWith(LOCALE);
            if (!isUsual && !Storages.isSetting(name) && !named.contains(name)) {
                environment.remove(name);
            }
        }
    }
}
