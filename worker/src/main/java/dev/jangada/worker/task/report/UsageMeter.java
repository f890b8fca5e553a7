package dev.jangada.worker.task.report;

import dev.jangada.engine.run.DiskTime;
import dev.jangada.engine.runtime.RuntimeJob;
import dev.jangada.engine.runtime.TaskJvms;
import dev.jangada.protocol.v1.TaskUsage;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import java.util.concurrent.TimeUnit;

/** Measures the CPU, garbage collection and disk time of one attempt. Owned by the attempt's thread. */
public final class UsageMeter {
    private static final ThreadMXBean THREADS = ManagementFactory.getThreadMXBean();

    private final long cpuNanos = cpuNanos();
    private final long gcMillis = TaskJvms.gcMillis();
    private final long diskNanos = DiskTime.nanos();
    private long resultRecords;
    private long otherCpuMillis;
    private long otherGcMillis;

    private static long cpuNanos() {
        return THREADS.isCurrentThreadCpuTimeSupported() ? THREADS.getCurrentThreadCpuTime() : 0;
    }

    /** Notes the number of records in the run file that the attempt keeps. */
    public void kept(long records) {
        resultRecords = records;
    }

    /** Adds the time that a plugin's processes have spent on the attempt. */
    public void add(RuntimeJob.Result result) {
        otherCpuMillis += result.cpuMillis();
        otherGcMillis += result.gcMillis();
    }

    /** Returns the usage since this meter was created. */
    public TaskUsage read() {
        return TaskUsage.newBuilder()
                .setCpuMillis(TimeUnit.NANOSECONDS.toMillis(Math.max(0, cpuNanos() - cpuNanos)) + otherCpuMillis)
                .setGcMillis(TaskJvms.gcMillis() - gcMillis + otherGcMillis)
                .setDiskMillis(TimeUnit.NANOSECONDS.toMillis(DiskTime.nanos() - diskNanos))
                .setResultRecords(resultRecords)
                .build();
    }
}
