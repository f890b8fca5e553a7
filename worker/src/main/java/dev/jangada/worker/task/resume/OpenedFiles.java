package dev.jangada.worker.task.resume;

import dev.jangada.planner.graph.AttemptReads;
import dev.jangada.planner.graph.UnitScope;
import dev.jangada.planner.graph.UnitScope.Dependency;
import dev.jangada.protocol.v1.TaskStage;
import dev.jangada.protocol.v1.WorkChange;
import dev.jangada.storage.OutputArea;
import dev.jangada.storage.fs.FileStamp;
import dev.jangada.worker.attempt.AttemptControl;
import dev.jangada.worker.attempt.Outcomes;
import dev.jangada.worker.job.JobRuntime;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Records the files that the functions of a job have read by themselves, and compares them for a resume. Otherwise:
 *
 * <ol>
 *   <li>Five map tasks convert amounts with the rates in a file, and the sixth fails because a rate is missing.
 *   <li>The user replaces the file, and resumes the job.
 *   <li>The job succeeds, and its totals mix both versions of the rates.
 * </ol>
 *
 * <p>The map tasks and the reduce tasks of each step have a sequence of entries in the job's write-once store. An
 * attempt adds what these lack before it reports its success. A job that starts again gets new sequences. Thread-safe.
 */
public final class OpenedFiles {
    /** An attempt may have to read all entries of its sequence. The last one says that the sequence is full. */
    private static final int MAX_ENTRIES = 64;

    /** Exists if the job has any sequence, so that the check of another job reads nothing else. */
    private static final String MARKER = "opened";

    private final JobRuntime job;

    /**
     * What an attempt has added.
     *
     * @param version the version of the job, which each resume with changes increases
     * @param doubt why it may have read further files, or an empty string
     */
    private record Entry(int version, String doubt, Set<Dependency> files) {
        byte[] encode() throws IOException {
            ByteArrayOutputStream bytes = new ByteArrayOutputStream();
            DataOutputStream out = new DataOutputStream(bytes);
            out.writeInt(version);
            out.writeUTF(doubt);
            out.writeInt(files.size());
            for (Dependency file : files) {
                out.writeUTF(file.name());
                out.writeUTF(file.state());
            }
            return bytes.toByteArray();
        }

        static Entry decode(byte[] bytes) throws IOException {
            DataInputStream in = new DataInputStream(new ByteArrayInputStream(bytes));
            Entry entry = new Entry(in.readInt(), in.readUTF(), new LinkedHashSet<>());
            for (int left = in.readInt(); left > 0; left--) {
                entry.files().add(new Dependency(UnitScope.Kind.FILE, in.readUTF(), in.readUTF()));
            }
            return entry;
        }
    }

    public OpenedFiles(JobRuntime job) {
        this.job = job;
    }

    private String name(int step, boolean ofReduces, int index) {
        return MARKER + step + (ofReduces ? "r" : "m") + index + job.writeOnceSuffix();
    }

    /** Stores what an attempt of the current step has read. A planner counts as a map task. */
    public void record(AttemptReads reads, TaskStage stage) throws IOException {
        int version = job.description().getVersion();
        int step = Math.max(1, job.description().getStep().getPosition());
        Set<Dependency> missing = new LinkedHashSet<>(reads.files());
        String doubt = reads.doubt().orElse("");
        for (int index = 0; !missing.isEmpty() || !doubt.isEmpty(); index++) {
            OutputArea area = job.output().area();
            String name = name(step, stage == TaskStage.REDUCE, index);
            byte[] stored = area.readWriteOnce(name).orElse(null);
            if (stored == null) {
                Entry own = index < MAX_ENTRIES - 1
                        ? new Entry(version, doubt, missing)
                        : new Entry(version, "its tasks read too many different files", Set.of());
                area.createWriteOnce(MARKER, new byte[1]);
                stored = area.createWriteOnce(name, own.encode());
            }
            Entry entry = Entry.decode(stored);
            if (!entry.doubt().isEmpty()) {
                return; // These tasks run again in any case.
            }
            if (entry.version() == version) {
                missing.removeAll(entry.files());
            }
        }
    }

    /** Returns the first change that the files show in the steps up to the current one, if there is one. */
    List<WorkChange> changes(int currentStep, AttemptControl control) throws IOException {
        if (job.output().area().readWriteOnce(MARKER).isEmpty()) {
            return List.of();
        }
        for (int step = 1; step <= currentStep; step++) {
            for (boolean ofReduces : List.of(false, true)) {
                Optional<String> reason = reason(entries(step, ofReduces));
                control.progressed();
                if (reason.isPresent()) {
                    String clause = Outcomes.head(reason.get(), Outcomes.MESSAGE_LENGTH);
                    return List.of(ChangedInputs.change(step, false, clause).toBuilder()
                            .setOfReduces(ofReduces && step == currentStep)
                            .build());
                }
            }
        }
        return List.of();
    }

    private List<Entry> entries(int step, boolean ofReduces) throws IOException {
        List<Entry> entries = new ArrayList<>();
        while (entries.size() < MAX_ENTRIES) {
            Optional<byte[]> stored = job.output().area().readWriteOnce(name(step, ofReduces, entries.size()));
            if (stored.isEmpty()) {
                break;
            }
            entries.add(Entry.decode(stored.get()));
        }
        return entries;
    }

    /**
     * Only the last version of the job that has read a file counts. If an earlier one saw another state, a resume has
     * discarded its results, or was asked to keep them.
     */
    private static Optional<String> reason(List<Entry> entries) {
        Map<String, Integer> lastReader = new HashMap<>();
        entries.forEach(
                entry -> entry.files().forEach(file -> lastReader.merge(file.name(), entry.version(), Math::max)));
        for (Entry entry : entries) {
            for (Dependency file : entry.files()) {
                if (entry.version() == lastReader.getOrDefault(file.name(), 0) && !isUnchanged(file)) {
                    return Optional.of("the file " + file.name() + ", which a function reads, has changed");
                }
            }
        }
        return entries.stream()
                .map(Entry::doubt)
                .filter(doubt -> !doubt.isEmpty())
                .map(doubt -> doubt + ", and we cannot tell whether those files have changed")
                .findFirst();
    }

    private static boolean isUnchanged(Dependency file) {
        try {
            return FileStamp.of(Path.of(file.name())).equals(file.state());
        } catch (IOException | InvalidPathException e) {
            return false;
        }
    }
}
