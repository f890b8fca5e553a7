package dev.jangada.cli.job;

import dev.jangada.cli.terminal.CommandException;
import dev.jangada.cli.terminal.ExitCode;
import dev.jangada.client.Job;
import dev.jangada.client.internal.shipping.JobSettings;
import dev.jangada.common.ShellWords;
import dev.jangada.pipe.InterpreterLine;
import dev.jangada.protocol.v1.JobRequest;
import dev.jangada.scripts.ScriptJob;
import dev.jangada.scripts.ScriptPlan;
import dev.jangada.security.FileErrors;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The options of {@code run}, {@code stream} and {@code plan} for jobs that run external commands. */
final class ScriptOptions {
    @Option(
            names = "--file",
            paramLabel = "PATH[#NAME]",
            description = "a file or directory for the working directory of the job's commands; may be repeated")
    private List<String> files = new ArrayList<>();

    @Option(
            names = "--env",
            paramLabel = "NAME[=VALUE]",
            description = "an environment variable for scripts; without a value, that of the worker; may be repeated")
    private List<String> variables = new ArrayList<>();

    @Option(
            names = "--secret",
            paramLabel = "NAME=SECRET",
            description = "an environment variable for scripts, with the value of one of your secrets; may be repeated")
    private List<String> secrets = new ArrayList<>();

    @Option(names = "--environment", paramLabel = "FILE", description = "a conda-pack or venv-pack archive")
    private @Nullable String environment;

    List<String> variables() {
        return variables;
    }

    List<String> secrets() {
        return secrets;
    }

    /** Returns the job of a language package. {@code schemas} finds the schemas of a data set, if it exists. */
    Job planJob(Path plan, Function<String, Optional<List<String>>> schemas) {
        ScriptPlan parsed;
        try {
            parsed = ScriptPlan.parse(Files.readAllBytes(plan));
        } catch (IOException e) {
            throw new CommandException(ExitCode.USAGE, "cannot read the plan " + plan + ": " + FileErrors.reason(e), e);
        }
        Map<String, List<String>> known = new TreeMap<>();
        parsed.dataSets().forEach(name -> schemas.apply(name).ifPresent(both -> known.put(name, both)));
        Job job = Job.of(ScriptJob.class).named(parsed.name());
        for (Map.Entry<String, String> argument :
                parsed.toArguments(known, variables, secrets).entrySet()) {
            job = job.arg(argument.getKey(), argument.getValue());
        }
        return job;
    }

    /**
     * Removes what differs between two submissions of one plan. The first job may create a data set, whose schemas the
     * second then finds. The plan has hashes that stand for the shipped files, and for a temporary upload named
     * PLAN.input.
     */
    static JobRequest stablePart(Path plan, Job job, JobRequest request) {
        JobRequest.Builder stable = request.toBuilder().clearArguments().clearArtifacts();
        request.getArgumentsList().stream()
                .filter(argument -> !argument.getKey().startsWith(ScriptPlan.SCHEMAS))
                .filter(argument -> !argument.getKey().startsWith(ScriptPlan.SHOWN))
                .forEach(stable::addArguments);
        if (JobSettings.of(job).uploadsInputs() && JobSettings.of(job).inputs().equals(List.of(plan + ".input"))) {
            stable.clearInputs();
        }
        return stable.build();
    }

    /** Adds the environment and the shipped files to a job, and checks the commands against these files. */
    Job ship(Job job, List<String> commands, Consumer<String> warnings) {
        Job result = environment == null ? job : JobSettings.of(job).environment(environment);
        for (String file : files) {
            int hash = file.lastIndexOf('#');
            result = hash < 0 || Files.exists(Path.of(file))
                    ? result.file(Path.of(file))
                    : result.file(Path.of(file.substring(0, hash)), file.substring(hash + 1));
        }
        for (String command : commands) {
            checkScripts(command, JobSettings.of(result).files(), warnings);
        }
        return result;
    }

    private static void checkScripts(String command, Map<String, Path> shipped, Consumer<String> warnings) {
        for (String part : command.split("[|&;]", -1)) {
            List<String> words = List.of(part.strip().split("[\\s'\"<>]+", -1));
            for (int i = 0; i < words.size(); i++) {
                String name = words.get(i).replaceFirst("^\\./", "");
                Path file = shipped.get(name);
                if (file != null && i == 0 && Files.isRegularFile(file)) {
                    checkLineEnding(name, file);
                } else if (isLocalFile(name)
                        && shipped.keySet().stream().noneMatch(each -> (name + "/").startsWith(each + "/"))) {
                    warnings.accept(
                            "warning: a command names the local file " + name + ", which it will not see: add --file "
                                    + ShellWords.quote(name + (name.contains("/") ? "#" + name : "")));
                }
            }
        }
    }

    private static boolean isLocalFile(String name) {
        return !name.isEmpty() && !name.startsWith("/") && new File(name).isFile();
    }

    private static void checkLineEnding(String name, Path file) {
        try {
            InterpreterLine.of(file).ifPresent(line -> InterpreterLine.checkEnding(name, line));
        } catch (IOException e) {
            throw new CommandException(ExitCode.USAGE, "cannot read " + file + ": " + FileErrors.reason(e), e);
        } catch (dev.jangada.pipe.CommandException e) {
            throw new CommandException(ExitCode.USAGE, String.valueOf(e.getMessage()), e);
        }
    }
}
