package dev.jangada.worker.job;

import dev.jangada.pipe.IdleCommands;
import dev.jangada.protocol.v1.JobDescription;
import java.io.IOException;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** The jobs and steps that are open in one executor. The steps of a job share its classes. Thread-safe. */
public final class JobRuntimes {
    private final JobRuntime.SharedResources shared;
    private final IdleCommands spares;
    private final Map<String, JobRuntime> known = new HashMap<>();
    /** The known runtimes, plus the removed ones whose attempts have not finished. */
    private final Set<JobRuntime> open = new HashSet<>();
    /** The classes by the id of the submitted job. */
    private final Map<String, JobClasses> classes = new HashMap<>();

    /** Creates an empty registry. */
    public JobRuntimes(JobRuntime.SharedResources shared) {
        this.shared = shared;
        this.spares = IdleCommands.spares(shared.context().slots());
    }

    /** Adds a job or step, or updates its description. */
    public synchronized void describe(JobDescription job) {
        JobRuntime runtime = known.get(job.getJob());
        if (runtime == null) {
            JobClasses shared =
                    classes.computeIfAbsent(JobRuntime.owner(job), owner -> new JobClasses(this.shared.artifacts()));
            JobRuntime begun = new JobRuntime(job, this.shared, shared, spares);
            open.add(begun);
            known.put(job.getJob(), begun);
        } else {
            runtime.describe(job);
        }
    }

    /** Returns the runtime with the given job or step id. */
    public synchronized Optional<JobRuntime> find(String job) {
        return Optional.ofNullable(known.get(job));
    }

    /** Returns the ids of all known jobs and steps. */
    public synchronized List<String> names() {
        return List.copyOf(known.keySet());
    }

    /** Removes a job or step, so that no more of its attempts can start. */
    public synchronized Optional<JobRuntime> remove(String job) {
        return Optional.ofNullable(known.remove(job));
    }

    /** Closes a runtime that has no running attempts. Closes the job's classes if no other step uses them. */
    public synchronized void close(JobRuntime job) {
        open.remove(job);
        job.closeRuntime();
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
                // The jars stay open until the JVM exits, which is harmless.
            }
        }
    }

    /** Closes all runtimes, even if attempts are still running. */
    public synchronized void closeAll() {
        spares.close();
        Set.copyOf(open).forEach(this::close);
    }
}
