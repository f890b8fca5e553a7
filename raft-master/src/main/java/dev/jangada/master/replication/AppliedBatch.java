package dev.jangada.master.replication;

import dev.jangada.core.decide.Decision;
import java.util.List;

/**
 * The result of applying one batch of commands.
 *
 * @param term the term of the batch's log entry
 * @param index the index of that entry
 * @param decisions one decision per command, in order
 */
public record AppliedBatch(long term, long index, List<Decision> decisions) {}
