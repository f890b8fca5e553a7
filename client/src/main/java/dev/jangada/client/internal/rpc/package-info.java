/**
 * Calls to the masters: finding the leader, retrying during elections, and converting responses to the client's
 * records. Every call has a timeout, which counts only the time in which this process runs.
 */
@NullMarked
package dev.jangada.client.internal.rpc;

import org.jspecify.annotations.NullMarked;
