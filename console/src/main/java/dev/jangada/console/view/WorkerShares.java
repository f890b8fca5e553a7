package dev.jangada.console.view;

import dev.jangada.core.report.TaskUsage;
import dev.jangada.core.summary.StepDetails;
import dev.jangada.core.summary.WorkerSpeeds;
import dev.jangada.core.summary.WorkerSpeeds.Share;
import dev.jangada.master.codec.AttemptCodec;
import dev.jangada.master.text.Phrases;
import dev.jangada.protocol.v1.WorkerShare;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Stream;

/** Describes the {@link WorkerSpeeds} of a job. */
final class WorkerShares {
    private static final int MAX_WORKERS = 50;

    private final Map<String, Share> shares;

    WorkerShares(List<StepDetails> steps) {
        shares = new WorkerSpeeds(steps).shares();
    }

    private Stream<Map.Entry<String, Share>> slowestFirst() {
        return shares.entrySet().stream()
                .sorted(Comparator.comparingDouble(each -> -each.getValue().slowdown()));
    }

    List<WorkerShare> all() {
        return slowestFirst()
                .limit(MAX_WORKERS)
                .map(each -> {
                    Share share = each.getValue();
                    WorkerShare.Builder row = WorkerShare.newBuilder()
                            .setWorker(each.getKey())
                            .setTasks(share.tasks())
                            .setUnsuccessful(share.unsuccessful())
                            .setRunMillis(share.runMillis())
                            .setSlow(share.isSlow());
                    if (!share.usage().equals(TaskUsage.NONE)) {
                        row.setUsage(AttemptCodec.encode(share.usage()));
                    }
                    return (share.isCompared() ? row.setSlowdown(share.slowdown()) : row).build();
                })
                .toList();
    }

    /** Describes the slowest workers that stand out. The cost of each is the time that its tasks have lost. */
    List<Finding> findings() {
        return slowestFirst()
                .filter(each -> each.getValue().isSlow())
                .limit(3)
                .map(each -> new Finding(each.getValue().excessMillis(), finding(each.getKey(), each.getValue())))
                .toList();
    }

    private String finding(String worker, Share share) {
        long othersMillis =
                shares.values().stream().mapToLong(each -> each.runMillis()).sum() - share.runMillis();
        long othersDisk = shares.values().stream()
                        .mapToLong(each -> each.usage().diskMillis())
                        .sum()
                - share.usage().diskMillis();
        String slow = String.format(
                Locale.ROOT,
                "Worker %s took %.1f times as long as the other workers for the same work.",
                worker,
                share.slowdown());
        double diskShare = (double) share.usage().diskMillis() / Math.max(1, share.runMillis());
        if (diskShare >= 0.25 && diskShare >= WorkerSpeeds.MIN_SLOWDOWN * othersDisk / Math.max(1, othersMillis)) {
            return slow + " Its disk is slow: its tasks spent "
                    + Phrases.percent(share.usage().diskMillis(), share.runMillis())
                    + " of their time writing to it, against " + Phrases.percent(othersDisk, othersMillis)
                    + " on the others.";
        }
        return share.tasks() == 0
                ? slow + " Speculative attempts finished its tasks first. Its page shows its disk and CPU."
                : slow + " Its tasks spent " + Phrases.percent(share.usage().cpuMillis(), share.runMillis())
                        + " of their time on a CPU, and "
                        + Phrases.percent(share.usage().gcMillis(), share.runMillis())
                        + " in garbage collection.";
    }
}
