/**
 * Fingerprints of local inputs and directories. Clients and workers compare them to check that a path means the same
 * files on every host.
 */
@NullMarked
package dev.jangada.storage.fingerprint;

import org.jspecify.annotations.NullMarked;
