package dev.jangada.cli.render;

import dev.jangada.api.internal.text.PrintableText;
import dev.jangada.cli.terminal.Terminal;
import dev.jangada.client.JobStatus;
import dev.jangada.common.CacheReport;
import dev.jangada.common.InputNote;
import dev.jangada.common.PartitionNote;
import dev.jangada.planner.graph.CounterNames;
import java.io.PrintStream;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;

/** Formats the state and the final report of a job. */
public final class JobReport {
    private static final String INPUT_RECORDS = "map.input.records";
    private static final String SKIPPED_RECORDS = "jangada.records.skipped";
    private static final String LOOPS_UNCONVERGED = "jangada.loops.unconverged";
    private static final String REJECTED = "rejected.";
    private static final int LOG_LINES = 20;

    /** Starts a stack frame of the job's own code, whose class loader has the name {@code job}. */
    private static final String JOB_FRAME = "at job//";

    private static final int MAX_JOB_FRAMES = 3;

    /** A frame of Node has a space before its parenthesis, and is shown. */
    private static final Pattern JAVA_FRAME = Pattern.compile("at \\S+\\([^()]*\\).*|\\.\\.\\. .* more");

    private static final String SCRIPT_JOBS = "dev.jangada.scripts.";

    private JobReport() {}

    /** Returns a one-line description of the job's state. */
    public static String headline(JobStatus job) {
        String state = switch (job.state()) {
            case SUBMITTED -> "is waiting to be planned";
            case PLANNING -> "is being planned";
            case RUNNING -> "is running, " + ProgressText.brief(job) + (ProgressText.hasPercentage(job) ? " done" : "");
            case PUBLISHING -> "is publishing its output";
            case SUCCEEDED -> "has succeeded";
            case CANCELLING -> "is being cancelled";
            case CANCELLED -> "was cancelled";
            case FAILING -> "is failing";
            case FAILED -> "has failed";
            case PAUSED -> "is paused";
            case HELD -> "has failed and is held";
            case RESUMING -> "is waiting for a worker to check that it can resume";
        };
        return job.id() + " (" + PrintableText.ofLine(job.name()) + ") " + state
                + (job.reason().isEmpty() ? "" : ": " + job.reason());
    }

    /** Prints what a paused or held job keeps, for how long, and whether it still needs its workers. */
    public static void suspension(JobStatus job, PrintStream to) {
        job.suspension().ifPresent(suspension -> {
            to.println("  keeps    " + suspension.kept());
            suspension.heldUntil().ifPresent(end -> to.println("  until    " + end.truncatedTo(ChronoUnit.SECONDS)));
            String unstored = "still needed for " + Format.count(suspension.unstoredOutputs(), "task output")
                    + (job.output().isPresent()
                            ? " not yet stored; jangada jobs explain shows failed uploads"
                            : ", because a job without output cannot store any");
            to.println("  workers  "
                    + (suspension.needsWorkers()
                            ? unstored
                            : "not needed: removing all workers loses no work of this job"));
        });
    }

    /** Prints the summary of a successful job. */
    public static void success(JobStatus job, PrintStream to) {
        to.println(PrintableText.ofLine(job.name()) + " succeeded in "
                + job.duration().map(Format::duration).orElse("an unknown time")
                + (job.summarized().isPresent() ? "" : ": " + tasks(job)) + disturbances(job));
        List<String> read = new ArrayList<>();
        if (job.inputFiles() > 0) {
            read.add(Format.count(job.inputFiles(), "file"));
            read.add(Format.bytes(job.inputBytes()));
        }
        Long records = job.counters().get(INPUT_RECORDS);
        if (records != null
                && job.steps().isEmpty()) { // In a multi-step job, the counter also includes intermediate records.
            read.add(Format.count(records, "record"));
        }
        to.println("  read    " + (read.isEmpty() ? "nothing" : String.join(", ", read)));
        notes(job, to);
        counters(job, to);
        if (job.output().isPresent()) {
            // The masters do not know the number of files: a task may write many, or one that is not published.
            long rejected = job.counters().entrySet().stream()
                    .filter(counter -> isOfRejects(job, counter.getKey()))
                    .mapToLong(Map.Entry::getValue)
                    .sum();
            boolean hasRejects = rejected > 0 && rejected <= job.outputRecords();
            to.println("  wrote   " + Format.bytes(job.outputBytes()) + ", "
                    + Format.count(job.outputRecords() - (hasRejects ? rejected : 0), "record")
                    + (hasRejects ? " and " + Format.count(rejected, "rejected record") : ""));
            to.println("  output  " + job.output().get());
            partitions(job, to);
        }
        to.flush();
    }

    /** Prints which partitions a job has added, replaced and dropped. */
    public static void partitions(JobStatus job, PrintStream to) {
        PartitionNote.lines(job.counters()).forEach(line -> to.println("  table   " + line));
    }

    /**
     * A Python job has one counter for its output {@code _rejects}. A Java job has one for each output of bad records.
     */
    private static boolean isOfRejects(JobStatus job, String counter) {
        return job.program().name().startsWith(SCRIPT_JOBS) ? counter.equals("rejected") : counter.startsWith(REJECTED);
    }

    /** Prints the counters of a script. As in Hadoop, they are how a script reports to its user. */
    public static void counters(JobStatus job, PrintStream to) {
        new TreeMap<>(job.counters()).forEach((name, count) -> {
            if (job.program().name().startsWith(SCRIPT_JOBS)
                    && CounterNames.rejectionReason(name, 0).isEmpty()) {
                to.println("  counter " + PrintableText.ofLine(name) + " = " + count);
            }
        });
    }

