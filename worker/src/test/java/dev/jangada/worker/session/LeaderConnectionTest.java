package dev.jangada.worker.session;

import static org.assertj.core.api.Assertions.assertThat;

import dev.jangada.protocol.Errors;
import dev.jangada.protocol.v1.ErrorCode;
import dev.jangada.protocol.v1.LeaderMessage;
import dev.jangada.protocol.v1.MasterAddress;
import dev.jangada.protocol.v1.Welcome;
import dev.jangada.protocol.v1.WorkerDetails;
import dev.jangada.protocol.v1.WorkerMessage;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;

/** Runs on a virtual clock. A master is silent unless the test makes it answer. */
class LeaderConnectionTest {
    private static final long MILLI = 1_000_000;
    private static final List<String> MASTERS = List.of("m1", "m2", "m3");

    private final List<FakeStream> streams = new ArrayList<>();
    private final WorkerCore core = new WorkerCore(
            new WorkerCore.Identity("w1", "life", WorkerDetails.getDefaultInstance()),
            "",
            new ResourcePool(Map.of(), List.of(), Map.of()));
    private final LeaderConnection connection = new LeaderConnection(
            core, MASTERS, this::open, LeaderConnection.Backoff.of(true, () -> 0), UnaryOperator.identity());
    private long now;

    private static final class FakeStream implements MasterStream {
        final String address;
        final List<WorkerMessage> sent = new ArrayList<>();
        boolean isReady;
        boolean isClosed;

        FakeStream(String address) {
            this.address = address;
        }

        @Override
        public String address() {
            return address;
        }

        @Override
        public boolean isReady() {
            return isReady;
        }

        @Override
        public void send(WorkerMessage message) {
            sent.add(message);
        }

        @Override
        public void close() {
            isClosed = true;
        }
    }

    private MasterStream open(String address) {
        streams.add(new FakeStream(address));
        return streams.get(streams.size() - 1);
    }

    private FakeStream to(String address) {
        return streams.stream()
                .filter(stream -> stream.address.equals(address))
                .reduce((older, newer) -> newer)
                .orElseThrow();
    }

    private void pass(long millis) {
        long end = now + millis * MILLI;
        connection.act(now);
        while (connection.dueAt() <= end) {
            now = Math.max(now, connection.dueAt());
            connection.act(now);
        }
        now = end;
    }

    private static Welcome.Builder welcomeOf(String leader) {
        Welcome.Builder welcome = Welcome.newBuilder()
                .setClusterId("c1")
                .setEpoch(1)
                .setHeartbeatMillis(1_000)
                .setLeaderId(leader);
        MASTERS.forEach(
                id -> welcome.addMasters(MasterAddress.newBuilder().setId(id).setApiAddress(id)));
        return welcome;
    }

    private FakeStream welcome(String address, long term, Welcome.Builder welcome) {
        FakeStream stream = to(address);
        stream.isReady = true;
        connection.received(
                stream,
                LeaderMessage.newBuilder().setTerm(term).setWelcome(welcome).build(),
                now);
        pass(0);
        return stream;
    }

    private FakeStream attach() {
        pass(0);
        return welcome("m1", 1, welcomeOf("m1"));
    }

    private void redirect(String from, String leader) {
        connection.received(
                to(from),
                LeaderMessage.newBuilder()
                        .setRefused(Errors.detail(ErrorCode.NOT_LEADER, "not me").toBuilder()
                                .setLeaderAddress(leader))
                        .build(),
                now);
        pass(0);
    }

    private void pong(FakeStream stream) {
        connection.received(
                stream, LeaderMessage.newBuilder().setTerm(1).setPong(true).build(), now);
    }

    @Test
    void leaderThatAnswersPingsIsKept() {
        FakeStream leader = attach();
        for (int i = 0; i < 100; i++) {
            pass(500);
            pong(leader);
        }
        assertThat(streams).containsExactly(leader);
        assertThat(core.isAttached()).isTrue();
    }

