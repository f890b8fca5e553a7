package dev.jangada.console.view;

import dev.jangada.core.command.EventKind;
import dev.jangada.protocol.v1.Problem;
import dev.jangada.protocol.v1.Resources;
import dev.jangada.protocol.v1.Severity;

/**
 * Creates {@link Problem} messages and defines the severity of each kind. The console, the command line, events and
 * metrics all use these severities.
 */
public final class Problems {
    /** The command for problems whose cause the masters cannot see. */
    public static final String DOCTOR = "jangada doctor";

    private Problems() {}

    /** Returns the id in a subject such as {@code worker/w1}. */
    public static String id(String subject) {
        return subject.substring(subject.indexOf('/') + 1);
    }

    /** Returns the severity of a problem or event of this kind. */
    public static Severity severity(EventKind kind) {
        return switch (kind) {
            case NO_WORKERS -> Severity.DOWN;
            case WORKER_LOST,
                    MASTER_DOWN,
                    MASTER_BEHIND,
                    DISK_SLOW,
                    DISK_FULL,
                    WORKER_FLAPPING,
                    WORKER_EXCLUDED,
                    LINK_DOWN,
                    JOB_STALLED,
                    CLOCK_WRONG,
                    CERTIFICATE_EXPIRING -> Severity.DEGRADED;
            case ELECTION, JOB_FAILED, CALL_REFUSED, JOB_WAITING, JOB_SKEWED -> Severity.NOTICE;
            case UPGRADE,
                    WORKER_JOINED,
                    WORKER_DRAINED,
                    WORKER_RESUMED,
                    JOB_SUBMITTED,
                    JOB_SUCCEEDED,
                    JOB_CANCELLED,
                    OPERATION -> Severity.HEALTHY;
        };
    }

    public static Problem of(EventKind kind, String subject, String message, String remedy, String command) {
        return Problem.newBuilder()
                .setSeverity(severity(kind))
                .setKind(kind.name())
                .setSubject(subject)
                .setMessage(message.replaceFirst("(?<!\\.)\\.\\.$", "."))
                .setRemedy(remedy)
                .setCommand(command)
                .build();
    }

    public static Problem healthy(String subject, String message) {
        return Problem.newBuilder()
                .setSeverity(Severity.HEALTHY)
                .setSubject(subject)
                .setMessage(message)
                .build();
    }

    public static String freeSpace(Resources disk) {
        return Phrases.number(disk.getDiskFreeBytes() / 1_000_000) + " of "
                + Phrases.number(disk.getDiskBytes() / 1_000_000) + " MB are free";
    }
}
