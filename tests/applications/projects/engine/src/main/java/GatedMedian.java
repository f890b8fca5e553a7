import dev.jangada.api.JobBuilder;
import dev.jangada.api.JobDefinition;
import dev.jangada.api.annotation.Check;
import dev.jangada.api.annotation.SuppressCheck;
import dev.jangada.api.staged.StagePlan;
import dev.jangada.api.staged.StagePlanning;
import dev.jangada.api.staged.StagedOperator;
import dev.jangada.api.text.Utf8;
import dev.jangada.api.type.Type;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/**
 * Runs the engine of examples/Median.java, which the test copies here. The tasks of its second round create the file
 * "waiting" in a directory, and wait there for the file "go".
 */
@SuppressCheck(Check.HOST)
public class GatedMedian implements JobDefinition {
    @Override
    public void define(JobBuilder job) {
        Gated engine = new Gated(new Median.Search(), job.arguments().string("gate"));
        job.runStages(engine, List.of(job.readText().map(Utf8::of)), Type.LONG).writeText();
    }

    record Gated(StagedOperator engine, String gate) implements StagedOperator {
        @Override
        public byte[] plan(byte[] state, StagePlanning planning) throws Exception {
            return engine.plan(state, planning);
        }

        @Override
        public StagePlan stage(byte[] plan) {
            StagePlan stage = engine.stage(plan);
            if (Median.Round.decode(plan).number() != 1) {
                return stage;
            }
            StagePlan.Work work = task -> {
                Files.write(Path.of(gate, "waiting"), new byte[0]);
                while (!Files.exists(Path.of(gate, "go"))) {
                    Thread.sleep(20);
                }
                stage.work().run(task);
            };
            return StagePlan.of("gated", stage.tasks(), work).writing(1).passing(plan);
        }
    }
}
