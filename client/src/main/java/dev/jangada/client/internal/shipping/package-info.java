/**
 * Prepares a job for submission: validates it, resolves its paths, compares them with the workers' storage, and
 * collects its jars and uploaded inputs by digest.
 */
@NullMarked
package dev.jangada.client.internal.shipping;

import org.jspecify.annotations.NullMarked;
