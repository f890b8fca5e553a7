/** The configuration of the Raft replica, and its translation to Ratis properties and peers. */
@NullMarked
package dev.jangada.master.ratis.config;

import org.jspecify.annotations.NullMarked;
