package dev.jangada.chaos.process;

import dev.jangada.chaos.cluster.ProcessCluster;
import dev.jangada.chaos.fault.Injection;
import dev.jangada.chaos.fault.PlannedFault;
import dev.jangada.chaos.fault.Preemption;
import dev.jangada.chaos.fault.Roles;
import java.util.Optional;

/** Alternates between preempting any worker with notice, and a preemptible worker without. Used by one thread. */
final class PreemptInjector implements FaultInjector {
    private final ProcessCluster cluster;
    private boolean gaveNotice;

    PreemptInjector(ProcessCluster cluster) {
        this.cluster = cluster;
    }

    @Override
    public Optional<Injection> inject(PlannedFault fault, Roles roles) {
        Optional<String> preemptible =
                roles.workers().stream().filter(cluster::isPreemptible).findFirst();
        gaveNotice = !gaveNotice || preemptible.isEmpty();
        return gaveNotice ? roles.worker(fault.random()).map(this::withNotice) : preemptible.map(this::withoutNotice);
    }

    private Injection withNotice(String worker) {
        cluster.terminate(worker);
        if (!cluster.awaitEnd(worker, Preemption.NOTICE)) {
            cluster.kill(worker);
        }
        return Preemption.withNotice(worker, () -> cluster.launch(worker));
    }

    private Injection withoutNotice(String worker) {
        cluster.kill(worker);
        return Preemption.withoutNotice(worker, () -> cluster.launch(worker));
    }
}
