package dev.jangada.master.replication;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Ends a master whose state cannot be trusted or that can no longer participate in the group. The group replaces an
 * exited leader within a second, but not one that stays half alive.
 *
 * <p>Embedded masters and tests supply their own handler, which may return. The caller must then do nothing further.
 */
@FunctionalInterface
public interface FatalErrorHandler {
    /** Exit code: an invariant was violated, or the log cannot be interpreted. An operator must investigate. */
    int INVARIANT_BROKEN = 70;

    /** Exit code: this master was removed from its cluster. This is not an error, and it must not be restarted. */
    int REMOVED = 0;

    /** Exit code: the heap is exhausted or too small. */
    int OUT_OF_MEMORY = 71;

    /** Exit code: the Raft storage failed, for example on a full or broken disk. */
    int STORAGE_LOST = 74;

    /**
     * Ends the process.
     *
     * @param exitCode one of the constants of this interface
     * @param message one sentence that says what failed, where, and what to do
     */
    void end(int exitCode, String message, @Nullable Throwable cause);

    /**
     * Returns a handler that logs and halts the JVM. Shutdown hooks are skipped, because they might wait for the broken
     * component.
     */
    static FatalErrorHandler haltProcess() {
        return (exitCode, message, cause) -> {
            Logger log = LoggerFactory.getLogger(FatalErrorHandler.class);
            if (HeapCheck.isExhausted(cause)) {
                log.error("this master exits with exit code {}: {}", OUT_OF_MEMORY, HeapCheck.remedy());
                Runtime.getRuntime().halt(OUT_OF_MEMORY);
            }
            if (exitCode == REMOVED) {
                log.warn("this master exits: {}", message, cause);
            } else {
                log.error("this master exits with exit code {}: {}", exitCode, message, cause);
            }
            Runtime.getRuntime().halt(exitCode);
        };
    }
}
