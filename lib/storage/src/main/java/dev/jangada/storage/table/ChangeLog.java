package dev.jangada.storage.table;

import dev.jangada.storage.JobIdentity;
import dev.jangada.storage.StorageException;
import dev.jangada.storage.TableFiles;
import dev.jangada.storage.TableStaging;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The numbered changes of a table. Creating the next entry is a compare-and-swap, and commits a job. A receipt shows
 * that an entry has been carried out, so only the latest entry can lack one. Thread-safe.
 */
public final class ChangeLog {
    /** The name of the log in the directory of its table. */
    public static final String DIRECTORY = "_changes";

    /** With their receipts, this many entries fit into one page of a listing in S3. */
    static final int KEPT = 400;

    /** A try fails only because another job has committed. */
    static final int MAX_TRIES = 1_000;

    private static final int DIGITS = 10;
    private static final Pattern NAME = Pattern.compile("[0-9]{10}([.~].+)?");
    private static final String ABANDONED = ".abandoned";

    private final TableFiles table;

    /** The names in the log at one time. */
    record Listing(NavigableSet<String> names) {
        /** Returns the number of the latest entry, or 0 if there is none. */
        long latest() {
            return names.descendingSet().stream()
                    .filter(name -> name.length() == DIGITS)
                    .mapToLong(Long::parseLong)
                    .findFirst()
                    .orElse(0);
        }

        /** Returns whether the latest entry has a receipt, or there is none. */
        boolean isSettled() {
            return latest() == 0 || receipts().anyMatch(receipt -> number(receipt) == latest());
        }

        private Stream<String> receipts() {
            return names.descendingSet().stream().filter(name -> name.startsWith(".", DIGITS));
        }

        /** Returns the numbers of the entries that were carried out, for the jobs whose tags pass a test. */
        LongStream done(Predicate<String> tags) {
            return receipts()
                    .filter(receipt -> !receipt.endsWith(ABANDONED) && tags.test(receipt.substring(DIGITS + 1)))
                    .mapToLong(ChangeLog::number);
        }

        boolean isClosed(long number, Change change) {
            return names.contains(receipt(number, change.job(), false))
                    || names.contains(receipt(number, change.job(), true));
        }
    }

    /** Reads from a table. */
    interface Reading<T> {
        T read(Listing log) throws StorageException;
    }

    ChangeLog(TableFiles table) {
        this.table = table;
    }

    /** Returns whether a name, relative to a table, belongs to its log. */
    public static boolean holds(String name) {
        String[] levels = name.split("/", 3);
        return levels.length > 1
                && levels[0].equals(DIRECTORY)
                && NAME.matcher(levels[1]).matches();
    }

    private static String entry(long number) {
        return String.format(Locale.ROOT, "%010d", number);
    }

    private static long number(String name) {
        return Long.parseLong(name.substring(0, DIGITS));
    }

    private static String receipt(long number, JobIdentity job, boolean isAbandoned) {
        return entry(number) + "." + job.tag() + (isAbandoned ? ABANDONED : "");
    }

    Listing list() throws StorageException {
        return new Listing(table.logNames().stream()
                .filter(NAME.asMatchPredicate())
                .collect(Collectors.toCollection(TreeSet::new)));
    }

    Optional<Change> read(long number) throws StorageException {
        Optional<byte[]> bytes = table.readEntry(entry(number));
        return bytes.isEmpty() ? Optional.empty() : Optional.of(Change.FILE.decode(bytes.get(), path(number)));
    }

    private String path(long number) {
        return table.path(DIRECTORY + "/" + entry(number));
    }

    /** Returns the change of the job with a tag, if it has been carried out and is still kept. */
    Optional<Change> doneBy(String tag, Listing log) throws StorageException {
        OptionalLong number = log.done(tag::equals).findFirst();
        return number.isEmpty() ? Optional.empty() : read(number.getAsLong());
    }

    /** Returns the latest job that has replaced or removed a directory, if its change is still kept. */
    Optional<JobIdentity> lastToChange(String directory) throws StorageException {
        for (long number : list().done(any -> true).toArray()) {
            Optional<Change> change = read(number)
                    .filter(found -> found.overlap(Set.of(directory)).isPresent());
            if (change.isPresent()) {
                return change.map(Change::job);
            }
        }
        return Optional.empty();
    }

