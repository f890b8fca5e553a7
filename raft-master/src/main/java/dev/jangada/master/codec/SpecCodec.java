package dev.jangada.master.codec;

import dev.jangada.api.Priority;
import dev.jangada.core.Limits;
import dev.jangada.core.spec.HoldPolicy;
import dev.jangada.core.spec.JobSpec;
import dev.jangada.protocol.JobRequests;
import dev.jangada.protocol.v1.JobOptions;
import dev.jangada.protocol.v1.JobPriority;
import dev.jangada.protocol.v1.JobProgram;
import dev.jangada.protocol.v1.Nothing;

/** Converts the parts of a job's specification whose messages have another shape. Size limits are not checked here. */
public final class SpecCodec {
    private SpecCodec() {}

    public static Priority decode(JobPriority priority) throws MalformedMessageException {
        return MalformedMessageException.checked("priority", () -> JobRequests.decode(priority));
    }

    public static JobProgram encode(JobSpec.Program program) {
        JobProgram.Builder encoded = JobProgram.newBuilder();
        if (program instanceof JobSpec.Program.UserClass) {
            encoded.setClassName(program.name());
        } else if (program instanceof JobSpec.Program.BuiltIn) {
            encoded.setBuiltIn(program.name());
        } else if (program instanceof JobSpec.Program.Plugin) {
            encoded.setRuntime(program.name());
        } else {
            encoded.setRemoval(Nothing.getDefaultInstance());
        }
        return encoded.build();
    }

    static JobSpec.Program decode(JobProgram program) throws MalformedMessageException {
        return switch (program.getProgramCase()) {
            case CLASS_NAME -> new JobSpec.Program.UserClass(program.getClassName());
            case BUILT_IN -> JobSpec.Program.builtIn(program.getBuiltIn());
            case REMOVAL -> new JobSpec.Program.Removal();
            case RUNTIME -> new JobSpec.Program.Plugin(program.getRuntime());
            case PROGRAM_NOT_SET ->
                throw new MalformedMessageException("the job has no program: name a class or a built-in job");
        };
    }

    public static JobOptions encode(JobSpec.Options options) {
        JobOptions.Builder encoded = JobOptions.newBuilder()
                .setFailureBudget(options.failureBudget())
                .setLossBudget(options.lossBudget())
                .setSpeculation(options.speculation())
                .setAttemptTimeoutMillis(options.attemptTimeoutMillis())
                .setDeadlineMillis(options.deadlineMillis())
                .setSkippableRecords(options.skippableRecords());
        if (options.checkpointMillis() != JobSpec.Options.CHECKPOINT_MILLIS) {
            encoded.setCheckpointMillis(options.checkpointMillis());
        }
        if (!options.hold().equals(HoldPolicy.DEFAULT)) {
            encoded.setHoldAfterMillis(options.hold().afterMillis())
                    .setHoldForMillis(options.hold().forMillis());
        }
        return encoded.build();
    }

    /**
     * Rejects an unsigned value that is negative as a Java int, because the core could not recognize it as too large.
     */
    private static void number(String what, int unsigned, int limit) throws MalformedMessageException {
        if (unsigned < 0) {
            throw new MalformedMessageException(
                    what + " is " + Integer.toUnsignedString(unsigned) + ": it must be 0 to " + limit);
        }
    }

    private static void time(String what, long unsigned) throws MalformedMessageException {
        if (unsigned < 0) {
            throw new MalformedMessageException(
                    what + " is " + Long.toUnsignedString(unsigned) + ": it must be 0 to " + Limits.JOB_TIME_MILLIS);
        }
    }

    /** Decodes job options. An absent field or a budget of 0 selects the default. */
    public static JobSpec.Options decode(JobOptions options) throws MalformedMessageException {
        JobSpec.Options fallback = JobSpec.Options.DEFAULT;

        number("the failure budget", options.getFailureBudget(), Limits.BUDGET_PER_TASK);
        number("the loss budget", options.getLossBudget(), Limits.BUDGET_PER_TASK);
        number("the number of skippable records", options.getSkippableRecords(), Integer.MAX_VALUE);
        time("the attempt timeout in ms", options.getAttemptTimeoutMillis());
        time("the deadline in ms", options.getDeadlineMillis());
        return MalformedMessageException.checked(
                "job options",
                () -> new JobSpec.Options(
                        options.getFailureBudget() == 0 ? fallback.failureBudget() : options.getFailureBudget(),
                        options.getLossBudget() == 0 ? fallback.lossBudget() : options.getLossBudget(),
                        options.hasSpeculation() ? options.getSpeculation() : fallback.speculation(),
                        options.hasAttemptTimeoutMillis()
                                ? options.getAttemptTimeoutMillis()
                                : fallback.attemptTimeoutMillis(),
                        options.getDeadlineMillis(),
                        options.getSkippableRecords(),
                        // The core validates this, because masters that do not know the field must decode the same
                        // commands.
                        options.hasCheckpointMillis() ? options.getCheckpointMillis() : fallback.checkpointMillis(),
                        hold(options)));
    }

    private static HoldPolicy hold(JobOptions options) {
        return new HoldPolicy(
                options.hasHoldAfterMillis() ? options.getHoldAfterMillis() : HoldPolicy.DEFAULT.afterMillis(),
                options.hasHoldForMillis() ? options.getHoldForMillis() : HoldPolicy.DEFAULT.forMillis());
    }
}
