package dev.jangada.core.policy.link;

import dev.jangada.core.WorkerId;

/**
 * A link that is down: a worker has failed several times in a row to reach an endpoint.
 *
 * @param error the message of the last failure
 */
public record FailedLink(WorkerId from, Endpoint to, String error) {}
