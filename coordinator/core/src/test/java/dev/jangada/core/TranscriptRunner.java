package dev.jangada.core;

import static java.util.stream.Collectors.joining;

import dev.jangada.core.collection.MapOutputChange;
import dev.jangada.core.command.Command;
import dev.jangada.core.decide.Coordinator;
import dev.jangada.core.decide.Decision;
import dev.jangada.core.event.Event;
import dev.jangada.core.lifecycle.TransitionListener;
import dev.jangada.core.state.ClusterState;
import dev.jangada.core.state.Invariants;
import dev.jangada.core.state.Job;
import dev.jangada.core.state.Step;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * Runs a transcript. A line that starts with {@code $} is a command in the syntax of {@link TranscriptCommands}. The
 * lines after it are the expected output: one event per line, then the reply. {@code #} starts a comment.
 * {@code $ format N} sets the log format of the following entries.
 *
 * <p>After each command, the invariants are checked. Each command is also applied to a copy of the state that was just
 * restored from its image. A field that the image lacks makes the copy decide differently, or end in another state.
 */
final class TranscriptRunner {
    private static final long FIRST_MILLIS = 1_000;

    private final List<String> lines = new ArrayList<>();
    private final Coordinator coordinator;
    private long term = 1;
    private long index;
    private long millis = FIRST_MILLIS;
    private int format = LogFormat.latest();

    TranscriptRunner(TransitionListener listener) {
        this.coordinator = new Coordinator(new ClusterState(listener));
    }

    /** Returns the transcript with the core's actual output. */
    String play(String transcript) {
        for (String line : transcript.split("\n", -1)) {
            if (line.startsWith("$ ")) {
                lines.add(line);
                command(Arrays.asList(line.substring(2).trim().split(" +")));
            } else if (line.startsWith("#") || line.isEmpty()) {
                lines.add(line);
            }
        }
        return String.join("\n", lines);
    }

    private void command(List<String> words) {
        List<String> rest = words.subList(1, words.size());
        switch (words.get(0)) {
            case "clock" -> millis += Long.parseLong(rest.get(0));
            case "format" -> format = Integer.parseInt(rest.get(0));
            case "recovered" -> term = Generations.termBefore(Generations.of(term) + 1);
            case "term" -> {
                term++;
                apply(new Command.BeginTerm(rest.get(0), Long.parseLong(rest.get(1))), true);
            }
            case "same-term" -> apply(new Command.BeginTerm(rest.get(0), 0), true);
            case "show" -> lines.addAll(TranscriptFormatter.show(step(rest.get(0))));
            case "workers" -> lines.addAll(TranscriptFormatter.workers(coordinator.state()));
            case "journal" -> lines.addAll(TranscriptFormatter.journal(coordinator.state()));
            case "usage" -> lines.addAll(TranscriptFormatter.usage(coordinator.state()));
            case "history" -> lines.addAll(TranscriptFormatter.history(job(rest.get(0))));
            case "parts" -> lines.add("  " + step(rest.get(0)).committedParts());
            case "outputs-since" -> {
                List<MapOutputChange> changes = step(rest.get(0)).mapOutputsSince(Long.parseLong(rest.get(1)));
                changes.forEach(change -> lines.add("  " + TranscriptFormatter.tell(change)));
            }
            case "setup" -> {
                TranscriptCommands.setup(rest).forEach(each -> apply(each, false));
                lines.addAll(TranscriptFormatter.show(step("job-1")));
            }
            case "times" -> {
                for (int i = 0; i < Integer.parseInt(rest.get(0)); i++) {
                    List<String> again = new ArrayList<>(rest.subList(1, rest.size()));
                    int round = i;
                    again.replaceAll(word -> word.replace("{i}", String.valueOf(round)));
                    apply(TranscriptCommands.parse(again), false);
                }
                lines.add("  ...");
            }
            default -> apply(TranscriptCommands.parse(words), true);
        }
    }

    private void apply(Command command, boolean told) {
        index++;
        Coordinator restored =
                told ? new Coordinator(ClusterState.of(coordinator.state().image())) : null;
        Decision decision = coordinator.apply(stamp(), command);
        if (told) {
            decision.events().forEach(event -> lines.add("  " + TranscriptFormatter.tell((Record) event)));
            lines.add("  " + TranscriptFormatter.tell(decision.reply()));
        }
        if (restored != null) {
            check(command, decision, restored);
        }
    }

    private void check(Command command, Decision decision, Coordinator restored) {
        ClusterState state = coordinator.state();
        Invariants.check(state);
        if (!restored.apply(stamp(), command).equals(decision)
                || !restored.state().image().equals(state.image())) {
            String events = decision.events().stream().map(Event::toString).collect(joining("\n"));
            throw new AssertionError("the image misses something after " + command + "\n" + events);
        }
    }

    private EntryPosition stamp() {
        return new EntryPosition(term, index, millis, format);
    }

    private Step step(String id) {
        return coordinator.state().step(StepId.parse(id)).orElseThrow();
    }

    private Job job(String id) {
        return coordinator.state().job(new JobId(id)).orElseThrow();
    }
}
