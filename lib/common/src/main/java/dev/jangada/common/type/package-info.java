/** The types and containers of records that the planner, the engine and the formats exchange. */
@NullMarked
package dev.jangada.common.type;

import org.jspecify.annotations.NullMarked;
