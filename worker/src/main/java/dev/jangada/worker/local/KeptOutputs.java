package dev.jangada.worker.local;

import dev.jangada.engine.run.RunFile;
import dev.jangada.engine.task.CorruptSegmentException;
import dev.jangada.protocol.v1.AttemptRef;
import dev.jangada.protocol.v1.TaskStage;
import dev.jangada.worker.attempt.AttemptNames;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The finished outputs that earlier processes have left in a worker's directory. They are kept outside all sandboxes,
 * at the paths that a worker without a sandbox uses. The caller must hold the lock on the directory.
 *
 * @param epoch the epoch in which they were written; 0 if there are none
 * @param outputs the attempts that wrote them
 */
public record KeptOutputs(long epoch, List<AttemptRef> outputs) {
    private static final Logger LOG = LoggerFactory.getLogger(KeptOutputs.class);

    /** The masters accept no more than this. */
    private static final int MAX_OUTPUTS = 50_000;

    /**
     * After this time only indexes are verified, so that jobs do not stop waiting. Readers verify every byte anyway.
     */
    private static final Duration MAX_READING = Duration.ofSeconds(10);

    /** A job can create any name in its sandbox, and the masters would refuse a worker that offers a malformed one. */
    private static final Pattern STEP = Pattern.compile("job-[0-9]{1,18}(-([2-9]|[1-9][0-9]{1,8}))?");

    private static final Pattern FILE = Pattern.compile("(map|reduce)-(0|[1-9][0-9]{0,5})-(0|[1-9][0-9]{0,5})\\.run");

    public KeptOutputs {
        outputs = List.copyOf(outputs);
    }

    /** The name of an output, below any directory with the layout of a worker's directory. */
    private record Output(long epoch, AttemptRef attempt) {
        Path in(Path root) {
            return JobDirectory.of(root, epoch, attempt.getJob()).mapOutput(attempt);
        }
    }

    private static List<Output> list(Path root) {
        List<Output> outputs = new ArrayList<>();
        Path epochs = root.resolve(WorkerDirectory.EPOCHS);
        for (String epoch : LogReader.names(epochs)) {
            for (String step :
                    epoch.matches("[1-9][0-9]{0,17}") ? LogReader.names(epochs.resolve(epoch)) : List.<String>of()) {
                for (String file :
                        LogReader.names(epochs.resolve(epoch).resolve(step).resolve("out"))) {
                    Matcher name = FILE.matcher(file);
                    if (name.matches() && STEP.matcher(step).matches()) {
                        TaskStage stage = TaskStage.valueOf(name.group(1).toUpperCase(Locale.ROOT));
                        outputs.add(new Output(
                                Long.parseLong(epoch),
                                AttemptNames.ref(
                                        step,
                                        stage,
                                        Integer.parseInt(name.group(2)),
                                        Integer.parseInt(name.group(3)))));
                    }
                }
            }
        }
        return outputs;
    }

    private static boolean belongsTo(Output output, String job) {
        return (output.attempt().getJob() + "-").startsWith(job + "-");
    }

    /**
     * Moves a job's outputs out of its sandbox, which is about to be deleted. Each file stays on its disk. Files that
     * name another job stay behind, because the job could have forged them.
     */
    static void rescue(Path worker, String job) {
        List<Path> roots = SandboxDirectory.rootsOf(worker, job);
        for (int i = 0; i < roots.size(); i++) {
            Path sandbox = roots.get(i);
            Path disk = i == 0
                    ? worker
                    : Objects.requireNonNull(sandbox.getParent()).getParent();
            for (Output output : list(sandbox)) {
                try {
                    if (belongsTo(output, job) && Files.notExists(output.in(worker))) {
                        SandboxFiles.moveOut(output.in(sandbox), output.in(Objects.requireNonNull(disk)));
                        link(worker, disk, output);
                    }
                } catch (IOException e) {
                    LOG.warn("output={} is not kept: {}", AttemptNames.text(output.attempt()), e.toString());
                }
            }
        }
    }

    /** Links to an output on another disk from the directory in which readers look for it. */
    private static void link(Path first, Path disk, Output output) throws IOException {
        if (!disk.equals(first)) {
            JobDirectory.of(first, output.epoch(), output.attempt().getJob()).link(output.in(disk), output.attempt());
        }
    }

    /** Returns whether a worker has kept outputs of a job. They can enter only a sandbox in which nothing runs yet. */
    public static boolean existFor(Path worker, String job) {
        return list(worker).stream().anyMatch(output -> belongsTo(output, job));
    }

