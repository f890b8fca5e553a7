package dev.jangada.master.ratis.faults;

import dev.jangada.common.DaemonThreads;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.apache.ratis.thirdparty.io.grpc.Context;

/**
 * Holds the messages between masters, and delivers each when the current rule says so. Guarded by this object's lock.
 */
final class Network implements AutoCloseable {
    /** Decides about each message when it is sent. */
    interface Rule {
        Fate of(Message message);
    }

    /**
     * What happens to a message.
     *
     * @param delayMillis how long it travels; negative if it is dropped
     * @param isOvertaken whether later messages of its stream may arrive before it
     */
    record Fate(long delayMillis, boolean isOvertaken) {
        static final Fate PASS = after(0);
        static final Fate DROP = after(-1);

        /** The message waits until it is released. */
        static final Fate HOLD = after(TimeUnit.HOURS.toMillis(1));

        static Fate after(long millis) {
            return new Fate(millis, false);
        }
    }

    private static final class Held {
        final Message message;
        final boolean isOvertaken;
        long dueNanos;

        Held(Message message, Fate fate) {
            this.message = message;
            this.isOvertaken = fate.isOvertaken();
            this.dueNanos = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(fate.delayMillis());
        }
    }

    private final List<Held> held = new ArrayList<>();
    private final ScheduledExecutorService timer = DaemonThreads.scheduler("network");
    private Rule rule = message -> Fate.PASS;

    Network() {
        var unused = timer.scheduleWithFixedDelay(this::deliverDue, 5, 5, TimeUnit.MILLISECONDS);
    }

    /** Applies a rule to all messages that are sent from now on. */
    synchronized void apply(Rule next) {
        rule = next;
    }

    /** Removes the rule, and delivers all messages. */
    synchronized void heal() {
        rule = message -> Fate.PASS;
        held.forEach(each -> each.dueNanos = System.nanoTime());
        deliverDue();
    }

    synchronized void send(Message message) {
        Fate fate = message.kind() == Message.Kind.END ? Fate.PASS : rule.of(message);
        if (fate.delayMillis() >= 0) {
            held.add(new Held(message, fate));
            deliverDue();
        }
    }

    /** Returns the first waiting message of each stream. */
    synchronized List<Message> waiting() {
        Set<Object> streams = new HashSet<>();
        return held.stream()
                .map(each -> each.message)
                .filter(message -> streams.add(message.stream()))
                .toList();
    }

    /** Delivers a waiting message now. */
    synchronized void release(Message message) {
        held.stream().filter(each -> each.message.equals(message)).forEach(each -> each.dueNanos = System.nanoTime());
        deliverDue();
    }

    private synchronized void deliverDue() {
        Set<Object> blocked = new HashSet<>();
        Set<Object> unfinished = new HashSet<>();
        List<Message> due = new ArrayList<>();
        long now = System.nanoTime();
        held.removeIf(each -> {
            Object stream = each.message.stream();
            boolean mustWait =
                    each.message.kind() == Message.Kind.END ? unfinished.contains(stream) : blocked.contains(stream);
            if (!mustWait && now - each.dueNanos >= 0) {
                return due.add(each.message);
            }
            unfinished.add(stream);
            if (!each.isOvertaken) {
                blocked.add(stream);
            }
            return false;
        });
        due.forEach(Network::deliver);
    }

    private static void deliver(Message message) {
        try {
            // In the root context, a message arrives even if its sender has given up.
            Context.ROOT.run(message.deliver());
        } catch (RuntimeException e) {
            // The call has been closed, so the message is lost.
        }
    }

    @Override
    public void close() {
        timer.shutdownNow();
    }
}
