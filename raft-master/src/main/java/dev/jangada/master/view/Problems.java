package dev.jangada.master.view;

import dev.jangada.core.EventKind;
import dev.jangada.protocol.v1.Problem;
import dev.jangada.protocol.v1.Resources;
import dev.jangada.protocol.v1.Severity;

/** Makes problems, and says how grave each kind is: the one place for console, command line, events and metrics. */
public final class Problems {
    /** The command for problems whose cause the masters cannot see. */
    static final String DOCTOR = "jangada doctor";

    private Problems() {}

    /** Returns the id in a subject such as {@code worker/w1}. */
    static String id(String subject) {
        return subject.substring(subject.indexOf('/') + 1);
    }

    /** What it means for the cluster while this is so. */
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
                    CERTIFICATE_ENDING -> Severity.DEGRADED;
            case ELECTION, JOB_FAILED, CALL_REFUSED, JOB_WAITING, JOB_SKEWED -> Severity.NOTICE;
            case UPGRADE,
                    WORKER_JOINED,
                    WORKER_DRAINED,
                    WORKER_RESUMED,
                    JOB_SUBMITTED,
                    JOB_SUCCEEDED,
                    JOB_CANCELLED,
                    OPERATION -> Severity.WELL;
        };
    }

    static Problem of(EventKind kind, String subject, String sentence, String remedy, String command) {
        return Problem.newBuilder()
                .setSeverity(severity(kind))
                .setKind(kind.name())
                .setSubject(subject)
                .setSentence(sentence.replaceFirst("(?<!\\.)\\.\\.$", "."))
                .setRemedy(remedy)
                .setCommand(command)
                .build();
    }

    static Problem none(String subject, String sentence) {
        return Problem.newBuilder()
                .setSeverity(Severity.WELL)
                .setSubject(subject)
                .setSentence(sentence)
                .build();
    }

    static String room(Resources disk) {
        return Sentences.number(disk.getDiskFreeBytes() / 1_000_000) + " of "
                + Sentences.number(disk.getDiskBytes() / 1_000_000) + " MB are free";
    }
}
