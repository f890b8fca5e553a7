/** Checks the promises of {@code docs/reference/compatibility.md} and {@code docs/reference/platforms.md}. */
package dev.jangada.integration.compatibility;
