/**
 * The extension point for engines that plan their own steps while the job runs, such as a query engine or a search.
 *
 * <p>An engine implements {@link dev.jangada.api.staged.StagedOperator}, and a job adds it with {@link
 * dev.jangada.api.JobBuilder#runStages}. The cluster schedules its tasks, keeps their results, and repeats what a
 * failure has lost.
 *
 * <p><b>Experimental:</b> this package may change in any release.
 */
@NullMarked
package dev.jangada.api.staged;

import org.jspecify.annotations.NullMarked;
