package dev.jangada.master.leader;

import dev.jangada.core.command.ClusterEvent;
import dev.jangada.core.command.Command;
import dev.jangada.master.replication.FatalErrorHandler;
import dev.jangada.master.replication.NotLeadingException;
import dev.jangada.master.replication.ReplicatedCore;
import dev.jangada.protocol.v1.Hello;
import dev.jangada.protocol.v1.Report;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One term led by this master, as a loop: a single thread takes events from the inbox, gives them to a
 * {@link LeaderTerm}, which does all the work, and lets it act. The public methods are thread-safe and only put events
 * into the inbox. Heartbeats do not wake the loop: thousands a second would keep it and the threads of the network busy
 * with waking each other. They are taken in with what comes next, at the next tick at the latest.
 *
 * <p>The inbox is bounded: clients by {@link LeaderSettings#waitingCommands}, workers by {@link WorkerChannel#MESSAGES_AHEAD} messages each (one more is asked for when one is taken in), batches by {@link CommandBatcher#BATCHES_IN_FLIGHT}.
 */
public final class LeaderSession {
    private static final Logger LOG = LoggerFactory.getLogger(LeaderSession.class);
    private static final int MAX_EVENTS_PER_ROUND = 1_024;

    private final long term;
    private final LeaderContext context;
    private final ConcurrentLinkedQueue<LeaderEvent> inbox = new ConcurrentLinkedQueue<>();
    private final AtomicInteger waitingCommands = new AtomicInteger();
    private final LeaderTerm leading;
    private final Thread loop;

    /** Written by the loop, once: why no more commands are taken. */
    private volatile @Nullable NotLeadingException over;

    private LeaderSession(
            long term, long outageMillis, ReplicatedCore core, LeaderContext context, LeaderMeters meters) {
        this.term = term;
        this.context = context;
        this.leading = new LeaderTerm(term, outageMillis, core, context, meters, this::enqueue);
        this.loop = new Thread(this::run, "leader-" + context.self() + "-" + term);
        this.loop.setDaemon(true);
    }

    /** Begins to lead {@code term}; nobody led for {@code outageMillis} before. */
    public static LeaderSession start(
            long term, long outageMillis, ReplicatedCore core, LeaderContext context, LeaderMeters meters) {
        LeaderSession session = new LeaderSession(term, outageMillis, core, context, meters);
        session.loop.start();
        return session;
    }

    /** The term that it leads. */
    public long term() {
        return term;
    }

    /** What this leader knows and does not replicate. */
    public SoftState soft() {
        return leading.soft();
    }

    /** Commands and batches on their way, for metrics: a look from outside, which may be off by a few. */
    public int waitingCommands() {
        return waitingCommands.get();
    }

    /**
     * Has a command decided.
     *
     * @return completes with the core's answer; exceptionally with {@link NotLeadingException} (whether the command was
     *     applied is then unknown) or {@link OverloadedException} (it was not)
     */
    public CompletableFuture<CommandResult> submit(Command command) {
        CompletableFuture<CommandResult> answer = new CompletableFuture<>();
        if (waitingCommands.incrementAndGet() > context.settings().waitingCommands()) {
            waitingCommands.decrementAndGet();
            answer.completeExceptionally(new OverloadedException("the leader has "
                    + context.settings().waitingCommands() + " requests to answer already: try again later"));
            return answer;
        }
        var unused = answer.whenComplete((decided, error) -> waitingCommands.decrementAndGet());
        enqueue(new LeaderEvent.CommandSubmitted(command, answer));
        NotLeadingException ended = over;
        if (ended != null) {
            answer.completeExceptionally(ended); // the loop may have looked into the inbox for the last time
        }
        return answer;
    }

    /** Puts {@code event} into the journal; completes when that is done or can't be, for nothing depends on it. */
    public CompletableFuture<Boolean> record(ClusterEvent event) {
        return submit(new Command.RecordEvent(event)).handle((decided, failure) -> failure == null);
    }

    /** A worker said Hello on a stream. */
    public void helloReceived(WorkerChannel channel, Hello hello) {
        enqueue(channel, new LeaderEvent.HelloReceived(channel, hello));
    }

    /** A worker reported. */
    public void reportReceived(WorkerChannel channel, Report report) {
        LeaderEvent event = new LeaderEvent.ReportReceived(channel, report);
        if (WorkerReports.isHeartbeat(report)) {
            inbox.add(event);
            endIfOver(channel);
        } else {
            enqueue(channel, event);
        }
    }

    /** A stream takes messages again. */
    public void writable(WorkerChannel channel) {
        enqueue(channel, new LeaderEvent.Writable(channel));
    }

    /** A stream is no more. */
    public void streamClosed(WorkerChannel channel) {
        enqueue(channel, new LeaderEvent.StreamClosed(channel));
    }

    private void enqueue(WorkerChannel channel, LeaderEvent event) {
        enqueue(event);
        endIfOver(channel);
    }

    private void enqueue(LeaderEvent event) {
        inbox.add(event);
        LockSupport.unpark(loop);
    }

    private void endIfOver(WorkerChannel channel) {
        if (over != null) {
            channel.end();
        }
    }

    /** Ends the term: every stream ends, and who waits for an answer hears that this master does not lead. */
    public void end(String why) {
        enqueue(new LeaderEvent.TermEnded(why));
    }

    /** Waits until the loop has ended. */
    public void join() throws InterruptedException {
        loop.join();
    }

    private void run() {
        try {
            while (leading.over().isEmpty()) {
                takeIn();
                if (leading.over().isEmpty()) {
                    leading.act();
                }
            }
            leading.over().ifPresent(this::stop);
        } catch (InterruptedException e) {
            end(new NotLeadingException("this master stops"));
        } catch (RuntimeException | Error e) {
            LOG.error("leader loop of term {} failed; the master stops", term, e);
            end(new NotLeadingException("this leader failed: " + e));
            context.fatal()
                    .end(
                            FatalErrorHandler.INVARIANT_BROKEN,
                            "the leader's loop of term " + term + " met a bug: report it",
                            e);
        }
    }

    /** Takes in all that is there, after waiting for something if there is nothing. */
    private void takeIn() throws InterruptedException {
        long wait = leading.dueInMillis();
        if (wait > 0 && inbox.isEmpty()) {
            LockSupport.parkNanos(this, TimeUnit.MILLISECONDS.toNanos(wait));
        }
        if (Thread.interrupted()) {
            throw new InterruptedException();
        }
        LeaderEvent event = inbox.poll();
        for (int taken = 0; event != null && leading.over().isEmpty(); taken++) {
            leading.take(event);
            event = taken < MAX_EVENTS_PER_ROUND ? inbox.poll() : null;
        }
    }

    private void end(NotLeadingException why) {
        leading.stop(why);
        stop(why);
    }

    private void stop(NotLeadingException why) {
        over = why;
        for (LeaderEvent event = inbox.poll(); event != null; event = inbox.poll()) {
            if (event instanceof LeaderEvent.CommandSubmitted asked) {
                asked.answer().completeExceptionally(why);
            } else if (event instanceof LeaderEvent.HelloReceived greeted) {
                greeted.channel().end();
            }
        }
    }
}
