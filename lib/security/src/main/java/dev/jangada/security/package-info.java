/** Says who is who and who may do what, on {@code java.base} alone; docs/security.md has the design. Signatures, chains and TLS
 * are the JDK's. No key and no token is ever part of a message or a {@code toString}.
 */
@NullMarked
package dev.jangada.security;

import org.jspecify.annotations.NullMarked;
