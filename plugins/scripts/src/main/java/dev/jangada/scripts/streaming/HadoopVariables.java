package dev.jangada.scripts.streaming;

import dev.jangada.api.Command;
import dev.jangada.pipe.CommandScope;
import java.util.Locale;

/** Adds the environment variables of Hadoop Streaming to a command, under their current and their former names. */
final class HadoopVariables {
    private HadoopVariables() {}

    /** Returns the command with the variables of the calling thread's task. */
    static Command forTask(Command command, boolean isMap) {
        CommandScope.Task task = CommandScope.current().task();
        // Scripts split these ids at underscores, as in attempt_1700000000000_0001_m_000003_0.
        String job = "jangada_" + task.job().replaceAll("[^A-Za-z0-9]", "-");
        String taskId = String.format(Locale.ROOT, "%s_%s_%06d", job, isMap ? "m" : "r", task.index());
        Command result = set(command, "job_" + job, "mapreduce_job_id", "mapred_job_id");
        result = set(result, "task_" + taskId, "mapreduce_task_id", "mapred_tip_id");
        result = set(result, "attempt_" + taskId + "_" + task.attempt(), "mapreduce_task_attempt_id", "mapred_task_id");
        result = set(result, task.index(), "mapreduce_task_partition", "mapred_task_partition");
        result = set(result, isMap, "mapreduce_task_ismap", "mapred_task_is_map");
        return set(result, task.reducers(), "mapreduce_job_reduces", "mapred_reduce_tasks");
    }

    /** Returns the command with the variables that describe a mapper's input. */
    static Command forInput(Command command, CommandScope.Input input) {
        Command result = set(command, input.uri(), "mapreduce_map_input_file", "map_input_file");
        result = set(result, input.start(), "mapreduce_map_input_start", "map_input_start");
        return set(result, input.length(), "mapreduce_map_input_length", "map_input_length");
    }

    private static Command set(Command command, Object value, String name, String formerName) {
        return command.env(name, value.toString()).env(formerName, value.toString());
    }
}
