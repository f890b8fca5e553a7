package dev.jangada.engine.user;

import dev.jangada.api.function.TaskContext;
import dev.jangada.engine.task.CounterTally;
import dev.jangada.engine.task.FailureLatch;
import dev.jangada.engine.task.JobContractException;
import dev.jangada.engine.task.RecordLocation;

/**
 * The {@link TaskContext} of map-side functions. It provides counters and the location of the current record.
 *
 * <p>It reports the reader's current location and adds to the tally.
 */
public final class LocatedTaskContext implements TaskContext {
    private final RecordLocation location;
    private final CounterTally tally;
    private final FailureLatch latch;

    public LocatedTaskContext(RecordLocation location, CounterTally tally, FailureLatch latch) {
        this.location = location;
        this.tally = tally;
        this.latch = latch;
    }

    @Override
    public boolean hasLocation() {
        return location.hasLocation();
    }

    @Override
    public String file() {
        checkLocation("file()");
        String file = location.fileOrNull();
        if (file == null) {
            throw new IllegalStateException("file() is not known: the source of the job is generated");
        }
        return file;
    }

    @Override
    public long offset() {
        checkLocation("offset()");
        return location.offset();
    }

    @Override
    public long lineNumber() {
        checkLocation("lineNumber()");
        long line = location.lineNumber();
        if (line == 0) {
            throw new IllegalStateException("lineNumber() is not known: read with Text.numberedLines()");
        }
        return line;
    }

    @Override
    public void count(String name, long n) {
        count(name, n, tally, latch);
    }

    private void checkLocation(String method) {
        latch.checkThread();
        if (!location.hasLocation()) {
            throw UnlocatedTaskContext.noLocation(method);
        }
    }

    /** Adds to a user counter. Exceeding a limit fails the job, even if user code catches the exception. */
    static void count(String name, long n, CounterTally tally, FailureLatch latch) {
        latch.checkThread();
        try {
            tally.addUser(name, n);
        } catch (IllegalArgumentException e) {
            throw latch.record(new JobContractException(String.valueOf(e.getMessage())));
        }
    }

    /** Formats a location for messages. */
    public static String describe(RecordLocation location) {
        if (location.object().isPresent()) {
            return location.object().get();
        }
        String file = location.fileOrNull();
        if (file == null) {
            return "record " + location.offset() + " of the generated source";
        }
        String line = location.lineNumber() == 0 ? "" : ", line " + location.lineNumber();
        return "file " + file + ", " + location.position() + line;
    }
}
