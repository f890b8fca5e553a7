package dev.jangada.core;

import dev.jangada.api.Priority;
import dev.jangada.api.Resources;
import dev.jangada.core.access.Grant;
import dev.jangada.core.cause.AssignmentReason;
import dev.jangada.core.cause.InputNotice;
import dev.jangada.core.cause.ReleaseReason;
import dev.jangada.core.cause.WorkerLoss;
import dev.jangada.core.command.Command;
import dev.jangada.core.journal.EventKind;
import dev.jangada.core.journal.Observation;
import dev.jangada.core.plan.NextStep;
import dev.jangada.core.plan.PlanSummary;
import dev.jangada.core.plan.ReduceSizing;
import dev.jangada.core.plan.ShuffleSize;
import dev.jangada.core.report.AttemptResult;
import dev.jangada.core.report.AttemptStatistics;
import dev.jangada.core.report.Failure;
import dev.jangada.core.report.FetchErrorKind;
import dev.jangada.core.report.LogTail;
import dev.jangada.core.report.PartMetadata;
import dev.jangada.core.report.PoisonRecord;
import dev.jangada.core.report.UploadResult;
import dev.jangada.core.report.WorkerProfile;
import dev.jangada.core.spec.HoldPolicy;
import dev.jangada.core.spec.JobOrigin;
import dev.jangada.core.spec.JobSpec;
import dev.jangada.core.spec.ResumeRequest;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Parses the commands of a transcript. */
final class TranscriptCommands {
    private static final WorkerLoss SILENT = WorkerLoss.silentFor(5_000);

    private TranscriptCommands() {}

    /** Parses one command. The first of {@code words} is its verb. */
    static Command parse(List<String> words) {
        List<String> rest = words.subList(1, words.size());
        return switch (words.get(0)) {
            case "submit" -> submit(rest);
            case "cancel" -> new Command.CancelJob(new JobId(rest.get(0)), text(rest, 1));
            case "force" -> new Command.CancelJob(new JobId(rest.get(0)), "", text(rest, 1), true);
            case "forget-worker" -> new Command.ForgetWorker(worker(rest.get(0)));
            case "pause" -> new Command.PauseJob(new JobId(rest.get(0)));
            case "priority" -> new Command.SetPriority(new JobId(rest.get(0)), Priority.valueOf(rest.get(1)));
            case "preempt" ->
                new Command.AssignAttempt(
                        task(rest.get(0)),
                        worker(rest.get(1)),
                        new AssignmentReason.Preempting(attempt(rest.get(2))),
                        false,
                        rest.stream().skip(2).map(TranscriptCommands::attempt).toList());
            case "resume-job" -> resume(rest);
            case "expire" -> new Command.ExpireJob(new JobId(rest.get(0)));
            case "evict" -> new Command.EvictJob(new JobId(rest.get(0)));
            case "reclaim" ->
                new Command.ReclaimDisk(
                        new JobId(rest.get(0)), new WorkerId(rest.get(1)), 5_000_000, rest.contains("others"));
            case "quota" -> new Command.SetQuota(Long.parseLong(rest.get(0)) << 20);
            case "summarize" -> new Command.SummarizeJob(new JobId(rest.get(0)));
            case "time" -> new Command.RecordTime(Long.parseLong(rest.get(0)), Long.parseLong(rest.get(1)));
            case "forget" -> new Command.ForgetJob(new JobId(rest.get(0)));
            case "register" -> register(rest);
            case "raise-format" -> new Command.RaiseFormat(Integer.parseInt(rest.get(0)));
            case "begin-incarnation" -> new Command.BeginIncarnation(rest.get(0));
            case "drain" -> new Command.DrainWorker(new WorkerId(rest.get(0)), text(rest, 1));
            case "outage" -> outage(rest);
            case "revoke" -> new Command.Revoke(rest.get(0), Long.parseLong(rest.get(1)));
            case "grant", "ungrant" -> access(rest, words.get(0).equals("grant"));
            case "resume" -> new Command.ResumeWorker(new WorkerId(rest.get(0)));
            case "record" ->
                new Command.RecordEvent(
                        new Observation.ProblemBegan(EventKind.valueOf(rest.get(0)), rest.get(1), text(rest, 2)));
            case "record-end" ->
                new Command.RecordEvent(new Observation.ProblemEnded(EventKind.valueOf(rest.get(0)), rest.get(1)));
            case "suspect" -> new Command.SuspectWorker(worker(rest.get(0)), SILENT);
            case "give-up" -> new Command.GiveUpOutputs(new JobId(rest.get(0)), worker(rest.get(1)));
            case "suspect-with-log" ->
                new Command.SuspectWorker(
                        worker(rest.get(0)), SILENT, List.of(new LogTail(attempt(rest.get(1)), text(rest, 2))));
            case "fence" -> new Command.FenceWorker(worker(rest.get(0)), SILENT);
            case "retire" -> new Command.RetireWorker(new WorkerId(rest.get(0)));
            case "assign" ->
                new Command.AssignAttempt(task(rest.get(0)), worker(rest.get(1)), AssignmentReason.MAX_FREE_SLOTS);
            case "speculate" ->
                new Command.AssignAttempt(
                        task(rest.get(0)), worker(rest.get(1)), AssignmentReason.MAX_FREE_SLOTS, true);
            case "lost" -> lost(rest, FetchErrorKind.MISSING);
            case "corrupt" -> lost(rest, FetchErrorKind.CORRUPT);
            case "cut-off" -> lost(rest, FetchErrorKind.CUT_OFF);
            case "slow-link" -> lost(rest, FetchErrorKind.SLOW_LINK);
            case "unreached" -> lost(rest, FetchErrorKind.UNREACHABLE);
            default -> ofAttempt(words.get(0), attempt(rest.get(0)), worker(rest.get(1)), rest.subList(2, rest.size()));
        };
    }

