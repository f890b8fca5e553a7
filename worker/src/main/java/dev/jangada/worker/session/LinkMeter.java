package dev.jangada.worker.session;

import com.google.protobuf.ByteString;
import dev.jangada.common.DaemonThreads;
import dev.jangada.protocol.Transport;
import dev.jangada.protocol.v1.LinkSample;
import dev.jangada.protocol.v1.WorkerGrpc;
import dev.jangada.protocol.v1.WorkerMetrics;
import dev.jangada.security.Security;
import dev.jangada.worker.inspect.HostUsage;
import io.grpc.ManagedChannel;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import java.io.IOException;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.util.List;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.IntConsumer;
import java.util.function.ToLongFunction;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Measures the speed of the worker's network link in kbit/s, by timing transfers to and from a master. A slow fetch
 * between two workers does not show which of them has the slow link. Thread-safe.
 */
final class LinkMeter {
    private static final Logger LOG = LoggerFactory.getLogger(LinkMeter.class);

    /** The leader does not tell higher speeds apart. */
    private static final long FAST = 48_000;

    /** The best transfer counts, because a pause of either process can delay a single one. */
    private static final int TRANSFERS = 3;

    private static final long CONNECT_MILLIS = 10_000;
    private static final long TRANSFER_MILLIS = 1_200;

    private final Security security;
    private final Semaphore idle = new Semaphore(1);

    /**
     * Masters take turns, so that one master with a slow link cannot make this one seem slow. Guarded by {@link #idle}.
     */
    private int turn;

    LinkMeter(Security security) {
        this.security = security;
    }

    /** Starts a measurement, unless one is running. Calls {@code result} on another thread, if the master answers. */
    void measure(List<String> masters, IntConsumer result) {
        if (idle.tryAcquire()) {
            DaemonThreads.start("link-meter", () -> {
                try {
                    List<String> remote =
                            masters.stream().filter(LinkMeter::isRemote).toList();
                    List<String> usable = remote.isEmpty() ? masters : remote;
                    result.accept(speedTo(usable.get(Math.floorMod(turn++, usable.size()))));
                } catch (StatusRuntimeException e) {
                    LOG.debug("the link was not measured: {}", e.getMessage()); // The leader asks again.
                } finally {
                    idle.release();
                }
            });
        }
    }

    private static boolean isRemote(String master) {
        try {
            InetAddress host = InetAddress.getByName(master.substring(0, master.lastIndexOf(':')));
            return !host.isLoopbackAddress() && NetworkInterface.getByInetAddress(host) == null;
        } catch (IOException e) {
            return false;
        }
    }

    /** Returns the speed of the first direction that is slow. */
    private int speedTo(String master) {
        ManagedChannel channel = MasterLink.channel(master, security);
        try {
            call(channel, LinkSample.getDefaultInstance(), CONNECT_MILLIS);
            ByteString padding = ByteString.copyFrom(new byte[Transport.LINK_SAMPLE_BYTES]);
            long up = speed(
                    channel,
                    LinkSample.newBuilder().setPadding(padding).build(),
                    WorkerMetrics.Builder::getNetworkSentBytes);
            return (int)
                    (up <= FAST / 4
                            ? up
                            : Math.min(
                                    up,
                                    speed(
                                            channel,
                                            LinkSample.newBuilder()
                                                    .setWantsPadding(true)
                                                    .build(),
                                            WorkerMetrics.Builder::getNetworkReceivedBytes)));
        } finally {
            channel.shutdownNow();
        }
    }

    /** Counts the host's other traffic too. Otherwise a fast link that serves many readers would seem slow. */
    private static long speed(
            ManagedChannel channel, LinkSample request, ToLongFunction<WorkerMetrics.Builder> traffic) {
        long best = 1;
        for (int i = 0; i < TRANSFERS && best < FAST; i++) {
            long before = traffic.applyAsLong(HostUsage.addTraffic(WorkerMetrics.newBuilder()));
            long begin = System.nanoTime();
            try {
                call(channel, request, TRANSFER_MILLIS);
            } catch (StatusRuntimeException e) {
                if (e.getStatus().getCode() != Status.Code.DEADLINE_EXCEEDED) {
                    throw e;
                }
            }
            long millis = Math.max(1, TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - begin));
            long bytes = traffic.applyAsLong(HostUsage.addTraffic(WorkerMetrics.newBuilder())) - before;
            // After a timeout, the result is an upper bound.
            best = Math.max(best, Math.max(bytes, Transport.LINK_SAMPLE_BYTES) * Byte.SIZE / millis);
        }
        return Math.min(FAST, best);
    }

    private static void call(ManagedChannel channel, LinkSample request, long timeoutMillis) {
        var unused = WorkerGrpc.newBlockingStub(channel)
                .withDeadlineAfter(timeoutMillis, TimeUnit.MILLISECONDS)
                .measureLink(request);
    }
}
