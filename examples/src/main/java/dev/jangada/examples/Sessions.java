package dev.jangada.examples;

import dev.jangada.api.JobBuilder;
import dev.jangada.api.JobDefinition;
import dev.jangada.api.error.JobDefinitionException;
import java.util.ArrayList;
import java.util.List;

/**
 * Finds what each user did without a longer pause: lines of user, begin, end and number of visits. Reads lines of {@link Visit}.
 *
 * <p>Argument: {@code gap}, the longest pause within a session in seconds; half an hour if it is not given.
 */
public final class Sessions implements JobDefinition {

    private static final int GAP = 1800;

    /** The times of the first and last visit, and how many there were. */
    record Session(long begin, long end, long visits) {}

    @Override
    public void define(JobBuilder job) {
        long gap = job.arguments().longValue("gap", GAP);
        if (gap < 0) {
            throw new JobDefinitionException("argument 'gap' is " + gap + ", but must not be negative");
        }
        job.readTsv(Visit.class)
                .keyBy(Visit::user)
                .sortedBy(Visit::time)
                .flatMapGroups((user, visits) -> sessions(visits, gap))
                .writeText();
    }

    private static List<Session> sessions(Iterable<Visit> visits, long gap) {
        List<Session> sessions = new ArrayList<>();
        for (Visit visit : visits) {
            long time = visit.time();
            int last = sessions.size() - 1;
            long pause = last < 0 ? -1 : time - sessions.get(last).end();
            if (pause >= 0 && pause <= gap) { // It is negative, too, if it leaves the range of a long.
                Session session = sessions.get(last);
                sessions.set(last, new Session(session.begin(), time, session.visits() + 1));
            } else {
                sessions.add(new Session(time, time, 1));
            }
        }
        return sessions;
    }
}
