/** Tests of the Java client, the embedded cluster, and commands that wait for jobs. */
package dev.jangada.integration.client;
