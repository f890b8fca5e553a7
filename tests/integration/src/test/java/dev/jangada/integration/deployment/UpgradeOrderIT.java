package dev.jangada.integration.deployment;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import dev.jangada.protocol.HealthProbe;
import dev.jangada.testsupport.Tool;
import java.io.IOException;
import java.io.OutputStream;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Tests how the upgrade Job of the Helm chart chooses its next step. */
class UpgradeOrderIT {
    private static final String SET = """
            {"metadata": {"name": "%s", "generation": 2}, "spec": {"replicas": 1},
             "status": {"observedGeneration": 2, "updateRevision": "new"}}""";
    private static final String POD = """
            {"metadata": {"name": "%1$s", "uid": "uid", "ownerReferences": [{"name": "%1$s"}], "deletionTimestamp": %2$s,
                          "labels": {"master": %3$s, "controller-revision-hash": "%4$s"}},
             "status": {"containerStatuses": [{"name": "%5$s", "started": %6$s}],
                        "conditions": [{"type": "Ready", "status": "%7$s"}]}}""";

    /**
     * Returns the next step. Each pod is "NAME REVISION STATE". A frozen master does not answer, but Kubernetes still
     * reports it as ready.
     */
    private static String step(boolean hasBegun, String... pods) throws Exception {
        List<String> sets = new ArrayList<>();
        List<String> items = new ArrayList<>();
        Map<String, String> probes = new HashMap<>();
        for (String pod : pods) {
            String[] words = pod.split(" ", -1);
            String name = words[0];
            String state = words[2];
            boolean isMaster = name.startsWith("m");
            sets.add(SET.formatted(name));
            if (!state.equals("missing")) {
                items.add(POD.formatted(
                        name,
                        state.equals("stopping") ? "\"now\"" : "null",
                        isMaster ? '"' + name + '"' : "null",
                        words[1],
                        isMaster ? "master" : "worker",
                        !state.equals("down"),
                        state.matches("ready|leader|frozen|stopping") ? "True" : "False"));
            }
            if (isMaster && state.matches("ready|leader")) {
                probes.put(
                        name,
                        new HealthProbe()
                                .check("leader", true, state.equals("leader") ? name : "other", "")
                                .text());
            }
        }
        return jq(
                hasBegun,
                "{\"items\": %s} {\"items\": %s} %s"
                        .formatted(sets, items, new ObjectMapper().writeValueAsString(probes)));
    }

    private static String jq(boolean hasBegun, String input) throws IOException, InterruptedException {
        Process jq = new ProcessBuilder(
                        Tool.JQ.require().toString(),
                        "-rs",
                        "--argjson",
                        "begun",
                        "" + hasBegun,
                        "-f",
                        "../../docker/helm/upgrade.jq")
                .redirectErrorStream(true)
                .start();
        try (OutputStream in = jq.getOutputStream()) {
            in.write(input.getBytes(UTF_8));
        }
        String step = new String(jq.getInputStream().readAllBytes(), UTF_8).strip();
        assertThat(jq.waitFor()).as(step).isZero();
        return step;
    }

    @Test
    void mastersRestartOneAtATimeAndTheLeaderLast() throws Exception {
        assertThat(step(false, "m1 old leader", "m2 old ready", "m3 old ready")).isEqualTo("evict m2 uid");
        for (String m2 : List.of("old stopping", "new missing", "new down", "new behind")) {
            assertThat(step(true, "m1 old leader", "m2 " + m2, "m3 old ready"))
                    .as(m2)
                    .startsWith("wait");
        }
        assertThat(step(true, "m1 old leader", "m2 new ready", "m3 old ready")).isEqualTo("evict m3 uid");
        assertThat(step(true, "m1 old leader", "m2 new ready", "m3 new ready")).isEqualTo("evict m1 uid");
        assertThat(step(true, "m1 new behind", "m2 new leader", "m3 new ready")).startsWith("wait");
        assertThat(step(true, "m1 new ready", "m2 new leader", "m3 new ready")).isEqualTo("done");
    }

    @Test
    void noRunningMasterStopsWhileAnotherIsNotReady() throws Exception {
        assertThat(step(true, "m1 old leader", "m2 new frozen", "m3 old ready")).isEqualTo("wait m2 is not ready");
        assertThat(step(false, "m1 old leader", "m2 old behind", "m3 old behind"))
                .isEqualTo("wait m3 is not ready");
        assertThat(step(false, "m1 old leader", "m2 old ready", "m3 old frozen"))
                .isEqualTo("evict m3 uid");
    }

    @Test
    void wrongImageCanBeCorrectedButDoesNotSpread() throws Exception {
        assertThat(step(false, "m1 old down", "m2 old down", "m3 old down")).isEqualTo("evict m1 uid");
        assertThat(step(true, "m1 new behind", "m2 old down", "m3 old down")).isEqualTo("evict m2 uid");
        assertThat(step(true, "m1 new down", "m2 old down", "m3 old behind")).startsWith("wait");
    }

    @Test
    void deadMasterDoesNotHoldUpAChangeOfTheWorkers() throws Exception {
        assertThat(step(false, "m1 new leader", "m2 new ready", "m3 new down")).isEqualTo("done");
    }

    @Test
    void workersRestartOneAtATime() throws Exception {
        assertThat(step(false)).isEqualTo("done");
        assertThat(step(false, "w1 old behind", "w2 old behind")).isEqualTo("evict w1 uid");
        assertThat(step(true, "w1 old stopping", "w2 old ready")).startsWith("wait");
        assertThat(step(true, "w1 new behind", "w2 old ready")).startsWith("wait");
        assertThat(step(true, "w1 new ready", "w2 old ready")).isEqualTo("evict w2 uid");
    }
}
