package dev.jangada.hadoop.executor;

import dev.jangada.engine.runtime.RuntimeAttempt;
import dev.jangada.engine.runtime.TaskJvms;
import dev.jangada.engine.runtime.TaskRuntime;
import dev.jangada.engine.task.TaskCancelledException;
import dev.jangada.hadoop.launch.HadoopJvm;
import dev.jangada.hadoop.protocol.Field;
import dev.jangada.hadoop.protocol.Message;
import dev.jangada.pipe.StartedProcesses;
import dev.jangada.storage.fs.FileTrees;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A JVM that runs Hadoop tasks, one after the other, in a working directory of its own. It exits when its pipe closes,
 * so it does not outlive the executor. One thread at a time may use it, and any thread may kill it.
 */
final class TaskJvm {
    /** The class is named in text, because it cannot be loaded without Hadoop. */
    private static final String MAIN = "dev.jangada.hadoop.task.TaskMain";

    /** Moves the pipes to descriptors 3 and 4, because user code and its child processes use the standard streams. */
    private static final String MOVE_PIPES = "exec \"$@\" 3<&0 4>&1 </dev/null >&2";

    /** A JVM exits by itself after twice this time without work. */
    private static final Duration MAX_IDLE = Duration.ofSeconds(15);

    private static final long POLL_NANOS = TimeUnit.MILLISECONDS.toNanos(5);
    private static final int EXIT_SECONDS = 5;
    private static final int KILLED = 137;
    private static final Pattern VARIABLE = Pattern.compile("\\$(?:\\{(\\w+)}|(\\w+))");

    private final Process process;
    private final Path directory;
    private final Settings settings;
    private final DataInputStream in;
    private final DataOutputStream out;
    private long idleSince = System.nanoTime();

    /**
     * How to start the JVM for a kind of task.
     *
     * @param variables additional environment variables
     * @param classPath the job's entries for the JVM's class path; empty if each attempt loads them itself
     * @param isFirst whether these entries precede Hadoop's
     */
    record Settings(List<String> options, Map<String, String> variables, List<Path> classPath, boolean isFirst) {}

    private TaskJvm(Process process, Path directory, Settings settings) {
        this.process = process;
        this.directory = directory;
        this.settings = settings;
        this.in = new DataInputStream(process.getInputStream());
        this.out = new DataOutputStream(process.getOutputStream());
    }

    static TaskJvm start(HadoopJvm hadoop, TaskRuntime.JobFiles files, Settings settings) throws IOException {
        Path directory = Files.createTempDirectory(files.directory(), "jvm-").toAbsolutePath();
        ProcessBuilder builder = new ProcessBuilder().directory(directory.toFile());
        Map<String, String> environment = builder.environment();
        environment.put("PWD", directory.toString());
        settings.variables().forEach((name, value) -> environment.put(name, expand(value, environment)));
        List<String> options = new ArrayList<>(List.of("-XX:-UsePerfData", "-XX:+ExitOnOutOfMemoryError"));
        options.addAll(TaskJvms.options("tasks.args")); // The job's own options follow, and so override them.
        options.add("-Djava.io.tmpdir=" + Files.createDirectory(directory.resolve("tmp")));
        if (settings.options().stream()
                .noneMatch(option -> option.matches("-XX:\\+Use(G1|Parallel|Serial|Z|Shenandoah)GC"))) {
            options.add("-XX:+UseSerialGC"); // A task has one core.
        }
        settings.options().forEach(option -> options.add(expand(option, environment)));
        List<String> command = new ArrayList<>(List.of("/bin/sh", "-c", MOVE_PIPES, "hadoop-task"));
        command.addAll(hadoop.with(settings.classPath(), settings.isFirst()).taskCommand(options));
        command.addAll(List.of(MAIN, String.valueOf(2 * MAX_IDLE.toSeconds())));
        command.add(files.shippedFiles().toAbsolutePath().toString());
        command.add(files.directory().toAbsolutePath().resolve("cache").toString());
        files.jars().forEach(jar -> command.add(jar.toAbsolutePath().toString()));
        return new TaskJvm(builder.command(command).start(), directory, settings);
    }

    /** Replaces {@code $NAME} and {@code ${NAME}}, as in {@code LD_LIBRARY_PATH=$LD_LIBRARY_PATH:/opt/lib}. */
    private static String expand(String value, Map<String, String> environment) {
        return VARIABLE.matcher(value)
                .replaceAll(name -> Matcher.quoteReplacement(
                        environment.getOrDefault(Objects.requireNonNullElse(name.group(1), name.group(2)), "")));
    }

    boolean canRun(Settings wanted) {
        return settings.equals(wanted) && process.isAlive() && System.nanoTime() - idleSince < MAX_IDLE.toNanos();
    }

    /**
     * Sends a request, and serves the JVM until it answers or exits. The streams are polled, because a blocked read
     * cannot be interrupted.
     */
    Message run(Message request, RuntimeAttempt attempt) throws IOException, TaskCancelledException {
        send(request);
        while (true) {
            boolean isAlive = process.isAlive();
            boolean hasLogged = copyLog();
            if (attempt.isStopped()) {
                throw new TaskCancelledException("stopped on request");
            } else if (in.available() > 0) {
                Message message = Message.readFrom(in);
                switch (message.kind()) {
                    case PROGRESS -> attempt.progress(Double.parseDouble(message.text(Field.PROGRESS)));
                    case COMMIT_RIGHT -> {
                        attempt.awaitCommitRight();
                        send(message);
                    }
                    default -> {
                        copyLog();
                        idleSince = System.nanoTime();
                        return message;
                    }
                }
            } else if (!isAlive) {
                return new Message(Message.Kind.FAILED).add(Field.MESSAGE, describeExit(process.exitValue()));
            } else if (!hasLogged) {
                LockSupport.parkNanos(POLL_NANOS);
            }
        }
    }

    private void send(Message message) {
        try {
            message.writeTo(out);
        } catch (IOException e) {
            // The JVM has exited, which the caller reports with its exit code.
        }
    }

    private boolean copyLog() throws IOException {
        InputStream log = process.getErrorStream();
        byte[] bytes = log.readNBytes(log.available());
        if (bytes.length > 0) {
            System.err.write(bytes, 0, bytes.length);
        }
        return bytes.length > 0;
    }

    private static String describeExit(int code) {
        String heap = "raise mapreduce.map.memory.mb or mapreduce.reduce.memory.mb";
        return "its JVM exited with code " + code
                + switch (code) {
                    case 3 -> ", which usually means that its heap was full: " + heap;
                    case KILLED -> ": it was killed, often by the kernel for lack of memory";
                    default -> " before the task had finished; the program may have called System.exit";
                };
    }

    /** Kills the JVM and the processes that it has started, and deletes its working directory. */
    void kill() {
        StartedProcesses.killTree(process.toHandle());
        process.destroyForcibly(); // Closes the pipes.
        try {
            // The JVM must not create files in the attempt's directories after they have been deleted.
            process.onExit()
                    .completeOnTimeout(process, EXIT_SECONDS, TimeUnit.SECONDS)
                    .join();
            FileTrees.delete(directory);
        } catch (IOException e) {
            // The worker deletes what remains with the other files of the job.
        }
    }
}
