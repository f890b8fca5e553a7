package dev.jangada.benchmarks.suite;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * Waits until the processors have nothing to do, so that no command pays for what the one before has left behind: a worker, for one,
 * warms up a spare executor some seconds after a job.
 */
final class IdleWait {
    private static final Path TIMES = Path.of("/proc/stat");
    /** Columns of the first line, after its name: user, nice, system, idle, waiting for input or output. */
    private static final int IDLE = 4;

    private static final int WAITING = 5;

    private static final int LOOK_MILLIS = 500;
    private static final int IDLE_LOOKS = 10;
    private static final int MAX_LOOKS = 120;
    /** Two clusters without a job take 4 to 8 % of two cores, and more for moments. */
    private static final double BUSY_SHARE_MAX = 0.2;

    private IdleWait() {}

    /**
     * Waits for 5 s in which it is idle, for a minute at most.
     *
     * @return whether it was; not known, and so false at once, elsewhere than on Linux
     */
    static boolean await() throws IOException, InterruptedException {
        if (!Files.exists(TIMES)) {
            return false;
        }
        int idle = 0;
        long[] before = times();
        for (int look = 0; look < MAX_LOOKS && idle < IDLE_LOOKS; look++) {
            Thread.sleep(LOOK_MILLIS);
            long[] now = times();
            double busy = (double) (now[0] - before[0]) / Math.max(1, now[1] - before[1]);
            idle = busy > BUSY_SHARE_MAX ? 0 : idle + 1;
            before = now;
        }
        return idle == IDLE_LOOKS;
    }

    /** How long processors were busy, and how long they were there. */
    private static long[] times() throws IOException {
        String[] columns = Files.readAllLines(TIMES).get(0).trim().split("\\s+");
        long all = 0;
        for (int i = 1; i < columns.length; i++) {
            all += Long.parseLong(columns[i]);
        }
        return new long[] {all - Long.parseLong(columns[IDLE]) - Long.parseLong(columns[WAITING]), all};
    }
}
