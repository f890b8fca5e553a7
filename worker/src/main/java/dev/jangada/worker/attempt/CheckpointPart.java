package dev.jangada.worker.attempt;

import dev.jangada.protocol.v1.AttemptRef;
import dev.jangada.protocol.v1.ResultDescription;
import dev.jangada.protocol.v1.StepDescription;
import dev.jangada.protocol.v1.TaskStage;
import java.util.HashSet;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Names one part of a step's result in a job's checkpoints. The name determines the content, because results are
 * immutable and step ids are never reused. It therefore does not matter which attempt writes the file, or when.
 *
 * @param step the id of the step that produced the result
 * @param part the part's index in the result
 */
public record CheckpointPart(String step, int part) {

    /**
     * Matches a checkpoint file name: the step id (with a step number, except for the first step), a dot, and any
     * suffix.
     */
    private static final Pattern FILE = Pattern.compile("(job-[0-9]+(?:-([0-9]{1,9}))?)\\..*");

    /** Returns the part that a map task of a checkpoint step copies. */
    public static CheckpointPart copiedBy(StepDescription step, int map) {
        Set<String> copies = new HashSet<>(step.getCopiesList());
        int part = map;
        for (ResultDescription result : step.getResultsList()) {
            String id = result.getParts().getJob();
            if (copies.contains(id)) {
                if (part < result.getCount()) {
                    return new CheckpointPart(id, part);
                }
                part -= result.getCount();
            }
        }
        throw new IllegalArgumentException("step " + step.getNumber() + " has no part for map " + map + " to copy");
    }

    /**
     * Returns a predicate for the files that a step's planner deletes. It keeps the files of later steps, because the
     * plan attempt may be stale.
     */
    public static Predicate<String> superseded(StepDescription step) {
        Set<String> kept = new HashSet<>(step.getPruning().getKeptList());
        return file -> {
            Matcher name = FILE.matcher(file);
            if (!step.hasPruning() || !name.matches() || kept.contains(name.group(1))) {
                return false;
            }
            return name.group(2) == null || Integer.parseInt(name.group(2)) < step.getNumber();
        };
    }

    /** Returns the name of the part's file. */
    public String file() {
        return step + "." + part;
    }

    /** Returns the reference under which the part is reported as unreadable. */
    public AttemptRef reference() {
        return AttemptRef.newBuilder()
                .setJob(step)
                .setStage(TaskStage.MAP)
                .setIndex(part)
                .build();
    }
}
