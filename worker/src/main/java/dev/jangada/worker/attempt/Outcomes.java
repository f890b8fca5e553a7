package dev.jangada.worker.attempt;

import com.google.protobuf.ByteString;
import dev.jangada.api.internal.text.PrintableText;
import dev.jangada.api.internal.text.SecretMask;
import dev.jangada.common.Causes;
import dev.jangada.protocol.v1.AttemptFailure;
import dev.jangada.protocol.v1.AttemptOutcome;
import dev.jangada.protocol.v1.AttemptRef;
import dev.jangada.protocol.v1.ExceptionChain;
import dev.jangada.protocol.v1.FailureKind;
import dev.jangada.protocol.v1.Outcome;
import dev.jangada.protocol.v1.PoisonRecord;
import dev.jangada.protocol.v1.ThrownException;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/** Builds attempt outcomes, and truncates their texts to the lengths that the masters accept. */
public final class Outcomes {

    /** The maximum length of a failure message, in characters. */
    public static final int MESSAGE_LENGTH = 2_000;
    /** The maximum length of a failure's log tail, in characters. */
    public static final int LOG_TAIL_LENGTH = 8_000;
    /** The maximum length of a reason or cause, in characters. */
    public static final int REASON_LENGTH = 500;

    /** The maximum length of a record's location, in characters. */
    public static final int WHERE_LENGTH = 300;

    private static final int RECORD_LENGTH = 1_000;
    private static final int MAX_EXCEPTIONS = 8;
    private static final int MAX_FRAMES = 64;
    private static final int EXCEPTION_BYTES = 64 << 10;

    private Outcomes() {}

    /** Returns the outcome of a successful attempt. */
    public static Outcome committed(AttemptRef attempt, AttemptOutcome result) {
        return Outcome.newBuilder().setAttempt(attempt).setCommitted(result).build();
    }

    /**
     * Returns the outcome of a failed attempt. Escapes control characters in the message, which may contain user data.
     */
    public static Outcome failed(AttemptRef attempt, FailureKind kind, String message, String logTail) {
        return failed(
                attempt,
                AttemptFailure.newBuilder()
                        .setKind(kind)
                        .setMessage(head(PrintableText.ofLine(message), MESSAGE_LENGTH))
                        .setLogTail(tail(logTail, LOG_TAIL_LENGTH))
                        .build());
    }

    /** Returns the outcome of a failed attempt. */
    public static Outcome failed(AttemptRef attempt, AttemptFailure failure) {
        return Outcome.newBuilder().setAttempt(attempt).setFailed(failure).build();
    }

    /** Returns a copy of a failure that names the record being processed. */
    public static Outcome at(Outcome failed, PoisonRecord record) {
        return failed.toBuilder()
                .setFailed(failed.getFailed().toBuilder().setRecord(record))
                .build();
    }

    /** Returns a copy of a failure that says that the job's storage is full. */
    public static Outcome withFullStorage(Outcome failed) {
        return failed.toBuilder()
                .setFailed(failed.getFailed().toBuilder().setStorageFull(true))
                .build();
    }

    /**
     * Returns a copy of a failure that describes an exception. Of a long chain, it keeps the start and the root cause.
     *
     * @param recordText the record on which it was thrown, or an empty string
     */
    public static Outcome withException(Outcome failed, Throwable thrown, String recordText) {
        String start = head(recordText, RECORD_LENGTH);
        String record = PrintableText.ofLines(start) + (start.length() >= RECORD_LENGTH - 1 ? "…" : "");
        List<Throwable> chain = new ArrayList<>(Causes.of(thrown).distinct().toList());
        if (chain.size() > MAX_EXCEPTIONS) {
            chain.subList(MAX_EXCEPTIONS - 1, chain.size() - 1).clear();
        }
        for (int frames = MAX_FRAMES; frames > 0; frames /= 2) {
            ExceptionChain.Builder encoded = ExceptionChain.newBuilder().setRecordText(record);
            for (Throwable each : chain) {
                encoded.addExceptions(encode(each, frames));
            }
            ByteString bytes = encoded.build().toByteString();
            if (bytes.size() <= EXCEPTION_BYTES) {
                return failed.toBuilder()
                        .setFailed(failed.getFailed().toBuilder().setException(bytes))
                        .build();
            }
        }
        return failed;
    }

    private static ThrownException.Builder encode(Throwable thrown, int frames) {
        ThrownException.Builder encoded =
                ThrownException.newBuilder().setClassName(thrown.getClass().getName());
        Optional.ofNullable(thrown.getMessage())
                .ifPresent(text -> encoded.setExceptionMessage(head(text, MESSAGE_LENGTH)));
        Stream.of(thrown.getStackTrace())
                .limit(frames)
                .forEach(frame -> encoded.addFramesBuilder()
                        .setClassName(frame.getClassName())
                        .setMethod(frame.getMethodName())
                        .setFile(Objects.requireNonNullElse(frame.getFileName(), ""))
                        .setLine(frame.getLineNumber()));
        return encoded;
    }

    /** Returns the outcome of an attempt that stopped without a result. It does not count as a failure. */
    public static Outcome released(AttemptRef attempt, String reason) {
        return Outcome.newBuilder()
                .setAttempt(attempt)
                .setReleased(head(reason, REASON_LENGTH))
                .build();
    }

    /**
     * Returns at most {@code length} leading characters, without splitting a surrogate pair. It first masks the secrets
     * of the calling thread's attempt, so that the cut leaves no part of one.
     */
    public static String head(String whole, int length) {
        String text = SecretMask.current().apply(whole);
        if (text.length() <= length) {
            return text;
        }
        return text.substring(0, Character.isHighSurrogate(text.charAt(length - 1)) ? length - 1 : length);
    }

    /** Like {@link #head}, but returns trailing characters. */
    public static String tail(String whole, int length) {
        String text = SecretMask.current().apply(whole);
        if (text.length() <= length) {
            return text;
        }
        int start = text.length() - length;
        return text.substring(Character.isLowSurrogate(text.charAt(start)) ? start + 1 : start);
    }
}
