package dev.jangada.master.leader;

import dev.jangada.core.command.Command;
import dev.jangada.core.journal.Observation;
import dev.jangada.master.replication.FatalErrorHandler;
import dev.jangada.master.replication.NotLeadingException;
import dev.jangada.master.replication.ReplicatedCore;
import dev.jangada.protocol.v1.Hello;
import dev.jangada.protocol.v1.Report;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs the leader loop for one term. A single thread takes events from an inbox and passes them to a
 * {@link LeaderTerm}, which does the work. The public methods are thread-safe and only add events to the inbox.
 *
 * <p>Heartbeats do not wake the loop, because thousands of wake-ups per second are expensive. They are processed with
 * the next other event, or at the next tick.
 *
 * <p>The inbox is bounded. Client commands are limited by {@link LeaderSettings#waitingCommands}, each worker by
 * {@link WorkerChannel#MESSAGES_AHEAD}, and batch results by {@link CommandBatcher#BATCHES_IN_FLIGHT}.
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
    private final AtomicLong rounds = new AtomicLong();

    /** The reason why commands are no longer accepted. Written once, by the loop. */
    private volatile @Nullable NotLeadingException over;

    private LeaderSession(
            long term, long outageMillis, ReplicatedCore core, LeaderContext context, LeaderMeters meters) {
        this.term = term;
        this.context = context;
        this.leading = new LeaderTerm(term, outageMillis, core, context, meters, this::enqueue);
        this.loop = new Thread(this::run, "leader-" + context.self() + "-" + term);
        this.loop.setDaemon(true);
    }

    /** Starts the loop for {@code term}. {@code outageMillis} is the time for which the cluster had no leader. */
    public static LeaderSession start(
            long term, long outageMillis, ReplicatedCore core, LeaderContext context, LeaderMeters meters) {
        LeaderSession session = new LeaderSession(term, outageMillis, core, context, meters);
        session.loop.start();
        return session;
    }

    /** Returns the Raft term of this session. */
    public long term() {
        return term;
    }

    /** Returns the number of rounds that the loop has begun, or empty if it has ended. */
    OptionalLong rounds() {
        return loop.isAlive() ? OptionalLong.of(rounds.get()) : OptionalLong.empty();
    }

    /** Returns the leader's unreplicated state. */
    public SoftState soft() {
        return leading.soft();
    }

    /** Returns the approximate number of submitted commands that have no result yet, for metrics. */
    public int waitingCommands() {
        return waitingCommands.get();
    }

    /**
     * Submits a command to the replicated core.
     *
     * @return the core's reply. The future fails with {@link NotLeadingException} if the command may or may not have
     *     been applied, and with {@link OverloadedException} if it was not applied.
     */
    public CompletableFuture<CommandResult> submit(Command command) {
        CompletableFuture<CommandResult> answer = new CompletableFuture<>();
        if (waitingCommands.incrementAndGet() > context.settings().waitingCommands()) {
            waitingCommands.decrementAndGet();
            answer.completeExceptionally(new OverloadedException("the leader already has "
                    + context.settings().waitingCommands() + " pending requests: try again later"));
            return answer;
        }
        var unused = answer.whenComplete((decided, error) -> waitingCommands.decrementAndGet());
        enqueue(new LeaderEvent.CommandSubmitted(command, answer));
        NotLeadingException ended = over;
        if (ended != null) {
            answer.completeExceptionally(ended); // the loop may already have drained the inbox
        }
        return answer;
    }

    /**
     * Records an observation in the journal, on a best-effort basis. The future says whether that worked and never
     * fails.
     */
    public CompletableFuture<Boolean> record(Observation observation) {
        return submit(new Command.RecordEvent(observation)).handle((decided, failure) -> failure == null);
    }

    /** Queues a worker's Hello. */
    public void helloReceived(WorkerChannel channel, Hello hello) {
        enqueue(channel, new LeaderEvent.HelloReceived(channel, hello));
    }

    /** Queues a worker's report. */
    public void reportReceived(WorkerChannel channel, Report report) {
        LeaderEvent event = new LeaderEvent.ReportReceived(channel, report);
        if (WorkerReports.isHeartbeat(report)) {
            inbox.add(event);
            endIfOver(channel);
        } else {
            enqueue(channel, event);
        }
    }

    /** Signals that a stream can accept messages again. */
    public void writable(WorkerChannel channel) {
        enqueue(channel, new LeaderEvent.Writable(channel));
    }

    /** Signals that a stream was closed. */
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

    /** Ends the term. All worker streams are closed, and pending commands fail with {@link NotLeadingException}. */
    public void end(String why) {
        enqueue(new LeaderEvent.TermEnded(why));
    }

    private void run() {
        try {
            while (leading.over().isEmpty()) {
                rounds.incrementAndGet();
                drainInbox();
                if (leading.over().isEmpty()) {
                    leading.act();
                }
            }
            leading.over().ifPresent(this::stop);
        } catch (InterruptedException e) {
            end(new NotLeadingException("this master is stopping"));
        } catch (RuntimeException | Error e) {
            // The process must end. Ratis would keep sending heartbeats, so no other master would take over, and no job
            // would make progress.
            LOG.error("leader loop of term {} failed; the master stops", term, e);
            end(new NotLeadingException("this leader failed: " + e));
            context.fatal()
                    .end(
                            FatalErrorHandler.INVARIANT_BROKEN,
                            "the leader's loop of term " + term + " failed because of a bug: please report it",
                            e);
        }
    }

    /** Processes the queued events, up to a limit. If there are none, first waits for an event or the next tick. */
    private void drainInbox() throws InterruptedException {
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
