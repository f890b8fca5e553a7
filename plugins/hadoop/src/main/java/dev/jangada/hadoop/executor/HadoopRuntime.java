package dev.jangada.hadoop.executor;

import dev.jangada.engine.runtime.RuntimeJob;
import dev.jangada.engine.runtime.TaskRuntime;
import java.io.IOException;

/** Runs the jobs whose program is the runtime {@code hadoop}. */
public final class HadoopRuntime implements TaskRuntime {
    /** The name of this runtime. */
    public static final String NAME = "hadoop";

    @Override
    public String name() {
        return NAME;
    }

    @Override
    public RuntimeJob open(JobFiles files) throws IOException {
        return new HadoopJob(files);
    }
}
