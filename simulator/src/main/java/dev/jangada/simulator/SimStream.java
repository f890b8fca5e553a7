package dev.jangada.simulator;

import dev.jangada.master.leader.LeaderEvent;
import dev.jangada.master.leader.WorkerChannel;
import dev.jangada.protocol.Errors;
import dev.jangada.protocol.v1.ErrorCode;
import dev.jangada.protocol.v1.ErrorDetail;
import dev.jangada.protocol.v1.Hello;
import dev.jangada.protocol.v1.LeaderMessage;
import dev.jangada.protocol.v1.WorkerMessage;
import dev.jangada.simulator.event.EventQueue;
import dev.jangada.simulator.event.SimProcess;
import dev.jangada.simulator.model.SimNetwork;
import dev.jangada.simulator.schedule.RandomFault;
import dev.jangada.worker.session.MasterStream;
import java.util.ArrayDeque;
import org.jspecify.annotations.Nullable;

/**
 * A simulated gRPC stream between a worker and a master. It preserves order, stalls while the link is cut, and can be
 * reset. Each end notices the other's closing after its own delay. An end that is cut off or paused is only silent.
 *
 * <p>The master's end behaves like the real worker service: it delays Hello messages during an election, answers pings
 * and relays sessions to the leader.
 */
final class SimStream implements MasterStream {
    private static final long RETRANSMIT = 100 * EventQueue.MILLI;
    /** gRPC pings an idle connection after 10 s at the earliest, and the product then waits 110 s for the answer. */
    private static final long KEEP_ALIVE = 120 * EventQueue.SECOND;

    private static final long CONNECT_TIMEOUT = 2 * EventQueue.SECOND;
    private static final long HOLD_HELLO = 800 * EventQueue.MILLI;
    private static final long LOOK_AT_HELLO = 50 * EventQueue.MILLI;
    private static final int BUFFER = 3;

    private final Simulation sim;
    private final SimMaster master;
    private final Caller caller;
    private final SimProcess callerProcess;
    private final Direction toMaster;
    private final Direction toCaller;
    private final MasterEnd masterEnd = new MasterEnd();
    private boolean isConnected;
    private boolean isMasterOpen;
    private boolean isCallerOpen = true;

    /** The end that opened the stream: a worker, or a follower that relays a worker's session. */
    interface Caller {
        /** Called when the master has accepted the connection. */
        void ready();

        void received(SimStream from, LeaderMessage message);

        void closed(SimStream from, ErrorDetail why);
    }

    private SimStream(Simulation sim, SimMaster master, Caller caller, SimProcess callerProcess) {
        this.sim = sim;
        this.master = master;
        this.caller = caller;
        this.callerProcess = callerProcess;
        this.toMaster = new Direction(callerProcess.node(), master, "to master");
        this.toCaller = new Direction(master.node(), callerProcess, "to worker");
    }

    /** Creates a stream and starts to connect it. */
    static SimStream open(Simulation sim, SimMaster master, Caller caller, SimProcess callerProcess) {
        SimStream stream = new SimStream(sim, master, caller, callerProcess);
        stream.connect();
        return stream;
    }

    /** One direction of the stream. */
    private final class Direction {
        private final int from;
        private final SimProcess to;
        private final long life;
        private final String what;
        private final ArrayDeque<Runnable> held = new ArrayDeque<>();
        private long lastAt;
        private boolean isRetrying;
        private long closedAt = Long.MAX_VALUE;

        Direction(int from, SimProcess to, String what) {
            this.from = from;
            this.to = to;
            this.life = to.generation();
            this.what = what;
        }

        void send(Runnable deliver) {
            long number = sim.network().next(from, to.node());
            if (sim.random().occurs(RandomFault.RESET_STREAM, SimNetwork.link(from, to.node()), number, 0)) {
                sim.costs().touchLink(from, to.node());
                reset("the stream was reset");
                return;
            }
            held.add(deliver);
            pump(number);
        }

        private void pump(long number) {
            long now = sim.events().now();
            if (!sim.network().reaches(from, to.node()) && now - KEEP_ALIVE < closedAt) {
                if (!isRetrying) {
                    isRetrying = true;
                    sim.events().schedule(RETRANSMIT, "retransmit", () -> {
                        isRetrying = false;
                        if (!held.isEmpty()) {
                            pump(number + 1);
                        }
                    });
                }
                return;
            }
            while (!held.isEmpty()) {
                Runnable deliver = held.remove();
                lastAt = Math.max(lastAt, now + sim.network().streamDelay(from, to.node(), number));
                if (to.generation() == life) {
                    sim.events().schedule(lastAt - now, to, what, deliver);
                }
            }
        }

        /** Tells the other end that the stream has ended. Over a cut link it notices that by its keep-alive. */
        void close(Runnable tell) {
            closedAt = Math.min(closedAt, sim.events().now());
            held.clear();
            held.add(tell);
            pump(sim.network().next(from, to.node()));
        }
    }

    private void connect() {
        if (!master.isAlive() || !sim.network().isConnected(callerProcess.node(), master.node())) {
            boolean isRefused = sim.network().isConnected(callerProcess.node(), master.node());
            String why = master.id() + (isRefused ? " refuses the connection" : " does not answer");
            sim.events()
                    .schedule(
                            isRefused ? EventQueue.MILLI : CONNECT_TIMEOUT,
                            callerProcess,
                            "not connected",
                            () -> callerEnd(unavailable(why)));
            return;
        }
        master.opened(this); // The kernel accepts the connection even if the process is paused.
        isMasterOpen = true;
        toMaster.send(() -> toCaller.send(() -> {
            isConnected = true;
            if (isCallerOpen) {
                caller.ready();
            }
        }));
    }

