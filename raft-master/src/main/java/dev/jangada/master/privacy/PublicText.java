package dev.jangada.master.privacy;

import com.google.protobuf.Descriptors.FieldDescriptor;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Lists the text about a job that every user may see: ids, names, paths and states. Numbers are all public. */
final class PublicText {
    /** The fields of text, by the name of their message. */
    private static final Map<String, Set<String>> FIELDS = Stream.of(
                    "ResponseHeader cluster_id master leader_id master_addresses",
                    "AttemptRef job",
                    "WorkerToken worker",
                    "JobInfo id name submitter labels trace_id remaining_in",
                    "JobProgram class_name built_in runtime",
                    "InputPath path display_name name",
                    "DataSetRef warehouse name",
                    "FilesOutput path",
                    "ResultOutput path",
                    "StepsInfo id call",
                    "SuspensionInfo finished_work",
                    "ExplainJobResponse waiting",
                    "HistoryEntry kind",
                    "TaskInfo state step",
                    "AttemptInfo state reason",
                    "StageDistribution step attempt",
                    "StepTime id call outcome joins",
                    "ListAttemptsResponse next",
                    "AttemptRow id state worker",
                    "JobGraphResponse notes",
                    "GraphNode id title subtitle state",
                    "GraphEdge from to",
                    "StepNode operator line operators",
                    "StepSource input input_names",
                    "StepJoin strategy reason",
                    "StepLoop line",
                    "StepLabel call",
                    "StepSummary call outcome",
                    "StageSummary measures",
                    "AttemptSpan state worker",
                    "WorkerShare worker",
                    "EventInfo kind subject label",
                    "OfJob job name submitter",
                    "ProblemBegan kind subject",
                    "ProblemEnded kind subject",
                    "CallsRefused subject reason",
                    "Cancelled user comment",
                    "FilledDisks worker",
                    "TimedOut worker",
                    "PreemptedByPriority job",
                    "PreemptedByShare job user other_user",
                    "WorkerUnavailable worker",
                    "WorkerUnsuitable worker job location",
                    "JobStateChanged to",
                    "LeaderChanged leader",
                    "AttemptEnded state",
                    "OutputsLost step",
                    "ReduceOutputLost job",
                    "TaskRequeued job reason",
                    "RecordSkipped job",
                    "StepBegan step",
                    "JoinSplit step")
            .map(line -> line.split(" ", 2))
            .collect(Collectors.toUnmodifiableMap(parts -> parts[0], parts -> Set.of(parts[1].split(" "))));

    /** The engine's own counters. The name of any other may hold a key, a column or a value. */
    private static final Pattern COUNTER =
            Pattern.compile("(map|combine|reduce|spilled|sorted|shuffle|output)(\\.(input|output|batched|encoded))?"
                    + "\\.(records|bytes|groups|keys)"
                    + "|jangada\\.(records\\.skipped|loops\\.unconverged|data\\.fetched\\.bytes"
                    + "|storage\\.(throttled|failed|waited\\.millis))");

    private PublicText() {}

    static boolean has(FieldDescriptor field) {
        return FIELDS.getOrDefault(field.getContainingType().getName(), Set.of())
                .contains(field.getName());
    }

    static boolean hasCounter(String name) {
        return COUNTER.matcher(name).matches();
    }
}
