package dev.jangada.chaos.process;

import dev.jangada.chaos.cluster.ProcessCluster;
import dev.jangada.chaos.cluster.Signals;
import dev.jangada.chaos.fault.ActiveFault;
import dev.jangada.chaos.fault.Impact;
import dev.jangada.chaos.fault.Injection;
import dev.jangada.chaos.fault.PlannedFault;
import dev.jangada.chaos.fault.Roles;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/** Limits a worker and its executors to about 5% of the time, by alternating SIGSTOP and SIGCONT. */
final class SlowInjector implements FaultInjector {
    private static final long RUN_MILLIS = 15;
    private static final long STAND_MILLIS = 285;

    private final ProcessCluster cluster;

    SlowInjector(ProcessCluster cluster) {
        this.cluster = cluster;
    }

    @Override
    public Optional<Injection> inject(PlannedFault fault, Roles roles) {
        Optional<String> worker = roles.worker(fault.random());
        return worker.flatMap(cluster::pid).flatMap(ProcessHandle::of).map(process -> slow(worker.get(), process));
    }

    private static Injection slow(String worker, ProcessHandle process) {
        CountDownLatch over = new CountDownLatch(1);
        Thread braking = new Thread(() -> brake(process, over), "chaos-slow");
        braking.setDaemon(true);
        braking.start();
        return new ActiveFault(worker + " runs only 5% of the time", Impact.slowing(List.of(worker)), () -> {
            over.countDown();
            braking.join();
        });
    }

    private static void brake(ProcessHandle process, CountDownLatch over) {
        try {
            boolean isOver = false;
            while (!isOver && process.isAlive()) {
                List<Long> pids = Stream.concat(Stream.of(process), process.descendants())
                        .map(ProcessHandle::pid)
                        .toList();
                pids.forEach(pid -> send(pid, true));
                isOver = over.await(STAND_MILLIS, TimeUnit.MILLISECONDS);
                pids.forEach(pid -> send(pid, false));
                isOver = isOver || over.await(RUN_MILLIS, TimeUnit.MILLISECONDS);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private static void send(long pid, boolean stop) {
        try {
            if (stop) {
                Signals.stop(pid);
            } else {
                Signals.resume(pid);
            }
        } catch (IllegalStateException e) {
            // The executor has just exited.
        }
    }
}
