package dev.jangada.core.value;

/** Says that the certificates of {@code subject} are void which were issued before a time, in ms since the Unix epoch. */
public record Revocation(String subject, long issuedBeforeMillis) {}
