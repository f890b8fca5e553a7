/**
 * Calls to the masters: finding the leader, retrying during elections, and converting responses to the client's
 * records. Every call has a timeout.
 */
@NullMarked
package dev.jangada.client.internal.rpc;

import org.jspecify.annotations.NullMarked;
