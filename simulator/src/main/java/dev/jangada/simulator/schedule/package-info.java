/**
 * The input of a simulation. A {@link dev.jangada.simulator.schedule.Schedule} lists the cluster size, jobs and faults
 * of one run. It is generated from a seed or read from a text file.
 */
@NullMarked
package dev.jangada.simulator.schedule;

import org.jspecify.annotations.NullMarked;
