package dev.jangada.integration.jobs;

import dev.jangada.api.JobBuilder;
import dev.jangada.api.JobDefinition;
import dev.jangada.api.Text;
import dev.jangada.api.annotation.Check;
import dev.jangada.api.annotation.SuppressCheck;
import dev.jangada.api.type.Type;
import dev.jangada.chaos.junit.JangadaCluster;
import dev.jangada.client.Job;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.locks.LockSupport;

/** Jobs that cause the incidents of {@code IncidentsIT}. */
public final class IncidentJobs {
    private IncidentJobs() {}

    /** Returns a job that fails on the one line that is not a number. */
    public static Job prices(JangadaCluster cluster, String output) throws IOException {
        return Job.of(Prices.class)
                .named("prices")
                .input(Files.writeString(cluster.data().resolve("prices.csv"), "12\n7\nn/a\n30\n"))
                .output(cluster.data().resolve(output));
    }

    /** Returns a job that occupies {@code tasks} slots until the file NAME.gate exists. */
    public static Job holding(JangadaCluster cluster, String name, int tasks) {
        return Job.of(Holding.class)
                .named(name)
                .arg("tasks", "" + tasks)
                .arg("gate", cluster.data().resolve(name + ".gate").toString())
                .withoutSpeculation()
                .output(cluster.data().resolve(name));
    }

    public static void release(JangadaCluster cluster, String name) throws IOException {
        Files.writeString(cluster.data().resolve(name + ".gate"), "");
    }

    public static Job pause(JangadaCluster cluster, String name, int tasks, int millis) {
        return Job.builtIn("pause")
                .named(name)
                .arg("tasks", "" + tasks)
                .arg("millis", "" + millis)
                .output(cluster.data().resolve(name));
    }

    /** Sums numbers. */
    public static final class Prices implements JobDefinition {
        @Override
        public void define(JobBuilder job) {
            String currency = job.arguments().string("currency", "sum");
            job.read(Text.utf8())
                    .flatMapToPairs(Type.STRING, Type.LONG, (line, out) -> {
                        System.out.println("reading " + line);
                        out.emit(currency, Long.parseLong(line.toString()));
                    })
                    .sum()
                    .writeText();
        }
    }

    /** Waits in each task, except in the first {@code free} ones. */
    @SuppressCheck(Check.HOST)
    public static final class Holding implements JobDefinition {
        @Override
        public void define(JobBuilder job) {
            Path gate = Path.of(job.arguments().string("gate"));
            int free = job.arguments().intValue("free", 0);
            job.generate(job.arguments().intValue("tasks"))
                    .flatMapToPairs(Type.LONG, Type.LONG, (task, out) -> {
                        System.out.println("task " + task + " waits <b>here</b>");
                        while (task >= free
                                && !Files.exists(gate)
                                && !Thread.currentThread().isInterrupted()) {
                            LockSupport.parkNanos(50_000_000);
                        }
                        System.out.println("task " + task + " goes on");
                        for (long key = 0; key < 40_000; key++) {
                            out.emit(key * key, task.longValue());
                        }
                    })
                    .sum()
                    .writeText();
        }
    }

    /** Has a hot key: one visitor makes 90% of 20,000 visits, and each visit is slow to process. */
    public static final class Visits implements JobDefinition {
        @Override
        public void define(JobBuilder job) {
            job.generate(8)
                    .flatMapToPairs(Type.STRING, Type.LONG, (task, out) -> {
                        for (long visit = 0; visit < 2_500; visit++) {
                            out.emit(visit % 10 == 0 ? "user-" + visit : "anonymous", visit);
                        }
                    })
                    .reduceGroups(Type.STRING, Type.LONG, (visitor, visits, out) -> {
                        long sum = 0;
                        for (long visit : visits) {
                            LockSupport.parkNanos(70_000);
                            sum += visit;
                        }
                        out.emit(visitor, sum);
                    })
                    .writeText();
        }
    }
}
