/** Runs a query as a staged operator of a job, with one stage for each fragment. */
@NullMarked
package dev.jangada.sql.job;

import org.jspecify.annotations.NullMarked;
