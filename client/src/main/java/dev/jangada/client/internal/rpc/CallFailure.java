package dev.jangada.client.internal.rpc;

import dev.jangada.client.JangadaException;
import dev.jangada.client.RefusedException;
import dev.jangada.client.RefusedException.Reason;
import dev.jangada.client.address.HostPort;
import dev.jangada.protocol.Errors;
import dev.jangada.protocol.Transport;
import dev.jangada.protocol.v1.ErrorCode;
import dev.jangada.protocol.v1.ErrorDetail;
import io.grpc.Status;
import java.util.Locale;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * A failed call, classified for {@link LeaderSearch}.
 *
 * @param kind whether and where to retry
 * @param text the master's response or the transport error, for the user
 * @param hint the leader that the master named, if any
 * @param refusal the exception to throw if the failure is final, or if the search ends with this failure
 */
record CallFailure(Kind kind, String text, Optional<HostPort> hint, Optional<JangadaException> refusal) {

    /** The text for a master that did not respond in time. */
    static final String SILENT = "no answer in time";

    /** How the search continues. */
    enum Kind {
        /** This master is unreachable or not the leader. Try another one. */
        ELSEWHERE,
        /** This master is the leader but is overloaded. Retry after a pause. */
        LATER,
        /** The request was refused. Do not retry. */
        FINAL
    }

    /** Classifies the error of a gRPC call. */
    static CallFailure of(Throwable error) {
        return Errors.detailOf(error)
                .map(detail -> ofDetail(detail, error))
                .orElseGet(() -> ofStatus(Status.fromThrowable(error)));
    }

    /** Returns the failure for a master that did not respond in time. */
    static CallFailure silent() {
        return new CallFailure(Kind.ELSEWHERE, SILENT, Optional.empty(), Optional.empty());
    }

    /** Returns the failure for a stream that ended early, for example because the leader stepped down. */
    static CallFailure ended() {
        return new CallFailure(Kind.ELSEWHERE, "it ended the stream", Optional.empty(), Optional.empty());
    }

    private static CallFailure ofDetail(ErrorDetail detail, Throwable error) {
        String text = detail.getMessage().isEmpty()
                ? detail.getCode().name().toLowerCase(Locale.ROOT).replace('_', ' ')
                : detail.getMessage();
        return switch (detail.getCode()) {
            case NOT_LEADER, NOT_READY -> new CallFailure(Kind.ELSEWHERE, text, hintOf(detail), Optional.empty());
            case UNAUTHENTICATED -> authenticationFailure(text);
            case OVERLOADED ->
                new CallFailure(Kind.LATER, text, Optional.empty(), refusal(detail.getCode(), text, error));
            default -> new CallFailure(Kind.FINAL, text, Optional.empty(), refusal(detail.getCode(), text, error));
        };
    }

    private static CallFailure ofStatus(Status status) {
        Optional<String> mismatch = Transport.mismatch(status);
        if (mismatch.isPresent()) {
            return authenticationFailure(mismatch.get());
        }
        String text = describe(status);
        if (status.getCode() == Status.Code.UNIMPLEMENTED || status.getCode() == Status.Code.RESOURCE_EXHAUSTED) {
            return new CallFailure(Kind.FINAL, text, Optional.empty(), refusal(ErrorCode.INTERNAL, text, null));
        }
        return new CallFailure(Kind.ELSEWHERE, text, Optional.empty(), Optional.empty());
    }

    /** One master may have the wrong certificates, so an authentication failure is not final by itself. */
    private static CallFailure authenticationFailure(String text) {
        return new CallFailure(Kind.ELSEWHERE, text, Optional.empty(), refusal(ErrorCode.UNAUTHENTICATED, text, null));
    }

    private static Optional<HostPort> hintOf(ErrorDetail detail) {
        return HostPort.find(detail.getLeaderAddress());
    }

    private static String describe(Status status) {
        if (status.getCode() == Status.Code.DEADLINE_EXCEEDED) {
            return SILENT;
        }
        if (status.getCode() == Status.Code.UNIMPLEMENTED) {
            return "this is not a Jangada master of this version: " + status.getDescription();
        }
        String text = status.getDescription() == null ? status.getCode().name() : status.getDescription();
        Throwable cause = status.getCause();
        if (cause != null && cause.getMessage() != null && text.equals("io exception")) {
            text = cause.getMessage();
        }
        if (text.startsWith("Connection refused")) {
            return "connection refused (is the master running?)";
        }
        if (text.startsWith("Failed ALPN negotiation")) {
            return "this is not the API port of a master (is it the console's?)";
        }
        return text.strip().lines().findFirst().orElse(text);
    }

    private static Optional<JangadaException> refusal(ErrorCode code, String text, @Nullable Throwable cause) {
        Reason reason = switch (code) {
            case UNKNOWN_JOB -> Reason.UNKNOWN_JOB;
            case UNKNOWN_WORKER -> Reason.UNKNOWN_WORKER;
            case TOKEN_CONFLICT -> Reason.TOKEN_CONFLICT;
            case OUTPUT_IN_USE -> Reason.OUTPUT_IN_USE;
            case MISSING_ARTIFACT -> Reason.MISSING_ARTIFACT;
            case WRONG_CLUSTER -> Reason.WRONG_CLUSTER;
            case WRONG_STATE, SUPERSEDED -> Reason.WRONG_STATE;
            case INVALID -> Reason.INVALID;
            case UNAUTHENTICATED, FORBIDDEN -> Reason.NOT_ALLOWED;
            case LIMIT -> Reason.LIMIT;
            case DATA_LOSS -> Reason.DATA_LOSS;
            case OVERLOADED -> Reason.OVERLOADED;
            case NOT_LEADER, NOT_READY, INTERNAL, ERROR_CODE_UNSPECIFIED, UNRECOGNIZED -> Reason.INTERNAL;
        };
        return Optional.of(new RefusedException(reason, text, cause));
    }
}
