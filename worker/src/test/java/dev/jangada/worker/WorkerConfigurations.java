package dev.jangada.worker;

import java.time.Duration;

/** Variations of a worker's configuration. */
final class WorkerConfigurations {
    private WorkerConfigurations() {}

    static WorkerConfiguration with(WorkerConfiguration usual, Duration drainGrace, boolean keepsOutputsInMemory) {
        return new WorkerConfiguration(
                usual.id(),
                usual.masters(),
                usual.directory(),
                usual.slots(),
                usual.dataPort(),
                usual.executors(),
                drainGrace,
                usual.hostId(),
                keepsOutputsInMemory,
                usual.cacheBytes(),
                usual.isPreemptible(),
                usual.resources(),
                usual.isEmbedded());
    }
}
