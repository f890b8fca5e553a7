package dev.jangada.chaos.docker;

import dev.jangada.chaos.cluster.LeakDetector;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

/**
 * Finds files and processes that jobs in containers should have removed: in the files of a cluster of containers, and
 * among their processes.
 */
final class ContainerLeakDetector {
    private final ContainerCluster cluster;

    ContainerLeakDetector(ContainerCluster cluster) {
        this.cluster = cluster;
    }

    /** What is there now of any job, a sentence each; meant for a moment when none is live. */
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

    /** Process 1 of a container has one child of its own; what it has beside that was left by somebody who is gone. */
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
