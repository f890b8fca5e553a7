package dev.jangada.console.http;

import dev.jangada.console.graph.GraphSvg;
import dev.jangada.master.grpc.Authorization;
import dev.jangada.protocol.Errors;
import dev.jangada.protocol.ProtoJson;
import dev.jangada.protocol.v1.ClientGrpc;
import dev.jangada.protocol.v1.ErrorCode;
import dev.jangada.protocol.v1.GetJobRequest;
import dev.jangada.protocol.v1.JobGraphResponse;
import dev.jangada.security.Access;
import dev.jangada.security.Identity;
import io.grpc.StatusRuntimeException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.eclipse.jetty.http.HttpMethod;
import org.eclipse.jetty.server.Handler;
import org.eclipse.jetty.server.Request;
import org.eclipse.jetty.server.Response;
import org.eclipse.jetty.util.Callback;

/** Routes an HTTP request to an API call, the event stream, a monitoring endpoint or a static file of the console. */
final class ConsoleHandler extends Handler.Abstract {
    /** The routes whose response is not JSON. */
    private static final Pattern PICTURE_OR_REPORT =
            Pattern.compile("/v1/jobs/([\\w-]{1,60})/(graph\\.svg|report\\.html)");

    private final ApiClient api;
    private final EventStream stream;
    private final BrowserPolicy browsers;
    private final MonitoringEndpoints monitoring;
    private final HttpAuthenticator authenticator;

    ConsoleHandler(
            ApiClient api,
            EventStream stream,
            BrowserPolicy browsers,
            HttpAuthenticator authenticator,
            MonitoringEndpoints monitoring) {
        this.authenticator = authenticator;
        this.api = api;
        this.stream = stream;
        this.browsers = browsers;
        this.monitoring = monitoring;
    }

    @Override
    public boolean handle(Request request, Response response, Callback callback) throws IOException {
        String path = Request.getPathInContext(request);
        Optional<HttpReply> refusal =
                path.equals("/livez") || path.equals("/readyz") ? Optional.empty() : browsers.apply(request, response);
        try {
            if (refusal.isPresent()) {
                refusal.get().send(request, response, callback);
            } else if (path.equals(EventStream.PATH) && HttpMethod.GET.is(request.getMethod())) {
                stream.open(request, response, callback, () -> authenticator.authorize(request, Access.STREAM));
            } else {
                answer(request, path).send(request, response, callback);
            }
        } catch (StatusRuntimeException e) {
            HttpReply.error(e).send(request, response, callback);
        }
        return true;
    }

    private HttpReply answer(Request request, String path) throws IOException {
        String verb = HttpMethod.HEAD.is(request.getMethod()) ? "GET" : request.getMethod();
        if (HttpMethod.OPTIONS.is(verb)) {
            return HttpReply.of(204, HttpReply.TEXT, "");
        }
        boolean isRoute = false;
        for (Route route : Route.ALL) {
            Optional<Map<String, String>> inPath = route.match(path);
            if (inPath.isPresent() && route.verb().equals(verb)) {
                return call(route, request, inPath.get());
            }
            isRoute |= inPath.isPresent();
        }
        if (isRoute || !verb.equals("GET")) {
            return HttpReply.error(405, "WRONG_METHOD", verb + " is not served at " + path, "See /v1/openapi.json.");
        }
        Matcher special = PICTURE_OR_REPORT.matcher(path);
        if (special.matches()) {
            return path.endsWith(".svg") ? graph(request, special.group(1)) : report(request, special.group(1));
        }
        return switch (path) {
            case "/livez" -> HttpReply.of(monitoring.liveness());
            case "/readyz" -> HttpReply.of(monitoring.readiness());
            case "/metrics" -> {
                authenticator.authorize(request, Access.METRICS);
                yield new HttpReply(
                        200, "text/plain; version=0.0.4; charset=utf-8", ByteBuffer.wrap(monitoring.metrics()));
            }
            case "/v1/openapi.json" -> HttpReply.of(200, HttpReply.JSON, OpenApi.text());
            default -> file(path.equals("/") ? "/index.html" : path);
        };
    }

    private HttpReply call(Route route, Request request, Map<String, String> values) {
        Optional<Identity> person = authenticator.authorize(request, Authorization.accessKey(route.method()));
        for (var parameter : Request.extractQueryParameters(request)) {
            if (parameter.hasMultipleValues() || values.put(parameter.getName(), parameter.getValue()) != null) {
                throw Errors.exception(ErrorCode.INVALID, "the parameter '" + parameter.getName() + "' is given twice");
            }
        }
        return HttpReply.of(
                200,
                HttpReply.JSON,
                ProtoJson.print(
                        api.call(
                                route.method(),
                                route.request(values),
                                route.verb().equals("GET"),
                                person),
                        false));
    }

    private HttpReply graph(Request request, String job) {
        Optional<Identity> person =
                authenticator.authorize(request, Authorization.accessKey(ClientGrpc.getGetJobGraphMethod()));
        String width = Objects.toString(Request.extractQueryParameters(request).getValue("width"), "");
        JobGraphResponse graph = api.call(
                ClientGrpc.getGetJobGraphMethod(),
                GetJobRequest.newBuilder().setJob(job).build(),
                true,
                person);
        return HttpReply.of(
                200,
                ConsoleFiles.type(".svg"),
                GraphSvg.inConsole(
                        graph, job, width.matches("[0-9]{1,5}") ? Integer.parseInt(width) : GraphSvg.DEFAULT_WIDTH));
    }

    /** The masters check each of the report's calls, so it contains only what the caller may see. */
    private HttpReply report(Request request, String job) throws IOException {
        Optional<Identity> person =
                authenticator.authorize(request, Authorization.accessKey(ClientGrpc.getExplainJobMethod()));
        return HttpReply.of(
                200,
                ConsoleFiles.type(".html"),
                ReportPage.of(job, "", (method, query) -> api.call(method, query, true, person)));
    }

    private static HttpReply file(String path) throws IOException {
        return ConsoleFiles.read(path)
                .map(bytes -> new HttpReply(200, ConsoleFiles.type(path), ByteBuffer.wrap(bytes)))
                .orElseGet(() -> HttpReply.error(
                        404,
                        "NOT_FOUND",
                        "there is nothing at " + path,
                        "See /, /v1/openapi.json, /metrics, /livez or /readyz."));
    }
}
