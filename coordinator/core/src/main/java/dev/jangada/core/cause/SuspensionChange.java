package dev.jangada.core.cause;

import java.util.List;

/** What happened to a job that is paused, held or being resumed. */
public sealed interface SuspensionChange {

    /** The job was paused. */
    record Paused() implements SuspensionChange {}

    /** The job failed, and is held so that it can be resumed. */
    record Held(FailureCause cause) implements SuspensionChange {}

    /** The job was resumed, or a request to resume it was refused. */
    record ResumeAnswered(ResumeAnswer answer) implements SuspensionChange {}

    /** A resume replaced the job's artifacts. The lists have the first characters of each digest. */
    record JarsChanged(List<String> from, List<String> to) implements SuspensionChange {
        public JarsChanged {
            from = List.copyOf(from);
            to = List.copyOf(to);
        }
    }
}
