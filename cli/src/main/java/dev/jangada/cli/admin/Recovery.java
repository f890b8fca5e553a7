package dev.jangada.cli.admin;

import dev.jangada.cli.render.Format;
import dev.jangada.cli.render.Table;
import dev.jangada.cli.terminal.CommandException;
import dev.jangada.cli.terminal.ExitCode;
import dev.jangada.cli.terminal.Terminal;
import dev.jangada.client.internal.rpc.MasterClient;
import dev.jangada.master.ratis.storage.Backup;
import dev.jangada.master.ratis.storage.BackupException;
import dev.jangada.master.ratis.storage.QuorumRecovery;
import dev.jangada.master.ratis.storage.UnfinishedJob;
import dev.jangada.master.replication.Leadership;
import dev.jangada.master.replication.MasterStartException;
import dev.jangada.protocol.v1.NewMaster;
import dev.jangada.security.FileErrors;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Implements the commands that take, check and restore backups, and that recover from a surviving master. */
final class Recovery {
    private final Terminal terminal;

    Recovery(Terminal terminal) {
        this.terminal = terminal;
    }

    void backUp(MasterClient client, Path file) {
        Backup.Source cluster = new Backup.Source() {
            @Override
            public void writeSnapshot(OutputStream out) throws IOException {
                client.downloadBackup("", out);
            }

            @Override
            public void writeArtifact(String digest, OutputStream out) throws IOException {
                client.downloadBackup(digest, out);
            }
        };
        if (Files.isDirectory(file)) {
            throw CommandException.usage(file + " is a directory: name a file, such as " + file.resolve("masters.zip"));
        }
        try {
            Backup.take(cluster, file);
        } catch (IOException e) {
            throw new CommandException(
                    ExitCode.FAILED,
                    "no backup was written to " + file + " (" + FileErrors.reason(e) + "): try again",
                    e);
        }
        check(file);
    }

    void check(Path file) {
        try (Backup backup = Backup.open(file)) {
            terminal.out()
                    .println(file + " is a complete backup of cluster " + backup.clusterId() + ", up to log entry "
                            + backup.index() + " of " + Format.dateTime(backup.lastChange()));
            list(backup.unfinishedJobs());
        } catch (IOException e) {
            throw failed("cannot read " + file, e);
        }
    }

    void restore(Path file, Path directory, NewMaster master, @Nullable String clusterId) {
        try (Backup backup = Backup.open(file)) {
            if (clusterId != null && !clusterId.equals(backup.clusterId())) {
                throw new CommandException(
                        ExitCode.FAILED,
                        file + " is a backup of cluster " + backup.clusterId() + ", not of " + clusterId
                                + ": use a backup of that cluster");
            }
            long generation = backup.restore(
                    directory,
                    new Leadership.MasterAddress(
                            master.getId(), master.getRaftAddress(), master.getApiAddress(), master.getHttpAddress()));
            terminal.printMessage("all changes after " + Format.dateTime(backup.lastChange())
                    + " are lost, including revocations; make sure that none of the old masters can start");
            done(master.getId(), backup.clusterId(), generation, backup.unfinishedJobs());
        } catch (IOException e) {
            throw failed("nothing was restored from " + file, e);
        }
    }

    private static CommandException failed(String what, IOException cause) {
        return new CommandException(
                ExitCode.FAILED,
                cause instanceof BackupException
                        ? String.valueOf(cause.getMessage())
                        : what + " (" + FileErrors.reason(cause) + ")",
                cause);
    }

    void recover(Path directory, boolean isAccepted) {
        try (QuorumRecovery recovery = QuorumRecovery.prepare(directory)) {
            explain(recovery);
            if (!isAccepted) {
                list(recovery.unfinishedJobs());
                throw new CommandException(
                        ExitCode.FAILED,
                        "nothing was changed: compare the last log entry on all surviving"
                                + " masters, then run this command with --accept-data-loss on the one with"
                                + " the highest entry");
            }
            done(recovery.master(), recovery.cluster(), recovery.run(), recovery.unfinishedJobs());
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
                + " forgotten, and unfinished jobs are paused");
        terminal.printMessage(
                "the other masters (" + others + ") are removed permanently: stop them, and delete their directories");
    }

    private void done(String master, String cluster, long generation, List<UnfinishedJob> jobs) {
        terminal.out()
                .println(master + " is now the only master of cluster " + cluster + ", in generation " + generation
                        + ": start it as before, and add new masters with jangada masters add");
        list(jobs);
        if (jobs.stream().anyMatch(job -> !job.isStopping())) {
            terminal.printMessage(
                    "the paused jobs may have finished in the changes that were lost: jangada output verify"
                            + " names the job"
                            + " that published an output. Check each,"
                            + " and then run jangada jobs resume or jangada jobs cancel");
        }
    }

    private void list(List<UnfinishedJob> jobs) {
        if (jobs.isEmpty()) {
            terminal.out().println("no job is unfinished");
        } else {
            Table table = new Table("UNFINISHED JOB", "NAME", "COMES BACK", "OUTPUT");
            jobs.forEach(
                    job -> table.row(job.id(), job.name(), job.isStopping() ? "to clean up" : "paused", job.output()));
            table.print(terminal.out());
        }
        terminal.out().flush();
    }
}
