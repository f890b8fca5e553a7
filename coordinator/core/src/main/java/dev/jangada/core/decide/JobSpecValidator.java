package dev.jangada.core.decide;

import dev.jangada.common.DataSetNames;
import dev.jangada.core.Limits;
import dev.jangada.core.spec.JobOrigin;
import dev.jangada.core.spec.JobSpec;
import java.util.Optional;
import java.util.regex.Pattern;

/** Checks a submitted job against the size and range limits. */
final class JobSpecValidator {
    private static final int NAMED_PARTITIONS = 10_000;
    private static final int TOKEN_LENGTH = 200;
    private static final int NAME_LENGTH = 200;
    private static final int PROGRAM_LENGTH = 500;
    private static final int WORKER_OPTIONS_BYTES = 65_536;
    private static final int ARTIFACTS = 100;
    private static final int DIGEST_LENGTH = 64;
    private static final int ARGUMENTS = 1_000;
    private static final int KEY_LENGTH = 200;
    private static final int VALUE_LENGTH = 65_536;
    private static final int INPUTS = 10_000;
    private static final int PATH_LENGTH = 4_096;
    private static final int TOTAL_LENGTH = 1 << 20;
    private static final int SUBMITTER_LENGTH = 100;
    private static final int PATH_TEXTS = 128;
    private static final int LABELS_LENGTH = 250;
    private static final Pattern LABEL = Pattern.compile("[A-Za-z0-9][A-Za-z0-9._/-]{0,62}");

    private long total;
    private Optional<String> problem = Optional.empty();

    private JobSpecValidator() {}

    /** Returns the first problem, or empty if the submission is valid. */
    static Optional<String> validate(String token, JobSpec spec) {
        JobSpecValidator check = new JobSpecValidator();
        check.checkLength("the token", token, 1, TOKEN_LENGTH);
        check.checkLength("the job's name", spec.name(), 0, NAME_LENGTH);
        check.checkLength("the name of the job's program", spec.program().name(), 1, PROGRAM_LENGTH);
        check.checkLists(spec);
        spec.output().ifPresent(check::checkOutput);
        check.checkWorkerOptions(spec.workerOptions().size());
        check.require(
                check.total <= TOTAL_LENGTH,
                "the job's arguments and paths have more than " + TOTAL_LENGTH
                        + " characters: name directories or globs instead of files, and put long arguments into files");
        check.checkOptions(spec.options());
        check.checkOrigin(spec.origin());
        return check.problem;
    }

    private void checkLists(JobSpec spec) {
        require(
                spec.artifacts().size() <= ARTIFACTS,
                "a job may have at most " + ARTIFACTS + " jars: merge the --library jars into fewer files");
        for (String digest : spec.artifacts()) {
            require(isDigest(digest), "a jar must be named by its SHA-256 digest, 64 lower-case hex digits");
            total += digest.length();
        }
        require(
                spec.arguments().size() <= ARGUMENTS,
                "a job may have at most " + ARGUMENTS + " arguments: move the --arg values into a file");
        for (JobSpec.Argument argument : spec.arguments()) {
            checkLength("the name of an argument", argument.key(), 1, KEY_LENGTH);
            checkLength("the value of an argument", argument.value(), 0, VALUE_LENGTH);
        }
        require(
                spec.inputs().size() <= INPUTS,
                "a job may have at most " + INPUTS + " inputs: name directories or globs instead");
        for (JobSpec.Input input : spec.inputs()) {
            if (input.source() instanceof JobSpec.PathPattern files) {
                checkLength("an input", files.location(), 1, PATH_LENGTH);
            } else if (input.source() instanceof JobSpec.DataSetRef dataSet) {
                checkDataSet(dataSet);
            }
            checkLength("the name of an input", input.name(), 0, PATH_LENGTH);
            checkLength("an input", input.displayName(), 0, PATH_LENGTH);
        }
    }

    private void checkOutput(JobSpec.Output output) {
        if (output instanceof JobSpec.Output.Files files) {
            checkLength("the output", files.path(), 1, PATH_LENGTH);
            require(
                    files.tableTexts().size()
                                    <= NAMED_PARTITIONS + files.tables().size()
                            && files.tables().size() <= NAMED_PARTITIONS,
                    "a job may name at most " + NAMED_PARTITIONS + " partitions: name the directories above them");
            files.tableTexts().forEach(text -> checkLength("the name of a partition", text, 0, PATH_LENGTH));
        } else if (output instanceof JobSpec.Output.DataSet dataSet) {
            checkDataSet(dataSet.target());
        } else if (output instanceof JobSpec.Output.Result result) {
            checkLength("the output", result.path(), 1, PATH_LENGTH);
            checkRange("the number of returned records", result.limit(), 0, Long.MAX_VALUE, "limit in the request");
        }
    }

