package dev.jangada.worker.task.resume;

import com.google.protobuf.ByteString;
import dev.jangada.engine.input.FileRange;
import dev.jangada.engine.source.InputPattern;
import dev.jangada.engine.task.TaskException;
import dev.jangada.planner.JobGraph;
import dev.jangada.planner.physical.PlanCursor;
import dev.jangada.protocol.v1.CheckOutcome;
import dev.jangada.protocol.v1.CheckedInputs;
import dev.jangada.protocol.v1.FinishedWork;
import dev.jangada.protocol.v1.InputNoticeFact;
import dev.jangada.protocol.v1.PlannerPaths;
import dev.jangada.protocol.v1.RepairedFile;
import dev.jangada.protocol.v1.WorkChange;
import dev.jangada.storage.FileVersion;
import dev.jangada.storage.InputFile;
import dev.jangada.storage.OutputArea;
import dev.jangada.storage.StorageException;
import dev.jangada.worker.attempt.AttemptControl;
import dev.jangada.worker.job.JobInputs;
import dev.jangada.worker.job.JobListing;
import dev.jangada.worker.job.JobRuntime;
import dev.jangada.worker.job.ListedFiles;
import dev.jangada.worker.task.input.RepairedFiles;
import dev.jangada.worker.task.input.SplitStore;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Compares the inputs of a suspended job with its listing. Any change affects the first step, because the sizes of all
 * inputs determine the partitions and the joins of a job. Newer files are no change. Used once, by one thread.
 */
final class ChangedInputs {
    /** The result must fit into the replicated state. */
    private static final int MAX_REPAIRED_BYTES = 512 << 10;

    private final JobRuntime job;
    private final JobGraph graph;
    private final FinishedWork kept;
    private final PlannerPaths planned;
    private final AttemptControl control;
    private final JobListing listing;
    /** The inputs as they are now. */
    private final JobInputs inputs;

    private final CheckedInputs before;
    /** The inputs of the job if it keeps some work. */
    private final CheckedInputs.Builder continued;
    /** The inputs of the job if it starts over. */
    private final CheckedInputs.Builder fresh;

    private final InputNoticeFact.Builder notice = InputNoticeFact.newBuilder();
    private final List<WorkChange> changes = new ArrayList<>();

    ChangedInputs(JobRuntime job, JobGraph graph, FinishedWork kept, PlannerPaths planned, AttemptControl control) {
        this.job = job;
        this.graph = graph;
        this.kept = kept;
        this.planned = planned;
        this.control = control;
        this.listing = new JobListing(job, graph);
        this.inputs = JobInputs.of(
                job.request(), graph.inputNames(), PlanCursor.START, job.paths().storage());
        this.before = job.checkedInputs();
        this.continued = before.toBuilder().clearRevised();
        this.fresh = CheckedInputs.newBuilder().setGeneration(before.getGeneration() + 1);
        if (before.hasListing()) {
            fresh.setListing(before.getListing());
        }
    }

    /** Returns the changes of the inputs. Call it once, and before the other methods. */
    List<WorkChange> compare() throws IOException, TaskException {
        inputs.dataSets().forEach((name, version) -> {
            if (planned.getDataSetVersionsOrDefault(name, version.id()) != version.id()) {
                changes.add(change(1, false, "the data set " + name + " has a new version"));
            }
        });
        if (listing.isRecorded()) {
            if (kept.getListsAgain()) {
                listAgain();
            } else if (listing.hasNames()) {
                compareFiles();
            } else {
                compareState();
            }
        }
        return changes;
    }

    /** Returns the part of the check's outcome that describes the inputs, and replaces the states of the planners. */
    CheckOutcome.Builder outcome(Map<String, ByteString> revised) {
        return CheckOutcome.newBuilder()
                .setInputs(continued.putAllRevised(revised).build().toByteString())
                .setFreshInputs(fresh.build().toByteString())
                .setNotice(notice);
    }

    static WorkChange change(int step, boolean isIncompatible, String reason) {
        return WorkChange.newBuilder()
                .setStep(step)
                .setIncompatible(isIncompatible)
                .setReason(reason)
                .build();
    }

    private ListedFiles listAgain() throws StorageException {
        ListedFiles now = ListedFiles.list(inputs, graph);
        fresh.setListing(listing.record(now));
        return now;
    }

