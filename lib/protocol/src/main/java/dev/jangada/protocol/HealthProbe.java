package dev.jangada.protocol;

import dev.jangada.protocol.v1.Resources;

/**
 * Collects the checks of {@code /livez} or {@code /readyz} and formats them like the Kubernetes API server: one line
 * per check, starting with {@code [+]} or {@code [-]}. Not thread-safe.
 */
public final class HealthProbe {
    private final StringBuilder text = new StringBuilder();
    private boolean passes = true;

    /** Adds a check, with the text to show if it passes and the text to show if it fails. */
    public HealthProbe check(String name, boolean isPassing, String passText, String failText) {
        passes &= isPassing;
        text.append(isPassing ? "[+]" : "[-]")
                .append(name)
                .append(": ")
                .append(isPassing ? passText : failText)
                .append('\n');
        return this;
    }

    /** Adds a check that the disk is not full. */
    public HealthProbe disk(Resources resources) {
        String free = resources.getDiskFreeBytes() / 1_000_000 + " MB free";
        return check("disk", !ResourceUse.isDiskFull(resources), free, "full, " + free);
    }

    /** Adds a check that the disk does not hang, given the age of its oldest unfinished write. */
    public HealthProbe writes(long stallMillis) {
        return check(
                "writes",
                stallMillis < DiskProbe.STALLED.toMillis(),
                "finishing",
                "one has been waiting for the disk for " + stallMillis / 1000 + " s");
    }

    /** Returns the HTTP status: 200 if all checks pass, otherwise 503. */
    public int status() {
        return passes ? 200 : 503;
    }

    /** Returns the response body. */
    public String text() {
        return text.toString();
    }
}