    private void checkDataSet(JobSpec.DataSetRef dataSet) {
        checkLength("the warehouse", dataSet.warehouse(), 1, PATH_LENGTH);
        total += dataSet.name().length();
        require(DataSetNames.isName(dataSet.name()), "the name of a data set is invalid: " + DataSetNames.RULE);
    }

    private void checkWorkerOptions(int bytes) {
        total += bytes;
        require(
                bytes <= WORKER_OPTIONS_BYTES,
                "the options for workers have " + bytes + " bytes: they must have at most " + WORKER_OPTIONS_BYTES);
    }

    private void checkOrigin(JobOrigin origin) {
        checkLength("the submitter", origin.submitter(), 0, SUBMITTER_LENGTH);
        checkLength("the principal", origin.principal(), 0, 2 * SUBMITTER_LENGTH + 1);
        require(
                origin.paths().texts().size() <= PATH_TEXTS,
                "a job may name at most " + PATH_TEXTS + " shared directories and workers without them");
        origin.paths().directories().forEach(each -> checkLength("a shared directory", each.path(), 1, PATH_LENGTH));
        origin.paths().workersWithout().forEach(id -> checkLength("a worker id", id, 1, SUBMITTER_LENGTH));
        checkLength("the text of all labels", origin.labelText(), 0, LABELS_LENGTH);
        origin.labels()
                .forEach((key, value) -> require(
                        LABEL.matcher(key).matches() && LABEL.matcher(value).matches(),
                        "the label '" + key + "=" + value
                                + "' is invalid: key and value must have 1 to 63 ASCII letters, digits, dots,"
                                + " dashes, slashes or underscores, and begin with a letter or digit"));
    }

    private void checkOptions(JobSpec.Options options) {
        checkRange("the failure budget", options.failureBudget(), 1, Limits.BUDGET_PER_TASK, "--attempts");
        checkRange("the loss budget", options.lossBudget(), 1, Limits.BUDGET_PER_TASK, "loss_budget in the request");
        if (options.attemptTimeoutMillis() != 0) {
            checkRange(
                    "the attempt timeout in ms",
                    options.attemptTimeoutMillis(),
                    Limits.MIN_ATTEMPT_TIMEOUT_MILLIS,
                    Limits.JOB_TIME_MILLIS,
                    "--attempt-timeout");
        }
        checkRange("the deadline in ms", options.deadlineMillis(), 0, Limits.JOB_TIME_MILLIS, "--deadline");
        checkRange(
                "the time before a hold in ms",
                options.hold().afterMillis(),
                0,
                Limits.JOB_TIME_MILLIS,
                "--hold-after");
        checkRange("the hold time in ms", options.hold().forMillis(), 0, Limits.JOB_TIME_MILLIS, "--hold-for");
        long interval = options.checkpointMillis(); // The client sends it as an unsigned number.
        require(
                interval >= 0 && interval <= Limits.JOB_TIME_MILLIS,
                "the checkpoint interval in ms is " + Long.toUnsignedString(interval) + ": it must be 0 to "
                        + Limits.JOB_TIME_MILLIS + "; change --checkpoint-every");
        checkRange(
                "the number of skippable records", options.skippableRecords(), 0, Integer.MAX_VALUE, "--skip-records");
    }

    private void checkLength(String what, String text, int shortest, int longest) {
        total += text.length();
        if (text.length() < shortest || text.length() > longest) {
            require(false, what + " has " + text.length() + " characters: it must have " + shortest + " to " + longest);
        }
    }

    private void checkRange(String what, long value, long min, long max, String option) {
        if (value < min || value > max) {
            require(false, what + " is " + value + ": it must be " + min + " to " + max + "; change " + option);
        }
    }

    private void require(boolean condition, String message) {
        if (!condition && problem.isEmpty()) {
            problem = Optional.of(message);
        }
    }

    private static boolean isDigest(String digest) {
        boolean hex = digest.length() == DIGEST_LENGTH;
        for (int i = 0; hex && i < DIGEST_LENGTH; i++) {
            char c = digest.charAt(i);
            hex = (c >= '0' && c <= '9') || (c >= 'a' && c <= 'f');
        }
        return hex;
    }
}