    /** Gives a new sandbox hard links to the kept outputs of its job. The worker keeps the files themselves. */
    static void share(SandboxDirectory sandbox, String job) throws IOException {
        for (Output output : list(sandbox.worker())) {
            if (belongsTo(output, job) && Files.exists(output.in(sandbox.worker()))) {
                Path file = output.in(sandbox.worker()).toRealPath();
                Path root = sandbox.otherRoots().stream()
                        .filter(other -> file.startsWith(other.resolve("../..").normalize()))
                        .findFirst()
                        .orElse(sandbox.writable());
                Files.createDirectories(Objects.requireNonNull(output.in(root).getParent()));
                try {
                    Files.createLink(output.in(root), file);
                } catch (IOException | UnsupportedOperationException e) {
                    Files.copy(file, output.in(root));
                }
                link(sandbox.writable(), root, output);
            }
        }
    }

    /**
     * Verifies the outputs of the latest epoch, and deletes all other files of attempts. Outputs are never synced, so a
     * power cut can leave any recent one incomplete. The newest are therefore read first.
     *
     * @param roots the worker's directory, and then its directories in memory and on other disks
     */
    static KeptOutputs recover(List<Path> roots) throws IOException {
        Path worker = roots.get(0);
        List<Output> found = list(worker);
        long epoch = found.stream().mapToLong(Output::epoch).max().orElse(0);
        record Dated(Output output, long millis) {}
        List<Output> newestFirst = found.stream()
                .filter(output -> output.epoch() == epoch)
                .map(output -> new Dated(output, output.in(worker).toFile().lastModified()))
                .sorted(Comparator.comparingLong(Dated::millis).reversed())
                .limit(MAX_OUTPUTS)
                .map(Dated::output)
                .toList();
        long deadline = System.nanoTime() + MAX_READING.toNanos();
        List<AttemptRef> intact = new ArrayList<>();
        Set<Path> wanted = new HashSet<>();
        for (Output output : newestFirst) {
            try {
                Path file = fileOf(output, roots);
                verify(file, System.nanoTime() - deadline < 0);
                intact.add(output.attempt());
                addWithParents(output.in(worker), wanted);
                addWithParents(file, wanted);
            } catch (IOException | CorruptSegmentException e) {
                LOG.warn("output={} is not offered: {}", AttemptNames.text(output.attempt()), e.getMessage());
            }
        }
        deleteExcept(worker.resolve(WorkerDirectory.EPOCHS), wanted);
        for (Path root : roots.subList(1, roots.size())) {
            deleteExcept(root, wanted);
        }
        if (!intact.isEmpty()) {
            LOG.info(
                    "{} outputs of epoch {} are still in {}, and are offered to the leader",
                    intact.size(),
                    epoch,
                    worker);
        }
        return new KeptOutputs(intact.isEmpty() ? 0 : epoch, intact);
    }

    /** Follows a link only to a directory that this process has locked, because any other can be deleted. */
    private static Path fileOf(Output output, List<Path> roots) throws IOException {
        Path name = output.in(roots.get(0));
        Path file = Files.isSymbolicLink(name) ? Files.readSymbolicLink(name) : name;
        if (roots.stream().map(output::in).noneMatch(file::equals)) {
            throw new IOException(file + " is on a disk that the worker no longer uses");
        }
        return file;
    }

    private static void verify(Path file, boolean readsAll) throws IOException, CorruptSegmentException {
        try (FileChannel in = UntrustedFiles.open(file)) {
            if (readsAll) {
                RunFile.copy(in, file.toString(), file.toString(), (bytes, offset, length) -> {});
            } else {
                RunFile.open(file);
            }
        }
    }

    private static void addWithParents(Path file, Set<Path> paths) {
        Path path = file;
        while (path != null && paths.add(path)) {
            path = path.getParent();
        }
    }

    private static void deleteExcept(Path directory, Set<Path> wanted) throws IOException {
        for (String name : LogReader.names(directory)) {
            Path entry = directory.resolve(name);
            if (wanted.contains(entry)) {
                deleteExcept(entry, wanted);
            } else {
                UntrustedFiles.deleteTree(entry);
            }
        }
    }

    /** Returns whether a directory with the layout of a worker's directory holds any output. */
    static boolean existIn(Path root) {
        return !list(root).isEmpty();
    }
}
