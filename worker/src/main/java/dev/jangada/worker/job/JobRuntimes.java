package dev.jangada.worker.job;

import dev.jangada.protocol.v1.JobDescription;
import java.io.IOException;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Holds the jobs of one executor. The steps of a job share its classes. Thread-safe. */
public final class JobRuntimes {
    private final JobRuntime.SharedResources shared;
    private final Map<String, JobRuntime> known = new HashMap<>();
    /** Those known, and those that were closed while an attempt does not end. */
    private final Set<JobRuntime> open = new HashSet<>();
    /** By the id of the job that a client has submitted. */
    private final Map<String, JobClasses> classes = new HashMap<>();

    /** None yet. */
    public JobRuntimes(JobRuntime.SharedResources shared) {
        this.shared = shared;
    }

    /** Adds a job or a step, or takes a newer description of it. */
    public synchronized void describe(JobDescription job) {
        JobRuntime runtime = known.get(job.getJob());
        if (runtime == null) {
            JobClasses shared =
                    classes.computeIfAbsent(JobRuntime.owner(job), owner -> new JobClasses(this.shared.artifacts()));
            JobRuntime begun = new JobRuntime(job, this.shared, shared);
            open.add(begun);
            known.put(job.getJob(), begun);
        } else {
            runtime.describe(job);
        }
    }

    /** A job by its id, or that of the step. */
    public synchronized Optional<JobRuntime> find(String job) {
        return Optional.ofNullable(known.get(job));
    }

    /** The ids of all that are known. */
    public synchronized List<String> names() {
        return List.copyOf(known.keySet());
    }

    /** Lets no attempt of a job or step begin any more. */
    public synchronized Optional<JobRuntime> remove(String job) {
        return Optional.ofNullable(known.remove(job));
    }

    /** Closes a job of which nothing runs any more. */
    public synchronized void close(JobRuntime job) {
        open.remove(job);
        job.classes().forget(job.job());
        String owner = JobRuntime.owner(job.description());
        if (open.stream()
                .noneMatch(other -> JobRuntime.owner(other.description()).equals(owner))) {
            JobClasses last = classes.remove(owner);
            try {
                if (last != null) {
                    last.close();
                }
            } catch (IOException e) {
                // its jars stay open until the JVM ends, which harms nobody
            }
        }
    }

    /** Closes all, whatever still runs. */
    public synchronized void closeAll() {
        Set.copyOf(open).forEach(this::close);
    }
}
