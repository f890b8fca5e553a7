package dev.jangada.worker.job;

import dev.jangada.engine.input.FileRange;
import dev.jangada.engine.input.Split;
import dev.jangada.pipe.CommandScope;
import dev.jangada.pipe.IdleCommands;
import dev.jangada.protocol.v1.Assignment;
import dev.jangada.protocol.v1.AttemptRef;
import dev.jangada.protocol.v1.TaskStage;
import dev.jangada.storage.upload.UploadedFiles;
import dev.jangada.worker.attempt.AttemptControl;
import dev.jangada.worker.local.UntrustedFiles;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Provides one attempt's directories, identity and timeout to the commands that it runs. Owned by the attempt's thread.
 */
public final class AttemptCommands extends CommandScope {
    private final JobRuntime job;
    private final Map<String, String> variables;
    private final AttemptRef attempt;
    private final AttemptControl control;
    private List<FileRange> ranges = List.of();
    private @Nullable Path scratch;

    public AttemptCommands(JobRuntime job, Assignment assignment, AttemptControl control) {
        this.variables = assignment.getVariablesMap();
        this.job = job;
        this.attempt = assignment.getAttempt();
        this.control = control;
    }

    /** Sets the input of a map task. */
    public void reads(Split split) {
        ranges = split.ranges();
    }

    @Override
    public Path scratchDirectory() throws IOException {
        if (scratch == null) {
            scratch = job.makeWork(attempt);
        }
        return scratch;
    }

    @Override
    public Optional<Path> shippedFiles() throws IOException {
        return job.shippedFiles();
    }

    @Override
    public Map<String, String> variables() {
        Map<String, String> all = new HashMap<>(variables);
        PackedEnvironments.files(job).ifPresent(root -> all.put(ENVIRONMENT_VARIABLE, root.toString()));
        return all;
    }

    @Override
    public Optional<IdleCommands> idleCommands() {
        return Optional.of(job.idleCommands());
    }

    @Override
    public Path stepDirectory() throws IOException {
        return job.directory().makeRuntime();
    }

    @Override
    public String host() {
        return "worker " + job.context().worker().getWorker();
    }

    @Override
    public Task task() {
        return new Task(
                JobRuntime.owner(job.description()),
                attempt.getStage() == TaskStage.MAP,
                attempt.getIndex(),
                attempt.getNumber(),
                job.planned().getReduces());
    }

    @Override
    public List<Input> inputs() {
        return ranges.stream()
                .map(range -> new Input(
                        range.displayName(), uri(range), range.offset(), range.length(), !range.isBzip2Part()))
                .toList();
    }

    private static String uri(FileRange range) {
        if (UploadedFiles.isUploaded(range.path())) {
            return "file:" + range.displayName();
        }
        return range.path().startsWith("/") ? "file:" + range.path() : range.path();
    }

    @Override
    public void progressed() {
        control.progressed();
    }

    @Override
    public boolean isStopped() {
        return control.isStopped();
    }

    @Override
    public void close() throws IOException {
        super.close();
        if (scratch != null) {
            UntrustedFiles.deleteTree(scratch);
        }
    }
}