    private static Command access(List<String> words, boolean isGiven) {
        Grant grant = new Grant(words.get(0), Grant.Right.valueOf(words.get(1)), text(words, 2));
        return new Command.ChangeAccess("olga", grant, isGiven);
    }

    private static Command resume(List<String> words) {
        String jar = value(words, "jar", "");
        return new Command.ResumeJob(
                new JobId(words.get(0)),
                new ResumeRequest(
                        words.get(1),
                        jar.isEmpty() ? List.of() : List.of(jar.repeat(64)),
                        Optional.of(number(words, "skip", -1)).filter(records -> records >= 0),
                        number(words, "from", 0),
                        words.contains("keep"),
                        words.contains("dry"),
                        Collections.nCopies(
                                number(words, "arguments", 0), new JobSpec.Argument("a", "x".repeat(60_000))),
                        words.contains("replace") ? Blob.copyOf(new byte[] {8, 1}) : Blob.EMPTY));
    }

    /**
     * Parses a change as {@code changed=STEP [reduces] [incompatible] [input] [newer=FILES]}. Only the inputs of a
     * fresh start have bytes.
     */
    private static AttemptResult checked(List<String> words) {
        AttemptResult.Checked.Change change = new AttemptResult.Checked.Change(
                number(words, "changed", 0),
                words.contains("reduces"),
                words.contains("incompatible"),
                "f has changed");
        return new AttemptResult.Checked(
                Blob.EMPTY,
                Blob.copyOf(new byte[] {1}),
                change.step() == 0 ? List.of() : List.of(change),
                needs(words),
                new InputNotice(number(words, "newer", 0), words.contains("input") ? "a has changed" : ""),
                successor(words),
                words.contains("caveat") ? "they were planned for less memory" : "");
    }

    /** Parses {@code successor}, followed by the words of a plan for its next step, if it has one. */
    private static Optional<AttemptResult.Checked.Successor> successor(List<String> words) {
        return words.contains("successor")
                ? Optional.of(new AttemptResult.Checked.Successor(next(words)))
                : Optional.empty();
    }

