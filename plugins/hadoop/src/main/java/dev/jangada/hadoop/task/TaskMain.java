package dev.jangada.hadoop.task;

import com.sun.management.OperatingSystemMXBean;
import dev.jangada.engine.runtime.TaskJvms;
import dev.jangada.hadoop.protocol.Field;
import dev.jangada.hadoop.protocol.Message;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** Runs the attempts that an executor sends, one after the other, and exits after the first that fails. */
public final class TaskMain {
    /** Hadoop's caches keep the classes of earlier attempts, so a JVM does not run many. */
    private static final int MAX_ATTEMPTS = 200;

    private TaskMain() {}

    /** Takes the idle time in seconds, the directory of the shipped files, the cache directory, and the job's jar. */
    public static void main(String[] arguments) throws IOException, InterruptedException {
        ExecutorLink executor = ExecutorLink.open();
        JobSetup setup = new JobSetup(
                Path.of(arguments[1]),
                Path.of(arguments[2]),
                List.of(arguments).stream().skip(3).map(Path::of).findFirst());
        long cpuBefore = 0;
        long gcBefore = 0;
        for (int count = 1; ; count++) {
            Optional<Message> request = executor.nextRequest(Long.parseLong(arguments[0]));
            if (request.isEmpty()) {
                ExecutorLink.exit();
            }
            JvmState before = JvmState.now();
            Attempt attempt = new Attempt(request.orElseThrow(), executor);
            Message answer = attempt.run(setup);
            boolean isReusable = answer.kind() == Message.Kind.DONE
                    && count < MAX_ATTEMPTS
                    && attempt.allowsReuse()
                    && before.restore(attempt.bufferBytes());
            System.out.flush();
            System.err.flush();
            long cpu = cpuMillis();
            long gc = TaskJvms.gcMillis();
            executor.send(answer.add(Field.REUSABLE, isReusable)
                    .add(Field.CPU_MILLIS, cpu - cpuBefore)
                    .add(Field.GC_MILLIS, gc - gcBefore));
            cpuBefore = cpu;
            gcBefore = gc;
        }
    }

    private static long cpuMillis() {
        return ManagementFactory.getOperatingSystemMXBean() instanceof OperatingSystemMXBean system
                ? Duration.ofNanos(system.getProcessCpuTime()).toMillis()
                : 0;
    }
}
