package dev.jangada.engine;

import static java.util.Objects.requireNonNull;

import dev.jangada.api.format.InputRange;
import dev.jangada.api.function.Operator;
import dev.jangada.api.staged.Size;
import dev.jangada.api.staged.StagePlan;
import dev.jangada.api.staged.StageTask;
import dev.jangada.api.text.Utf8;
import dev.jangada.common.InputNote;
import dev.jangada.engine.input.FileRange;
import dev.jangada.engine.run.RunFile;
import dev.jangada.engine.run.RunWriter;
import dev.jangada.engine.source.StageSources;
import dev.jangada.engine.task.Counter;
import dev.jangada.engine.task.CounterTally;
import dev.jangada.engine.task.TaskEnvironment;
import dev.jangada.engine.task.TaskException;
import dev.jangada.planner.physical.StageContract;
import dev.jangada.planner.physical.StagedStep;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/** Runs the code of a stage as the source of a map task. Owned by the task's thread. */
final class StageRunner extends StageSources implements StageTask {
    private final StageContract contract;
    private final StagePlan stage;
    private final MapTask task;
    private final CounterTally tally;
    private @Nullable Operator<Object, Object> next;
    private @Nullable RunWriter blocks;
    private int partition;

    StageRunner(StagedStep step, MapTask task, TaskEnvironment environment, CounterTally tally) {
        super(step.steps(), environment);
        this.contract = step.contract();
        this.stage = step.stage();
        this.task = task;
        this.tally = tally;
    }

    /** Runs the last stage. */
    void emitTo(Operator<Object, Object> first) throws TaskException {
        next = first;
        run();
    }

    /** Runs any other stage. */
    RunFile writeBlocks() throws IOException, TaskException {
        try (RunWriter out =
                new RunWriter(environment.workDirectory().resolve("step-output.run"), stage.partitions())) {
            blocks = out;
            run();
            moveTo(stage.partitions());
            return out.finish();
        }
    }

    private void run() throws TaskException {
        try {
            contract.run(stage, this);
            boolean unused = scratch().toFile().delete(); // The worker deletes it if the operator has left files.
        } catch (Exception e) {
            throw failure(e);
        }
    }

    private void moveTo(int later) throws IOException {
        for (; partition < later; partition++) {
            requireNonNull(blocks).endPartition();
        }
    }

    /** The files of the engine are in the directory above. */
    private Path scratch() {
        return super.scratchDirectory().resolve("scratch");
    }

    @Override
    public Path scratchDirectory() {
        try {
            return Files.createDirectories(scratch());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    protected void note(InputNote note) {
        tally.add(note);
    }

    @Override
    public int index() {
        return task.index();
    }

    @Override
    public void scan(Visitor<InputRange> visitor) throws Exception {
        for (FileRange range : task.split().ranges()) {
            open(range, stage.scan().orElseThrow().format(), Long.MAX_VALUE, visitor);
        }
    }

    @Override
    public void write(int target, Utf8 block) throws IOException {
        moveTo(target);
        requireNonNull(blocks).append(block.bytes(), 0, 0, block.bytes(), block.offset(), block.length());
    }

    @Override
    public void emit(Object record) throws Exception {
        requireNonNull(next).accept(record);
        environment.cancellation().check();
    }

    @Override
    public void count(Size input, Size output) {
        tally.add(Counter.MAP_INPUT_RECORDS, input.rows());
        tally.add(Counter.MAP_INPUT_BYTES, input.bytes());
        tally.add(Counter.MAP_OUTPUT_RECORDS, output.rows());
        tally.add(Counter.MAP_OUTPUT_BYTES, output.bytes());
    }
}
