/**
 * Cuts a plan into fragments. It is a pure function of the plan and of the measured sizes of the fragments that have
 * run, so each planning attempt repeats the earlier decisions and adds one.
 *
 * <p><b>Invariant:</b> every attempt at a task produces the same rows. Their order is arbitrary unless their branch is
 * <i>ordered</i>. An operator that depends on the order, and the output, get only ordered rows.
 */
@NullMarked
package dev.jangada.sql.physical;

import org.jspecify.annotations.NullMarked;
