package dev.jangada.console.view.runs;

import dev.jangada.core.lifecycle.JobState;
import dev.jangada.core.state.ClusterState;
import dev.jangada.core.state.Job;
import dev.jangada.core.summary.Quantiles;
import dev.jangada.master.text.Phrases;
import dev.jangada.protocol.v1.RunComparison;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.ToLongFunction;

/** Decides whether a job differs from its earlier runs by more than they differ from each other. */
public final class RunHistory {

    private static final int MAX_EARLIER_RUNS = 20;
    private static final int MIN_EARLIER_RUNS = 3;

    /** For normally distributed times, this many median deviations are 3.4 standard deviations. */
    private static final int DEVIATIONS = 5;

    /** A few runs can be closer together than the next one will be. */
    private static final double MIN_SHARE = 0.3;

    /** The first tasks of a JVM can lose about this much time to loading and compiling code. */
    private static final long MIN_MILLIS = 2_000;

    private final Run run;

    /** The oldest first. */
    private final List<Run> earlier;

    private RunHistory(Run run, List<Run> earlier) {
        this.run = run;
        this.earlier = earlier;
    }

    /** Compares a job with the runs that succeeded before it. Returns empty unless it has succeeded too. */
    public static Optional<RunComparison> of(Job job, ClusterState state) {
        if (job.state() != JobState.SUCCEEDED) {
            return Optional.empty();
        }
        Run run = new Run(job);
        List<Run> earlier = state.jobs().stream()
                .filter(other -> other.state() == JobState.SUCCEEDED && other.submittedMillis() < job.submittedMillis())
                .filter(run::isLike)
                .sorted(Comparator.comparingLong(Job::submittedMillis).reversed())
                .limit(MAX_EARLIER_RUNS)
                .map(Run::new)
                .toList()
                .reversed();
        return Optional.of(new RunHistory(run, earlier).compare());
    }

    private RunComparison compare() {
        RunComparison.Builder comparison = RunComparison.newBuilder();
        earlier.forEach(each -> comparison.addRuns(each.describe()));
        comparison.addRuns(run.describe());
        if (earlier.size() < MIN_EARLIER_RUNS) {
            return comparison
                    .setSummary("A comparison needs " + MIN_EARLIER_RUNS + " earlier runs of this name, and there "
                            + (earlier.size() == 1 ? "is 1." : "are " + earlier.size() + "."))
                    .build();
        }
        Run usual = earlier.stream()
                .sorted(Comparator.comparingLong(Run::elapsedMillis))
                .toList()
                .get((earlier.size() - 1) / 2);
        long excess = run.elapsedMillis() - usual.elapsedMillis();
        long minimum = Math.max(MIN_MILLIS, Math.round(MIN_SHARE * usual.elapsedMillis()));
        long spread = Math.max(minimum, spread(Run::elapsedMillis));
        String took = "It took " + Phrases.duration(run.elapsedMillis());
        String usually =
                "the usual " + Phrases.duration(usual.elapsedMillis()) + " of its last " + earlier.size() + " runs.";
        if (Math.abs(excess) <= spread) {
            comparison.setSummary(took + ", which is within the spread around " + usually);
        } else {
            comparison.setSummary(took + ", which is " + Phrases.duration(Math.abs(excess))
                    + (excess > 0 ? " more than " : " less than ") + usually);
        }
        if (excess > spread) {
            comparison.addAllCauses(Slowdown.causes(run, usual)).setCode(run.changesSince(usual));
        }
        if (isSmall(Run::inputBytes)) {
            comparison.addWarnings("The input has only " + Phrases.bytes(run.inputBytes()) + ", against the usual "
                    + Phrases.bytes(median(Run::inputBytes)) + ". Data may be missing.");
        }
        if (isSmall(Run::outputRecords)) {
            comparison.addWarnings("The output has "
                    + (run.outputRecords() == 0 ? "no records" : "only " + Phrases.count(run.outputRecords(), "record"))
                    + ", against the usual " + Phrases.number(median(Run::outputRecords)) + ". Data may be missing.");
        }
        return comparison.setUsual(usual.job().id().value()).build();
    }

    private long median(ToLongFunction<Run> measure) {
        return Quantiles.of(earlier.stream().mapToLong(measure).toArray()).median();
    }

    /** One unusual night does not widen it, so a second one is still noticed. */
    private long spread(ToLongFunction<Run> measure) {
        long median = median(measure);
        return DEVIATIONS * median(each -> Math.abs(measure.applyAsLong(each) - median));
    }

    /** A size that varies much is small only if it is below half of all earlier ones. */
    private boolean isSmall(ToLongFunction<Run> size) {
        long own = size.applyAsLong(run);
        return 2 * own < median(size)
                && (median(size) - own > spread(size)
                        || earlier.stream().allMatch(each -> 2 * own < size.applyAsLong(each)));
    }
}
