package dev.jangada.common.plugin;

import dev.jangada.api.JobDefinition;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * A subcommand of {@code jangada} that runs a job of a plugin. It is found with {@link java.util.ServiceLoader}. An
 * instance is a picocli mixin, which adds its own options to the general ones of {@code run} and {@code plan}.
 */
public interface JobCommand {
    /** Returns the name of the subcommand. */
    String name();

    /** Returns the job, which every worker must have on its class path. */
    Class<? extends JobDefinition> definition();

    /** Returns whether the parsed command line asks for the plan of the job, and not for its result. */
    boolean asksForPlan();

    /**
     * Returns the job that the parsed command line describes.
     *
     * @param mayPrint whether the command runs without an output path; the job may then write texts for the terminal
     * @param output the output path, or an empty string
     * @throws IllegalArgumentException if the command line is invalid
     */
    Prepared prepare(boolean mayPrint, String output);

    /**
     * A job of a plugin.
     *
     * @param inputs each as {@code NAME=PATH}
     * @param output the output that the plugin has chosen
     * @param warnings what to tell the user first
     */
    record Prepared(
            Map<String, String> arguments, List<String> inputs, Optional<Output> output, List<String> warnings) {}

    /**
     * An output path.
     *
     * @param compression the name of a codec, or an empty string
     */
    record Output(String path, boolean overwrites, String compression) {}

    /** Returns a typical command line that reads any table, so that the class data archive has the plugin's classes. */
    List<String> example(String input, String output);
}
