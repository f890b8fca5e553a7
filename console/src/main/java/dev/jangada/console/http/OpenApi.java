package dev.jangada.console.http;

import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.EnumValueDescriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import dev.jangada.protocol.ProtoJson;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;

/**
 * Generates the OpenAPI 3.1 description of the HTTP API from the routes and their protobuf messages. An instance is
 * used once.
 */
final class OpenApi {
    private final Map<String, Object> schemas = new TreeMap<>();

    private OpenApi() {}

    static String text() {
        return ProtoJson.pretty(new OpenApi().document());
    }

    private Map<String, Object> document() {
        Map<String, Object> text = Map.of("type", "string");
        schemas.put(
                "Error",
                object(Map.of("code", text, "message", text, "remedy", text), List.of("code", "message", "remedy")));
        Map<String, Map<String, Object>> paths = new TreeMap<>();
        for (Route route : Route.ALL) {
            paths.computeIfAbsent(route.path(), first -> new TreeMap<>())
                    .put(route.verb().toLowerCase(Locale.ROOT), operation(route));
        }
        Map<String, Object> stream = Map.of(
                "operationId",
                "Stream",
                "summary",
                "Stream server-sent events: 'status' (StatusResponse) every "
                        + "second, and each 'event' (EventInfo) once",
                "parameters",
                List.of(parameter(EventStream.LAST_ID, "header", false, Map.of("type", "integer"))),
                "responses",
                responses("text/event-stream", text));
        paths.put(EventStream.PATH, Map.of("get", stream));
        return Map.of(
                "openapi",
                "3.1.0",
                "info",
                Map.of(
                        "title",
                        "Jangada",
                        "version",
                        "1",
                        "description",
                        "Any master serves this API. The fields are documented in "
                                + "jangada/v1/jobs.proto and cluster.proto."),
                "paths",
                paths,
                "components",
                Map.of(
                        "schemas",
                        schemas,
                        "securitySchemes",
                        Map.of(
                                "login",
                                Map.of("type", "http", "scheme", "bearer"),
                                "certificate",
                                Map.of("type", "mutualTLS"))),
                "security",
                List.of(Map.of("login", List.of()), Map.of("certificate", List.of())));
    }

    private Map<String, Object> operation(Route route) {
        List<Object> parameters = new ArrayList<>();
        route.parameters().forEach((name, way) -> {
            boolean isInPath = route.path().contains("{" + name + "}");
            parameters.add(parameter(name, isInPath ? "path" : "query", isInPath, value(way.get(way.size() - 1))));
        });
        if (route.verb().equals("POST")) {
            parameters.add(parameter(BrowserPolicy.INTENT, "header", true, Map.of("type", "string")));
        }
        return Map.of(
                "operationId",
                String.valueOf(route.method().getBareMethodName()),
                "summary",
                route.summary(),
                "parameters",
                parameters,
                "responses",
                responses("application/json", message(route.answer())));
    }

    private static Map<String, Object> parameter(String name, String where, boolean isRequired, Object schema) {
        return Map.of("name", name, "in", where, "required", isRequired, "schema", schema);
    }

    private static Map<String, Object> responses(String type, Object schema) {
        return Map.of(
                "200",
                response("Success", type, schema),
                "default",
                response("An error", "application/json", reference("Error")));
    }

    private static Map<String, Object> response(String description, String type, Object schema) {
        return Map.of("description", description, "content", Map.of(type, Map.of("schema", schema)));
    }

    private static Map<String, Object> reference(String name) {
        return Map.of("$ref", "#/components/schemas/" + name);
    }

    private static Map<String, Object> object(Map<String, Object> properties, List<String> required) {
        return Map.of("type", "object", "properties", properties, "required", required);
    }

    /** Adds the schema of a message, as {@link ProtoJson} writes it, and returns a reference to it. */
    private Map<String, Object> message(Descriptor type) {
        Map<String, Object> properties = new TreeMap<>();
        for (FieldDescriptor field : type.getFields()) {
            properties.put(
                    field.getJsonName(),
                    field.isMapField()
                            ? Map.of(
                                    "type",
                                    "object",
                                    "additionalProperties",
                                    value(field.getMessageType().getFields().get(1)))
                            : field.isRepeated() ? Map.of("type", "array", "items", value(field)) : value(field));
        }
        // Nested messages may share a name, so it includes that of the enclosing message.
        String name = type.getFullName().substring(type.getFile().getPackage().length() + 1);
        schemas.put(
                name,
                object(
                        properties,
                        type.getFields().stream()
                                .filter(field -> !field.hasPresence())
                                .map(FieldDescriptor::getJsonName)
                                .toList()));
        return reference(name);
    }

    private Map<String, Object> value(FieldDescriptor field) {
        return switch (field.getJavaType()) {
            case INT, LONG, BYTE_STRING -> Map.of("type", "integer", "format", "int64");
            case FLOAT, DOUBLE -> Map.of("type", "number");
            case BOOLEAN -> Map.of("type", "boolean");
            case STRING -> Map.of("type", "string");
            case ENUM ->
                Map.of(
                        "type",
                        "string",
                        "enum",
                        field.getEnumType().getValues().stream()
                                .map(EnumValueDescriptor::getName)
                                .toList());
            case MESSAGE -> message(field.getMessageType());
        };
    }
}
