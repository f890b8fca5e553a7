package dev.jangada.console.http;

import com.google.protobuf.Message;
import dev.jangada.console.graph.GraphSvg;
import dev.jangada.protocol.Errors;
import dev.jangada.protocol.ProtoJson;
import dev.jangada.protocol.v1.ClientGrpc;
import dev.jangada.protocol.v1.ErrorDetail;
import dev.jangada.protocol.v1.ExplainJobResponse;
import dev.jangada.protocol.v1.GetMetricHistoryRequest;
import dev.jangada.protocol.v1.JobGraphResponse;
import dev.jangada.protocol.v1.JobInfo;
import dev.jangada.protocol.v1.ListAttemptsResponse;
import dev.jangada.protocol.v1.ListStepsResponse;
import io.grpc.MethodDescriptor;
import io.grpc.StatusRuntimeException;
import java.io.IOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Writes the console's pages of one job as a single HTML file. The file contains the console's code and the responses
 * that those pages ask for, so it needs no server and no network. An instance is used once.
 */
public final class ReportPage {
    /** Keeps the file at a few megabytes. */
    private static final int MAX_ATTEMPT_PAGES = 4;

    private static final int MAX_STEPS = 300;
    private static final int MAX_PROFILES = 40;
    private static final int NARROW_WIDTH = 340;

    /** As in charts.js, the charts have a sample before the job and one after it. */
    private static final int SAMPLE_MILLIS = 2_000;

    private static final Pattern IMPORT = Pattern.compile("(?m)^(import (?:[^'\\n]+ from )?')(\\.\\.?/[a-z0-9/.-]+)';");

    private final Calls calls;

    /** The JSON text of each response, by its path and query below {@code /v1/}. */
    private final Map<String, String> responses = new TreeMap<>();

    /** Makes read-only calls to a cluster. */
    @FunctionalInterface
    public interface Calls {
        /** Returns the response, or throws an unchecked exception if the call is refused or fails. */
        Message call(MethodDescriptor<? extends Message, ? extends Message> method, Message request);
    }

    private ReportPage(Calls calls) {
        this.calls = calls;
    }

    /**
     * Returns the report of a job. Parts that the caller may not see, such as another user's logs, are replaced by the
     * reason.
     *
     * @param page the page below the job's at which the report opens, such as {@code /profile}; empty for the job's own
     * @throws RuntimeException what {@code calls} throws if the job cannot be read
     */
    public static String of(String job, String page, Calls calls) throws IOException {
        ReportPage report = new ReportPage(calls);
        String base = "jobs/" + job;
        JobInfo info = ((ExplainJobResponse) report.add(base + "/explain", Map.of())).getJob();
        report.add("workers", Map.of());
        report.add(base, Map.of());
        report.addSteps(job);
        String next = "";
        for (int i = 0; i < MAX_ATTEMPT_PAGES && (i == 0 || !next.isEmpty()); i++) {
            next = ((ListAttemptsResponse) report.add(base + "/attempts", i == 0 ? Map.of() : Map.of("page", next)))
                    .getNext();
        }
        report.addIfAllowed(base + "/logs", Map.of());
        report.addIfAllowed(base + "/profile", Map.of());
        report.addIfAllowed(base + "/output", Map.of());
        report.addHistory(info);
        return report.html(info, base + page);
    }

    private void addSteps(String job) {
        String base = "jobs/" + job;
        JobGraphResponse graph = (JobGraphResponse) add(base + "/graph", Map.of());
        responses.put(base + "/graph.svg", ProtoJson.pretty(GraphSvg.inConsole(graph, job, GraphSvg.DEFAULT_WIDTH)));
        responses.put(base + "/graph.svg?narrow", ProtoJson.pretty(GraphSvg.inConsole(graph, job, NARROW_WIDTH)));
        graph.getNodesList().stream()
                .filter(node -> node.getIterations() > 0)
                .sorted(Comparator.comparingLong(node -> -node.getActiveMillis()))
                .limit(MAX_PROFILES)
                .forEach(node -> addIfAllowed(
                        base + "/profile",
                        Map.of("entry", String.valueOf(node.getStep().getEntry()))));
        ListStepsResponse steps = (ListStepsResponse) add(base + "/steps", Map.of());
        Set<Integer> detailed = Set.copyOf(steps.getDetailedList());
        steps.getStepsList().stream()
                .filter(step -> detailed.contains(step.getNumber()))
                .sorted(Comparator.comparingLong(step -> -step.getActiveMillis()))
                .limit(MAX_STEPS)
                .forEach(step -> add(base + "/steps/" + step.getNumber(), Map.of()));
    }