    /** Prints what was unusual about the inputs of a job. */
    public static void guesses(JobStatus job, PrintStream to) {
        InputNote.in(job.counters()).forEach(note -> to.println("  input   " + note.sentence()));
    }

    /** Prints what a successful job has guessed, reused, left out or left unfinished. */
    public static void notes(JobStatus job, PrintStream to) {
        guesses(job, to);
        CacheReport.summary(job.counters()).ifPresent(summary -> to.println("  cache   " + summary));
        CacheReport.warnings(job.counters()).forEach(warning -> to.println("  warning " + warning));
        long skipped = job.counters().getOrDefault(SKIPPED_RECORDS, 0L);
        if (skipped > 0) {
            to.println(
                    "  note    skipped " + Format.count(skipped, "record") + " on which the job's code failed twice");
        }
        if (hasNotConverged(job)) {
            to.println("  note    a loop reached its iteration limit without converging: consider raising the limit");
        }
        job.counters().forEach((name, count) -> {
            if (isOfRejects(job, name) && !name.startsWith(REJECTED) && count > 0) {
                PartitionNote.rejects(job.counters())
                        .ifPresent(directory -> to.println("  note    the rejected records are in " + directory));
            } else if (name.startsWith(REJECTED) && count > 0) {
                to.println("  note    rejected " + Format.count(count, "bad record") + ": see the output "
                        + PartitionNote.rejects(job.counters()).orElse(name.substring(REJECTED.length())));
            }
        });
    }

    /** Returns whether a loop reached its iteration limit before its stop condition was met. */
    public static boolean hasNotConverged(JobStatus job) {
        return job.counters().getOrDefault(LOOPS_UNCONVERGED, 0L) > 0;
    }

    private static String tasks(JobStatus job) {
        if (job.steps().isPresent()) {
            JobStatus.Steps steps = job.steps().get();
            return steps.areInOneTask() ? "all steps in one task" : Format.count(steps.number(), "step");
        }
        List<String> parts = ProgressText.working(job)
                .map(stage -> Format.count(stage.tasks(), stage.stage().name().toLowerCase(Locale.ROOT) + " task"))
                .toList();
        return parts.isEmpty() ? Format.count(job.tasks(), "task") : String.join(", ", parts);
    }

    private static String disturbances(JobStatus job) {
        List<String> details = new ArrayList<>();
        int extra = job.attempts().started() - job.tasks();
        if (extra > 0 && job.steps().isEmpty() && job.summarized().isEmpty()) { // Only then are all tasks known.
            details.add(Format.count(extra, "extra attempt"));
        }
        if (job.attempts().failed() > 0) {
            details.add(Format.count(job.attempts().failed(), "failed attempt"));
        }
        if (job.attempts().lost() > 0) {
            details.add(Format.count(job.attempts().lost(), "lost attempt"));
        }
        if (job.failovers() > 0) {
            details.add(Format.count(job.failovers(), "failover"));
        }
        ProgressText.restarts(job).ifPresent(details::add);
        return details.isEmpty() ? "" : " (" + String.join(", ", details) + ")";
    }

    /**
     * Prints the reason for a job's failure, followed by the end of the failed attempt's log.
     *
     * @param explain the command that prints more detail; empty if the cluster ends with this process
     * @param stackTraces whether to include whole stack traces, instead of only the top frames of the job's code
     */
    public static void failure(JobStatus job, Optional<String> explain, boolean stackTraces, Terminal terminal) {
        StringBuilder text = new StringBuilder(job.id())
                .append(" (")
                .append(PrintableText.ofLine(job.name()))
                .append(") failed: ")
                .append(causeFirst(job));
        // A removal job has no output, and a job that was stopped while publishing may have one.
        job.output()
                .filter(output -> job.program().kind() != JobStatus.Program.Kind.REMOVAL)
                .filter(output -> !job.isOutcomeUnknown())
                .ifPresent(output -> text.append(" This job published nothing."));
        explain.ifPresent(command -> text.append(" For details, run: ").append(command));
        terminal.printMessage(text.toString());
        List<String> lines = Arrays.stream(job.failureLogTail().split("\r?\n"))
                .filter(line -> !line.isBlank())
                .toList();
        List<String> log = stackTraces ? lines : withShortTraces(lines);
        if (!log.isEmpty()) {
            terminal.err().println("Last lines of the log:");
            log.subList(Math.max(0, log.size() - LOG_LINES), log.size())
                    .forEach(line -> terminal.err().println("  | " + line));
        }
        terminal.err().flush();
    }

    /** Names the attempt after its error, which is what the user has to act on. */
    private static String causeFirst(JobStatus job) {
        if (job.failedTask().isEmpty() || job.isOutcomeUnknown()) {
            return asSentence(job.reason());
        }
        JobStatus.FailedTask task = job.failedTask().get();
        String count = task.failures() == 1
                ? "The failed attempt was "
                : "The task failed " + task.failures() + " times, last as ";
        return asSentence(task.error()) + " " + count + task.attempt() + " on " + task.worker() + ".";
    }

    private static String asSentence(String reason) {
        String text = reason.strip();
        return text.isEmpty() ? "no reason was given." : text.matches("(?s).*[.!?]") ? text : text + ".";
    }

    private static List<String> withShortTraces(List<String> lines) {
        List<String> shown = new ArrayList<>();
        int frames = 0;
        for (String line : lines) {
            if (!isTrace(line)) {
                shown.add(line);
                frames = 0;
            } else if (line.strip().startsWith(JOB_FRAME) && frames++ < MAX_JOB_FRAMES) {
                shown.add("    at " + line.strip().substring(JOB_FRAME.length()));
            }
        }
        return shown;
    }

    private static boolean isTrace(String line) {
        return JAVA_FRAME.matcher(line.strip()).matches();
    }
}
