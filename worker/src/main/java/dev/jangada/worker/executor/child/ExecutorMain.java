package dev.jangada.worker.executor.child;

import dev.jangada.common.DaemonThreads;
import dev.jangada.pipe.StartedProcesses;
import dev.jangada.protocol.ResourceUse;
import dev.jangada.protocol.v1.AttemptRef;
import dev.jangada.protocol.v1.ExecutorCommand;
import dev.jangada.protocol.v1.ExecutorEvent;
import dev.jangada.protocol.v1.ExecutorExitReason;
import dev.jangada.protocol.v1.ExecutorExitReason.Cause;
import dev.jangada.protocol.v1.ExecutorSetup;
import dev.jangada.protocol.v1.Inspection;
import dev.jangada.protocol.v1.InspectionAnswer;
import dev.jangada.protocol.v1.JobClosed;
import dev.jangada.protocol.v1.JobDescription;
import dev.jangada.protocol.v1.Outcome;
import dev.jangada.worker.executor.InProcessExecutor;
import dev.jangada.worker.inspect.DataPreview;
import dev.jangada.worker.inspect.Profiler;
import dev.jangada.worker.job.ExecutorContext;
import dev.jangada.worker.job.JobRuntime;
import dev.jangada.worker.job.SubmitterDefaults;
import dev.jangada.worker.local.MapOutputMemory;
import dev.jangada.worker.task.report.OutputCapture;
import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.FileDescriptor;
import java.io.FileInputStream;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

/**
 * The main class of a child JVM. It runs the attempts of one job, or of several jobs in sequence. It reads
 * commands from one pipe and writes events to another. It exits when the worker is gone or the heap is exhausted.
 */
public final class ExecutorMain {

    /**
     * The system property that names the directory in which the pipes to the worker are the files 3 and 4. If it is not
     * set, the pipes are stdin and stdout.
     */
    public static final String PIPES_PROPERTY = "jangada.executor.pipes";

    /** The exit code if a frame could not be read or written. */
    static final int BROKEN_FRAMES = 70;
    /** The exit code if the heap was exhausted. */
    public static final int OUT_OF_MEMORY = 71;

    private static final long PARENT_CHECK_MILLIS = 2_000;

    private final OutputStream events;
    /** The setup for the current job. Only its jars differ from those of earlier jobs. */
    private volatile ExecutorSetup setup = ExecutorSetup.getDefaultInstance();

    /** The id of the current job. Only the main thread uses it. */
    private String job = "";

    private ExecutorMain(OutputStream events) {
        this.events = events;
    }

    /** Runs until the command pipe closes. */
    public static void main(String[] args) {
        System.setIn(InputStream.nullInputStream());
        OutputCapture.install(System.err, null);
        watchParent();
        if (args.length > 0) {
            WarmUpThread.start(Path.of(args[0]), Path.of(args[1]));
        }
        try {
            String pipes = System.getProperty(PIPES_PROPERTY);
            InputStream commands = new BufferedInputStream(
                    pipes == null ? new FileInputStream(FileDescriptor.in) : new FileInputStream(pipes + "/3"));
            OutputStream events = new BufferedOutputStream(
                    pipes == null ? new FileOutputStream(FileDescriptor.out) : new FileOutputStream(pipes + "/4"),
                    64 << 10);
            new ExecutorMain(events).serve(commands);
            end(0);
        } catch (IOException | RuntimeException e) {
            System.err.println("the executor is exiting: " + e);
            end(BROKEN_FRAMES);
        }
    }

    /** Kills the processes that user code started, because the worker may no longer be there to do it, and exits. */
    private static void end(int exitCode) {
        StartedProcesses.killMarked(System.getenv());
        Profiler.beforeHalt();
        Runtime.getRuntime().halt(exitCode);
    }

    /** Exits when the parent dies. The command pipe normally closes then, unless another process holds it open. */
    private static void watchParent() {
        Optional<ProcessHandle> parent = ProcessHandle.current().parent();
        DaemonThreads.start("parent-watch", () -> {
            while (parent.isPresent()
                    && ProcessHandle.current().parent().equals(parent)
                    && parent.get().isAlive()) {
                try {
                    Thread.sleep(PARENT_CHECK_MILLIS);
                } catch (InterruptedException e) {
                    return;
                }
            }
            end(0);
        });
    }