    private void addHistory(JobInfo job) {
        GetMetricHistoryRequest request = GetMetricHistoryRequest.newBuilder()
                .setFromMillis(job.getSubmittedAtMillis() - SAMPLE_MILLIS)
                .setToMillis(job.getFinishedAtMillis() == 0 ? 0 : job.getFinishedAtMillis() + SAMPLE_MILLIS)
                .build();
        responses.put("history", ProtoJson.print(calls.call(ClientGrpc.getGetMetricHistoryMethod(), request), false));
    }

    private Message add(String path, Map<String, String> query) {
        for (Route route : Route.ALL) {
            Optional<Map<String, String>> values = route.match("/v1/" + path);
            if (values.isPresent() && route.verb().equals("GET")) {
                values.get().putAll(query);
                Message response = calls.call(route.method(), route.request(values.get()));
                responses.put(key(path, query), ProtoJson.print(response, false));
                return response;
            }
        }
        throw new IllegalArgumentException("there is no route for " + path);
    }

    private void addIfAllowed(String path, Map<String, String> query) {
        try {
            add(path, query);
        } catch (RuntimeException e) {
            String reason = e instanceof StatusRuntimeException refusal
                    ? Errors.detailOf(refusal).map(ErrorDetail::getMessage).orElse("the cluster did not answer")
                    : String.valueOf(e.getMessage());
            responses.put(key(path, query), ProtoJson.pretty(Map.of("refusal", reason)));
        }
    }

    private static String key(String path, Map<String, String> query) {
        return path
                + query.entrySet().stream()
                        .map(each -> "?" + each.getKey() + "=" + each.getValue())
                        .collect(Collectors.joining());
    }

    private String html(JobInfo job, String start) throws IOException {
        Map<String, String> modules = new TreeMap<>();
        addModule("/app.js", modules);
        String data = responses.entrySet().stream()
                .map(each -> ProtoJson.pretty(each.getKey()) + ":" + each.getValue())
                .collect(Collectors.joining(",", "{", "}"));
        String report = "{\"job\":" + ProtoJson.pretty(job.getId()) + ",\"start\":" + ProtoJson.pretty(start)
                + ",\"atMillis\":" + System.currentTimeMillis() + ",\"responses\":" + data + "}";
        Map<String, String> parts = Map.of(
                "ICON", dataUrl("image/svg+xml", text("/icon.svg")),
                "STYLE", text("/uplot.css") + text("/console.css") + text("/graph.css"),
                "MODULES", ProtoJson.pretty(Map.of("imports", modules)),
                "DATA", report.replace("<", "\\u003c")); // Text from a job must not be able to end the script element.
        return Pattern.compile("\\{\\{([A-Z]+)}}")
                .matcher(text("/report.html"))
                .replaceAll(found -> Matcher.quoteReplacement(parts.getOrDefault(found.group(1), "")));
    }

    /**
     * Adds a module and those that it imports. A module in a data URL cannot import by relative path, so it gets a
     * name.
     */
    private static void addModule(String path, Map<String, String> modules) throws IOException {
        if (modules.putIfAbsent("console" + path, "") != null) {
            return;
        }
        List<String> imported = new ArrayList<>();
        String code = IMPORT.matcher(text(path)).replaceAll(found -> {
            String target = URI.create(path).resolve(found.group(2)).getPath();
            imported.add(target);
            return Matcher.quoteReplacement(found.group(1) + "console" + target + "';");
        });
        modules.put("console" + path, dataUrl("text/javascript", code));
        for (String target : imported) {
            addModule(target, modules);
        }
    }

    private static String dataUrl(String type, String content) {
        return "data:" + type + ";charset=utf-8;base64,"
                + Base64.getEncoder().encodeToString(content.getBytes(StandardCharsets.UTF_8));
    }

    private static String text(String path) throws IOException {
        return new String(
                ConsoleFiles.read(path)
                        .orElseThrow(() -> new IOException("the console's file " + path + " is not on the class path")),
                StandardCharsets.UTF_8);
    }
}
