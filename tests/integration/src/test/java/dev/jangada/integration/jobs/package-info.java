/** Jobs that the integration tests run. */
package dev.jangada.integration.jobs;
