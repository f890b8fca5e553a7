package dev.jangada.worker.job;

import dev.jangada.planner.physical.PlanCursor;
import dev.jangada.protocol.JobRequests;
import dev.jangada.protocol.v1.JobRequest;
import dev.jangada.protocol.v1.TaskStage;
import dev.jangada.storage.Storage;
import dev.jangada.storage.routing.Storages;
import dev.jangada.storage.upload.InputUpload;
import dev.jangada.storage.upload.UploadedFiles;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * Provides the storage for one step's attempts, and checks that this worker sees the same files at the job's paths as
 * the planner did. A successful check is not repeated within the step. Thread-safe.
 */
public final class JobPaths {
    private final Storage storage;
    private volatile boolean isOutputChecked;
    private volatile boolean areInputsChecked;

    JobPaths(JobRuntime job, JobRequest request, ArtifactPaths artifacts) {
        UploadedFiles.Artifacts upload = () -> {
            List<Path> all = artifacts.paths(request.getArtifactsList());
            return all.subList(all.size() - InputUpload.ARTIFACTS, all.size());
        };
        Storage files = JobRequests.workerOptions(request).getUploadArtifacts() == InputUpload.ARTIFACTS
                ? new UploadedFiles(upload, Storages.byPath())
                : Storages.byPath();
        this.storage = new ExportedRows(job, files);
    }

    /** Returns how many of a job's artifacts are jars. Its shipped files follow, and then its uploaded inputs. */
    public static int jarCount(JobRequest request) {
        return Math.max(0, JobRequests.jarCount(request.getArtifactsCount(), JobRequests.workerOptions(request)));
    }

    public Storage storage() {
        return storage;
    }

    /** Throws if this worker does not share the job's output directory with the planner. */
    public void checkOutput(JobRuntime job) throws IOException {
        Optional<PathFingerprints> planner = isOutputChecked ? Optional.empty() : elsewhere(job);
        if (planner.isPresent()) {
            planner.get().checkOutput(job.context(), job.output());
            isOutputChecked = true;
        }
    }

    /** Throws if this worker no longer sees the staging directory. Any worker may lose its mount, even the planner. */
    public void checkOutputAgain(JobRuntime job) throws IOException {
        Optional<PathFingerprints> planner = PathFingerprints.in(job.description());
        if (planner.isPresent()
                && Storages.isLocal(JobRequests.location(job.request().getOutput()))) {
            planner.get().checkOutput(job.context(), job.output());
        }
    }

    /**
     * Throws if this worker does not share the job's inputs with the planner. Called for steps that read the inputs.
     */
    public void checkInputs(JobRuntime job, JobListing listing, TaskStage stage) throws IOException {
        // A reduce task does not need the inputs. But if the planner found no files, there is no map task to check
        // them.
        if (areInputsChecked || (stage == TaskStage.REDUCE && !job.stepPlan().isWhole() && listing.hasLocalFiles())) {
            return;
        }
        listing.checkShared();
        Optional<PathFingerprints> planner = elsewhere(job);
        if (planner.isPresent()) {
            planner.get().checkDataSets(job.context(), JobInputs.of(job.request(), PlanCursor.START, storage));
        }
        areInputsChecked = true;
    }

    private static Optional<PathFingerprints> elsewhere(JobRuntime job) {
        return PathFingerprints.in(job.description()).filter(view -> !view.isOfMachine(job.context()));
    }
}
