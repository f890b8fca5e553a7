/** Tests of the console, the HTTP API and the status commands, on real clusters. */
package dev.jangada.integration.console;
