package dev.jangada.engine.source;

import dev.jangada.api.WriteOnceStore;
import dev.jangada.api.error.JobDefinitionException;
import dev.jangada.common.Checksums;
import dev.jangada.common.type.ElementTypes;
import dev.jangada.engine.task.IoFailures;
import dev.jangada.engine.task.StepCache;
import dev.jangada.engine.task.TaskEnvironment;
import dev.jangada.engine.task.TaskException;
import dev.jangada.planner.graph.ShuffledSide;
import dev.jangada.planner.graph.SourceKind;
import dev.jangada.planner.graph.StepResults;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Loads complete results of earlier steps for broadcast variables and broadcast joins, and gives access to the
 * write-once store. Owned by the attempt's thread.
 *
 * <p>Reads happen inside user functions, which may catch the resulting exceptions. The caller must therefore check
 * {@link #failure} afterwards.
 */
public final class BroadcastReader implements StepResults {
    /** Maximum encoded size of a broadcast variable. Every task that reads the value holds it in memory. */
    static final long MAX_BYTES = 64L << 20;

    private final TaskEnvironment environment;
    private final String suffix;
    private @Nullable TaskException failure;

    /** Creates a reader for the earlier steps of the environment. */
    public BroadcastReader(TaskEnvironment environment) {
        this(environment, "");
    }

    /** Creates a reader whose write-once entries are separate from those with another suffix of letters and digits. */
    public BroadcastReader(TaskEnvironment environment, String suffix) {
        this.suffix = suffix;
        this.environment = environment;
    }

    /** Returns the most recent read failure, if there was one. */
    public Optional<TaskException> failure() {
        return Optional.ofNullable(failure);
    }

    /** A read that can fail with a checked exception. */
    private <T> T recordingFailure(StepCache.Loader<T> reading) {
        try {
            return reading.load();
        } catch (IOException e) {
            failure = IoFailures.of(e);
        } catch (TaskException e) {
            failure = e;
        }
        throw new IllegalStateException("a broadcast variable cannot be read: " + failure.getMessage(), failure);
    }

    @Override
    public WriteOnceStore writeOnceStore() {
        return new WriteOnceStore() {
            @Override
            public Optional<byte[]> read(String name) {
                return recordingFailure(() -> environment.output().readWriteOnce(fileName(name) + suffix));
            }

            @Override
            public byte[] create(String name, byte[] content) {
                return recordingFailure(() -> environment.output().createWriteOnce(fileName(name) + suffix, content));
            }
        };
    }

    /**
     * Returns a file name that is valid in every storage. It hashes UTF-16, because UTF-8 cannot distinguish unpaired
     * surrogates.
     */
    private static String fileName(String name) {
        ByteBuffer chars = ByteBuffer.allocate(name.length() * Character.BYTES);
        chars.asCharBuffer().put(name);
        return HexFormat.of().formatHex(Checksums.sha256().digest(chars.array()));
    }

    @Override
    public List<Object> read(String step, ElementTypes types) {
        return recordingFailure(() -> readAll(new SourceKind.StepResult(step, types)));
    }

    /** Returns the approximate size of a materialized result. */
    public long storedBytes(String step) {
        return recordingFailure(() -> new ShuffledSideReader(environment).storedBytes(List.of(step), 1));
    }

    @Override
    public long storedBytes(ShuffledSide side) {
        return recordingFailure(() -> new ShuffledSideReader(environment).storedBytes(side.steps(), side.partitions()));
    }

    @Override
    public long tableBytes(ShuffledSide side, long limit) {
        return recordingFailure(() -> new ShuffledSideReader(environment).tableBytes(side, limit));
    }

    @Override
    public BuildTable buildTable(ShuffledSide side, long bytes) {
        return shared(side, JoinHashTable.class, () -> new ShuffledSideReader(environment).table(side, bytes))
                .view(side.types());
    }

    @Override
    public KeyFilter keyFilter(ShuffledSide side, long bytes) {
        return shared(side, BloomFilter.class, () -> new ShuffledSideReader(environment).filter(side, bytes));
    }

    private <T> T shared(ShuffledSide side, Class<T> type, StepCache.Loader<T> loader) {
        return recordingFailure(() -> environment.steps().cache().get(side.steps(), type, loader));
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
                                "the broadcast variable from toList() or toMap() has more than " + (MAX_BYTES >> 20)
                                        + " MiB, and every task would hold it in memory: use a join instead");
                    }
                }
                bytes += input.bytesRead();
            }
        }
        return Collections.unmodifiableList(all);
    }
}
