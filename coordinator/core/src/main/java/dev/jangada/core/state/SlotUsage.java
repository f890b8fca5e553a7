package dev.jangada.core.state;

import dev.jangada.core.EntryPosition;
import dev.jangada.core.JobId;
import dev.jangada.core.Limits;
import dev.jangada.core.cluster.DateOffsets;
import dev.jangada.core.spec.JobSpec;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;

/**
 * The time for which attempts occupied slots, summed by hour, submitter, job name and labels. It outlives the jobs.
 * Owned by its {@link ClusterState}.
 *
 * <p>An attempt is charged when it ends, whether or not it succeeded. If an hour has more rows than {@link Limits}
 * allows, further usage is recorded with less detail, and the total stays correct.
 */
public final class SlotUsage {
    public static final long HOUR_MILLIS = 3_600_000;

    private static final Comparator<Account> ORDER = Comparator.comparing(Account::submitter)
            .thenComparing(Account::name)
            .thenComparing(Account::labels);

    private final NavigableMap<Long, Map<Account, Row>> hours = new TreeMap<>();
    private int size;

    /**
     * The key under which slot time is charged. A component is empty if it is unknown or was dropped to stay within the
     * limits.
     */
    public record Account(String submitter, String name, String labels) {
        /** Returns the account of a job. */
        public static Account of(JobSpec spec) {
            return new Account(
                    spec.origin().submitter(), spec.name(), spec.origin().labelText());
        }
    }

    /**
     * The slot time of one account in one hour.
     *
     * @param hour the number of hours since the Unix epoch
     * @param lastJob the last job that was charged to this row
     */
    public record Row(long hour, Account account, long slotMillis, JobId lastJob) {}

    /** Returns the slot time of an attempt up to the log time {@code logMillis}, with one row per hour of the date. */
    public static List<Row> of(Job job, Attempt attempt, long logMillis, DateOffsets dates) {
        List<Row> rows = new ArrayList<>(1);
        long since = attempt.slotSinceMillis();
        long untilMillis = logMillis + dates.latest();
        long at = untilMillis - (since == 0 ? 0 : Math.min(logMillis - since, Limits.JOURNAL_RETENTION_MILLIS));
        while (at < untilMillis) {
            long millis = Math.min(untilMillis - at, HOUR_MILLIS - at % HOUR_MILLIS);
            rows.add(new Row(at / HOUR_MILLIS, Account.of(job.spec()), millis, job.id()));
            at += millis;
        }
        return rows;
    }

    /** Returns a copy of all rows, oldest first. */
    public List<Row> rows() {
        List<Row> rows = new ArrayList<>(size);
        hours.values().forEach(hour -> rows.addAll(hour.values()));
        return rows;
    }

    void charge(Job job, Attempt ended, EntryPosition now, DateOffsets dates) {
        for (Row row : of(job, ended, now.timeMillis(), dates)) {
            add(new Row(row.hour(), accountWithinLimit(row), row.slotMillis(), row.lastJob()));
        }
        // The smaller offset keeps the rows when the date has jumped, in either direction.
        long expired = now.timeMillis() - Limits.JOURNAL_RETENTION_MILLIS;
        long oldest = (expired + Math.min(dates.offsetAt(expired), dates.latest())) / HOUR_MILLIS;
        while (size > Limits.USAGE_ROWS || (size > 0 && hours.firstKey() < oldest)) {
            size -= hours.pollFirstEntry().getValue().size();
        }
    }

    private Account accountWithinLimit(Row row) {
        Map<Account, Row> hour = hours.get(row.hour());
        if (hour == null || hour.size() < Limits.USAGE_ROWS_PER_HOUR || hour.containsKey(row.account())) {
            return row.account();
        }
        Account ofSubmitter = new Account(row.account().submitter(), "", "");
        return hour.size() < 2 * Limits.USAGE_ROWS_PER_HOUR || hour.containsKey(ofSubmitter)
                ? ofSubmitter
                : new Account("", "", "");
    }

    void add(Row row) {
        Map<Account, Row> hour = hours.computeIfAbsent(row.hour(), first -> new TreeMap<>(ORDER));
        int before = hour.size();
        hour.merge(
                row.account(),
                row,
                (sum, more) ->
                        new Row(sum.hour(), sum.account(), sum.slotMillis() + more.slotMillis(), more.lastJob()));
        size += hour.size() - before;
    }

    /** Returns whether the limits hold and every row has a positive time. */
    boolean isConsistent() {
        List<Row> rows = rows();
        return rows.size() == size
                && size <= Limits.USAGE_ROWS
                && hours.values().stream().allMatch(hour -> hour.size() <= 2 * Limits.USAGE_ROWS_PER_HOUR + 1)
                && rows.stream().allMatch(row -> row.slotMillis() > 0);
    }
}
