package dev.jangada.hadoop.executor;

import dev.jangada.engine.runtime.RuntimeAttempt;
import dev.jangada.engine.runtime.RuntimeJob;
import dev.jangada.engine.runtime.TaskRuntime;
import dev.jangada.engine.task.JobContractException;
import dev.jangada.engine.task.Segment;
import dev.jangada.engine.task.SegmentUnavailableException;
import dev.jangada.engine.task.TaskException;
import dev.jangada.engine.task.UserCodeException;
import dev.jangada.hadoop.protocol.Field;
import dev.jangada.hadoop.protocol.Message;
import dev.jangada.hadoop.protocol.ShippedNames;
import java.io.BufferedInputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Turns the attempts of one Hadoop job into requests to its task JVMs. Thread-safe. */
final class HadoopJob implements RuntimeJob {
    private final Message description;
    private final TaskJvmPool jvms;
    /** The job's class path on this worker, once a job that needs it on the JVM's class path has fetched its files. */
    private volatile List<Path> classPath = List.of();

    HadoopJob(TaskRuntime.JobFiles files) throws IOException {
        Path file = files.shippedFiles().resolve(ShippedNames.DESCRIPTION);
        try (DataInputStream in = new DataInputStream(new BufferedInputStream(Files.newInputStream(file)))) {
            description = Message.readFrom(in);
        }
        jvms = new TaskJvmPool(files);
    }

    @Override
    public Plan plan(RuntimeAttempt attempt) throws IOException, TaskException {
        callCommitter(Message.Kind.SETUP, attempt);
        return new Plan(
                description.all(Field.SPLIT).stream()
                        .map(offset -> offset.getBytes(StandardCharsets.UTF_8))
                        .toList(),
                description.number(Field.REDUCES),
                description.is(Field.DETERMINISTIC),
                Long.parseLong(description.text(Field.INPUT_BYTES)),
                Long.parseLong(description.text(Field.INPUT_VERSION)),
                description.all(Field.OPERATOR));
    }

    @Override
    public Result map(RuntimeAttempt attempt, byte[] split) throws IOException, TaskException {
        return run(new Message(Message.Kind.MAP).add(Field.SPLIT, new String(split, StandardCharsets.UTF_8)), attempt);
    }

    @Override
    public Result reduce(RuntimeAttempt attempt, List<Segment.InFile> segments) throws IOException, TaskException {
        Message request = new Message(Message.Kind.REDUCE);
        for (Segment.InFile segment : segments) {
            request.addAll(
                    Field.SEGMENT,
                    List.of(segment.mapIndex(), segment.file().toAbsolutePath(), segment.offset(), segment.length()));
        }
        return run(request, attempt);
    }

    @Override
    public void commit(RuntimeAttempt attempt) throws IOException, TaskException {
        callCommitter(Message.Kind.COMMIT, attempt);
    }

    @Override
    public void abort(RuntimeAttempt attempt) throws IOException, TaskException {
        callCommitter(Message.Kind.ABORT, attempt);
    }

    private void callCommitter(Message.Kind call, RuntimeAttempt attempt) throws IOException, TaskException {
        if (description.is(Field.OWN_COMMITTER)) {
            run(new Message(call), attempt);
        }
    }

    private Result run(Message request, RuntimeAttempt attempt) throws IOException, TaskException {
        if (description.is(Field.FLAT_CLASS_PATH) && classPath.isEmpty()) {
            classPath = ask(new Message(Message.Kind.LOCALIZE), attempt).all(Field.CLASS_PATH).stream()
                    .map(Path::of)
                    .toList();
        }
        Message answer = ask(request, attempt);
        Map<String, Long> counters = new TreeMap<>();
        answer.pairs(Field.COUNTER).forEach((name, value) -> counters.put(name, Long.valueOf(value)));
        return new Result(
                answer.find(Field.RUN_FILE).map(Path::of),
                counters,
                Long.parseLong(answer.text(Field.CPU_MILLIS)),
                Long.parseLong(answer.text(Field.GC_MILLIS)));
    }

    private Message ask(Message request, RuntimeAttempt attempt) throws IOException, TaskException {
        request.add(Field.INDEX, attempt.index())
                .add(Field.ATTEMPT, attempt.number())
                .add(Field.WORK_DIRECTORY, attempt.workDirectory().toAbsolutePath());
        attempt.outputDirectory().ifPresent(directory -> request.add(Field.OUTPUT, directory));
        boolean isReduce = request.kind() == Message.Kind.REDUCE;
        TaskJvm.Settings settings = new TaskJvm.Settings(
                description.all(isReduce ? Field.REDUCE_OPTION : Field.MAP_OPTION),
                description.pairs(isReduce ? Field.REDUCE_VARIABLE : Field.MAP_VARIABLE),
                classPath,
                description.is(Field.JOB_CLASSES_FIRST));
        Message answer = jvms.run(settings, request, attempt);
        if (answer.kind() != Message.Kind.DONE) {
            throw failure(request, answer);
        }
        return answer;
    }

    private static TaskException failure(Message request, Message answer) {
        String message = answer.text(Field.MESSAGE);
        if (answer.find(Field.LOST_MAP).isPresent()) {
            return new SegmentUnavailableException(answer.number(Field.LOST_MAP), new IOException(message));
        } else if (answer.is(Field.PERMANENT)) {
            return new JobContractException(message);
        }
        String what = switch (request.kind()) {
            case MAP ->
                "the map task"
                        + answer.find(Field.SPLIT_NAME)
                                .map(name -> " for " + name)
                                .orElse("");
            case REDUCE -> "the reduce task";
            case LOCALIZE -> "fetching the job's files";
            default -> "the job's OutputCommitter";
        };
        return new UserCodeException(
                what + " failed: " + message,
                new RemoteFailure(answer.find(Field.TRACE).orElse(message)));
    }

    @Override
    public void close() {
        jvms.close();
    }

    /** Prints as the stack trace of an exception in a task JVM. */
    @SuppressWarnings("OverrideThrowableToString") // The trace must not start with this class's name.
    private static final class RemoteFailure extends Exception {
        RemoteFailure(String trace) {
            super(trace, null, false, false);
        }

        @Override
        public String toString() {
            return String.valueOf(getMessage()).stripTrailing();
        }
    }
}
