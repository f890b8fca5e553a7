package dev.jangada.integration.support;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.jangada.chaos.junit.JangadaCluster;
import dev.jangada.client.address.MasterAddresses;
import dev.jangada.security.CertificateAuthority;
import dev.jangada.security.Credentials;
import dev.jangada.security.LoginToken;
import dev.jangada.testsupport.Timeouts;
import dev.jangada.testsupport.Tool;
import java.io.IOException;
import java.math.BigDecimal;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.awaitility.core.ConditionFactory;

/**
 * Observes a cluster as an operator does without a browser: through the command line, HTTP, and the Prometheus alert
 * rules.
 */
public record OperatorSession(JangadaCluster cluster) {
    public static final Path MONITORING = ExternalCommand.PROJECT.resolve("docker/monitoring");
    public static final ObjectMapper JSON = new ObjectMapper();
    private static final HttpClient HTTP =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

    public static ConditionFactory soon() {
        return await().atMost(Timeouts.MEDIUM)
                .pollInterval(Duration.ofMillis(250))
                .pollDelay(Duration.ZERO)
                .pollInSameThread();
    }

    public ProcessBuilder command(String... words) {
        ProcessBuilder command = new ProcessBuilder(Stream.concat(
                        Stream.of(ExternalCommand.PROJECT.resolve("bin/jangada").toString()), Stream.of(words))
                .toList());
        command.environment().put("JANGADA_MASTERS", cluster.masterAddresses());
        command.environment().put("TZ", "America/Fortaleza");
        return command;
    }

    public ExternalCommand jangada(String... words) {
        return ExternalCommand.run(command(words));
    }

    public String url(String master) {
        return "http://" + cluster.cluster().master(master).http();
    }

    /** Returns a login link to the console of a master. */
    public String link(String master) {
        return url(master) + "/#login=" + login().orElseThrow();
    }

    /** Returns a link that logs in the user of a profile. The path of a page may be appended. */
    public String link(String master, Path profile) {
        return url(master) + "/#login=" + LoginToken.of(Credentials.in(profile));
    }

    /** Issues the profile of a user such as {@code ana/submit}. */
    public Path person(String nameAndRole) {
        return new CertificateAuthority(cluster.cluster().directory().resolve("security"))
                .issue(
                        "user/" + nameAndRole,
                        List.of(),
                        Duration.ofDays(1),
                        cluster.data().resolve("user/" + nameAndRole));
    }

    private Optional<String> login() {
        return MasterAddresses.parse(cluster.masterAddresses())
                .security()
                .credentials()
                .map(LoginToken::of);
    }

    public <T> HttpResponse<T> send(HttpRequest.Builder request, HttpResponse.BodyHandler<T> body) {
        try {
            login().ifPresent(token -> request.header("Authorization", "Bearer " + token));
            return HTTP.send(request.build(), body);
        } catch (IOException | InterruptedException e) {
            throw new IllegalStateException(e);
        }
    }

    public HttpResponse<String> send(String verb, String url, String... headers) {
        HttpRequest.Builder request =
                HttpRequest.newBuilder(URI.create(url)).method(verb, HttpRequest.BodyPublishers.noBody());
        return send(headers.length == 0 ? request : request.headers(headers), HttpResponse.BodyHandlers.ofString());
    }

    public JsonNode json(String master, String path) throws IOException {
        return JSON.readTree(send("GET", url(master) + path).body());
    }

    /**
     * Returns the status codes and failed checks of {@code /livez} and {@code /readyz}, such as "200 503 [-]disk: ...".
     */
    public String probes(String node) throws IOException {
        String base = cluster.masters().contains(node) ? url(node) : "";
        for (JsonNode worker :
                base.isEmpty() ? json(cluster.leader(), "/v1/workers").path("workers") : List.<JsonNode>of()) {
            if (worker.path("id").asText().equals(node) && worker.has("metrics")) {
                base = "http://" + worker.at("/metrics/probeAddress").asText();
            }
        }
        if (cluster.cluster().pid(node).isEmpty() || base.length() <= "http://".length()) {
            return "no answer";
        }
        HttpResponse<String> ready = send("GET", base + "/readyz");
        return send("GET", base + "/livez").statusCode() + " " + ready.statusCode()
                + ready.body()
                        .lines()
                        .filter(line -> line.startsWith("[-]"))
                        .map(" "::concat)
                        .collect(Collectors.joining());
    }

    /** Returns the alerts that would fire if the current metrics lasted for ten minutes. */
    public Set<String> alerts() throws IOException {
        List<Map<String, String>> series = new ArrayList<>();
        for (String master : cluster.masters()) {
            String scrape = cluster.cluster().pid(master).isEmpty()
                    ? "up 0"
                    : "up 1\n" + send("GET", url(master) + "/metrics").body();
            Pattern.compile("(?m)^(\\w+)(?:\\{(.*)})? (\\S+)$")
                    .matcher(scrape)
                    .results()
                    .forEach(line -> series.add(Map.of(
                            "series",
                            line.group(1) + "{job=\"jangada\",instance=\"" + master + "\","
                                    + Objects.toString(line.group(2), "") + "}",
                            "values",
                            new BigDecimal(line.group(3)).toPlainString() + "+0x10")));
        }
        Path test = cluster.data().resolve("alerts.json");
        // The rule test expects no alerts, so promtool prints the ones that fire.
        Map<String, Object> firing = Map.of("eval_time", "10m", "expr", "ALERTS{alertstate=\"firing\"}");
        JSON.writeValue(
                test.toFile(),
                Map.of(
                        "rule_files",
                        List.of(MONITORING.resolve("alerts.yml").toString()),
                        "tests",
                        List.of(Map.of(
                                "interval", "1m", "input_series", series, "promql_expr_test", List.of(firing)))));
        ExternalCommand ran = ExternalCommand.run(
                new ProcessBuilder(Tool.PROMTOOL.require().toString(), "test", "rules", test.toString()));
        assertThat(ran.out()).containsAnyOf("SUCCESS", "got:");
        return Pattern.compile("alertname=\\\\?\"(\\w+)")
                .matcher(ran.out())
                .results()
                .map(found -> found.group(1))
                .collect(Collectors.toCollection(TreeSet::new));
    }
}
