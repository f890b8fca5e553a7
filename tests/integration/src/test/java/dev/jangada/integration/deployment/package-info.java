/** Tests of starting, stopping and deploying clusters, and of the documented routines. */
package dev.jangada.integration.deployment;
