package dev.jangada.master.leader;

import dev.jangada.protocol.v1.LeaderMessage;
import java.util.ArrayList;
import java.util.List;

/**
 * Bounds the large directives that wait in the buffers of all streams together. A thousand workers may need the same
 * key ranges or map outputs at the same moment, and each stream gets its own encoded copy. Owned by the leader loop.
 */
final class SendBudget {
    static final long MAX_BYTES = 32 << 20;

    /** A stream that has buffered this much is not ready. Its own flow control bounds smaller directives. */
    static final long LARGE_BYTES = 32 << 10;

    /** After this time a transfer no longer counts, so that workers that do not read cannot hold up the others. */
    static final long TIMEOUT_MILLIS = 5_000;

    private final List<Transfer> transfers = new ArrayList<>();

    private record Transfer(WorkerChannel channel, long bytes, long sinceMillis) {}

    /** Returns how many bytes may be sent now. The result is not positive if the budget is used up. */
    long available(long nowMillis) {
        transfers.removeIf(
                transfer -> transfer.channel().isReady() || nowMillis - transfer.sinceMillis() > TIMEOUT_MILLIS);
        return MAX_BYTES - transfers.stream().mapToLong(Transfer::bytes).sum();
    }

    /** Records messages that are about to be sent, and returns how much of the budget they use. */
    long charge(WorkerChannel channel, List<LeaderMessage> messages, long nowMillis) {
        long bytes =
                messages.stream().mapToLong(LeaderMessage::getSerializedSize).sum();
        if (bytes < LARGE_BYTES) {
            return 0;
        }
        transfers.add(new Transfer(channel, bytes, nowMillis));
        return bytes;
    }
}
