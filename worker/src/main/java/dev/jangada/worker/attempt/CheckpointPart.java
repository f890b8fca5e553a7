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
 * Names a part of a step's result in the checkpoints of its job. The name says all about the content: a result never changes, and no
 * id of a step is used twice. So it does not matter which attempt has written the file, or how late.
 *
 * @param step the id of the step that has made it
 * @param part its index in the result
 */
public record CheckpointPart(String step, int part) {

    /** The id of a step, with its number unless it is the first; a storage may add something while it writes. */
    private static final Pattern FILE = Pattern.compile("(job-[0-9]+(?:-([0-9]{1,9}))?)\\..*");

    /** What a map of a step that writes a checkpoint copies. */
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

    /** Tells which files the planner of a step deletes. It spares those of later steps, for it may run long after its time. */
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

    /** The name of its file. */
    public String file() {
        return step + "." + part;
    }

    /** By which masters are told that it can't be read. */
    public AttemptRef reference() {
        return AttemptRef.newBuilder()
                .setJob(step)
                .setStage(TaskStage.MAP)
                .setIndex(part)
                .build();
    }
}
