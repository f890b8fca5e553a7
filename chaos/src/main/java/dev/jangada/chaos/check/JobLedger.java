package dev.jangada.chaos.check;

import dev.jangada.client.JobState;
import dev.jangada.client.JobStatus;
import dev.jangada.client.OutputPart;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * Tracks every acknowledged job and its observed states, for checks A to D and H. Each job's name equals its token, so
 * two jobs for one token are detected. Thread-safe.
 */
public final class JobLedger {
    private final CheckResults findings;
    private final Map<String, Entry> byToken = new TreeMap<>();
    private final Map<String, Entry> byId = new HashMap<>();

    /** The observations of one job. Guarded by the ledger's monitor. */
    private static final class Entry {
        private final String token;
        private final Expectation expectation;
        private final Optional<Path> output;
        private String id = "";
        private Optional<FinalStatus> ending = Optional.empty();

        Entry(String token, Expectation expectation, Optional<Path> output) {
            this.token = token;
            this.expectation = expectation;
            this.output = output;
        }

        @Override
        public String toString() {
            return (id.isEmpty() ? "unacknowledged job" : id) + " (" + token + ")";
        }
    }

    /** The parts of a finished job's status that must never change. */
    private record FinalStatus(
            String state, String reason, SortedMap<String, Long> counters, List<OutputPart> parts, String duration) {
        static FinalStatus of(JobStatus job) {
            return new FinalStatus(
                    job.state().name(),
                    job.reason(),
                    job.counters(),
                    job.parts(),
                    job.duration().toString());
        }

        /** Job listings omit the output parts, so parts are compared only if both observations have them. */
        boolean contradicts(FinalStatus other) {
            boolean isAboutParts = !parts.isEmpty() && !other.parts.isEmpty();
            return !state.equals(other.state)
                    || !reason.equals(other.reason)
                    || !counters.equals(other.counters)
                    || !duration.equals(other.duration)
                    || (isAboutParts && !parts.equals(other.parts));
        }

        /** Returns the observation that includes the output parts. */
        FinalStatus or(FinalStatus other) {
            return parts.isEmpty() ? other : this;
        }
    }

    /** Creates an empty ledger. */
    public JobLedger(CheckResults findings) {
        this.findings = findings;
    }

    /** Registers a job before it is submitted. */
    public synchronized void expect(String token, Expectation expectation, Optional<Path> output) {
        byToken.putIfAbsent(token, new Entry(token, expectation, output));
    }

    /** Records that the masters acknowledged a job. It may be called again for a repeated submission. */
    public synchronized void acknowledged(String token, String id) {
        Entry entry = byToken.get(token);
        if (entry == null) {
            throw new IllegalArgumentException("the token " + token + " was not registered with expect()");
        }
        findings.performed(Check.ONE_JOB_PER_TOKEN);
        if (entry.id.isEmpty()) {
            entry.id = id;
            byId.put(id, entry);
        } else if (!entry.id.equals(id)) {
            findings.violated(
                    Check.ONE_JOB_PER_TOKEN, "the token " + token + " created both " + entry.id + " and " + id);
        }
    }

    /**
     * The ledger's contents at one moment. A caller takes it before querying the cluster, so that later observations by
     * other threads are not held against the response.
     *
     * @param acknowledged the ids of all acknowledged jobs
     * @param ended the ids of the jobs that were seen to end
     */
    public record Snapshot(List<String> acknowledged, Set<String> ended) {
        /** Copies the collections. */
        public Snapshot {
            acknowledged = List.copyOf(acknowledged);
            ended = Set.copyOf(ended);
        }
    }

    /** Returns the current contents. */
    public synchronized Snapshot snapshot() {
        Set<String> ended = byId.values().stream()
                .filter(entry -> entry.ending.isPresent())
                .map(entry -> entry.id)
                .collect(Collectors.toSet());
        return new Snapshot(acknowledged(), ended);
    }

