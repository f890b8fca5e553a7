package dev.jangada.api.internal.plugin;

import dev.jangada.api.JobDefinition;
import java.util.List;
import java.util.Map;

/**
 * A subcommand of {@code jangada} that runs a job of a plugin. It is found with {@link java.util.ServiceLoader}. An
 * instance is a picocli mixin, which adds its own options to the general ones of {@code run} and {@code plan}.
 */
public interface JobCommand {
    /** Returns the name of the subcommand. */
    String name();

    /** Returns the job, which every worker must have on its class path. */
    Class<? extends JobDefinition> definition();

    /** Returns the inputs on the parsed command line. */
    List<String> inputs();

    /**
     * Returns the arguments of the job.
     *
     * @param prints whether there is no output path; the job then writes texts for the terminal
     * @param output the output path, or an empty string
     * @throws IllegalArgumentException if the command line is invalid
     */
    Map<String, String> arguments(boolean prints, String output);

    /** Returns a typical command line that reads any table, so that the class data archive has the plugin's classes. */
    List<String> example(String input, String output);
}