    private static Command lost(List<String> words, FetchErrorKind errorKind) {
        return new Command.ReportOutputLost(
                attempt(words.get(0)), worker(words.get(1)), attempt(words.get(2)), errorKind, text(words, 3));
    }

    private static Command ofAttempt(String verb, AttemptId attempt, WorkerRef worker, List<String> rest) {
        return switch (verb) {
            case "start" -> new Command.StartAttempt(attempt, worker);
            case "request-commit" -> new Command.RequestCommit(attempt, worker);
            case "splits" -> splits(attempt, worker, rest);
            case "plan" ->
                new Command.CommitAttempt(
                        attempt, worker, new AttemptResult.Planned(plan(rest), next(rest), counters(rest)));
            case "map" -> new Command.CommitAttempt(attempt, worker, mapped(attempt, rest), statistics(rest));
            case "reduce" -> new Command.CommitAttempt(attempt, worker, reduced(attempt, rest), statistics(rest));
            case "keep" ->
                new Command.CommitAttempt(
                        attempt,
                        worker,
                        new AttemptResult.Intermediate(counters(rest), 10, number(rest, "version", 0), size(rest)));
            case "checked" -> new Command.CommitAttempt(attempt, worker, checked(rest));
            case "done" -> new Command.CommitAttempt(attempt, worker, new AttemptResult.Done(counters(rest)));
            case "cleaned" ->
                new Command.CommitAttempt(attempt, worker, new AttemptResult.Cleaned(rest.contains("published")));
            case "fail" ->
                new Command.FailAttempt(
                        attempt, worker, new Failure(Failure.Kind.valueOf(rest.get(0)), text(rest, 1), "log"));
            case "storage-full" ->
                new Command.FailAttempt(
                        attempt,
                        worker,
                        new Failure(Failure.Kind.ENVIRONMENT, "no space", "log", Optional.empty(), Blob.EMPTY, true));
            case "time-out" -> new Command.TimeOutAttempt(attempt, worker, Long.parseLong(rest.get(0)), "log");
            case "fail-at" ->
                new Command.FailAttempt(
                        attempt,
                        worker,
                        new Failure(
                                Failure.Kind.valueOf(rest.get(0)),
                                text(rest, 2),
                                "log",
                                Optional.of(new PoisonRecord(Long.parseLong(rest.get(1)), "record " + rest.get(1)))));
            case "upload" ->
                new Command.ReportUpload(attempt, worker, UploadResult.valueOf(rest.get(0)), text(rest, 1));
            case "release" -> new Command.ReleaseAttempt(attempt, worker, new ReleaseReason.ByWorker(text(rest, 0)));
            case "killed" ->
                new Command.ReleaseAttempt(attempt, worker, new ReleaseReason.ByWorker(text(rest, 0)), true);
            default -> throw new IllegalArgumentException("no such command: " + verb);
        };
    }

    /** Registers two workers and plans job-1 as {@code words} specify. */
    static List<Command> setup(List<String> words) {
        List<Command> commands = new ArrayList<>();
        commands.add(parse(List.of("register", "w1", "a")));
        commands.add(parse(List.of("register", "w2", "b")));
        List<String> submit = new ArrayList<>(List.of("submit", "t1"));
        submit.addAll(words);
        commands.add(parse(submit));
        commands.add(parse(List.of("assign", "job-1/plan/0", "w1@1")));
        List<String> splits = new ArrayList<>(List.of("splits", "job-1/plan/0/0", "w1@1", "0"));
        for (int i = 0; i < number(words, "maps", 0); i++) {
            splits.add("split" + i);
        }
        commands.add(parse(splits));
        List<String> plan = new ArrayList<>(List.of("plan", "job-1/plan/0/0", "w1@1"));
        plan.addAll(words);
        commands.add(parse(plan));
        return commands;
    }

