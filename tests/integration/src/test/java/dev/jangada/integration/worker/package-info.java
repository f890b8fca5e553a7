/** Tests of faults of workers and of their executors, on real processes. */
package dev.jangada.integration.worker;
