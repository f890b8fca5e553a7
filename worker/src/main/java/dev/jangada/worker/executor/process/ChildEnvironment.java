package dev.jangada.worker.executor.process;

import dev.jangada.storage.routing.Storages;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;

/** Selects the environment variables that user code can see. The worker's own environment may contain secrets. */
final class ChildEnvironment {
    private static final Set<String> ALWAYS_PASSED =
            Set.of("PATH", "HOME", "USER", "LOGNAME", "LANG", "LANGUAGE", "TZ", "TMPDIR", "LD_LIBRARY_PATH");

    private static final String LOCALE = "LC_";

    private static final Pattern CREDENTIAL_NAME =
            Pattern.compile("(?i)PASS(WORD|WD|PHRASE)|SECRET|CREDENTIAL|APIKEY|(^|_)(TOKEN|KEY|PASS|PWD|AUTH)(_|$)");

    private static final Pattern CREDENTIAL_VALUE = Pattern.compile("(?i)://[^/:@]*:[^/@]+@|(password|pwd|secret)=");

    private ChildEnvironment() {}

    /** Returns whether a variable seems to hold a credential, which the code of an untrusted user must not get. */
    static boolean isCredential(String name, String value) {
        return CREDENTIAL_NAME.matcher(name).find()
                || CREDENTIAL_VALUE.matcher(value).find();
    }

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