    private static Command submit(List<String> words) {
        String token = words.get(0);
        String output = value(words, "output", "/out/" + token);
        JobSpec.Options options = new JobSpec.Options(
                number(words, "failures", 4),
                number(words, "losses", 100),
                !words.contains("no-speculation"),
                number(words, "timeout", 600_000),
                number(words, "deadline", 0),
                number(words, "skip", 0),
                number(words, "checkpoints", 30_000),
                new HoldPolicy(number(words, "hold-after", 60_000), number(words, "hold-for", 86_400_000)));
        JobSpec spec = new JobSpec(
                value(words, "name", "count"),
                words.contains("runtime") ? new JobSpec.Program.Plugin("hadoop") : JobSpec.Program.builtIn("wordcount"),
                List.of(),
                Collections.nCopies(
                        number(words, "long-arguments", 0), new JobSpec.Argument("text", "x".repeat(65_000))),
                List.of(new JobSpec.Input("/in", "in")),
                output.equals("-") ? Optional.empty() : Optional.of(output(output, words)),
                options);
        TreeMap<String, String> labels = new TreeMap<>();
        words.stream()
                .filter(word -> word.startsWith("label="))
                .map(word -> word.split("=", 3))
                .forEach(label -> labels.put(label[1], label[2]));
        return new Command.SubmitJob(
                token,
                spec.with(new JobOrigin(
                        value(words, "by", ""),
                        labels,
                        value(words, "principal", ""),
                        value(words, "role", "").equals("operate"),
                        Long.parseLong(value(words, "fingerprint", "0")),
                        Priority.valueOf(value(words, "priority", "NORMAL")),
                        JobOrigin.Paths.UNKNOWN)));
    }

    private static AttemptStatistics statistics(List<String> words) {
        return new AttemptStatistics(number(words, "ran", 0), value(words, "hot", ""), 1_000);
    }

    private static Command register(List<String> words) {
        WorkerProfile profile = new WorkerProfile(
                value(words, "address", words.get(0) + ":1"),
                "machine",
                "/tmp",
                number(words, "slots", 2),
                "test",
                words.contains("preemptible"),
                resources(value(words, "offers", "")));
        List<AttemptId> kept = words.stream()
                .filter(word -> word.startsWith("job-"))
                .map(TranscriptCommands::attempt)
                .toList();
        return new Command.RegisterWorker(
                new WorkerId(words.get(0)), words.get(1), profile, number(words, "epoch", 0), kept);
    }

    private static Command splits(AttemptId attempt, WorkerRef worker, List<String> words) {
        List<Blob> splits = new ArrayList<>();
        for (String split : words.subList(1, words.size())) {
            splits.add(Blob.copyOf(split.getBytes(StandardCharsets.UTF_8)));
        }
        return new Command.AddSplits(attempt, worker, Integer.parseInt(words.get(0)), splits);
    }

    private static PlanSummary plan(List<String> words) {
        return new PlanSummary(
                        number(words, "maps", 0),
                        number(words, "reduces", 0),
                        !words.contains("random"),
                        words.contains("publishes") || (!words.contains("unpublished") && !words.contains("output=-")),
                        Blob.EMPTY,
                        1,
                        100)
                .adapting(sizing(words), words.contains("tentative"))
                .withNeeds(needs(words));
    }

    /** Parses {@code needs=MAPS/REDUCES/LATER}. */
    private static List<Resources> needs(List<String> words) {
        String needs = value(words, "needs", "");
        return needs.isEmpty()
                ? List.of()
                : Stream.of(needs.split("/")).map(TranscriptCommands::resources).toList();
    }

    /** Parses a list such as {@code gpu:1,memory:512,max:2}, with memory in MiB. */
    private static Resources resources(String text) {
        Resources all = Resources.NONE;
        for (String entry : text.isEmpty() ? List.<String>of() : List.of(text.split(","))) {
            String name = entry.substring(0, entry.indexOf(':'));
            int count = Integer.parseInt(entry.substring(name.length() + 1));
            all = switch (name) {
                case "max" -> all.maxTasks(count);
                case "memory" -> all.memory((long) count << 20);
                default -> all.with(name, count);
            };
        }
        return all;
    }

