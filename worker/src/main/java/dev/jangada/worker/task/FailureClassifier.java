package dev.jangada.worker.task;

import dev.jangada.api.error.JobDefinitionException;
import dev.jangada.api.error.RequirementFailedException;
import dev.jangada.api.format.BadRecordException;
import dev.jangada.api.internal.Checks;
import dev.jangada.common.Causes;
import dev.jangada.engine.task.TaskException;
import dev.jangada.engine.task.UserCodeException;
import dev.jangada.pipe.CommandException;
import dev.jangada.pipe.CommandSetupException;
import dev.jangada.planner.transform.Throwables;
import dev.jangada.protocol.v1.FailureKind;
import dev.jangada.storage.StorageException;
import dev.jangada.usercode.loader.LinkageAdvice;
import dev.jangada.worker.artifact.ArtifactException;
import dev.jangada.worker.job.ExecutorContext;
import dev.jangada.worker.job.JobLoader;
import dev.jangada.worker.job.UnsharedPathException;
import java.io.IOException;
import java.util.Locale;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Classifies the exception of a failed attempt as a user code, environment or permanent failure, and writes its
 * message.
 */
final class FailureClassifier {

    private static final int MAX_CAUSE_DEPTH = 20;

    private FailureClassifier() {}

    /**
     * A classified failure.
     *
     * @param kind the kind of failure
     * @param message the user-facing message
     */
    record FailureCause(FailureKind kind, String message) {}

    /**
     * Classifies an exception.
     *
     * @param maySkip whether the job may skip a record on which user code fails repeatedly
     */
    static FailureCause classify(Throwable thrown, ExecutorContext context, boolean maySkip) {
        String newerJava = JobLoader.newerJava(thrown);
        if (newerJava != null) {
            return new FailureCause(FailureKind.PERMANENT, newerJava);
        }
        Optional<Throwable> requirement = requirement(thrown);
        if (requirement.isPresent()) {
            String where =
                    thrown instanceof UserCodeException user && user.where().startsWith("file ")
                            ? " (" + user.where() + ")"
                            : "";
            return new FailureCause(FailureKind.PERMANENT, message(requirement.get()) + where);
        }
        if (thrown instanceof JobDefinitionException) {
            return new FailureCause(FailureKind.PERMANENT, message(thrown) + advice(thrown));
        }
        if (thrown.getCause() instanceof CommandException command) {
            return new FailureCause(
                    command.isPermanent() ? FailureKind.PERMANENT : FailureKind.USER_CODE, message(thrown));
        } else if (thrown.getCause() instanceof CommandSetupException setup) {
            return classify(setup.getCause(), context, maySkip);
        }
        if (thrown instanceof UserCodeException) {
            boolean isRepeatable = thrown.getCause() instanceof JobDefinitionException
                    || thrown.getCause() instanceof BadRecordException;
            // Skipping the records on which a check has run would drop good records, and hide the mistake.
            boolean isRefusal = thrown.getCause() instanceof JobDefinitionException cause && Checks.isRefusal(cause);
            boolean isPermanent = isRefusal || (isRepeatable && !maySkip);
            return new FailureCause(
                    isPermanent ? FailureKind.PERMANENT : FailureKind.USER_CODE, message(thrown) + advice(thrown));
        }
        if (thrown instanceof UnsharedPathException) {
            return new FailureCause(FailureKind.UNSHARED, message(thrown));
        }
        if (thrown instanceof ArtifactException) {
            return new FailureCause(FailureKind.ENVIRONMENT, message(thrown));
        }
        String disk = diskProblem(thrown, context);
        if (disk != null) {
            return new FailureCause(FailureKind.ENVIRONMENT, disk);
        }
        if (thrown instanceof StorageException storage) {
            return new FailureCause(
                    storage.retryable() ? FailureKind.ENVIRONMENT : FailureKind.PERMANENT, message(thrown));
        }
        if (thrown instanceof TaskException task) {
            return new FailureCause(
                    task.retryable() ? FailureKind.ENVIRONMENT : FailureKind.PERMANENT, message(thrown));
        }
        if (thrown instanceof IOException) {
            return new FailureCause(FailureKind.ENVIRONMENT, "the worker's disk or network failed: " + thrown);
        }
        if (thrown instanceof StackOverflowError || thrown instanceof LinkageError) {
            return new FailureCause(
                    FailureKind.USER_CODE, "user code failed: " + Throwables.describe(thrown) + advice(thrown));
        }
        return new FailureCause(
                FailureKind.ENVIRONMENT, "internal error in the worker: " + Throwables.describe(thrown));
    }

    /** Returns the failed check in a chain of causes. */
    static Optional<Throwable> requirement(Throwable thrown) {
        return Causes.of(thrown)
                .filter(RequirementFailedException.class::isInstance)
                .findFirst();
    }

    /** Returns the record on which the job's code has failed, or an empty string. A command knows its own best. */
    static String recordText(Throwable thrown) {
        if (thrown.getCause() instanceof CommandException command) {
            return command.recordText();
        }
        return thrown instanceof UserCodeException user ? user.recordText() : "";
    }

    private static String advice(Throwable thrown) {
        return LinkageAdvice.forFailure(thrown).map(remedy -> "; " + remedy).orElse("");
    }

    private static String message(Throwable thrown) {
        String message = thrown.getMessage();
        return message == null ? thrown.toString() : message;
    }

    /**
     * Returns a message if the worker's own disk is full or read-only, and otherwise null. Storage failures have their
     * own messages.
     */
    private static @Nullable String diskProblem(Throwable thrown, ExecutorContext context) {
        String worker = context.worker().getWorker();
        String where = (context.disks().isEmpty() ? "" : "one of its --disks, or ") + context.directory();
        if (mentions(thrown, "no space left") || mentions(thrown, "quota exceeded")) {
            return "the disk of worker " + worker + " is full (" + where
                    + "): free some space there, or give the worker a larger disk";
        }
        if (mentions(thrown, "read-only file system")) {
            return "the disk of worker " + worker + " is read-only (" + where
                    + "): check the disk and mount it writable, or stop the worker";
        }
        return null;
    }

    private static boolean mentions(Throwable thrown, String words) {
        return Causes.of(thrown)
                .takeWhile(cause -> !(cause instanceof StorageException))
                .filter(IOException.class::isInstance)
                .anyMatch(cause -> String.valueOf(cause.getMessage())
                        .toLowerCase(Locale.ROOT)
                        .contains(words));
    }

    /** Returns whether a full storage is in the chain of causes. The engine and output formats wrap such a failure. */
    static boolean isStorageFull(Throwable thrown) {
        return Causes.of(thrown).anyMatch(cause -> cause instanceof StorageException storage && storage.isFull());
    }

    /** Returns the first {@link OutOfMemoryError} in the chain of causes, or null. It must not allocate. */
    static @Nullable OutOfMemoryError outOfMemory(Throwable thrown) {
        int depth = 0;
        for (Throwable t = thrown; t != null && depth < MAX_CAUSE_DEPTH; t = t.getCause(), depth++) {
            if (t instanceof OutOfMemoryError error) {
                return error;
            }
        }
        return null;
    }
}
