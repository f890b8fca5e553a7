/**
 * Authentication and authorization: certificates, identities, roles and TLS. See docs/security.md for the design.
 *
 * <p>This package depends only on {@code java.base}, and leaves signatures, chain validation and TLS to the JDK. Keys
 * and tokens never appear in a message or a {@code toString}.
 */
@NullMarked
package dev.jangada.security;

import org.jspecify.annotations.NullMarked;
