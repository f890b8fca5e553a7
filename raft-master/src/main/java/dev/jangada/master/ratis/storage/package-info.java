/**
 * A master's data directory: its identity, its records of other masters, snapshots, and quorum recovery. The checks
 * here keep a master with a lost or stale disk from rejoining its group. See docs/internals/formats/log.md.
 */
@NullMarked
package dev.jangada.master.ratis.storage;

import org.jspecify.annotations.NullMarked;
