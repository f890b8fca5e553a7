/**
 * The state that the attempts of one job share within a JVM: its description, classes, inputs and output.
 * {@link dev.jangada.worker.job.JobRuntime} holds it. Running an attempt belongs in {@code dev.jangada.worker.task}.
 */
@NullMarked
package dev.jangada.worker.job;

import org.jspecify.annotations.NullMarked;
