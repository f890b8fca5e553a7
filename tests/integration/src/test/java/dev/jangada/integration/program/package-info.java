/** Tests of whole jobs on real clusters: their inputs, steps and user code. */
package dev.jangada.integration.program;
