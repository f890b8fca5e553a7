/**
 * The discrete-event engine: a virtual clock, a queue of future events, and the processes on which they run. It has no
 * knowledge of masters, workers or jobs.
 */
@NullMarked
package dev.jangada.simulator.event;

import org.jspecify.annotations.NullMarked;