    private void serve(InputStream commands) throws IOException {
        ExecutorCommand first = ExecutorCommand.parseDelimitedFrom(commands);
        if (first == null) {
            return;
        } else if (first.hasInspect()) {
            sendAnswer(first.getInspect(), DataPreview.answer(first.getInspect().getData()));
            return;
        }
        WarmUpThread.stop();
        var unused = new ScheduledThreadPoolExecutor(1, DaemonThreads.named("executor-metrics"))
                .scheduleWithFixedDelay(
                        () -> send(ExecutorEvent.newBuilder()
                                .setResources(ResourceUse.ofHeap())
                                .build()),
                        1,
                        2,
                        TimeUnit.SECONDS);
        JvmLeakCheck before = JvmLeakCheck.now();
        setup = first.getSetup();
        InProcessExecutor executor = new InProcessExecutor(sharedResources(), this::send, this::outOfMemory);
        Runtime.getRuntime().addShutdownHook(new Thread(() -> reportExit(executor), "last-words"));
        IdleHeapShrinker memory = new IdleHeapShrinker();
        while (true) {
            ExecutorCommand command = ExecutorCommand.parseDelimitedFrom(commands);
            if (command == null) {
                return;
            }
            memory.busy();
            switch (command.getCommandCase()) {
                case DESCRIBE -> describe(executor, command.getDescribe());
                case MAP_OUTPUTS -> executor.mapOutputs(command.getMapOutputs());
                case START -> executor.start(command.getStart());
                case STOP -> executor.stop(command.getStop());
                case GRANT_COMMIT -> executor.grantCommit(command.getGrantCommit());
                case CLOSE -> {
                    close(executor, command.getClose().getJob(), before);
                    memory.idle();
                }
                case INSPECT -> {
                    Future<?> unusedAnswer = executor.inspect(command.getInspect())
                            .thenAccept(answer -> sendAnswer(command.getInspect(), answer));
                }
                case SETUP -> setup = command.getSetup();
                case COMMAND_NOT_SET -> throw new IOException("unexpected command " + command.getCommandCase());
            }
        }
    }

    private void describe(InProcessExecutor executor, JobDescription step) {
        String owner = step.hasStep() ? step.getStep().getFirstJob() : step.getJob();
        // A later step must keep the defaults that a static initializer of the job has set.
        if (!owner.equals(job)) {
            job = owner;
            SubmitterDefaults.adopt(step.getRequest());
        }
        executor.describe(step);
    }

    private void sendAnswer(Inspection query, InspectionAnswer answer) {
        send(ExecutorEvent.newBuilder()
                .setInspected(answer.toBuilder().setId(query.getId()))
                .build());
    }

    private void close(InProcessExecutor executor, String id, JvmLeakCheck before) {
        CompletableFuture<Void> unused = executor.closeJob(id)
                .thenRun(() -> send(ExecutorEvent.newBuilder()
                        .setClosed(JobClosed.newBuilder()
                                .setJob(id)
                                .setLeft(before.leaksSince().orElse("")))
                        .build()));
    }

    private JobRuntime.SharedResources sharedResources() {
        ExecutorContext context = new ExecutorContext(
                setup.getWorker(),
                setup.getHostId(),
                Path.of(setup.getDirectory()),
                setup.getSlots(),
                setup.getAttemptMemoryBytes(),
                new MapOutputMemory(setup.getOutputMemory(), setup.getOutputMemoryForAll()),
                setup.getCacheBytes(),
                setup.getDisksList().stream().map(Path::of).toList());
        return new JobRuntime.SharedResources(
                context,
                digests -> setup.getArtifactsList().stream().map(Path::of).toList());
    }

    private void send(ExecutorEvent event) {
        synchronized (events) {
            try {
                event.writeDelimitedTo(events);
                events.flush();
            } catch (IOException e) {
                end(BROKEN_FRAMES); // The worker has closed the pipe.
            }
        }
    }

    private Outcome outOfMemory(AttemptRef attempt, OutOfMemoryError error) {
        try {
            send(exitReport(Cause.OUT_OF_MEMORY, Optional.of(attempt), String.valueOf(error.getMessage())));
        } finally {
            Runtime.getRuntime().halt(OUT_OF_MEMORY);
        }
        throw error;
    }

    private void reportExit(InProcessExecutor executor) {
        ExitCall.inProgress().stream()
                .findFirst()
                .ifPresent(
                        call -> send(exitReport(Cause.EXIT_CALLED, executor.attemptOf(call.thread()), call.caller())));
    }

    private static ExecutorEvent exitReport(Cause cause, Optional<AttemptRef> attempt, String where) {
        ExecutorExitReason.Builder words =
                ExecutorExitReason.newBuilder().setCause(cause).setWhere(where);
        attempt.ifPresent(words::setAttempt);
        return ExecutorEvent.newBuilder().setExitReason(words).build();
    }
}
