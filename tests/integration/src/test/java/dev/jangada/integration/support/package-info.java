/** Fixtures that the integration tests share. */
package dev.jangada.integration.support;
