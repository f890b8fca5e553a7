/**
 * Decides commands: whether they may be done, and which facts follow. Reads the state and changes it by events only.
 *
 * <p>One class a subject: {@link dev.jangada.core.decide.JobDecisions jobs}, {@link
 * dev.jangada.core.decide.WorkerDecisions workers}, {@link dev.jangada.core.decide.AttemptDecisions
 * attempts} and {@link dev.jangada.core.decide.CommitDecisions their commits}, with what follows for others in
 * {@link dev.jangada.core.decide.LossDecisions} and {@link dev.jangada.core.decide.JobTermination}. What does not belong
 * here: choosing what should be done (package {@code policy}).
 */
@NullMarked
package dev.jangada.core.decide;

import org.jspecify.annotations.NullMarked;
