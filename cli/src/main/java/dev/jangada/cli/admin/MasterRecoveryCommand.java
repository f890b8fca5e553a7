package dev.jangada.cli.admin;

import dev.jangada.cli.terminal.CommandException;
import dev.jangada.cli.terminal.ExitCode;
import dev.jangada.cli.terminal.Terminal;
import dev.jangada.master.ratis.storage.QuorumRecovery;
import dev.jangada.master.replication.MasterStartException;
import dev.jangada.security.FileErrors;
import java.io.IOException;
import java.nio.file.Path;

/** Implements {@code jangada masters recover}, which turns a surviving master into a one-member Raft group. */
record MasterRecoveryCommand(Terminal terminal) {

    void run(Path directory, boolean accepted) {
        try (QuorumRecovery recovery = QuorumRecovery.prepare(directory)) {
            explain(recovery);
            if (!accepted) {
                throw new CommandException(
                        ExitCode.FAILED,
                        "nothing was changed: compare the last log entry on all surviving"
                                + " masters, then run this command with --accept-data-loss on the one with"
                                + " the highest entry");
            }
            recovery.run();
            terminal.out()
                    .println(recovery.master() + " is now the only master of cluster " + recovery.cluster()
                            + ", in generation "
                            + recovery.generation() + ": start it as before, and add new masters with"
                            + " jangada masters add");
            terminal.out().flush();
        } catch (MasterStartException e) {
            throw new CommandException(ExitCode.FAILED, String.valueOf(e.getMessage()), e);
        } catch (IOException e) {
            throw new CommandException(
                    ExitCode.FAILED,
                    "the recovery in " + directory + " did not complete (" + FileErrors.reason(e)
                            + "): the master will not start until you repeat the recovery successfully",
                    e);
        }
    }

    private void explain(QuorumRecovery recovery) {
        String others = recovery.others().isEmpty() ? "none" : String.join(", ", recovery.others());
        terminal.printMessage("the log of master " + recovery.master() + " of cluster " + recovery.cluster()
                + " ends with entry " + recovery.lastIndex() + " of term " + recovery.lastTerm());
        terminal.printMessage("all changes acknowledged after that entry will be LOST: later jobs are"
                + " forgotten, and later work is repeated");
        terminal.printMessage(
                "the other masters (" + others + ") are removed permanently: stop them, and delete their directories");
    }
}
