package dev.jangada.integration.security;

import static org.assertj.core.api.Assertions.assertThat;

import dev.jangada.chaos.junit.JangadaCluster;
import dev.jangada.client.JobHandle;
import dev.jangada.integration.jobs.IncidentJobs;
import dev.jangada.integration.support.OperatorSession;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.function.Function;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;

/**
 * Builds tests of attacks on a cluster with four slots. Each attack must be refused with a message, counted in a
 * metric, and recorded as an event.
 */
record Attacks(JangadaCluster cluster, OperatorSession operator) {
    /** Builds one test. {@code attack} returns the message that the attacker received. */
    DynamicTest of(String name, String reason, String sentence, Callable<String> attack) {
        return DynamicTest.dynamicTest(name, () -> {
            String leader = cluster.leader();
            double before = counted(reason);
            String said = attack.call();
            System.out.println("attack: " + name + " -> "
                    + (sentence.isEmpty() ? "(it hangs up)" : said.replaceAll("[^ -~]+", " ")));
            assertThat(said).contains(sentence);
            OperatorSession.soon().until(() -> counted(reason) > before);
            OperatorSession.soon()
                    .untilAsserted(() -> assertThat(operator.json(leader, "/v1/events?kind=call_refused")
                                    .toString())
                            .contains("(" + reason + ")"));
        });
    }

    private double counted(String reason) {
        return cluster.masters().stream()
                .flatMap(master -> operator.send("GET", operator.url(master) + "/metrics")
                        .body()
                        .lines())
                .filter(line -> line.contains("refused_calls_total{reason=\"" + reason))
                .mapToDouble(line -> Double.parseDouble(line.split(" ")[1]))
                .sum();
    }

    /** Runs attacks while a job runs, and finally tests that the job succeeds. The attacks receive the job's id. */
    Stream<DynamicTest> beside(String name, Function<String, Stream<List<DynamicTest>>> attacks) {
        // This job occupies all slots, so most of the attacker's jobs stay queued.
        JobHandle job = cluster.client().submit(IncidentJobs.holding(cluster, name, 4));
        OperatorSession.soon().until(() -> job.status().attempts().live() == 4);
        DynamicTest end = DynamicTest.dynamicTest("the job beside them succeeds", () -> {
            IncidentJobs.release(cluster, name);
            assertThat(job.await().attempts().failed()).isZero();
        });
        return Stream.concat(attacks.apply(job.id()).flatMap(List::stream), Stream.of(end));
    }
}
