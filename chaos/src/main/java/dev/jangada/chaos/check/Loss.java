package dev.jangada.chaos.check;

import dev.jangada.protocol.v1.EventInfo;
import dev.jangada.protocol.v1.HistoryEntry;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * A fence, or work that must be repeated, as recorded in the cluster's journal or a job's history.
 *
 * @param kind the kind of loss
 * @param count the number of fences, tasks or rollbacks
 * @param workers the workers that the record names, as holder or as reporter; may be empty
 * @param text the record's message
 */
public record Loss(Kind kind, int count, Set<String> workers, String text) {
    /** Records name a worker with its epoch, as in {@code w1@3} or {@code w1 (epoch 3)}. */
    private static final Pattern WORKER = Pattern.compile("([A-Za-z0-9._-]+)(?:@| \\(epoch )[0-9]+");

    private static final Pattern COUNT = Pattern.compile("[0-9][0-9,]*");

    /** The kind of loss. */
    public enum Kind {
        /** A worker was suspected or fenced. */
        FENCE,
        /** A running attempt was interrupted. This is reported, but needs no explanation. */
        ATTEMPT,
        /** Finished tasks of the current step have to run again. */
        TASKS,
        /** A job was rolled back, so whole steps run again. */
        ROLLBACK
    }

    /** Copies the set. */
    public Loss {
        workers = Set.copyOf(workers);
    }

    /** Reads an event of the kind {@code WORKER_LOST}. */
    static Loss of(EventInfo fence) {
        String worker = fence.getSubject().substring(fence.getSubject().indexOf('/') + 1);
        return new Loss(Kind.FENCE, 1, Set.of(worker), fence.getText());
    }

    /** Reads an entry of a job's history; empty if it is not about repeated work. */
    static Optional<Loss> of(String job, HistoryEntry entry, List<String> workers) {
        String text = job + ": " + entry.getText();
        Set<String> named = WORKER.matcher(entry.getText())
                .results()
                .map(match -> match.group(1))
                .filter(workers::contains)
                .collect(Collectors.toSet());
        Optional<Loss> attempt = Optional.of(new Loss(Kind.ATTEMPT, 1, named, text));
        return switch (entry.getKind()) {
            case "OUTPUT_LOST" -> Optional.of(new Loss(Kind.TASKS, leadingNumber(entry.getText()), named, text));
            case "STEPS_UNDONE" -> Optional.of(new Loss(Kind.ROLLBACK, 1, named, text));
            // The history has no separate kind of entry for lost results of reduce tasks.
            case "TASK_REQUEUED" ->
                entry.getText().contains("its output was lost")
                        ? Optional.of(new Loss(Kind.TASKS, 1, named, text))
                        : attempt.filter(loss -> text.contains("released its attempt"));
            case "ATTEMPT_LOST" -> attempt;
            case "ATTEMPT_FAILED" -> attempt.filter(loss -> !text.contains("FAILED (USER_CODE)"));
            default -> Optional.empty();
        };
    }

    /** Returns false if the record gives another cause than a job's wait for a worker. That of a reduce task gives none. */
    boolean mayBeGivenUp() {
        return workers.isEmpty() || text.contains("did not return in time");
    }

    private static int leadingNumber(String text) {
        Matcher number = COUNT.matcher(text);
        return number.lookingAt() ? Integer.parseInt(number.group().replace(",", "")) : 1;
    }
}
