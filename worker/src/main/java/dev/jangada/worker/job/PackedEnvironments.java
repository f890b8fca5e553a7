package dev.jangada.worker.job;

import dev.jangada.api.Command;
import dev.jangada.pipe.CommandException;
import dev.jangada.pipe.CommandScope;
import dev.jangada.pipe.RunningCommand;
import dev.jangada.planner.check.CombinerCheck;
import dev.jangada.protocol.JobRequests;
import dev.jangada.protocol.v1.JobRequest;
import dev.jangada.protocol.v1.WorkerOptions;
import dev.jangada.storage.InputFile;
import dev.jangada.storage.ReadableFile;
import dev.jangada.storage.StorageException;
import dev.jangada.worker.local.SandboxDirectory;
import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * The unpacked environments of a worker. An executor unpacks one, because that runs the user's code. Each user
 * therefore has a separate copy. The worker's session thread owns the instance, which evicts them.
 */
public final class PackedEnvironments {
    /** The worker follows no links below a directory of this name. */
    private static final String ROOT = "environments/job.writable/";

    private static final int MAX_UNUSED = 3;

    /**
     * A waiting attempt prints lines, which count as progress. The files get their final path at once, because
     * conda-unpack writes it into them. tar refuses to write outside that path. The file $2 proves that the input was
     * whole and unchanged.
     */
    private static final String UNPACK = """
            mkdir -p "$0" && cd "$0" && exec 9>lock || exit; while flock -n 9; s=$?; [ $s = 1 ]; do echo; sleep 1; done
            [ $s = 0 ] || exit $s; [ -e ready ] && exit; rm -rf files && mkdir files && cd files && tar -xof - $1 &&
            cat >/dev/null && [ -e "$2" ] && chmod -R u+rwX . && PATH=$0/files/bin:$PATH &&
            { [ ! -f bin/conda-unpack ] || bin/conda-unpack; } && : >../ready""";

    private final Path worker;
    private final Consumer<Path> deletion;
    private final List<Path> leastRecentFirst = new ArrayList<>();

    /** Passes the environments of earlier processes, whose files were never synced, to {@code deletion}. */
    public PackedEnvironments(Path worker, Consumer<Path> deletion) {
        this.worker = worker;
        this.deletion = deletion;
        Stream.ofNullable(worker.resolve(ROOT).toFile().listFiles())
                .flatMap(Stream::of)
                .forEach(this::evict);
    }

    /** Keeps the environments of the open jobs, and a few recent ones. Call it before a job's attempts start. */
    public void keep(Stream<JobRequest> jobs) {
        List<Path> needed =
                jobs.flatMap(job -> directory(worker, job).stream()).distinct().toList();
        leastRecentFirst.removeAll(needed);
        leastRecentFirst.addAll(needed);
        while (leastRecentFirst.size() > needed.size() + MAX_UNUSED) {
            evict(leastRecentFirst.remove(0).toFile());
        }
    }

    /** Renames the directory first, because the next job may need it again before it is deleted. */
    private void evict(File directory) {
        File trash = new File(directory.getParent(), UUID.randomUUID().toString());
        if (directory.renameTo(trash)) {
            deletion.accept(trash.toPath());
        }
    }

    /** Returns the directory for a job's environment, if it has one. It need not exist. */
    public static Optional<Path> directory(Path worker, JobRequest job) {
        WorkerOptions options = JobRequests.workerOptions(job);
        if (options.getEnvironment().isEmpty()) {
            return Optional.empty();
        }
        String key = job.getSubmitter() + "\0" + options.getEnvironment() + "\0" + options.getEnvironmentVersion();
        // In a sandbox, an executor takes sandboxes/ID/job.writable for the worker's directory.
        Path root =
                SandboxDirectory.contains(worker) ? worker.resolve("../../..").normalize() : worker;
        String hash =
                UUID.nameUUIDFromBytes(key.getBytes(StandardCharsets.UTF_8)).toString();
        return Optional.of(root.resolve(ROOT + hash));
    }

    /** Returns the root of a job's environment, if it has been unpacked. */
    static Optional<Path> files(JobRuntime job) {
        Optional<Path> own = directory(job.context().directory(), job.request());
        return own.filter(path -> Files.exists(path.resolve("ready"))).map(path -> path.resolve("files"));
    }

    /**
     * Unpacks a job's environment unless that has been done, or waits for that. A built-in job must run no user code.
     */
    public static void prepare(JobRuntime job, CommandScope scope) throws IOException, InterruptedException {
        Path own = directory(job.context().directory(), job.request()).orElse(null);
        if (own == null || job.isBuiltIn() || files(job).isPresent()) {
            return;
        }
        WorkerOptions options = JobRequests.workerOptions(job.request());
        String path = options.getEnvironment();
        String codec = path.endsWith(".zst") ? "--zstd" : path.endsWith("gz") ? "-z" : "";
        Path checked = scope.scratchDirectory().resolve("environment-checked");
        Command script = Command.of("/bin/sh", "-c", UNPACK, own.toString(), codec, checked.toString());
        try (ReadableFile in = job.paths().storage().open(path);
                var tar = RunningCommand.start(
                        script.partialInput(), "the command that unpacks it", List.of(), line -> {})) {
            byte[] block = new byte[1 << 20];
            in.expect(0, in.length());
            for (long at = 0, n; files(job).isEmpty() && (n = in.read(at, block, 0, block.length)) >= 0; at += n) {
                tar.input().write(block, 0, (int) n);
                tar.sendIfFull();
            }
            if (InputFile.versionSum(job.paths().storage().list(path)) != options.getEnvironmentVersion()) {
                throw StorageException.permanent("It has changed: to use it, repeat the job's command with --resume.");
            }
            Files.createFile(checked);
            tar.finish(CombinerCheck.NO_CONTEXT);
        } catch (CommandException e) {
            throw StorageException.temporary(scope.host() + " cannot unpack " + path + ": " + e.getMessage(), e);
        } catch (StorageException e) {
            String problem = scope.host() + " cannot use the environment " + path + ", which all workers must see. ";
            throw e.retryable() ? e : new UnsharedPathException(problem + e.getMessage(), e);
        }
    }
}
