package dev.jangada.client.internal.rpc;

import dev.jangada.client.JangadaException;
import dev.jangada.client.RefusedException;
import dev.jangada.client.RefusedException.Reason;
import dev.jangada.common.Causes;
import dev.jangada.protocol.Errors;
import dev.jangada.protocol.HostPort;
import dev.jangada.protocol.Transport;
import dev.jangada.protocol.v1.ErrorCode;
import dev.jangada.protocol.v1.ErrorDetail;
import io.grpc.Status;
import java.net.ConnectException;
import java.net.NoRouteToHostException;
import java.net.UnknownHostException;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * A failed call, classified for {@link LeaderSearch}.
 *
 * @param kind whether and where to retry
 * @param contact what the call reached
 * @param text the master's response or the transport error, for the user
 * @param hint the master to try next, if this one named any
 * @param refusal the exception to throw if the failure is final, or if the search ends with this failure
 */
record CallFailure(
        Kind kind, Contact contact, String text, Optional<HostPort> hint, Optional<JangadaException> refusal) {

    /** The errors that have no class of their own: a missing route, or another protocol on the port. */
    private static final Pattern NO_MASTER = Pattern.compile(
            "Network is unreachable|Unable to resolve host|Failed ALPN negotiation|First received frame was"
                    + " not SETTINGS");

    /** What a failed call reached. */
    enum Contact {
        /** No master listens at the address, so the request was not sent. */
        NONE,
        /** The master responded, and did not execute the request. */
        REFUSED,
        /** Something accepted the connection. The request may have been executed. */
        UNKNOWN
    }

    /** How the search continues. */
    enum Kind {
        /** This master is unreachable or not the leader. Try another one. */
        ELSEWHERE,
        /** This master is not a member yet. Try the master that it names, which need not be the leader. */
        REFERRED,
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
        return new CallFailure(
                Kind.ELSEWHERE, Contact.UNKNOWN, "no answer in time", Optional.empty(), Optional.empty());
    }

    /** Returns the failure for a stream that ended early, for example because the leader stepped down. */
    static CallFailure ended() {
        return new CallFailure(
                Kind.ELSEWHERE, Contact.UNKNOWN, "it ended the stream", Optional.empty(), Optional.empty());
    }

    private static CallFailure ofDetail(ErrorDetail detail, Throwable error) {
        String text = detail.getMessage().isEmpty()
                ? detail.getCode().name().toLowerCase(Locale.ROOT).replace('_', ' ')
                : detail.getMessage();
        Contact contact = detail.getOutcomeUnknown() ? Contact.UNKNOWN : Contact.REFUSED;
        return switch (detail.getCode()) {
            case NOT_LEADER -> new CallFailure(Kind.ELSEWHERE, contact, text, hintOf(detail), Optional.empty());
            case NOT_READY ->
                new CallFailure(
                        hintOf(detail).isPresent() ? Kind.REFERRED : Kind.ELSEWHERE,
                        contact,
                        text,
                        hintOf(detail),
                        Optional.empty());
            case UNAUTHENTICATED -> authenticationFailure(text);
            case OVERLOADED ->
                new CallFailure(Kind.LATER, contact, text, Optional.empty(), refusal(detail.getCode(), text, error));
            default ->
                new CallFailure(Kind.FINAL, contact, text, Optional.empty(), refusal(detail.getCode(), text, error));
        };
    }

    private static CallFailure ofStatus(Status status) {
        Optional<String> mismatch = Transport.mismatch(status);
        if (mismatch.isPresent()) {
            return authenticationFailure(mismatch.get());
        }
        String text = describe(status);
        if (status.getCode() == Status.Code.UNIMPLEMENTED || status.getCode() == Status.Code.RESOURCE_EXHAUSTED) {
            return new CallFailure(
                    Kind.FINAL, Contact.REFUSED, text, Optional.empty(), refusal(ErrorCode.INTERNAL, text, null));
        }
        return new CallFailure(Kind.ELSEWHERE, contactOf(status), text, Optional.empty(), Optional.empty());
    }

    /** A connection that is closed or stuck in its handshake may mean only that one side is slow. */
    private static Contact contactOf(Status status) {
        return Causes.of(status.asException())
                        .anyMatch(cause -> cause instanceof ConnectException
                                || cause instanceof NoRouteToHostException
                                || cause instanceof UnknownHostException
                                || NO_MASTER
                                        .matcher(String.valueOf(cause.getMessage()))
                                        .find())
                ? Contact.NONE
                : Contact.UNKNOWN;
    }

    /** One master may have the wrong certificates, so an authentication failure is not final by itself. */
    private static CallFailure authenticationFailure(String text) {
        return new CallFailure(
                Kind.ELSEWHERE,
                Contact.REFUSED,
                text,
                Optional.empty(),
                refusal(ErrorCode.UNAUTHENTICATED, text, null));
    }

    private static Optional<HostPort> hintOf(ErrorDetail detail) {
        return HostPort.find(detail.getLeaderAddress());
    }

    private static String describe(Status status) {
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
            case WRONG_STATE, SUPERSEDED, NOT_ELECTED -> Reason.WRONG_STATE;
            case INVALID -> Reason.INVALID;
            case UNAUTHENTICATED, FORBIDDEN -> Reason.NOT_ALLOWED;
            case LIMIT -> Reason.LIMIT;
            case NO_SPACE -> Reason.NO_SPACE;
            case DATA_LOSS -> Reason.DATA_LOSS;
            case OVERLOADED -> Reason.OVERLOADED;
            case NOT_LEADER, NOT_READY, INTERNAL, ERROR_CODE_UNSPECIFIED, UNRECOGNIZED -> Reason.INTERNAL;
        };
        return Optional.of(new RefusedException(reason, text, cause));
    }
}
