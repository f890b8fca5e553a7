package dev.jangada.console.http;

import dev.jangada.protocol.Errors;
import dev.jangada.protocol.HealthProbe;
import dev.jangada.protocol.ProtoJson;
import dev.jangada.protocol.v1.ErrorCode;
import dev.jangada.protocol.v1.ErrorDetail;
import io.grpc.StatusRuntimeException;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.nio.channels.WritableByteChannel;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.function.BiFunction;
import java.util.zip.GZIPOutputStream;
import org.eclipse.jetty.http.HttpHeader;
import org.eclipse.jetty.server.Request;
import org.eclipse.jetty.server.Response;
import org.eclipse.jetty.util.Callback;

/** An HTTP response with its status, content type and body. */
record HttpReply(int status, String type, ByteBuffer body) {
    static final String JSON = "application/json";
    static final String TEXT = "text/plain; charset=utf-8";

    /** Compressing smaller responses is not worth the CPU time. */
    private static final int COMPRESSED_FROM_BYTES = 32 << 10;

    static HttpReply of(int status, String type, String body) {
        return new HttpReply(status, type, ByteBuffer.wrap(body.getBytes(StandardCharsets.UTF_8)));
    }

    static HttpReply of(HealthProbe probe) {
        return of(probe.status(), TEXT, probe.text());
    }

    static HttpReply error(int status, String code, String message, String remedy) {
        return of(status, JSON, ProtoJson.pretty(Map.of("code", code, "message", message, "remedy", remedy)));
    }

    static HttpReply error(StatusRuntimeException refusal) {
        ErrorDetail why = Errors.detailOf(refusal)
                .orElse(Errors.detail(
                        ErrorCode.NOT_READY,
                        "no leader answers (" + refusal.getStatus().getCode() + ")"));
        BiFunction<Integer, String, HttpReply> error =
                (status, remedy) -> error(status, why.getCode().name(), why.getMessage(), remedy);
        return switch (why.getCode()) {
            case UNKNOWN_JOB -> error.apply(404, "Check the job list, or the events, which are kept longer.");
            case UNKNOWN_WORKER -> error.apply(404, "Check the list of workers.");
            case UNAUTHENTICATED ->
                error.apply(
                        401,
                        "With a valid profile, 'jangada console' opens the console and logs you in. "
                                + "curl and Prometheus can use the profile's certificate.");
            case FORBIDDEN -> error.apply(403, "Ask an operator.");
            case INVALID -> error.apply(400, "Correct the request; see /v1/openapi.json.");
            case WRONG_STATE, TOKEN_CONFLICT, OUTPUT_IN_USE, MISSING_ARTIFACT, WRONG_CLUSTER, SUPERSEDED ->
                error.apply(409, "Nothing was changed. Check the current state.");
            case NOT_ELECTED -> error.apply(409, "Repeat the request.");
            case LIMIT, NO_SPACE, OVERLOADED -> error.apply(429, "Try again later.");
            case NOT_LEADER, NOT_READY ->
                error.apply(503, "Try again in a moment; 'jangada status' shows why there is no leader.");
            case DATA_LOSS, INTERNAL, ERROR_CODE_UNSPECIFIED, UNRECOGNIZED ->
                error.apply(500, "See the leader's log; 'jangada support' collects the data for a bug report.");
        };
    }

    void send(Request request, Response response, Callback callback) throws IOException {
        response.setStatus(status);
        response.getHeaders().put(HttpHeader.CONTENT_TYPE, type);
        ByteBuffer sent = body.duplicate();
        if (sent.remaining() >= COMPRESSED_FROM_BYTES
                && request.getHeaders().contains(HttpHeader.ACCEPT_ENCODING, "gzip")) {
            ByteArrayOutputStream packed = new ByteArrayOutputStream();
            try (WritableByteChannel gzip = Channels.newChannel(new GZIPOutputStream(packed))) {
                gzip.write(sent);
            }
            response.getHeaders().put(HttpHeader.CONTENT_ENCODING, "gzip");
            sent = ByteBuffer.wrap(packed.toByteArray());
        }
        response.write(true, sent, callback);
    }
}
