package dev.jangada.worker.executor.process;

import dev.jangada.protocol.v1.ExecutorCommand;
import dev.jangada.protocol.v1.JobDescription;
import dev.jangada.worker.shuffle.MapOutputTable;

/**
 * Holds what is known of one step of a job.
 *
 * @param description the step as it was described last
 * @param outputs where its map outputs lie
 */
record StepState(JobDescription description, MapOutputTable outputs) {

    /** A step of which no map outputs are known yet. */
    StepState(JobDescription description) {
        this(description, new MapOutputTable(description.getJob()));
    }

    /** Tells a child all of it. */
    void sendTo(ChildProcess child) {
        child.send(ExecutorCommand.newBuilder().setDescribe(description).build());
        if (outputs.version() > 0) {
            child.send(ExecutorCommand.newBuilder()
                    .setMapOutputs(outputs.snapshot())
                    .build());
        }
    }
}
