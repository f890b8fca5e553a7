package dev.jangada.core.summary;

import dev.jangada.core.TaskKind;
import dev.jangada.core.lifecycle.AttemptState;
import dev.jangada.core.report.AttemptStatistics;
import dev.jangada.core.report.TaskUsage;

/**
 * A bar on the timeline of a step. It is one attempt, or the sums over several attempts of one stage.
 *
 * @param task the index of the first attempt's task
 * @param attempt the number of the first attempt
 * @param count the number of attempts
 * @param worker the id of the worker; empty if the attempts ran on several
 * @param beganMillis when the first attempt got a slot
 * @param endedMillis when the last attempt ended
 * @param records the input records of the attempts that committed
 * @param statistics the sums of their measurements; only a single attempt has a hot key
 */
public record AttemptSpan(
        TaskKind kind,
        int task,
        int attempt,
        int count,
        AttemptState state,
        String worker,
        long beganMillis,
        long endedMillis,
        long records,
        AttemptStatistics statistics) {
    /** The heap size of a span with its statistics and usage. The name of its worker is shared with other spans. */
    private static final int BYTES = 160;

    /** Returns a span that covers this one and another of the same stage and state. */
    public AttemptSpan plus(AttemptSpan other) {
        return new AttemptSpan(
                kind,
                task,
                attempt,
                count + other.count,
                state,
                worker.equals(other.worker) ? worker : "",
                Math.min(beganMillis, other.beganMillis),
                Math.max(endedMillis, other.endedMillis),
                records + other.records,
                new AttemptStatistics(
                        runMillis() + other.runMillis(),
                        "",
                        0,
                        statistics.usage().plus(other.statistics.usage())));
    }

    /** Returns how long the attempts occupied slots. */
    public long runMillis() {
        return statistics.runMillis();
    }

    long bytes() {
        String key = statistics.hotKey();
        return BYTES + worker.length() + (key.isEmpty() ? 0 : StepSummaries.bytesOf(key));
    }

    /**
     * Returns whether these are reduce attempts that were mostly idle. Their time says nothing about their own worker.
     */
    public boolean hasWaitedForInput() {
        TaskUsage usage = statistics.usage();
        long busyMillis = usage.cpuMillis() + usage.gcMillis() + usage.diskMillis();
        return kind == TaskKind.REDUCE && busyMillis > 0 && 4 * busyMillis < runMillis();
    }
}
