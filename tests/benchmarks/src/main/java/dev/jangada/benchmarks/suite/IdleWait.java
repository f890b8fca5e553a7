package dev.jangada.benchmarks.suite;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * Waits until the CPUs are idle, so that background work of one command does not slow the next. For example, a worker
 * warms up a spare executor a few seconds after each job.
 */
final class IdleWait {
    private static final Path TIMES = Path.of("/proc/stat");
    /** Column indexes in the first line of {@code /proc/stat}: name, user, nice, system, idle, iowait. */
    private static final int IDLE = 4;

    private static final int WAITING = 5;

    private static final int SAMPLE_MILLIS = 500;
    private static final int MAX_SAMPLES = 120;
    /** Two idle clusters and the memory sampler use up to 20% of two cores. One busy thread uses 50%. */
    private static final double MAX_BUSY_SHARE = 0.35;

    private IdleWait() {}

    /**
     * Waits up to a minute for a number of consecutive idle seconds.
     *
     * @return whether the machine became idle; always false on systems other than Linux
     */
    static boolean await(int seconds) throws IOException, InterruptedException {
        int wanted = seconds * 1000 / SAMPLE_MILLIS;
        if (!Files.exists(TIMES)) {
            return false;
        }
        int idle = 0;
        long[] before = times();
        for (int sample = 0; sample < MAX_SAMPLES && idle < wanted; sample++) {
            Thread.sleep(SAMPLE_MILLIS);
            long[] now = times();
            double busy = (double) (now[0] - before[0]) / Math.max(1, now[1] - before[1]);
            idle = busy > MAX_BUSY_SHARE ? 0 : idle + 1;
            before = now;
        }
        return idle == wanted;
    }

    /** Returns the busy and total CPU time, in ticks. */
    private static long[] times() throws IOException {
        String[] columns = Files.readAllLines(TIMES).get(0).trim().split("\\s+");
        long all = 0;
        for (int i = 1; i < columns.length; i++) {
            all += Long.parseLong(columns[i]);
        }
        return new long[] {all - Long.parseLong(columns[IDLE]) - Long.parseLong(columns[WAITING]), all};
    }
}
