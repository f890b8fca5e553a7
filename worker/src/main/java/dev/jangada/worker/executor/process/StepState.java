package dev.jangada.worker.executor.process;

import dev.jangada.protocol.v1.ExecutorCommand;
import dev.jangada.protocol.v1.JobDescription;
import dev.jangada.worker.shuffle.MapOutputTable;

/**
 * The worker's copy of one step's state, from which a new child JVM is brought up to date.
 *
 * @param description the latest description of the step
 * @param outputs the locations of its map outputs
 */
record StepState(JobDescription description, MapOutputTable outputs) {

    /** Creates the state of a step that has no map outputs yet. */
    StepState(JobDescription description) {
        this(description, new MapOutputTable(description.getJob()));
    }

    /** Sends the description and all map outputs to a child. */
    void sendTo(ChildProcess child) {
        child.send(ExecutorCommand.newBuilder().setDescribe(description).build());
        if (outputs.version() > 0) {
            child.send(ExecutorCommand.newBuilder()
                    .setMapOutputs(outputs.snapshot())
                    .build());
        }
    }
}
