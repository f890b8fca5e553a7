package dev.jangada.client;

import org.jspecify.annotations.Nullable;

/**
 * Thrown when a job that the caller is waiting for fails.
 *
 * <p>The {@linkplain #getCause() cause} is a copy of the exception that failed the job, with its message, its stack and
 * its own causes. The copy has the original's class if all of these hold:
 *
 * <ul>
 *   <li>The class belongs to the JDK or the API, or to a program that submitted the job with {@link Job#of}.
 *   <li>It has no fields of its own, whose values would be lost.
 *   <li>It has a constructor that reproduces the message and the cause.
 * </ul>
 *
 * <p>Otherwise the copy is a {@link ReportedException}. It has at most 8 exceptions, each with the first 2,000
 * characters of its message and up to 64 frames. There is no cause if nothing was thrown, as after a timeout or a
 * crash.
 */
public final class JobFailedException extends JangadaException {

    private final transient JobStatus status;

    /**
     * Creates the exception.
     *
     * @param status the final status of the job
     * @param cause the exception that failed the job, or null
     */
    public JobFailedException(JobStatus status, @Nullable Throwable cause) {
        super(
                status.id() + " (" + status.name() + ") failed: " + status.reason()
                        + (status.state() == JobState.HELD
                                ? " (it is held: call JobHandle.resume, or run jangada jobs resume " + status.id() + ")"
                                : ""),
                cause);
        this.status = status;
    }

    /**
     * Returns the final status of the job.
     *
     * @return the status, including the reason and the end of the failed attempt's log
     */
    public JobStatus status() {
        return status;
    }

    /** Stands for an exception of a job whose class cannot be used here. It prints as the original would. */
    public static final class ReportedException extends RuntimeException {
        /** The binary name of the original's class. */
        private final String className;

        /**
         * Creates the exception.
         *
         * @param className the binary name of the original's class
         * @param message the original's message, or null
         * @param cause the original's cause, or null
         */
        public ReportedException(String className, @Nullable String message, @Nullable Throwable cause) {
            super(message, cause);
            this.className = className;
        }

        /**
         * Returns the class of the original.
         *
         * @return a binary name, such as {@code java.sql.SQLException}
         */
        public String className() {
            return className;
        }

        @Override
        @SuppressWarnings("OverrideThrowableToString") // A stack trace must show the original's class.
        public String toString() {
            return getMessage() == null ? className : className + ": " + getMessage();
        }
    }
}
