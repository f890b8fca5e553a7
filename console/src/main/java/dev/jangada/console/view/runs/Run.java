package dev.jangada.console.view.runs;

import dev.jangada.core.plan.PlanSummary;
import dev.jangada.core.spec.JobSpec;
import dev.jangada.core.state.Job;
import dev.jangada.master.text.Phrases;
import dev.jangada.protocol.v1.ComparedRun;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/** A job that has succeeded, as one of the runs of its name. */
record Run(Job job) {

    /** The names that the command line gives to all queries and to all streaming jobs. */
    private static final Set<String> SHARED_NAMES = Set.of("sql", "streaming");

    private static final String QUERY = "query(:.*)?";

    /** Returns whether another job is a run of the same program for the same person. */
    boolean isLike(Job other) {
        JobSpec own = job.spec();
        return other.spec().name().equals(own.name())
                && other.spec().origin().submitter().equals(own.origin().submitter())
                && (!SHARED_NAMES.contains(own.name())
                        || other.spec().arguments().equals(own.arguments()));
    }

    long elapsedMillis() {
        return job.endedMillis() - job.submittedMillis();
    }

    long inputBytes() {
        return job.firstStep().plan().map(PlanSummary::inputBytes).orElse(0L);
    }

    long outputRecords() {
        return job.outputTotals().records();
    }

    long counter(String name) {
        return job.counters().values().getOrDefault(name, 0L);
    }

    /** Returns what differs between two runs exactly if their code does. A query is an argument. */
    List<Object> code() {
        return List.of(
                job.spec().program(),
                job.spec().artifacts(),
                job.spec().arguments().stream()
                        .filter(argument -> argument.key().matches(QUERY))
                        .toList());
    }

    /** Says whether the code and the arguments are those of the usual run. A script is shipped with its values. */
    String changesSince(Run usual) {
        String other = " the usual run, " + usual.job.id();
        List<String> changed = Stream.of(this, usual)
                .flatMap(each -> each.job.spec().arguments().stream())
                .filter(argument -> !argument.key().matches(QUERY + "|script\\.(?!arg\\.).*"))
                .filter(argument -> !job.spec().arguments().contains(argument)
                        || !usual.job.spec().arguments().contains(argument))
                .map(argument -> argument.key().replaceFirst("^script\\.arg\\.", ""))
                .distinct()
                .toList();
        boolean isScript = job.spec().arguments().stream()
                .anyMatch(argument -> argument.key().startsWith("script."));
        return (code().equals(usual.code())
                        ? "The code is the same as in"
                        : isScript ? "The code, or a value that it uses, differs from" : "The code differs from")
                + other
                + (changed.isEmpty() ? "." : ". Changed arguments: " + Phrases.and(changed) + ".");
    }

    ComparedRun describe() {
        return ComparedRun.newBuilder()
                .setJob(job.id().value())
                .setSubmittedAtMillis(job.submittedMillis())
                .setElapsedMillis(elapsedMillis())
                .setInputBytes(inputBytes())
                .setOutputRecords(outputRecords())
                .build();
    }
}
