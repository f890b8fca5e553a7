package dev.jangada.worker.executor.process;

import dev.jangada.protocol.v1.ErrorCode;
import dev.jangada.protocol.v1.ExecutorCommand;
import dev.jangada.protocol.v1.ExecutorEvent;
import dev.jangada.protocol.v1.Inspection;
import dev.jangada.protocol.v1.InspectionAnswer;
import dev.jangada.worker.inspect.DataPreview;
import dev.jangada.worker.job.ExecutorContext;
import dev.jangada.worker.local.SandboxDirectory;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;

/** Answers each query for data in a child JVM of its own, so that a hostile or huge file cannot harm the worker. */
final class PreviewProcess implements ChildProcess.Owner {
    private static final long TIMEOUT_SECONDS = 10;

    private final CompletableFuture<InspectionAnswer> answer = new CompletableFuture<>();

    private PreviewProcess() {}

    /** Starts a child and waits for its answer, for at most ten seconds. */
    static InspectionAnswer run(Inspection query, ChildExecutor.Resources resources) {
        ExecutorContext context = resources.context();
        ChildCommandBuilder commands = resources.commandBuilder().forOneOf(context.slots());
        SandboxDirectory sandbox = null;
        ChildProcess child = null;
        try {
            sandbox = commands.newDirectory(context);
            child = commands.start(context, sandbox, null, context.logs().executor("preview", 1), List.of());
            PreviewProcess owner = new PreviewProcess();
            child.begin(owner);
            child.send(ExecutorCommand.newBuilder().setInspect(query).build());
            return owner.answer.get(TIMEOUT_SECONDS, TimeUnit.SECONDS);
        } catch (IOException | ExecutionException e) {
            return DataPreview.refusal(
                    ErrorCode.WRONG_STATE, "the worker could not start a process to read the data: " + e);
        } catch (TimeoutException e) {
            return DataPreview.refusal(
                    ErrorCode.OVERLOADED, "the data could not be read within " + TIMEOUT_SECONDS + " seconds");
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return DataPreview.refusal(ErrorCode.OVERLOADED, "the worker is stopping");
        } finally {
            if (child != null) {
                child.kill();
            }
            if (sandbox != null) {
                sandbox.release();
            }
        }
    }

    @Override
    public void event(ChildProcess child, ExecutorEvent event) {
        if (event.hasInspected()) {
            answer.complete(event.getInspected());
        }
    }

    @Override
    public void ended(ChildProcess child, int exitCode, @Nullable String stray) {
        answer.complete(DataPreview.refusal(
                ErrorCode.WRONG_STATE,
                "the process that read the data ended with code " + exitCode
                        + ", perhaps for lack of memory: use jangada cat"));
    }
}
