package dev.jangada.cli.job;

import dev.jangada.cli.terminal.CommandException;
import dev.jangada.cli.terminal.InterruptHook;
import dev.jangada.cli.terminal.Terminal;
import dev.jangada.client.internal.rpc.MasterClient;
import dev.jangada.client.internal.shipping.Token;
import dev.jangada.protocol.v1.JobPhase;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The options that make it safe to repeat a command that submits a job. */
final class TokenOptions {
    private static final int MAX_LENGTH = 200;

    @Option(
            names = "--token",
            paramLabel = "TOKEN",
            description = "identifies this submission; repeating the command attaches to the first job and exits with"
                    + " its result")
    private @Nullable String given;

    @Option(
            names = "--retry-failed",
            description = "with --token: if that job has failed, resume it if it is held, or else run it again")
    private boolean retriesFailed;

    @Option(
            names = "--accept-stale",
            description =
                    "with --token: accept that job's success even if its inputs have changed or its output is gone"
                            + " or replaced")
    private boolean acceptsStale;

    @Option(
            names = "--rerun-stale",
            description = "with --token: run again if that job has ended and its inputs, its output or its code have"
                    + " changed since")
    private boolean rerunsStale;

    private @Nullable Token token;

    /**
     * Checks the options.
     *
     * @param hasCluster whether the command uses a cluster that outlives it
     */
    void check(boolean hasCluster) {
        if (given == null && retriesFailed) {
            throw CommandException.usage("--retry-failed needs --token, which identifies the job to retry");
        } else if (given == null && acceptsStale) {
            throw CommandException.usage("--accept-stale needs --token, which identifies the job to accept");
        } else if (given == null && rerunsStale) {
            throw CommandException.usage("--rerun-stale needs --token, which identifies the job to run again");
        } else if (acceptsStale && rerunsStale) {
            throw CommandException.usage("--accept-stale and --rerun-stale exclude each other: remove one");
        } else if (given != null && (given.isBlank() || given.length() > MAX_LENGTH)) {
            throw CommandException.usage("--token takes 1 to " + MAX_LENGTH + " characters, and must not be blank");
        } else if (given != null && !hasCluster) {
            throw CommandException.usage(
                    "--token requires a cluster, which remembers it: add --masters or set JANGADA_MASTERS");
        }
    }

    /** Returns the given token, or the random one of this command. */
    Token token() {
        if (token == null) {
            Token.OnStale onStale =
                    rerunsStale ? Token.OnStale.RERUN : acceptsStale ? Token.OnStale.ACCEPT : Token.OnStale.REFUSE;
            token = Token.of(Optional.ofNullable(given), retriesFailed, onStale);
        }
        return token;
    }

    /** Returns the state of a job that {@link #submit} has returned. It may be any, if the user gave the token. */
    JobPhase stateOf(MasterClient client, String job) {
        return given == null
                ? JobPhase.SUBMITTED
                : token().awaiting(job, () -> client.job(job).getState());
    }

    /** Returns whether a job in this state will not succeed by itself, which even {@code --detach} must report. */
    static boolean cannotSucceed(JobPhase state) {
        return Set.of(JobPhase.CANCELLING, JobPhase.CANCELLED, JobPhase.FAILING, JobPhase.FAILED, JobPhase.HELD)
                .contains(state);
    }

    /** Submits a job to a cluster and returns its id. If a signal ends the command first, it prints the token. */
    String submit(Terminal terminal, Function<Token, String> submit) {
        check(true);
        Token own = token();
        try (InterruptHook unused = new InterruptHook(
                () -> terminal.printMessage("interrupted. " + MasterClient.mayBeAccepted(own.text())))) {
            return submit.apply(own);
        }
    }
}
