package dev.jangada.worker.task.input;

import dev.jangada.engine.input.FileRange;
import dev.jangada.engine.input.Split;
import dev.jangada.protocol.v1.CheckedInputs;
import dev.jangada.protocol.v1.RepairedFile;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * The input files that changed after a step was planned and before any committed task read them.
 *
 * <p>The planned boundaries within such a file may no longer be valid. The task that had the start of the file
 * therefore reads all of it, and the others read none of it. Task numbers and the order of the records stay the same.
 */
public record RepairedFiles(Map<String, RepairedFile> byPath) {
    /** Returns the files that were repaired during a step. Later steps are planned with the new files. */
    public static RepairedFiles in(CheckedInputs inputs, String step) {
        return new RepairedFiles(inputs.getStep().equals(step) ? inputs.getRepairedMap() : Map.of());
    }

    /** Returns what a task reads in place of its planned split. */
    public Split applyTo(Split planned) {
        List<FileRange> ranges = new ArrayList<>();
        for (FileRange range : planned.ranges()) {
            RepairedFile file = byPath.get(range.path());
            if (file == null) {
                ranges.add(range);
            } else if (range.offset() == 0) {
                ranges.add(new FileRange(
                                range.path(),
                                range.displayName(),
                                0,
                                file.getLength(),
                                range.firstLine(),
                                file.getVersion())
                        .withSurvey(range.survey()));
            }
        }
        return new Split(planned.number(), planned.source(), ranges, planned.data(), planned.parts());
    }
}
