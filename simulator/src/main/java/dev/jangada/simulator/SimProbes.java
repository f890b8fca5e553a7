package dev.jangada.simulator;

import dev.jangada.protocol.v1.ProbeRequest;
import dev.jangada.protocol.v1.ProbeResults;
import dev.jangada.protocol.v1.ProbeTarget;
import dev.jangada.protocol.v1.Report;
import dev.jangada.protocol.v1.WorkerMessage;
import dev.jangada.simulator.event.EventQueue;
import dev.jangada.simulator.event.SimProcess;
import java.util.function.Consumer;

/** Answers the leader's requests to probe links, with the same connect timeout as a real worker. */
final class SimProbes {
    private static final long TIMEOUT = 2_000 * EventQueue.MILLI;

    private SimProbes() {}

    static void answer(Simulation sim, SimWorker self, ProbeRequest request, Consumer<WorkerMessage> reply) {
        ProbeResults.Builder results = ProbeResults.newBuilder().setId(request.getId());
        long duration = EventQueue.MILLI;
        for (ProbeTarget target : request.getTargetsList()) {
            SimProcess other = target.getWorker().isEmpty()
                    ? sim.master(target.getAddress())
                    : sim.workerAt(Integer.parseInt(target.getAddress()));
            if (other.isPaused() || !sim.network().isConnected(self.node(), other.node())) {
                duration = TIMEOUT;
                results.addErrors("no answer");
            } else {
                results.addErrors(other.isAlive() ? "" : "connection refused");
            }
        }
        WorkerMessage answer = WorkerMessage.newBuilder()
                .setReport(Report.newBuilder().setProbeResults(results))
                .build();
        sim.events().schedule(duration, self, "probed", () -> reply.accept(answer));
    }
}
