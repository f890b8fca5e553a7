package dev.jangada.embedded;

import static org.assertj.core.api.Assertions.assertThat;

import dev.jangada.api.JobBuilder;
import dev.jangada.api.JobDefinition;
import dev.jangada.client.Jangada;
import dev.jangada.client.Job;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class InProcessClusterIT {
    /** Counts equal lines. */
    public static final class CountLines implements JobDefinition {
        @Override
        public void define(JobBuilder job) {
            job.readText().countByValue().writeText();
        }
    }

    @Test
    void aJobRunsWithoutTheThreadsOfRatisOrNetty(@TempDir Path directory) throws Exception {
        Set<Thread> before = Thread.getAllStackTraces().keySet();
        Path input = Files.writeString(directory.resolve("lines"), "a\nb\na\n");
        try (Jangada jangada = Jangada.embedded()) {
            Job job = Job.of(CountLines.class)
                    .input(input.toString())
                    .output(directory.resolve("out").toString());
            assertThat(jangada.submit(job).await().outputRecords()).isEqualTo(2);
            Map<Thread, StackTraceElement[]> started = new HashMap<>(Thread.getAllStackTraces());
            started.keySet().removeAll(before);
            assertThat(started).isNotEmpty();
            assertThat(started.values().stream().flatMap(Stream::of).map(StackTraceElement::getClassName))
                    .noneMatch(name -> name.contains("ratis") || name.contains("netty"));
        }
    }
}
