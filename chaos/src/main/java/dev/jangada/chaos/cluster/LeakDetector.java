package dev.jangada.chaos.cluster;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Finds files and processes that jobs should have removed: looked for in the files and processes of a cluster on this
 * machine.
 */
public final class LeakDetector {
    /** Beside an output: see docs/internals/formats/output.md. */
    private static final Pattern STAGING = Pattern.compile("\\..+\\.jangada-.+");

    private final ProcessCluster cluster;

    LeakDetector(ProcessCluster cluster) {
        this.cluster = cluster;
    }

    /** What is there now of any job, a sentence each; meant for a moment when none is live. */
    List<String> find(Path outputs) throws IOException {
        List<String> found =
                files(outputs, cluster.workers().stream().map(cluster::home).toList());
        strayProcesses(found);
        return found;
    }

    /**
     * Describes the staging directories and the workers' files of jobs, in a list that the caller may change.
     *
     * @param outputs the directory that the outputs are in, or whose directory {@code out} they are in
     * @param workerHomes the directories of the workers
     */
    public static List<String> files(Path outputs, List<Path> workerHomes) throws IOException {
        List<String> found = new ArrayList<>();
        staging(outputs, found);
        for (Path home : workerHomes) {
            runFiles(home, found);
        }
        return found;
    }

    private static void staging(Path outputs, List<String> found) throws IOException {
        List<Path> candidates = new ArrayList<>(list(outputs));
        candidates.addAll(list(outputs.resolve("out")));
        for (Path file : candidates) {
            if (STAGING.matcher(file.getFileName().toString()).matches()) {
                found.add("the staging directory " + file);
            }
        }
    }

    private static void runFiles(Path home, List<String> found) throws IOException {
        for (Path job : list(home.resolve("jobs"))) {
            found.add("the sandbox of the job " + job.getFileName() + " at " + job);
        }
        for (Path epoch : list(home.resolve("epochs"))) {
            for (Path job : list(epoch)) {
                found.add("files of the job " + job.getFileName() + " in " + job);
            }
        }
    }

    /** Processes that were started for this cluster, by their command lines, and have no node above them. */
    private void strayProcesses(List<String> found) {
        Map<String, Long> nodes = cluster.pids();
        Set<Long> known = new HashSet<>(nodes.values());
        for (long pid : nodes.values()) {
            ProcessHandle.of(pid).ifPresent(node -> node.descendants().forEach(child -> known.add(child.pid())));
            ProcessHandle.of(pid).flatMap(ProcessHandle::parent).ifPresent(wrapper -> known.add(wrapper.pid()));
        }
        known.add(ProcessHandle.current().pid());
        String mark = cluster.directory().resolve("nodes").toString();
        ProcessHandle.allProcesses()
                .filter(process -> !known.contains(process.pid()))
                .filter(process -> process.info().commandLine().orElse("").contains(mark))
                .forEach(process -> found.add("the process " + process.pid() + ": "
                        + process.info().commandLine().orElse("")));
    }

    private static List<Path> list(Path directory) throws IOException {
        try (Stream<Path> files = Files.list(directory)) {
            return files.sorted().toList();
        } catch (NoSuchFileException e) {
            return List.of();
        }
    }
}