    private static ErrorDetail unavailable(String why) {
        return Errors.detail(ErrorCode.NOT_READY, why);
    }

    @Override
    public String address() {
        return master.id();
    }

    @Override
    public boolean isReady() {
        return isConnected && isCallerOpen;
    }

    @Override
    public void send(WorkerMessage message) {
        if (isCallerOpen && isMasterOpen) {
            toMaster.send(() -> masterEnd.arrive(message));
        }
    }

    @Override
    public void close() {
        if (isCallerOpen) {
            isCallerOpen = false;
            if (isMasterOpen) {
                toMaster.close(masterEnd::hungUp);
            }
        }
    }

    /** Closes the stream after the master's process has died, as its kernel would. */
    void masterDied(SimMaster dead) {
        masterEnd.close();
        toCaller.close(() -> callerEnd(unavailable(dead.id() + " is gone")));
    }

    void resetIfOpenedBy(SimProcess process) {
        if (callerProcess.node() == process.node()) {
            reset("a firewall has reset the stream");
        }
    }

    private void reset(String why) {
        sim.events().addToTrace("reset", callerProcess.node());
        toCaller.close(() -> callerEnd(unavailable(why)));
        toMaster.close(masterEnd::hungUp);
    }

    private void callerEnd(ErrorDetail why) {
        if (isCallerOpen) {
            isCallerOpen = false;
            caller.closed(this, why);
        }
    }

    /** The master's end. If it relays the session, it is also the caller of a second stream to the leader. */
    private final class MasterEnd implements WorkerChannel, Caller {
        private final ArrayDeque<WorkerMessage> arrived = new ArrayDeque<>();
        private boolean isWanted = true;
        private @Nullable SimStream relay;
        /** The term of the leader that accepted the session, or 0 if none has. */
        private long term;

        void arrive(WorkerMessage message) {
            if (relay != null) {
                relay.send(message);
            } else if (isMasterOpen) {
                arrived.add(message);
                takeIn();
            }
        }

        private void takeIn() {
            if (!isWanted || arrived.isEmpty() || !isMasterOpen) {
                return;
            }
            isWanted = false;
            WorkerMessage message = arrived.remove();
            if (message.hasHello()) {
                greet(message.getHello(), sim.events().now());
            } else if (term != master.leadingTerm()) {
                end();
            } else {
                if (message.getPing()) {
                    send(LeaderMessage.newBuilder().setTerm(term).setPong(true).build());
                }
                master.post(new LeaderEvent.ReportReceived(this, message.getReport()));
            }
        }

        private void greet(Hello hello, long since) {
            if (!isMasterOpen) {
                return;
            }
            if (master.leadingTerm() == 0) {
                follow(hello, since);
            } else if (hello.getLastTerm() > master.leadingTerm()) {
                refuse(unavailable("the worker has seen a later term"));
            } else {
                term = master.leadingTerm();
                master.post(new LeaderEvent.HelloReceived(this, hello));
            }
        }

        private void follow(Hello hello, long since) {
            String leader = master.leaderAddress();
            boolean isNews = !leader.isEmpty()
                    && !leader.equals(master.id())
                    && (hello.getLastTerm() < master.raft().term()
                            || master.raft().heardAt() > since);
            if (isNews && hello.getUnreachableMastersList().contains(leader)) {
                relay = open(sim, sim.master(leader), this, master);
                relay.send(WorkerMessage.newBuilder()
                        .setHello(hello.toBuilder().clearUnreachableMasters())
                        .build());
            } else if (isNews || sim.events().now() - since >= HOLD_HELLO) {
                refuse(Errors.detail(ErrorCode.NOT_LEADER, master.id() + " does not lead").toBuilder()
                        .setLeaderAddress(leader)
                        .build());
            } else {
                sim.events().schedule(LOOK_AT_HELLO, master, "held hello", () -> greet(hello, since));
            }
        }

        @Override
        public void ready() {
            // The model has no flow control towards the leader.
        }

        @Override
        public void received(SimStream from, LeaderMessage message) {
            send(
                    message.hasWelcome()
                            ? message.toBuilder()
                                    .setWelcome(message.getWelcome().toBuilder().setRelayedBy(master.id()))
                                    .build()
                            : message);
        }

        @Override
        public void closed(SimStream from, ErrorDetail why) {
            refuse(why);
        }

        @Override
        public boolean isReady() {
            return toCaller.held.size() < BUFFER;
        }

        @Override
        public void send(LeaderMessage message) {
            if (isMasterOpen) {
                toCaller.send(() -> {
                    if (isCallerOpen) {
                        caller.received(SimStream.this, message);
                    }
                });
            }
        }

        @Override
        public void receiveNext() {
            isWanted = true;
            sim.events().schedule(0, master, "take in", this::takeIn);
        }

        @Override
        public void refuse(ErrorDetail why) {
            close();
            toCaller.close(() -> {
                if (isCallerOpen) {
                    caller.received(
                            SimStream.this,
                            LeaderMessage.newBuilder().setRefused(why).build());
                }
                callerEnd(why);
            });
        }

        @Override
        public void end() {
            close();
            toCaller.close(() -> callerEnd(unavailable(master.id() + " ended the stream")));
        }

        void hungUp() {
            if (isMasterOpen) {
                close();
                if (term != 0 && term == master.leadingTerm()) {
                    master.post(new LeaderEvent.StreamClosed(this));
                }
            }
        }

        void close() {
            isMasterOpen = false;
            master.closed(SimStream.this);
            if (relay != null) {
                relay.close();
            }
        }
    }
}
