/** Tests that attack a cluster with certificates and the sandbox. */
package dev.jangada.integration.security;
