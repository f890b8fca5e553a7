package dev.jangada.master.grpc.service;

import dev.jangada.common.ExternalTable;
import dev.jangada.core.lifecycle.JobState;
import dev.jangada.core.spec.JobSpec;
import dev.jangada.core.state.ClusterState;
import dev.jangada.core.state.Job;
import dev.jangada.master.codec.Codecs;
import dev.jangada.master.text.CauseText;
import dev.jangada.protocol.JobRequests;
import dev.jangada.protocol.v1.CheckRerunResponse;
import dev.jangada.protocol.v1.JobRequest;
import dev.jangada.protocol.v1.OutputTarget;
import dev.jangada.protocol.v1.WriteMode;
import java.util.Comparator;
import java.util.Optional;

/**
 * Decides how a job runs again. The new job writes as the first one was submitted to. Only the option overwrite lets
 * it replace more, or replace what a later job has written. Use it only while the state is being read.
 */
final class Rerun {
    /** What a job does to the data at its output. */
    private enum Writing {
        /** It has no output that stays. */
        NOTHING,
        /** It fails if the output exists. */
        CREATES,
        /** It replaces the whole output. */
        REPLACES,
        /** It replaces some partitions, or some rows of a database, and keeps the others. */
        REPLACES_SOME,
        /** It adds records. */
        APPENDS
    }

    private final ClusterState state;
    private final Job first;
    private final JobRequest submitted;
    private final Writing writing;

    Rerun(ClusterState state, Job first) {
        this.state = state;
        this.first = first;
        this.submitted = Codecs.SPEC.encode(first.spec());
        this.writing = writingOf(submitted.getOutput());
    }

    private static Writing writingOf(OutputTarget output) {
        if (output.hasDataSet()) {
            WriteMode mode = output.getDataSet().getMode();
            return mode == WriteMode.APPEND
                    ? Writing.APPENDS
                    : mode == WriteMode.REPLACE ? Writing.REPLACES : Writing.CREATES;
        } else if (!output.hasFiles()) {
            return Writing.NOTHING;
        }
        String path = output.getFiles().getPath();
        Optional<ExternalTable> table = ExternalTable.ofValid(path);
        if (table.filter(ExternalTable::appends).isPresent()) {
            return Writing.APPENDS;
        } else if (output.getFiles().getTablesCount() > 0
                || table.filter(ExternalTable::replacesSomeRows).isPresent()) {
            return Writing.REPLACES_SOME;
        }
        return output.getFiles().getOverwrite() ? Writing.REPLACES : Writing.CREATES;
    }

    /** Returns the new job. As in the first submission, overwrite does not widen a job that keeps some data. */
    JobRequest.Builder request(boolean overwrite) {
        JobRequest.Builder job = submitted.toBuilder().putLabels(JobRequests.RERUN_LABEL, origin(first));
        if (overwrite && writing == Writing.CREATES && job.getOutput().hasFiles()) {
            job.getOutputBuilder().getFilesBuilder().setOverwrite(true);
        } else if (overwrite && writing == Writing.CREATES) {
            job.getOutputBuilder().getDataSetBuilder().setMode(WriteMode.REPLACE);
        }
        return job;
    }

    /** Returns why the new job may not be submitted, and what to do instead. */
    Optional<String> refusal(boolean overwrite) {
        if (submitted.getProgram().hasRemoval()) {
            return Optional.of(first + " deleted data: repeat the command that submitted it");
        } else if (submitted.getOutput().hasResult()) {
            return Optional.of(first + " returned its result to a client: repeat the command that submitted it");
        } else if (submitted.getProgram().hasRuntime()) {
            return Optional.of("the driver of " + first
                    + " has divided its input, which may have changed since: run the driver again");
        } else if (overwrite && writing == Writing.APPENDS) {
            return Optional.of(first + " appends to " + output()
                    + ", and what it added cannot be replaced: remove --overwrite to append again");
        }
        return otherWriter()
                .filter(other -> !overwrite && writing == Writing.REPLACES && isLater(other))
                .map(other -> other + " has written " + output() + " since" + howToReplace());
    }

    /** Returns the answer for a user who decides with one click. It does not consider the job's artifacts. */
    CheckRerunResponse.Builder check() {
        Optional<String> refusal = refusal(false).or(this::obstacle);
        if (refusal.isPresent()) {
            return CheckRerunResponse.newBuilder().setRefusal(refusal.get());
        }
        boolean overwrite = writing == Writing.CREATES && lastWriter().isPresent();
        String effect = switch (overwrite ? Writing.REPLACES : writing) {
            case NOTHING, CREATES -> "";
            case REPLACES -> "It will replace " + output() + ".";
            case REPLACES_SOME -> "It will replace its part of " + output() + ", and keep the rest.";
            case APPENDS ->
                "It will add its records to " + output() + (first.state() == JobState.SUCCEEDED ? " again." : ".");
        };
        return CheckRerunResponse.newBuilder().setOverwrite(overwrite).setEffect(effect);
    }

    /** Returns what would make the new job fail, or discard the work of another job, as far as the masters know. */
    private Optional<String> obstacle() {
        Optional<Job> user = first.spec().output().flatMap(state::jobByOutput);
        if (user.isPresent()) {
            return Optional.of(user.get() + " has not ended, and writes " + output() + ": wait for it, or cancel it");
        } else if (writing != Writing.CREATES) {
            return Optional.empty();
        }
        boolean hasFoundOutput = lastWriter().isEmpty()
                && first.failureCause()
                        .filter(cause -> CauseText.reason(cause).contains("give --overwrite"))
                        .isPresent();
        return hasFoundOutput
                ? Optional.of(output() + " existed already" + howToReplace())
                : otherWriter().map(other -> other + " has written " + output() + howToReplace());
    }

    private String howToReplace() {
        return ": to replace that output, run jangada jobs rerun " + first + " --overwrite";
    }

    /** Returns the job whose result is at the output, unless that is a run of this job. */
    private Optional<Job> otherWriter() {
        return lastWriter().filter(job -> !origin(job).equals(origin(first)));
    }

    /** Returns the known job that has last changed the output or a partition of it, unless it has removed all. */
    private Optional<Job> lastWriter() {
        String own = directory(first);
        return state.jobs().stream()
                .filter(job -> job.state() == JobState.SUCCEEDED
                        && !own.isEmpty()
                        && directory(job).startsWith(own))
                .max(Comparator.comparingLong(Job::endedMillis)
                        .thenComparingLong(job -> job.id().number()))
                .filter(job -> !(job.spec().program() instanceof JobSpec.Program.Removal
                        && directory(job).equals(own)));
    }

    private boolean isLater(Job other) {
        return other.id().number() > first.id().number() || other.endedMillis() > first.submittedMillis();
    }

    private static String directory(Job job) {
        return job.spec()
                .output()
                .map(JobSpec.Output::location)
                .map(path -> JobRequests.asDirectory(withoutOptions(path)))
                .orElse("");
    }

    private static String origin(Job job) {
        return job.spec()
                .origin()
                .labels()
                .getOrDefault(JobRequests.RERUN_LABEL, job.id().value());
    }

    private String output() {
        return withoutOptions(JobRequests.describe(submitted.getOutput()));
    }

    private static String withoutOptions(String location) {
        return ExternalTable.isExternal(location) ? ExternalTable.tableOf(location) : location;
    }
}
