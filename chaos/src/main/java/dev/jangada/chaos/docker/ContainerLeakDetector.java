package dev.jangada.chaos.docker;

import dev.jangada.chaos.cluster.LeakDetector;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

/** Finds files and processes that finished jobs have left behind in a container cluster. */
final class ContainerLeakDetector {
    private final ContainerCluster cluster;

    ContainerLeakDetector(ContainerCluster cluster) {
        this.cluster = cluster;
    }

    /** Describes each leaked file or process. Call it only while no job is live. */
    List<String> find() throws IOException {
        List<Path> homes = cluster.workers().stream()
                .map(worker -> cluster.home(worker).resolve(worker))
                .toList();
        List<String> found = LeakDetector.files(cluster.data(), homes);
        for (String node : cluster.nodes()) {
            strays(node, found);
        }
        return found;
    }

    /** A container's process 1 starts one child. Any further child is an orphan. */
    private void strays(String node, List<String> found) {
        String container = cluster.container(node);
        long first = cluster.engine().pid(container);
        List<DockerEngine.ContainerProcess> children = cluster.engine().processes(container).stream()
                .filter(process -> process.parent() == first)
                .sorted(java.util.Comparator.comparingLong(DockerEngine.ContainerProcess::pid))
                .toList();
        children.stream()
                .skip(1)
                .forEach(stray -> found.add("in " + node + " the process " + stray.pid() + ": " + stray.command()));
    }
}