    private void compareState() throws StorageException {
        if (!listing.hasState(listAgain())) {
            notice.setChange("input files have been added, changed or removed");
            changes.add(change(1, true, notice.getChange()));
        }
    }

    /**
     * A job that starts over after a change gets a new listing. If it kept the old names:
     *
     * <ol>
     *   <li>Another job replaces the two parts of an input with three.
     *   <li>The resumed job reads two of the new parts, which together never were the input.
     * </ol>
     */
    private void compareFiles() throws IOException, TaskException {
        ListedFiles old = listing.files();
        ListedFiles.Comparison comparison = old.compare(inputs.ofFiles(), inputs.storage());
        if (comparison.changes().isEmpty()) {
            notice.setNewerFiles(comparison.current().countMissingFrom(old, inputs.ofFiles()));
            if (before.hasInputVersion()) { // An earlier resume kept results, and with them the old names.
                notice.setChange("an input file had changed before an earlier resume");
                listAgain();
            }
            return;
        }
        notice.setChange(comparison.changes().values().iterator().next());
        ListedFiles now = listAgain();
        ListedFiles revised = old;
        for (var change : comparison.changes().entrySet()) {
            InputPattern input = change.getKey();
            revised = isRead(input) ? revised.withVersionsOf(now, input) : revised.withFilesOf(now, input);
            addChange(input, change.getValue(), old.hasSameNames(revised, input));
        }
        notice.setNewerFiles(now.countMissingFrom(revised, inputs.ofFiles()));
        continueWith(revised);
    }

    /** Returns whether a step has been planned with the files of an input, under any of their names. */
    private boolean isRead(InputPattern input) {
        return inputs.ofFiles().stream()
                .anyMatch(other -> other.pattern().equals(input.pattern()) && planned.containsReadInputs(other.name()));
    }

    private void addChange(InputPattern input, String change, boolean hasSameNames) {
        changes.add(change(1, false, change));
        int reader = planned.getReadInputsOrDefault(input.name(), 0);
        if (reader > 0 && reader < kept.getStepNumber()) {
            changes.add(change(reader, true, change + " after a finished step read it"));
        } else if (reader > 0 && !hasSameNames) {
            changes.add(change(
                    reader, true, "files of the input " + input.displayName() + " were removed, emptied or filled"));
        }
    }

    private void continueWith(ListedFiles revised) throws IOException, TaskException {
        JobInputs.Listing all =
                new JobInputs(inputs.patterns(), ListedFiles.storage(() -> revised, inputs.storage())).list();
        continued
                .setListing(listing.record(revised))
                .setInputVersion(all.version(job.request().getOutput()))
                .setStep(kept.getStep())
                .clearRepaired()
                .putAllRepaired(repairedFiles(all.files()));
        if (continued.build().getSerializedSize() > MAX_REPAIRED_BYTES) {
            changes.add(change(kept.getStepNumber(), true, "too many input files have changed"));
            continued.clearRepaired();
        }
    }

    private Map<String, RepairedFile> repairedFiles(List<InputFile> listed) throws IOException, TaskException {
        Map<String, InputFile> files = new HashMap<>();
        listed.forEach(file -> files.put(file.path(), file));
        changed(kept.getCommittedSplitsList(), files).stream()
                .findFirst()
                .ifPresent(file -> changes.add(change(
                        kept.getStepNumber(),
                        true,
                        "the file " + file.displayName() + " has changed after a finished task read it")));
        Map<String, RepairedFile> repaired =
                new TreeMap<>(RepairedFiles.in(before, kept.getStep()).byPath());
        changed(kept.getOpenSplitsList(), files)
                .forEach(file -> repaired.put(
                        file.path(),
                        RepairedFile.newBuilder()
                                .setLength(file.length())
                                .setVersion(file.version())
                                .build()));
        return repaired;
    }

    private List<InputFile> changed(List<ByteString> splits, Map<String, InputFile> files)
            throws IOException, TaskException {
        RepairedFiles earlier = RepairedFiles.in(before, kept.getStep());
        OutputArea area = job.output().area();
        List<InputFile> changed = new ArrayList<>();
        for (ByteString split : splits) {
            control.check();
            for (FileRange range : earlier.applyTo(SplitStore.resolve(split.toByteArray(), area))
                    .ranges()) {
                InputFile file = files.get(range.path());
                if (file != null && !FileVersion.isSame(range.version(), file.version())) {
                    changed.add(file);
                }
            }
        }
        return changed;
    }
}
