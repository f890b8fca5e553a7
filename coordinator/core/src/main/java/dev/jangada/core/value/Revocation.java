package dev.jangada.core.value;

/**
 * Revokes the certificates of {@code subject} that were issued before a time, given in milliseconds since the Unix
 * epoch.
 */
public record Revocation(String subject, long issuedBeforeMillis) {}
