package dev.jangada.chaos.run;

import dev.jangada.chaos.check.Check;
import dev.jangada.chaos.check.CheckResults;
import dev.jangada.chaos.check.MachineLoad.Deadline;
import dev.jangada.chaos.mix.LoadDays;
import dev.jangada.client.Jangada;
import dev.jangada.client.JangadaException;
import dev.jangada.client.Job;
import dev.jangada.client.JobHandle;
import dev.jangada.client.JobState;
import dev.jangada.client.JobStatus;
import dev.jangada.client.RefusedException;
import dev.jangada.client.WaitTimedOutException;
import dev.jangada.storage.InputFile;
import dev.jangada.storage.routing.Storages;
import dev.jangada.storage.table.Tables;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/**
 * A client that keeps one table through a chaos run. Each night it loads a day, and may at the same time backfill,
 * cancel or remove. The table must then equal a model that applies the jobs that succeeded, in the order of their
 * submission. Owned by one thread.
 */
final class NightlyTable {
    private static final LocalDate START = LocalDate.of(2026, 3, 1);
    private static final int CANCELLED_WITHIN_MILLIS = 3_000;

    private final Path directory;
    private final Jangada client;
    private final CheckResults findings;
    private final FaultLoop.Limit limit;
    private final Random random;

    /** The version of each day that the table should have. */
    private final SortedMap<LocalDate, Long> model = new TreeMap<>();

    private long jobs;

    private record Load(List<LocalDate> days, long version, JobHandle handle) {}

    NightlyTable(Path directory, Jangada client, CheckResults findings, FaultLoop.Limit limit, long seed) {
        this.directory = directory;
        this.client = client;
        this.findings = findings;
        this.limit = limit;
        this.random = new Random(seed);
    }

    private Path table() {
        return directory.resolve("events");
    }

    /** Runs nights, unless it is told to stop, and leaves the model in {@code model.csv}. Returns their number. */
    int run(int wanted, BooleanSupplier isStopping) {
        int nights = 0;
        try {
            do {
                night(nights++);
                compare("night-" + nights);
            } while (nights < wanted && !isStopping.getAsBoolean());
        } catch (JangadaException | IOException e) {
            findings.violated(Check.OTHERS_UNHARMED, "night " + nights + " of the table has failed: " + e.getMessage());
        }
        return nights;
    }

    private void night(int night) {
        List<Load> loads = new ArrayList<>(List.of(load(night, 1)));
        for (int more = random.nextInt(3); more > 0; more--) {
            int first = random.nextInt(night + 1);
            loads.add(load(first, 1 + random.nextInt(Math.min(4, night + 1 - first))));
        }
        LocalDate removed = START.plusDays(random.nextInt(night + 1));
        boolean removes = random.nextInt(4) == 0 && model.containsKey(removed) && model.size() > 1;
        int cancelAfter = random.nextInt(CANCELLED_WITHIN_MILLIS);
        if (random.nextInt(4) == 0 && loads.size() > 1) {
            LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(cancelAfter));
            cancel(loads.getLast().handle());
        }
        if (removes) {
            String token = "table-" + ++jobs;
            retrying(() -> {
                client.remove(table().resolve("day=" + removed).toString(), token);
                return token;
            });
        }
        for (int i = 0; i < loads.size(); i++) {
            Set<LocalDate> later = new HashSet<>(removes ? Set.of(removed) : Set.of());
            loads.subList(i + 1, loads.size()).forEach(load -> later.addAll(load.days()));
            apply(loads.get(i), later);
        }
        if (removes) {
            model.remove(removed);
        }
    }

    private Load load(int first, int days) {
        long version = ++jobs;
        Job job = Job.of(LoadDays.class)
                .arg("first", START.plusDays(first).toString())
                .arg("days", String.valueOf(days))
                .arg("version", String.valueOf(version))
                .output(table());
        return new Load(
                START.plusDays(first).datesUntil(START.plusDays(first + days)).toList(),
                version,
                submit(job, "table-" + version));
    }

    private JobHandle submit(Job job, String token) {
        return retrying(
                () -> client.submit(job.named(token).token(token).acceptStale().holdFor(Duration.ZERO)));
    }

    private static void cancel(JobHandle handle) {
        try {
            var unused = handle.cancel("by the chaos run");
        } catch (JangadaException e) {
            // The job has ended, or there is no leader at the moment. The model follows its outcome.
        }
    }

    /** A job may fail only because a later one has changed one of its days first. */
    private void apply(Load load, Set<LocalDate> ofLaterJobs) {
        JobStatus end = end(load.handle());
        if (end.state() == JobState.SUCCEEDED) {
            load.days().forEach(day -> model.put(day, load.version()));
        } else if (end.state() != JobState.CANCELLED
                && (Collections.disjoint(load.days(), ofLaterJobs)
                        || !end.reason().contains("does not undo newer"))) {
            findings.violated(Check.OTHERS_UNHARMED, end.id() + " has not loaded its days: " + end.reason());
        }
    }

    private JobStatus end(JobHandle handle) {
        return retrying(() -> handle.watch(status -> {}, limit.bound()));
    }

    private void compare(String name) throws IOException {
        Path counts = directory.resolve(name);
        JobStatus end = end(submit(Job.of(LoadDays.Count.class).input(table()).output(counts), "table-" + name));
        List<String> expected = model.entrySet().stream()
                .map(day -> day.getKey() + "," + day.getValue() + "," + LoadDays.rows(day.getValue()))
                .toList();
        Files.write(directory.resolve("model.csv"), expected);
        SortedSet<String> found = new TreeSet<>();
        for (InputFile part : Storages.byPath().list(counts.toString())) {
            found.addAll(Files.readAllLines(Path.of(part.path())));
        }
        List<String> damages =
                new Tables(Storages.byPath()).verify(table().toString()).damages();
        findings.performed(Check.OUTPUT_CORRECT);
        if (!List.copyOf(found).equals(expected) || !damages.isEmpty()) {
            findings.violated(
                    Check.OUTPUT_CORRECT,
                    end.id() + " has found " + found + " in the table, which should have " + expected + " " + damages);
        }
    }

    /** Repeats a call while the cluster cannot answer it. A full disk heals, too. */
    private <T> T retrying(Supplier<T> call) {
        Deadline deadline = limit.start();
        while (true) {
            try {
                return call.get();
            } catch (JangadaException e) {
                boolean mayHeal = e.retryable()
                        || e instanceof WaitTimedOutException
                        || (e instanceof RefusedException refusal
                                && refusal.reason() == RefusedException.Reason.NO_SPACE);
                if (!mayHeal || deadline.isOver()) {
                    throw e;
                }
                LockSupport.parkNanos(TimeUnit.SECONDS.toNanos(1));
            }
        }
    }
}
