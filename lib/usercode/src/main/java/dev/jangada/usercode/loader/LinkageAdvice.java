package dev.jangada.usercode.loader;

import java.util.Optional;

/** Suggests a packaging fix when user code fails to load or link a class. */
public final class LinkageAdvice {
    private static final int MAX_CAUSE_DEPTH = 20;

    private LinkageAdvice() {}

    /** Returns advice for a failure of user code, or empty if the failure is not about class loading. */
    public static Optional<String> forFailure(Throwable failure) {
        int depth = 0;
        for (Throwable t = failure; t != null && depth < MAX_CAUSE_DEPTH; t = t.getCause(), depth++) {
            String message = String.valueOf(t.getMessage());
            // "Could not initialize class x.Y" and "x/Y (wrong name: ...)" refer to classes that do exist.
            boolean isName = message.indexOf(' ') < 0;
            if (isName && (t instanceof NoClassDefFoundError || t instanceof ClassNotFoundException)) {
                return Optional.of("the job's jars have no class " + message.replace('/', '.')
                        + ": bundle its library in the job's jar, or add the"
                        + " library's jar (--library FILE, Job.library)");
            }
            if (t instanceof IncompatibleClassChangeError) {
                return Optional.of("the job's jars contain a different version of this class than the"
                        + " code was compiled with: remove the outdated version");
            }
            if (t instanceof SecurityException && message.contains("sign")) {
                return Optional.of("a jar contains the signature files of a bundled library:"
                        + " exclude META-INF/*.SF, *.RSA and *.DSA from the jar");
            }
        }
        return Optional.empty();
    }
}
