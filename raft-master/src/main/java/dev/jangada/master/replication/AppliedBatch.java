package dev.jangada.master.replication;

import dev.jangada.core.decide.Decision;
import java.util.List;

/**
 * A batch as it was applied.
 *
 * @param term term of its log entry
 * @param index index of its log entry
 * @param decisions one for each command, in order
 */
public record AppliedBatch(long term, long index, List<Decision> decisions) {}
