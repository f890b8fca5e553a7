package dev.jangada.master.leader;

import dev.jangada.core.command.Reply;

/**
 * Holds the result of a command and its position.
 *
 * @param reply the core's answer
 * @param term term of the log entry that carried the command
 * @param index index of that entry
 */
public record CommandResult(Reply reply, long term, long index) {}
