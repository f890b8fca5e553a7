package dev.jangada.client;

import java.time.Duration;

/**
 * An immutable snapshot of a worker, as the leader knows it.
 *
 * @param id the worker's id
 * @param epoch a number that increases each time the worker joins the cluster without its earlier outputs
 * @param state {@code ACTIVE}, {@code DRAINING}, {@code SUSPECTED}, {@code FENCED} or {@code GONE}
 * @param address the address at which it serves map outputs
 * @param slots the number of attempts that it can run concurrently
 * @param liveAttempts the number of attempts assigned to it
 * @param outputs the number of committed map outputs that it stores
 * @param attached whether it has a session with the leader
 * @param lastHeard the time since its last message
 * @param reason why it was lost or currently receives no tasks; otherwise empty
 * @param recentLosses how often it fell silent or restarted in the last 15 minutes
 */
public record WorkerStatus(
        String id,
        long epoch,
        String state,
        String address,
        int slots,
        int liveAttempts,
        int outputs,
        boolean attached,
        Duration lastHeard,
        String reason,
        int recentLosses) {}