    @Test
    void silentLeaderIsLeftWithinTwoSecondsAndTheEpochIsKept() {
        FakeStream old = attach();
        pass(2_000);
        assertThat(core.isAttached()).isFalse();
        assertThat(old.isClosed).as("closing it would shorten the lease").isFalse();
        assertThat(to("m2").sent.get(0).getHello().getEpoch()).isEqualTo(1);

        welcome("m2", 2, welcomeOf("m2"));
        assertThat(core.isAttached()).isTrue();
        assertThat(streams).filteredOn(stream -> !stream.isClosed).containsExactly(to("m2"));
    }

    /** After a false alarm, a starved worker may need longer than its lease for a new TLS handshake. */
    @Test
    void workerKeepsItsLeaseOnTheOldStreamForAWhile() {
        FakeStream old = attach();
        pass(2_000);
        for (int second = 0; second < 20; second++) {
            int sent = old.sent.size();
            pass(1_000);
            assertThat(old.sent).hasSize(sent + 1);
        }
        pass(20_000);
        assertThat(old.isClosed).isTrue();
    }

    @Test
    void secondHelloToASlowMasterGetsMoreTime() {
        attach();
        pass(2_000);
        FakeStream first = to("m1");
        pass(6_000);
        FakeStream second = to("m1");
        assertThat(first.isClosed).isTrue();
        pass(6_000);
        assertThat(second.isClosed).isFalse();
    }

    @Test
    void slowHandshakeDoesNotShortenTheWaitForTheWelcome() {
        attach();
        pass(4_500);
        FakeStream slow = to("m1");
        slow.isReady = true;
        pass(3_900);
        assertThat(slow.isClosed).isFalse();
        pass(200);
        assertThat(slow.isClosed).isTrue();
    }

    @Test
    void silentLeaderIsLeftWhenItsStreamIsFull() {
        attach().isReady = false;
        pass(2_000);
        assertThat(core.isAttached()).isFalse();
    }

    @Test
    void silentFollowerDelaysTheSearchByOneSecond() {
        attach();
        pass(3_000);
        assertThat(to("m2").isClosed).isFalse();
        assertThat(to("m3").sent).hasSize(1);
    }

    @Test
    void workerThatWasPausedReadsItsPongFirst() {
        FakeStream leader = attach();
        pass(600);
        assertThat(leader.sent).anyMatch(WorkerMessage::getPing);
        now += 3_000 * MILLI;
        connection.act(now);
        pong(leader);
        pass(500);
        assertThat(streams).containsExactly(leader);
    }

    @Test
    void falseAlarmDoublesTheTimeout() {
        attach();
        pass(2_000);
        welcome("m1", 1, welcomeOf("m1"));
        pass(1_900);
        assertThat(core.isAttached()).isTrue();
        pass(600);
        assertThat(core.isAttached()).isFalse();
    }

    @Test
    void followerRelaysUntilTheLeaderCanBeReachedAgain() {
        attach();
        pass(2_000);
        assertThat(to("m2").sent.get(0).getHello().getUnreachableMastersList()).isEmpty();
        redirect("m2", "m1");
        pass(600);
        redirect("m3", "m1");
        pass(100);
        assertThat(to("m2").sent.get(0).getHello().getUnreachableMastersList()).containsExactly("m1");

        FakeStream relayed = welcome("m2", 1, welcomeOf("m1").setRelayedBy("m2"));
        pass(1_000);
        assertThat(core.isAttached()).isTrue();
        assertThat(to("m1").sent).as("a probe says nothing").isEmpty();
        to("m1").isReady = true;
        pass(0);
        welcome("m1", 1, welcomeOf("m1"));
        assertThat(core.isAttached()).isTrue();
        assertThat(relayed.isClosed).isTrue();
    }

    /** A connection may take any time to open, and a registration any time to commit. */
    @Test
    void helloThatNeedsMinutesIsAnsweredInTheEnd() {
        pass(0);
        FakeStream waiting = to("m1");
        int openSeconds = 0;
        for (int second = 0; second < 1_000 && openSeconds < 150; second++) {
            pass(1_000);
            openSeconds = waiting.isClosed ? 0 : openSeconds + 1;
            waiting = to("m1");
        }

        assertThat(waiting.isClosed).isFalse();
        assertThat(openSeconds).isEqualTo(150);
    }
}
