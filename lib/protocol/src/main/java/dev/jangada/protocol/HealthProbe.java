package dev.jangada.protocol;

import dev.jangada.protocol.v1.Resources;

/**
 * Collects the checks of {@code /livez} or {@code /readyz}, and prints them as the API server of Kubernetes does: a line each,
 * beginning with {@code [+]} or {@code [-]}. Not thread-safe.
 */
public final class HealthProbe {
    private final StringBuilder text = new StringBuilder();
    private boolean passes = true;

    /** Adds a check, with what is said if it holds and if it does not. */
    public HealthProbe check(String name, boolean holds, String well, String ill) {
        passes &= holds;
        text.append(holds ? "[+]" : "[-]")
                .append(name)
                .append(": ")
                .append(holds ? well : ill)
                .append('\n');
        return this;
    }

    /** Adds the check that the disk has room. */
    public HealthProbe disk(Resources resources) {
        String free = resources.getDiskFreeBytes() / 1_000_000 + " MB free";
        return check("disk", !ResourceUse.isDiskFull(resources), free, "full, " + free);
    }

    /** The HTTP status: 200 if all checks hold, else 503. */
    public int status() {
        return passes ? 200 : 503;
    }

    /** The body of the answer. */
    public String text() {
        return text.toString();
    }
}
