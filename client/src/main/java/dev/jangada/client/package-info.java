/**
 * The Java client. Describe a {@link dev.jangada.client.Job}, submit it with {@link dev.jangada.client.Jangada}, and
 * monitor it through its {@link dev.jangada.client.JobHandle}.
 *
 * <p>Status records are immutable, and every {@link dev.jangada.client.JangadaException} says whether a retry can help.
 * This package does not depend on {@code client.internal} and exposes no generated protobuf classes.
 */
@NullMarked
package dev.jangada.client;

import org.jspecify.annotations.NullMarked;
