package dev.jangada.worker.access;

import dev.jangada.protocol.JobRequests;
import dev.jangada.protocol.v1.JobDescription;
import dev.jangada.protocol.v1.JobRequest;
import dev.jangada.protocol.v1.WorkerOptions;
import dev.jangada.storage.StorageException;
import dev.jangada.storage.StorageProvider;
import dev.jangada.storage.routing.Storages;
import dev.jangada.storage.upload.UploadedFiles;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Decides whether this worker can confine the code of a job. It needs a sound sandbox and credentials that are limited
 * to the job, and the code must find the worker's identity nowhere else. Thread-safe.
 */
public final class Confinement {
    private final String sandboxProblem;
    private final MetadataService metadata;

    /**
     * Describes a worker.
     *
     * @param sandboxProblem why it has no sound sandbox, with the remedy; empty if it has one
     * @param environment its environment variables
     */
    public Confinement(String sandboxProblem, Map<String, String> environment) {
        this.sandboxProblem = sandboxProblem;
        this.metadata = new MetadataService(environment, Path.of("/sys"));
    }

    /**
     * Returns whether a job may run only where it is confined. A built-in job that was resumed with changes counts as
     * code, because it may have had jars that wrote its plan.
     */
    public static boolean isRequiredBy(JobDescription step) {
        JobRequest request = step.getRequest();
        boolean hasOnlyOurCode =
                (request.getProgram().hasBuiltIn() || request.getProgram().hasRemoval())
                        && request.getArtifactsCount()
                                == JobRequests.workerOptions(request).getUploadArtifacts()
                        && step.getVersion() == 0;
        return step.hasRights() && !step.getRights().getTrusted() && !hasOnlyOurCode;
    }

    /** Returns why this worker may not run a job, with both remedies. Blocks on the network. */
    public Optional<String> refusal(JobDescription step, String worker) throws StorageException {
        String user = PathRights.userOf(step.getRights());
        return (isRequiredBy(step) ? obstacle(step.getRequest()) : Optional.<String>empty())
                .map(why -> "Worker " + worker + " cannot confine the code of " + user + ", who is not trusted. " + why
                        + ". Or an operator trusts the user with the worker's identity: 'jangada access trust " + user
                        + "'. If all users trust each other: 'jangada access grant everyone all'.");
    }

    private Optional<String> obstacle(JobRequest request) throws StorageException {
        if (!sandboxProblem.isEmpty()) {
            return Optional.of("It has no working sandbox: " + sandboxProblem);
        }
        List<String> locations = locations(request);
        for (StorageProvider storage : Storages.providers()) {
            Optional<String> exposure = storage.exposure(locations.stream()
                    .filter(path -> Storages.providerOf(path).equals(Optional.of(storage)))
                    .toList());
            if (exposure.isPresent()) {
                return exposure;
            }
        }
        return metadata.address()
                .filter(any -> metadata.hasCredentials())
                .map(address -> "Code could get the machine's credentials from the metadata service at " + address
                        + ": block that address for the worker, or take the role from the machine, and give the worker"
                        + " a key or a pod's token");
    }

    private static List<String> locations(JobRequest request) {
        WorkerOptions options = JobRequests.workerOptions(request);
        return Stream.of(
                        request.getInputsList().stream().map(JobRequests::location),
                        options.getSideInputsList().stream(),
                        options.getDirectOutputsList().stream(),
                        Stream.of(JobRequests.location(request.getOutput()), options.getCache()))
                .flatMap(paths -> paths)
                .filter(path -> !Storages.isLocal(path) && !UploadedFiles.isUploaded(path))
                .toList();
    }
}
