package dev.jangada.console.view;

import dev.jangada.common.ShellWords;
import dev.jangada.core.WorkerId;
import dev.jangada.core.journal.EventKind;
import dev.jangada.master.text.Phrases;
import dev.jangada.protocol.v1.MasterInfo;
import dev.jangada.protocol.v1.Problem;
import dev.jangada.protocol.v1.Resources;
import dev.jangada.protocol.v1.Severity;
import java.util.List;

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
            case NO_WORKERS, NO_LEADER -> Severity.DOWN;
            case WORKER_LOST,
                    MASTER_UNREACHABLE,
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
                .setMessage(message)
                .setRemedy(remedy)
                .setCommand(command)
                .build();
    }

    /**
     * Returns a problem whose command drains a worker.
     *
     * @param advice sentences that hold even if the worker cannot be spared
     * @param lead a clause that introduces the command
     */
    public static Problem drain(EventKind kind, WorkerId worker, String message, String advice, String lead) {
        return of(
                        kind,
                        "worker/" + worker,
                        message,
                        advice + " " + lead,
                        "jangada workers drain " + ShellWords.quote(worker))
                .toBuilder()
                .setAction(Problem.Action.DRAIN_WORKER)
                .setAdvice(advice)
                .build();
    }

    /** Returns the configured command that restarts a node. It is empty if no master has one. */
    public static String restartCommand(List<MasterInfo> masters, String node) {
        return masters.stream()
                .map(MasterInfo::getRestartCommand)
                .filter(command -> !command.isEmpty())
                .findFirst()
                .orElse("")
                .replace("{}", ShellWords.quote(node));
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
