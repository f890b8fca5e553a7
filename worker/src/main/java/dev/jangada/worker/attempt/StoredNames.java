package dev.jangada.worker.attempt;

import dev.jangada.protocol.HeldOutputsCodec;
import dev.jangada.protocol.v1.AttemptRef;
import dev.jangada.protocol.v1.MapOutputs;
import dev.jangada.protocol.v1.ResultDescription;
import dev.jangada.protocol.v1.StepDescription;
import dev.jangada.protocol.v1.StoredPart;
import dev.jangada.protocol.v1.StoredResult;
import dev.jangada.protocol.v1.WorkerLocation;
import dev.jangada.protocol.v1.WorkerToken;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Names the files of stored outputs. {@code docs/internals/formats/stored-outputs.md} describes them. */
public final class StoredNames {
    /** Matches a step id (with a step number, except for the first step), a dot, and any suffix. */
    private static final Pattern FILE = Pattern.compile("(job-[0-9]+(?:-([0-9]{1,9}))?)\\.(.*)");

    private StoredNames() {}

    /**
     * Returns the name of an output, such as {@code job-7-3.map-12-0.e1}. It determines the content. It includes the
     * epoch of the worker, because masters that were recovered from a loss of data may reuse an attempt id, but never
     * an epoch.
     */
    public static String of(AttemptRef output, long epoch) {
        return output.getJob() + "." + AttemptNames.fileName(output) + ".e" + epoch;
    }

    /**
     * Returns a predicate for the files that a step's planner deletes. It keeps the files of this and later steps,
     * because the plan attempt may be stale.
     */
    public static Predicate<String> obsolete(StepDescription step) {
        Set<String> kept = new HashSet<>(step.getPruning().getRetainedList());
        Set<String> reduced = new HashSet<>(step.getPruning().getReducedList());
        return file -> {
            Matcher name = FILE.matcher(file);
            if (!step.hasPruning() || !name.matches()) {
                return false;
            }
            if (kept.contains(name.group(1))) {
                return reduced.contains(name.group(1)) && name.group(3).startsWith("map-");
            }
            return name.group(2) == null || Integer.parseInt(name.group(2)) < step.getNumber();
        };
    }

    /** Describes a result in the checkpoint as a result whose workers have all left. */
    public static ResultDescription describe(StoredResult result) {
        ResultDescription.Builder description = ResultDescription.newBuilder().setCount(result.getParts());
        Map<WorkerToken, HeldOutputsCodec.Encoder> held = new LinkedHashMap<>();
        for (int part = 0; part < result.getParts(); part++) {
            StoredPart file = result.getFiles(part);
            description.setStage(file.getStage());
            held.computeIfAbsent(
                            WorkerToken.newBuilder().setEpoch(file.getEpoch()).build(), HeldOutputsCodec.Encoder::new)
                    .add(part, file.getAttemptNumber());
        }
        MapOutputs.Builder parts =
                MapOutputs.newBuilder().setJob(result.getStep()).setToVersion(1);
        held.forEach((holder, outputs) -> parts.addHeld(outputs.encode())
                .addDeparted(holder)
                .addWorkers(WorkerLocation.newBuilder().setWorker(holder).setAddress(HeldOutputsCodec.NO_ADDRESS)));
        return description.setParts(parts).build();
    }
}
