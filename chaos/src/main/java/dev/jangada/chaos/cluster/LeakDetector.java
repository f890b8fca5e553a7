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

/** Finds files and processes that finished jobs have left behind in a local cluster. */
public final class LeakDetector {
    /** The name of a staging directory, which is created beside the output. */
    private static final Pattern STAGING = Pattern.compile("\\..+\\.jangada-.+");

    private final ProcessCluster cluster;

    public LeakDetector(ProcessCluster cluster) {
        this.cluster = cluster;
    }

    /** Describes each leaked file or process. Call it only while no job is live. */
    List<String> find(Path outputs) throws IOException {
        List<String> found =
                files(outputs, cluster.workers().stream().map(cluster::home).toList());
        strayProcesses(found);
        return found;
    }

    /**
     * Describes the leaked staging directories and worker files, in a mutable list.
     *
     * @param outputs the directory that contains the outputs, directly or in its subdirectory {@code out}
     * @param workerHomes the workers' directories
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

    /** Finds processes whose command line refers to this cluster but that do not descend from a node. */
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
