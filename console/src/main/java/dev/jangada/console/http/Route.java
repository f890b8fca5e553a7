package dev.jangada.console.http;

import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.EnumValueDescriptor;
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
import java.util.stream.Collectors;

/**
 * Maps a path of the HTTP API to a method of the {@code Client} service. The request's fields become path or query
 * parameters, and the response becomes the JSON body. Adding a route also adds it to the OpenAPI description.
 *
 * @param verb GET for reads, otherwise POST
 */
record Route(String verb, String path, MethodDescriptor<? extends Message, ? extends Message> method, String summary) {
    static final List<Route> ALL = List.of(
            get(
                    "/v1/status",
                    ClientGrpc.getGetStatusMethod(),
                    "Get the cluster's health, problems and suggested fixes"),
            get("/v1/events", ClientGrpc.getListEventsMethod(), "List cluster events"),
            get("/v1/usage", ClientGrpc.getGetUsageMethod(), "Get slot usage by submitter, label or job"),
            get("/v1/jobs", ClientGrpc.getListJobsMethod(), "List jobs, newest first"),
            get("/v1/jobs/{job}", ClientGrpc.getGetJobMethod(), "Get a job"),
            get("/v1/jobs/{job}/explain", ClientGrpc.getExplainJobMethod(), "Explain a job's history and performance"),
            get("/v1/jobs/{job}/attempts", ClientGrpc.getListAttemptsMethod(), "List a job's task attempts"),
            get("/v1/jobs/{job}/logs", ClientGrpc.getGetJobLogsMethod(), "Get the logs of a job's attempts"),
            get("/v1/jobs/{job}/graph", ClientGrpc.getGetJobGraphMethod(), "Get the graph of a job's steps"),
            get("/v1/jobs/{job}/steps", ClientGrpc.getListStepsMethod(), "List the summaries of a job's steps"),
            get(
                    "/v1/jobs/{job}/steps/{step}",
                    ClientGrpc.getGetStepMethod(),
                    "Get the distributions and the slowest tasks of a step"),
            get("/v1/jobs/{job}/profile", ClientGrpc.getGetProfileMethod(), "Get the call tree of a job's tasks"),
            get(
                    "/v1/jobs/{job}/threads",
                    ClientGrpc.getGetThreadDumpMethod(),
                    "Take a thread dump of a running attempt"),
            get(
                    "/v1/jobs/{job}/output",
                    ClientGrpc.getPreviewOutputMethod(),
                    "Get the first records of a job's output"),
            get("/v1/data", ClientGrpc.getListDataSetsMethod(), "List the data sets"),
            get("/v1/data/{name}", ClientGrpc.getPreviewDataSetMethod(), "Get the first records of a data set"),
            get(
                    "/v1/history",
                    ClientGrpc.getGetMetricHistoryMethod(),
                    "Get the recent values of the cluster's metrics"),
            get("/v1/caller", ClientGrpc.getGetCallerMethod(), "Get the name, role and allowed calls of the caller"),
            get(
                    "/v1/grants",
                    ClientGrpc.getListGrantsMethod(),
                    "List what users may read and write, and who is trusted"),
            get("/v1/workers", ClientGrpc.getListWorkersMethod(), "List workers"),
            get("/v1/masters", ClientGrpc.getListMastersMethod(), "List masters"),
            post("/v1/jobs/{job}/cancel", ClientGrpc.getCancelJobMethod(), "Cancel a job"),
            post("/v1/jobs/{job}/pause", ClientGrpc.getPauseJobMethod(), "Pause a job"),
            post(
                    "/v1/jobs/{job}/resume",
                    ClientGrpc.getResumeJobMethod(),
                    "Resume a paused or held job; changes.token makes the request idempotent"),
            post("/v1/jobs/{job}/priority", ClientGrpc.getSetJobPriorityMethod(), "Change the priority of a job"),
            post("/v1/jobs/{job}/rerun", ClientGrpc.getRerunJobMethod(), "Submit a job again"),
            get("/v1/jobs/{job}/rerun-check", ClientGrpc.getCheckRerunMethod(), "Say whether a job can run again"),
            post("/v1/workers/{worker}/drain", ClientGrpc.getDrainWorkerMethod(), "Stop assigning tasks to a worker"),
            post(
                    "/v1/workers/{worker}/resume",
                    ClientGrpc.getResumeWorkerMethod(),
                    "Resume assigning tasks to a worker"),
            post("/v1/masters/{to}/lead", ClientGrpc.getTransferLeadershipMethod(), "Transfer leadership to a master"),
            post(
                    "/v1/masters",
                    ClientGrpc.getChangeMastersMethod(),
                    "Add or remove a master; repeat the request until it is done"));

    private static Route get(
            String path, MethodDescriptor<? extends Message, ? extends Message> method, String summary) {
        return new Route("GET", path, method, summary);
    }

    private static Route post(
            String path, MethodDescriptor<? extends Message, ? extends Message> method, String summary) {
        return new Route("POST", path, method, summary);
    }

    /** Returns the path parameters if {@code asked} matches this route. */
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

    /** Returns the field path of each parameter. A nested field is named like {@code add.id}. */
    Map<String, List<FieldDescriptor>> parameters() {
        Map<String, List<FieldDescriptor>> parameters = new LinkedHashMap<>();
        for (FieldDescriptor field : emptyRequest().getDescriptorForType().getFields()) {
            if (field.getJavaType() != FieldDescriptor.JavaType.MESSAGE) {
                parameters.put(field.getJsonName(), List.of(field));
            } else if (!field.getName().equals("header")) {
                field.getMessageType().getFields().stream()
                        .filter(inner -> !inner.isRepeated())
                        .forEach(inner ->
                                parameters.put(field.getJsonName() + "." + inner.getJsonName(), List.of(field, inner)));
            }
        }
        return parameters;
    }

    /**
     * Builds the request from parameter values. Unknown parameters are refused, because an ignored filter would
     * mislead.
     */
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
            case ENUM -> {
                String names = field.getEnumType().getValues().stream()
                        .skip(1)
                        .map(EnumValueDescriptor::getName)
                        .collect(Collectors.joining("|"));
                yield field.getEnumType().findValueByName(checked(field, text, names, "one of " + names));
            }
            default -> text;
        };
    }

    private static String checked(FieldDescriptor field, String text, String form, String words) {
        if (!text.matches(form)) {
            throw Errors.exception(
                    ErrorCode.INVALID, field.getJsonName() + " must be " + words + ", not '" + text + "'");
        }
        return text;
    }
}
