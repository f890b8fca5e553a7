package dev.jangada.core.cluster;

/**
 * Revokes the certificates of {@code subject} that were issued before a time, given in milliseconds since the Unix
 * epoch.
 */
public record Revocation(String subject, long issuedBeforeMillis) {}
