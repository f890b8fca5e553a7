package dev.jangada.benchmarks.jobs;

import dev.jangada.api.JobBuilder;
import dev.jangada.api.JobDefinition;
import dev.jangada.api.type.Type;
import java.util.SplittableRandom;

/** Shuffles random records of 100 bytes, without input or output. The arguments are {@code maps} and {@code records}. */
public final class RandomShuffle implements JobDefinition {
    private static final int VALUE_BYTES = 90;

    @Override
    public void define(JobBuilder job) {
        int maps = job.arguments().intValue("maps");
        int recordsPerMap = job.arguments().intValue("records") / maps;
        job.generate(maps)
                .map(Type.LONG, Type.STRING, (task, out) -> {
                    SplittableRandom random = new SplittableRandom(task);
                    char[] value = new char[VALUE_BYTES];
                    for (int record = 0; record < recordsPerMap; record++) {
                        for (int i = 0; i < value.length; i++) {
                            value[i] = (char) ('a' + random.nextInt(16));
                        }
                        out.emit(random.nextLong(), new String(value));
                    }
                })
                .reduce(Type.LONG, Type.STRING, (key, values, out) -> {
                    for (String value : values) {
                        out.emit(key, value);
                    }
                })
                .discard();
    }
}
