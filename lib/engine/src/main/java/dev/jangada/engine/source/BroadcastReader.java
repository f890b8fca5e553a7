package dev.jangada.engine.source;

import dev.jangada.api.WriteOnceStore;
import dev.jangada.api.error.JobDefinitionException;
import dev.jangada.api.internal.ElementTypes;
import dev.jangada.engine.task.IoFailures;
import dev.jangada.engine.task.Segment;
import dev.jangada.engine.task.StepResultParts;
import dev.jangada.engine.task.TaskCancelledException;
import dev.jangada.engine.task.TaskEnvironment;
import dev.jangada.engine.task.TaskException;
import dev.jangada.planner.JobGraph;
import dev.jangada.planner.graph.SourceKind;
import dev.jangada.planner.graph.StepResults;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Reads what earlier steps have left for functions that ask for all of it. What goes wrong then passes through user code, so the
 * owner of the attempt has to ask for it. Used by the attempt's thread.
 */
public final class BroadcastReader implements StepResults {
    /** The most bytes that one of them has, which each task holds that asks for it. */
    static final long MAX_BYTES = 64L << 20;

    private final TaskEnvironment environment;
    private @Nullable TaskException failure;

    /** With the parts that an environment knows. */
    public BroadcastReader(TaskEnvironment environment) {
        this.environment = environment;
    }

    /** Why something could not be read, if that has happened. */
    public Optional<TaskException> failure() {
        return Optional.ofNullable(failure);
    }

    /** Reads something that an earlier step has left. */
    private interface Reading<T> {
        T read() throws IOException, TaskException;
    }

    private <T> T recordingFailure(Reading<T> reading) {
        try {
            return reading.read();
        } catch (IOException e) {
            failure = IoFailures.of(e);
        } catch (TaskException e) {
            failure = e;
        }
        throw new IllegalStateException("a shared value can't be read: " + failure.getMessage(), failure);
    }

    @Override
    public WriteOnceStore writeOnceStore() {
        return new WriteOnceStore() {
            @Override
            public Optional<byte[]> read(String name) {
                return recordingFailure(() -> environment.output().readWriteOnce(fileName(name)));
            }

            @Override
            public byte[] create(String name, byte[] content) {
                return recordingFailure(() -> environment.output().createWriteOnce(fileName(name), content));
            }
        };
    }

    /** A name that every storage can have: the digest of the chars, since UTF-8 makes all lone surrogates alike. */
    private static String fileName(String name) {
        ByteBuffer chars = ByteBuffer.allocate(name.length() * Character.BYTES);
        chars.asCharBuffer().put(name);
        try {
            return HexFormat.of().formatHex(MessageDigest.getInstance("SHA-256").digest(chars.array()));
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("every Java has SHA-256", e);
        }
    }

    @Override
    public List<Object> read(String step, ElementTypes types) {
        return recordingFailure(() -> readAll(new SourceKind.StepResult(step, types)));
    }

    @Override
    public long bytes(String step, long most) {
        return recordingFailure(() -> {
            long bytes = 0;
            int parts = environment.steps().count(step);
            for (int part = 0; part < parts && bytes <= most; part++) {
                bytes += length(step, part);
            }
            return bytes;
        });
    }

    private long length(String step, int part) throws IOException, TaskException {
        try (StepResultParts.Opened source = environment.steps().open(List.of(step), part)) {
            Segment segment = source.next();
            if (segment instanceof Segment.Streamed streamed) {
                streamed.stream().close();
            }
            return segment.length();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new TaskCancelledException("the attempt was interrupted");
        }
    }

    @Override
    public BuildTable buildTable(String step, ElementTypes types) {
        return recordingFailure(() -> {
            BroadcastHashTable held = new BroadcastHashTable(types, bytes(step, JobGraph.MAX_BROADCAST_JOIN_BYTES));
            int parts = environment.steps().count(step);
            for (int part = 0; part < parts; part++) {
                environment.cancellation().check();
                try (StepResultReader input =
                        StepResultReader.open(new SourceKind.StepResult(step, types), part, environment)) {
                    while (input.next()) {
                        held.add(input.encoded());
                    }
                }
            }
            return held;
        });
    }

    private List<Object> readAll(SourceKind.StepResult result) throws IOException, TaskException {
        List<Object> all = new ArrayList<>();
        long bytes = 0;
        int parts = environment.steps().count(result.step());
        for (int part = 0; part < parts; part++) {
            try (StepResultReader input = StepResultReader.open(result, part, environment)) {
                while (input.next()) {
                    all.add(input.record());
                    if (bytes + input.bytesRead() > MAX_BYTES) {
                        throw new JobDefinitionException(
                                "what functions ask for with toList() or toMap() has more than " + (MAX_BYTES >> 20)
                                        + " MiB, and every task would hold it: join the data sets instead");
                    }
                }
                bytes += input.bytesRead();
            }
        }
        return Collections.unmodifiableList(all);
    }
}
