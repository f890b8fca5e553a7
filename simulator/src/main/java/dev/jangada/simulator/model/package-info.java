/**
 * Passive models of the environment: the network, the Raft disk, checkpoint files, job data and the source of random
 * decisions. They do not call the simulated masters or workers.
 */
@NullMarked
package dev.jangada.simulator.model;

import org.jspecify.annotations.NullMarked;
