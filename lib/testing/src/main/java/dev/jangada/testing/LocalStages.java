package dev.jangada.testing;

import static java.util.Objects.requireNonNull;

import dev.jangada.api.format.InputRange;
import dev.jangada.api.format.ListedFile;
import dev.jangada.api.format.ReadFormat;
import dev.jangada.api.text.Utf8;
import dev.jangada.formats.ByteArrayRange;
import dev.jangada.planner.physical.PlanCursor;
import dev.jangada.planner.staged.Size;
import dev.jangada.planner.staged.Stage;
import dev.jangada.planner.staged.StagePlanning;
import dev.jangada.planner.staged.StageTask;
import dev.jangada.planner.staged.StagedOperator;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Consumer;

/** Runs the stages of a staged operator, with their results in memory and one task for each file. Owned by one thread. */
final class LocalStages implements StagePlanning, StageTask {
    private record Block(int partition, Utf8 bytes) {}

    private final InputReader inputs;
    private final Map<Integer, List<List<Block>>> results = new HashMap<>();
    private final Consumer<Object> records;
    private List<Block> written = new ArrayList<>();
    private Optional<InputRange> split = Optional.empty();
    private Size measured = Size.ZERO;
    private int index;

    LocalStages(InputReader inputs, List<List<Utf8>> dataSets, Consumer<Object> records) {
        this.inputs = inputs;
        this.records = records;
        for (List<Utf8> each : dataSets) {
            results.put(
                    StagedOperator.resultOfInput(results.size()),
                    List.of(each.stream().map(bytes -> new Block(0, bytes)).toList()));
        }
    }

    void run(StagedOperator operator) {
        try {
            Stage stage = operator.stage(operator.plan(new byte[0], this));
            for (int number = 0; !stage.isLast(); number++) {
                results.put(number, run(stage));
                stage = operator.stage(operator.plan(stage.state().toByteArray(), this));
            }
            run(stage);
        } catch (Exception e) {
            throw new LocalRunException(String.valueOf(e.getMessage()), e);
        }
    }

    private List<List<Block>> run(Stage stage) throws Exception {
        List<InputRange> splits = new ArrayList<>();
        for (Stage.Scan scan : stage.scan().stream().toList()) {
            List<ListedFile> all = files(scan.input());
            IdentityHashMap<ListedFile, Integer> indexes = new IdentityHashMap<>();
            all.forEach(file -> indexes.put(file, indexes.size()));
            for (ListedFile file : scan.format().select(all)) {
                open(scan.input(), requireNonNull(indexes.get(file)), scan.format(), splits::add);
            }
        }
        measured = Size.ZERO;
        List<List<Block>> parts = new ArrayList<>();
        for (index = 0; index < (stage.scan().isEmpty() ? stage.tasks() : Math.max(1, splits.size())); index++) {
            split = splits.stream().skip(index).findFirst();
            written = new ArrayList<>();
            stage.work().run(this);
            parts.add(written);
        }
        return parts;
    }

    private List<InputFile> given(String input) {
        return inputs.files().stream()
                .filter(file -> inputs.names().parse(file.given()).name().equals(input))
                .toList();
    }

    @Override
    public List<ListedFile> files(String input) {
        return given(input).stream()
                .map(file -> new ListedFile(
                        inputs.names().parse(file.given()).path(),
                        file.content().length()))
                .toList();
    }

    @Override
    public void open(String input, int file, ReadFormat<?> format, Visitor<InputRange> visitor) throws IOException {
        byte[] content = given(input).get(file).content().toByteArray();
        visitor.visit(new ByteArrayRange(files(input).get(file).name(), content, 0, content.length, false));
    }

    @Override
    public OptionalLong bytes(int result) {
        return OptionalLong.of(requireNonNull(results.get(result)).get(0).stream()
                .mapToLong(block -> block.bytes().length())
                .sum());
    }

    @Override
    public Optional<Size> measured() {
        return Optional.of(measured);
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
    public Path scratchDirectory() {
        return Path.of(System.getProperty("java.io.tmpdir"));
    }

    @Override
    public boolean progress(double fraction) {
        return true;
    }

    @Override
    public int parts(int result) {
        return requireNonNull(results.get(result)).size();
    }

    @Override
    public void read(int result, int part, int firstPartition, int partitions, Visitor<Utf8> blocks)
            throws IOException {
        for (Block block : requireNonNull(results.get(result)).get(part)) {
            if (block.partition() >= firstPartition && block.partition() < firstPartition + partitions) {
                blocks.visit(block.bytes());
            }
        }
    }

    @Override
    public int index() {
        return index;
    }

    @Override
    public void scan(Visitor<InputRange> visitor) throws IOException {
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
        records.accept(record);
    }

    @Override
    public void count(Size input, Size output) {
        measured = measured.plus(output);
    }

    @Override
    public long fixedSplitBytes() {
        return 1; // No table may be assumed to fit into one task.
    }
}