    private static Optional<ReduceSizing> sizing(List<String> words) {
        List<StepId> merged = Stream.of(value(words, "merges", ""))
                .filter(id -> !id.isEmpty())
                .map(StepId::parse)
                .toList();
        int parallelism = number(words, "parallelism", -1);
        return parallelism < 0
                ? Optional.empty()
                : Optional.of(new ReduceSizing(parallelism, merged, number(words, "probe", 0), 0));
    }

    /** With {@code all-in=N}, all measured bytes are in that partition. */
    private static ShuffleSize size(List<String> words) {
        long bytes = (long) number(words, "mib", 0) << 20;
        int hot = number(words, "all-in", -1);
        return new ShuffleSize(bytes, new TreeMap<>(hot < 0 ? Map.of() : Map.of(hot, bytes)));
    }

    private static Optional<NextStep> next(List<String> words) {
        String from = value(words, "next", "");
        List<StepId> keeps = Stream.of(value(words, "keeps", "").split(","))
                .filter(id -> !id.isEmpty())
                .map(StepId::parse)
                .toList();
        return from.isEmpty()
                ? Optional.empty()
                : Optional.of(new NextStep(Blob.copyOf(from.getBytes(StandardCharsets.UTF_8)), keeps));
    }

    private static AttemptResult mapped(AttemptId attempt, List<String> words) {
        boolean part = words.contains("part");
        return new AttemptResult.Mapped(
                counters(words),
                part ? 0 : 10,
                part || words.contains("side-file") ? Optional.of(part("part-m", attempt)) : Optional.empty(),
                size(words),
                number(words, "checksum", 0));
    }

    private static AttemptResult reduced(AttemptId attempt, List<String> words) {
        return new AttemptResult.Reduced(counters(words), part("part-r", attempt), number(words, "version", 0));
    }

    private static PartMetadata part(String prefix, AttemptId attempt) {
        return new PartMetadata(
                String.format(Locale.ROOT, "%s-%05d", prefix, attempt.task().index()), 1, 10, 0);
    }

    private static CounterSet counters(List<String> words) {
        TreeMap<String, Long> values = new TreeMap<>();
        for (String word : words) {
            int colon = word.indexOf(':');
            if (colon > 0 && !word.startsWith("needs=")) {
                values.put(word.substring(0, colon), Long.valueOf(word.substring(colon + 1)));
            }
        }
        return new CounterSet(values);
    }

    private static TaskId task(String text) {
        String[] parts = text.split("/");
        return new TaskId(
                StepId.parse(parts[0]),
                TaskKind.valueOf(parts[1].toUpperCase(Locale.ROOT)),
                Integer.parseInt(parts[2]));
    }

    private static AttemptId attempt(String text) {
        int slash = text.lastIndexOf('/');
        return task(text.substring(0, slash)).attempt(Integer.parseInt(text.substring(slash + 1)));
    }

    private static WorkerRef worker(String text) {
        int at = text.indexOf('@');
        return new WorkerRef(new WorkerId(text.substring(0, at)), Long.parseLong(text.substring(at + 1)));
    }

    private static Command outage(List<String> words) {
        List<String> masters = words.subList(1, words.size());
        return new Command.RecordEvent(new Observation.Outage(Long.parseLong(words.get(0)), masters));
    }

    private static String text(List<String> words, int from) {
        return String.join(" ", words.subList(Math.min(from, words.size()), words.size()));
    }

    private static int number(List<String> words, String key, int otherwise) {
        return Integer.parseInt(value(words, key, String.valueOf(otherwise)));
    }

    private static String value(List<String> words, String key, String otherwise) {
        for (String word : words) {
            if (word.startsWith(key + "=")) {
                return word.substring(key.length() + 1);
            }
        }
        return otherwise;
    }

    private static JobSpec.Output output(String path, List<String> words) {
        return words.contains("partitions")
                ? new JobSpec.Output.Files(path, false, List.of(new JobSpec.Output.Table("", List.of())))
                : JobSpec.Output.files(path);
    }
}