    /**
     * Checks the leader's list of all jobs: no acknowledged job is missing, none appears twice, and no finished job is
     * running again.
     *
     * @param before a snapshot taken before the list was requested
     */
    public void compare(Snapshot before, List<JobStatus> listed) {
        Map<String, String> ids = new HashMap<>();
        for (JobStatus job : listed) {
            String first = ids.putIfAbsent(job.name(), job.id());
            if (first != null && isKnown(job.name())) {
                findings.violated(
                        Check.ONE_JOB_PER_TOKEN,
                        "the token " + job.name() + " created both " + first + " and " + job.id());
            }
        }
        for (String id : before.acknowledged()) {
            findings.performed(Check.JOBS_KEPT);
            if (!ids.containsValue(id)) {
                findings.violated(Check.JOBS_KEPT, id + " was acknowledged but no longer exists");
            }
        }
        listed.forEach(job -> observe(before, job));
    }

    private synchronized boolean isKnown(String token) {
        return byToken.containsKey(token);
    }

    /** Returns the ids of all acknowledged jobs. */
    public synchronized List<String> acknowledged() {
        return new ArrayList<>(byId.keySet());
    }

    /**
     * Calls {@link #observe(Snapshot, JobStatus)} with the current contents. The job must have ended, or no other
     * thread may be using the ledger.
     */
    public void observe(JobStatus job) {
        observe(snapshot(), job);
    }

    /**
     * Checks a job's outcome when it is first seen, and afterwards checks that it does not change.
     *
     * @param before a snapshot taken before the status was requested
     */
    public void observe(Snapshot before, JobStatus job) {
        if (!job.isTerminal()) {
            if (before.ended().contains(job.id())) {
                reportRunningAgain(job);
            }
            return;
        }
        Entry entry;
        synchronized (this) {
            entry = byId.get(job.id());
            if (entry == null) {
                return;
            }
            FinalStatus ending = FinalStatus.of(job);
            if (entry.ending.isPresent()) {
                findings.performed(Check.RESULTS_ARE_FINAL);
                if (entry.ending.get().contradicts(ending)) {
                    findings.violated(
                            Check.RESULTS_ARE_FINAL,
                            entry + " ended as " + entry.ending.get() + " but is now " + ending);
                }
                entry.ending = Optional.of(entry.ending.get().or(ending));
                return;
            }
            entry.ending = Optional.of(ending);
        }
        checkFinalStatus(entry, job);
    }

    private synchronized void reportRunningAgain(JobStatus job) {
        Entry entry = byId.get(job.id());
        if (entry != null && entry.ending.isPresent()) {
            findings.violated(
                    Check.RESULTS_ARE_FINAL,
                    entry + " ended as " + entry.ending.get().state() + " but is now " + job.state());
        }
    }

    /** Reads files, so it runs outside the lock. */
    private void checkFinalStatus(Entry entry, JobStatus end) {
        findings.performed(Check.OTHERS_UNHARMED);
        entry.expectation
                .problemWithEnd(end)
                .ifPresent(problem -> findings.violated(Check.OTHERS_UNHARMED, entry + ": " + problem));
        if (end.state() == JobState.SUCCEEDED
                && entry.output.isPresent()
                && entry.expectation.output().isPresent()) {
            findings.performed(Check.OUTPUT_CORRECT);
            entry.expectation
                    .output()
                    .get()
                    .problem(entry.output.get())
                    .ifPresent(problem -> findings.violated(Check.OUTPUT_CORRECT, entry + ": " + problem));
        }
    }

    /** Describes the acknowledged jobs that have not been seen to end. */
    public synchronized List<String> open() {
        return byId.values().stream()
                .filter(entry -> entry.ending.isEmpty())
                .map(Entry::toString)
                .sorted()
                .toList();
    }

    /** Returns the number of finished jobs for each final state. */
    public synchronized Map<String, Integer> ends() {
        Map<String, Integer> ends = new TreeMap<>();
        byId.values().forEach(entry -> entry.ending.ifPresent(ending -> ends.merge(ending.state(), 1, Integer::sum)));
        return ends;
    }
}
