package dev.jangada.engine.user;

import dev.jangada.api.TaskContext;
import dev.jangada.engine.task.CounterTally;
import dev.jangada.engine.task.FailureLatch;
import dev.jangada.engine.task.JobContractException;

/** The context of map functions: the place that a reader is at, and counters. */
public final class PlaceContext implements TaskContext {

    private final Place place;
    private final CounterTally tally;
    private final FailureLatch latch;

    /** Tells a place and counts into a tally. */
    public PlaceContext(Place place, CounterTally tally, FailureLatch latch) {
        this.latch = latch;
        this.place = place;
        this.tally = tally;
    }

    @Override
    public String file() {
        checkLocation("file()");
        String file = place.fileOrNull();
        if (file == null) {
            throw new IllegalStateException("file() is not known: the source of the job is generated");
        }
        return file;
    }

    @Override
    public long offset() {
        checkLocation("offset()");
        return place.offset();
    }

    @Override
    public long lineNumber() {
        checkLocation("lineNumber()");
        long line = place.lineNumber();
        if (line == 0) {
            throw new IllegalStateException("lineNumber() is not known: read with readNumberedText()");
        }
        return line;
    }

    @Override
    public void count(String name, long n) {
        count(name, n, tally, latch);
    }

    private void checkLocation(String method) {
        latch.checkThread();
        if (!place.hasLocation()) {
            throw NoPlaceContext.noPlace(method);
        }
    }

    /** Counts for user code. Beyond the limits the job fails, whatever that code makes of the exception. */
    static void count(String name, long n, CounterTally tally, FailureLatch latch) {
        latch.checkThread();
        try {
            tally.addUser(name, n);
        } catch (IllegalArgumentException e) {
            throw latch.keep(new JobContractException(String.valueOf(e.getMessage())));
        }
    }

    /** The place as messages show it. */
    public static String describe(Place place) {
        if (place.object().isPresent()) {
            return place.object().get();
        }
        String file = place.fileOrNull();
        if (file == null) {
            return "record " + place.offset() + " of the generated source";
        }
        String line = place.lineNumber() == 0 ? "" : ", line " + place.lineNumber();
        return "file " + file + ", byte offset " + place.offset() + line;
    }
}
