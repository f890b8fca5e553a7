package dev.jangada.api;

import dev.jangada.api.error.JobDefinitionException;

/**
 * A job. Implement this interface in a class that has a constructor without parameters. A nested class must be
 * static.
 *
 * <pre>{@code
 * public final class WordCount implements JobDefinition {
 *     public void define(JobBuilder job) {
 *         job.readText().flatMap(Text::words).countByValue().writeText();
 *     }
 * }
 * }</pre>
 */
@FunctionalInterface
public interface JobDefinition {
    /**
     * Describes the job. This method is called by the client, by the worker that plans the job, and again for every
     * task attempt that could tell its functions from those of an earlier call. Functions therefore never need to be
     * serialized. It must describe the same job whenever it gets the same arguments.
     *
     * <p>A job is refused if this method, a static initializer or a function reads an environment variable, a system
     * property, a local file, or a static field that other code sets. Only functions may read the clock and random
     * numbers. A value that only reaches a log is exempt, and {@link dev.jangada.api.annotation.SuppressCheck} lifts
     * these rules. The default time zone and locale are those of the submitter.
     *
     * @param job provides the arguments and the sources
     * @throws JobDefinitionException if the job or its arguments are invalid
     */
    void define(JobBuilder job);
}
