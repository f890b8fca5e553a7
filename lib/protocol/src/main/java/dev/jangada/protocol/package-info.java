/**
 * Code that clients, masters and workers share for their gRPC protocols: transport security, errors, connection limits,
 * and small codecs. The messages are generated from the {@code .proto} files, and stay out of the core and the engine.
 */
@NullMarked
package dev.jangada.protocol;

import org.jspecify.annotations.NullMarked;
