package dev.jangada.master.http;

import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Message;
import dev.jangada.protocol.Errors;
import dev.jangada.protocol.v1.ClientGrpc;
import dev.jangada.protocol.v1.ErrorCode;
import io.grpc.MethodDescriptor;
import java.io.InputStream;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Maps a path of the HTTP API to a call of the {@code Client} service. The fields of the call's request are the parameters, in the
 * path or the query, and its answer is the body: a new row is all that a new call needs, its OpenAPI description included.
 *
 * @param verb GET for what only reads, else POST
 */
record Route(String verb, String path, MethodDescriptor<? extends Message, ? extends Message> method, String summary) {
    static final List<Route> ALL = List.of(
            new Route("GET", "/v1/status", ClientGrpc.getGetStatusMethod(), "How the cluster is, and what mends it"),
            new Route("GET", "/v1/events", ClientGrpc.getListEventsMethod(), "What has happened"),
            new Route("GET", "/v1/usage", ClientGrpc.getGetUsageMethod(), "Who has used the slots"),
            new Route("GET", "/v1/jobs", ClientGrpc.getListJobsMethod(), "Jobs, the newest first"),
            new Route("GET", "/v1/jobs/{job}", ClientGrpc.getGetJobMethod(), "One job"),
            new Route(
                    "GET",
                    "/v1/jobs/{job}/explain",
                    ClientGrpc.getExplainJobMethod(),
                    "What happened to a job, and why"),
            new Route("GET", "/v1/jobs/{job}/attempts", ClientGrpc.getListAttemptsMethod(), "The attempts of a job"),
            new Route("GET", "/v1/jobs/{job}/logs", ClientGrpc.getGetJobLogsMethod(), "What attempts printed"),
            new Route("GET", "/v1/workers", ClientGrpc.getListWorkersMethod(), "The workers"),
            new Route("GET", "/v1/masters", ClientGrpc.getListMastersMethod(), "The masters"),
            new Route("POST", "/v1/jobs/{job}/cancel", ClientGrpc.getCancelJobMethod(), "Stop a job"),
            new Route("POST", "/v1/workers/{worker}/drain", ClientGrpc.getDrainWorkerMethod(), "Give it no new tasks"),
            new Route("POST", "/v1/workers/{worker}/resume", ClientGrpc.getResumeWorkerMethod(), "Give it tasks again"),
            new Route("POST", "/v1/masters/{to}/lead", ClientGrpc.getTransferLeadershipMethod(), "Let it lead"),
            new Route(
                    "POST",
                    "/v1/masters",
                    ClientGrpc.getChangeMastersMethod(),
                    "Add or remove one; repeat until done"));

    /** The parameters in {@code asked}, if that is a path of this route. */
    Optional<Map<String, String>> match(String asked) {
        String[] pattern = path.split("/");
        String[] parts = asked.split("/");
        Map<String, String> values = new HashMap<>();
        boolean matches = pattern.length == parts.length;
        for (int i = 0; matches && i < parts.length; i++) {
            if (pattern[i].startsWith("{")) {
                values.put(pattern[i].substring(1, pattern[i].length() - 1), parts[i]);
            } else {
                matches = pattern[i].equals(parts[i]);
            }
        }
        return matches ? Optional.of(values) : Optional.empty();
    }

    Descriptor answer() {
        return method.parseResponse(InputStream.nullInputStream()).getDescriptorForType();
    }

    private Message emptyRequest() {
        return method.parseRequest(InputStream.nullInputStream());
    }

    /** The way to the field of each parameter; one within a message is named like {@code add.id}. */
    Map<String, List<FieldDescriptor>> parameters() {
        Map<String, List<FieldDescriptor>> parameters = new LinkedHashMap<>();
        for (FieldDescriptor field : emptyRequest().getDescriptorForType().getFields()) {
            if (field.getJavaType() != FieldDescriptor.JavaType.MESSAGE) {
                parameters.put(field.getJsonName(), List.of(field));
            } else if (!field.getName().equals("header")) {
                field.getMessageType()
                        .getFields()
                        .forEach(inner ->
                                parameters.put(field.getJsonName() + "." + inner.getJsonName(), List.of(field, inner)));
            }
        }
        return parameters;
    }

    /** The request with these parameters. One that it does not have is refused: a filter that is passed over misleads. */
    Message request(Map<String, String> values) {
        Message.Builder request = emptyRequest().toBuilder();
        Map<String, List<FieldDescriptor>> known = parameters();
        values.forEach((name, text) -> {
            List<FieldDescriptor> way = known.get(name);
            if (way == null) {
                throw Errors.exception(
                        ErrorCode.INVALID, path + " has no parameter '" + name + "'; it has " + known.keySet());
            }
            FieldDescriptor field = way.get(way.size() - 1);
            (way.size() == 1 ? request : request.getFieldBuilder(way.get(0))).setField(field, value(field, text));
        });
        return request.build();
    }

    private static Object value(FieldDescriptor field, String text) {
        return switch (field.getJavaType()) {
            case INT -> Integer.valueOf(checked(field, text, "[0-9]{1,9}", "a number of up to 9 digits"));
            case LONG -> Long.valueOf(checked(field, text, "[0-9]{1,18}", "a number of up to 18 digits"));
            case BOOLEAN -> Boolean.valueOf(checked(field, text, "true|false", "true or false"));
            default -> text;
        };
    }

    private static String checked(FieldDescriptor field, String text, String form, String words) {
        if (!text.matches(form)) {
            throw Errors.exception(ErrorCode.INVALID, field.getJsonName() + " is " + words + ", not '" + text + "'");
        }
        return text;
    }
}
