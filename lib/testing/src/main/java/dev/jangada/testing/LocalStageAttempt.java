package dev.jangada.testing;

import static java.util.Objects.requireNonNull;

import dev.jangada.api.error.JobDefinitionException;
import dev.jangada.api.format.InputRange;
import dev.jangada.api.format.ListedFile;
import dev.jangada.api.format.ReadFormat;
import dev.jangada.api.staged.Size;
import dev.jangada.api.staged.StagePlanning;
import dev.jangada.api.staged.StageTask;
import dev.jangada.api.text.Utf8;
import dev.jangada.formats.ByteArrayRange;
import dev.jangada.planner.physical.PlanCursor;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** One planning attempt or task of a staged operator, with all results in memory. Owned by one thread. */
final class LocalStageAttempt implements StagePlanning, StageTask, AutoCloseable {
    /** A block of a result. */
    record Block(int partition, Utf8 bytes) {}

    /**
     * What all attempts of a stage see.
     *
     * @param results the blocks of each part of each result
     * @param measured what the previous stage has counted, or empty while the operator checks its inputs
     * @param encode copies a record of the last stage
     */
    record Sources(
            InputReader inputs,
            Map<Integer, List<List<Block>>> results,
            Optional<Size> measured,
            Function<Object, LocalShuffle.EncodedPair> encode) {}

    private final Sources sources;
    private final int index;
    private final Optional<InputRange> split;
    private final List<Block> written = new ArrayList<>();
    private final List<LocalShuffle.EncodedPair> emitted = new ArrayList<>();
    private Size counted = Size.ZERO;
    private @Nullable Path scratch;

    LocalStageAttempt(Sources sources, int index, Optional<InputRange> split) {
        this.sources = sources;
        this.index = index;
        this.split = split;
    }

    List<Block> written() {
        return written;
    }

    List<LocalShuffle.EncodedPair> emitted() {
        return emitted;
    }

    Size counted() {
        return counted;
    }

    private List<InputFile> given(String input) {
        return sources.inputs().files().stream()
                .filter(file ->
                        sources.inputs().names().parse(file.given()).name().equals(input))
                .toList();
    }

    @Override
    public List<ListedFile> files(String input) {
        return given(input).stream()
                .map(file -> new ListedFile(
                        sources.inputs().names().parse(file.given()).path(),
                        file.content().length()))
                .toList();
    }

    @Override
    public void open(String input, int file, ReadFormat<?> format, Visitor<InputRange> visitor) throws Exception {
        byte[] content = given(input).get(file).content().toByteArray();
        visitor.visit(new ByteArrayRange(files(input).get(file).name(), content, 0, content.length, false));
    }

    private List<List<Block>> result(int result) {
        if (measured().isEmpty()) {
            throw new JobDefinitionException(
                    "an operator reads a result in check(...), before any step has run: read it in plan(...)");
        }
        return requireNonNull(sources.results().get(result));
    }

    @Override
    public OptionalLong bytes(int result) {
        return measured().isEmpty()
                ? OptionalLong.empty()
                : OptionalLong.of(result(result).stream()
                        .flatMap(List::stream)
                        .mapToLong(block -> block.bytes().length())
                        .sum());
    }

    @Override
    public Optional<Size> measured() {
        return sources.measured();
    }

    @Override
    public int parallelism() {
        return PlanCursor.START.parallelism();
    }

    @Override
    public int fixedPartitions() {
        return 0;
    }

    @Override
    public long fixedSplitBytes() {
        return 1; // No table may be assumed to fit into one task.
    }

    @Override
    public Path scratchDirectory() {
        try {
            if (scratch == null) {
                scratch = Files.createTempDirectory("jangada-stage-");
            }
            return scratch;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public boolean progress(double fraction) {
        return true;
    }

    @Override
    public int parts(int result) {
        return result(result).size();
    }

    /** Overwrites each block after its call, as a worker reuses its buffer. */
    @Override
    public void read(int result, int part, int firstPartition, int partitions, Visitor<Utf8> blocks) throws Exception {
        for (Block block : result(result).get(part)) {
            if (block.partition() >= firstPartition && block.partition() < firstPartition + partitions) {
                byte[] buffer = block.bytes().toByteArray();
                blocks.visit(Utf8.wrap(buffer));
                Arrays.fill(buffer, (byte) '#');
            }
        }
    }

    @Override
    public int index() {
        return index;
    }

    @Override
    public void scan(Visitor<InputRange> visitor) throws Exception {
        if (split.isPresent()) {
            visitor.visit(split.get());
        }
    }

    @Override
    public void write(int partition, Utf8 block) {
        written.add(new Block(partition, block.copy()));
    }

    @Override
    public void emit(Object record) {
        emitted.add(sources.encode().apply(record));
    }

    @Override
    public void count(Size input, Size output) {
        counted = counted.plus(output);
    }

    /** Deletes the scratch directory. */
    @Override
    public void close() throws IOException {
        if (scratch != null) {
            try (Stream<Path> files = Files.walk(scratch)) {
                for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
                    Files.delete(file);
                }
            }
        }
    }
}