    /**
     * Tries to make a change the entry after the latest one of a settled listing.
     *
     * @return false if another change got that number
     */
    boolean append(Listing settled, Change change) throws StorageException {
        long number = settled.latest() + 1;
        byte[] content = Change.FILE.encode(change);
        table.createEntry(entry(number), content);
        if (!Arrays.equals(content, table.readEntry(entry(number)).orElse(null))) {
            return false;
        }
        // The job has ended while this publisher was paused, and the table was removed, which freed the number.
        if (!change.plan().isEmpty() && !staging(change).plans().contains(change.plan())) {
            table.createReceipt(receipt(number, change.job(), true));
        }
        for (String old : settled.names().headSet(entry(Math.max(0, number - KEPT + 1)))) {
            table.deleteFromLog(old);
        }
        return true;
    }

    /** Appends a change that has nothing to carry out. */
    void append(Change change) throws StorageException {
        for (int tries = 0; tries < MAX_TRIES; tries++) {
            if (append(settle(), change)) {
                settle();
                return;
            }
        }
        throw busy();
    }

    /**
     * Carries out the latest change, unless that is done, and discards its job's files. A delayed publisher of that job
     * then has nothing with which it could undo a later change.
     */
    Listing settle() throws StorageException {
        for (int tries = 0; tries < MAX_TRIES; tries++) {
            Listing log = list();
            Change latest = log.latest() == 0 ? null : read(log.latest()).orElse(null);
            if (latest != null && !log.isClosed(log.latest(), latest)) {
                finish(log, latest);
            } else if (latest != null || log.latest() == 0) {
                discardQuietly(latest);
                return log;
            }
        }
        throw busy();
    }

    private void discardQuietly(@Nullable Change change) throws StorageException {
        try {
            if (change != null && !change.plan().isEmpty()) {
                staging(change).discard();
            }
        } catch (StorageException e) {
            if (e.retryable()) {
                throw e;
            }
            // The files of another user of this system stay. Each step of their plan has been used up.
        }
    }

    private TableStaging staging(Change change) throws StorageException {
        return table.staging(change.job(), table.path(""));
    }

    private void finish(Listing log, Change change) throws StorageException {
        long number = log.latest();
        try {
            boolean isAbandoned = change.isAbandoned() || (!change.plan().isEmpty() && isOfOtherTable(log, change));
            if (!isAbandoned && !change.plan().isEmpty() && !staging(change).apply(change.plan())) {
                throw lost(number, change);
            }
            table.createReceipt(receipt(number, change.job(), isAbandoned));
        } catch (StorageException e) {
            Listing now = list();
            if (now.latest() == number && !now.isClosed(number, change)) { // Otherwise another process was faster.
                throw e;
            }
        }
    }

    /** Returns whether the table was replaced or removed as a whole between the plan and the entry. */
    private boolean isOfOtherTable(Listing log, Change change) throws StorageException {
        Optional<JobIdentity> top = table.publisher("");
        return top.isPresent()
                ? !top.get().tag().equals(change.table()) && !top.get().equals(change.job())
                : log.latest() > 1 && !log.names().contains(entry(log.latest() - 1));
    }

    private StorageException lost(long number, Change change) {
        return StorageException.permanent(change.job() + " has begun to replace " + describe(change.directories())
                + " in " + table.path("") + ", and this process cannot finish that: it does not find the job's files."
                + " Run a job that reads or writes the table where they can be seen. If they are lost, delete "
                + path(number) + ", and write those partitions again.");
    }

    private static String describe(List<String> directories) {
        return directories.size() == 1 ? directories.get(0) : directories.size() + " partitions";
    }

    /** Reads from the table at a time when no change is being carried out. A failure counts only at such a time. */
    <T> T whileSettled(Reading<T> reading) throws StorageException {
        for (int tries = 0; tries < MAX_TRIES; tries++) {
            Listing log = settle();
            try {
                T result = reading.read(log);
                if (list().latest() == log.latest()) {
                    return result;
                }
            } catch (StorageException e) {
                if (list().latest() == log.latest()) {
                    throw e;
                }
            }
        }
        throw busy();
    }

    StorageException busy() {
        return StorageException.temporary(
                "Other jobs keep changing the table " + table.path("") + "; try again when fewer of them run.", null);
    }
}
