package dev.jangada.hadoop.task;

import dev.jangada.engine.collect.Combiner;
import dev.jangada.engine.collect.Combiners;
import dev.jangada.engine.collect.KeyPartitioner;
import dev.jangada.engine.collect.SortingCollector;
import dev.jangada.engine.collect.Spills;
import dev.jangada.engine.run.RunFile;
import dev.jangada.engine.task.Counter;
import dev.jangada.engine.task.CounterTally;
import dev.jangada.engine.task.TaskException;
import dev.jangada.hadoop.job.KeyEncoding;
import dev.jangada.hadoop.job.TemporarySettings;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.apache.hadoop.mapred.Counters;
import org.apache.hadoop.mapred.JobConf;
import org.apache.hadoop.mapred.MapOutputCollector;
import org.apache.hadoop.mapred.Task;
import org.apache.hadoop.mapreduce.MRJobConfig;
import org.apache.hadoop.mapreduce.TaskCounter;

/**
 * Collects the output of a map task in the engine's sort buffer. Hadoop loads it by name. This object's monitor guards
 * its state, because a mapper may have several threads.
 */
@SuppressWarnings("NullAway.Init") // Hadoop calls init first.
public final class SortingOutputCollector implements MapOutputCollector<Object, Object> {
    private final Attempt attempt = Attempt.current();
    private final CounterTally tally = new CounterTally();
    private Task.TaskReporter reporter;
    private Counters.Counter records;
    private Counters.Counter bytes;
    private PairSerializer pair;
    private SortingCollector collector;
    private int partitions;
    private boolean isFlushed;

    @Override
    public synchronized void init(Context context) throws IOException, ClassNotFoundException {
        JobConf job = context.getJobConf();
        TemporarySettings.restore(job);
        if (Attempt.keyEncoding(job) != KeyEncoding.CUSTOM && KeyEncoding.of(job) == KeyEncoding.CUSTOM) {
            throw attempt.failed(new IOException("the task has registered its own comparator for "
                    + job.getMapOutputKeyClass().getName() + ", and the driver has not: name it in "
                    + MRJobConfig.KEY_COMPARATOR));
        }
        reporter = context.getReporter();
        records = reporter.getCounter(TaskCounter.MAP_OUTPUT_RECORDS);
        bytes = reporter.getCounter(TaskCounter.MAP_OUTPUT_BYTES);
        partitions = job.getNumReduceTasks();
        pair = new PairSerializer(job);
        Combiner combiner = combiner(context);
        Spills spills = new Spills(attempt.workDirectory(), partitions, combiner, tally, Attempt.comparator(job));
        collector = new SortingCollector(KeyPartitioner.byHash(partitions), attempt.bufferBytes(), combiner, spills);
    }

    private Combiner combiner(Context context) throws IOException, ClassNotFoundException {
        JobConf job = context.getJobConf();
        Task.CombinerRunner<Object, Object> runner = Task.CombinerRunner.create(
                job,
                context.getMapTask().getTaskID(),
                reporter.getCounter(TaskCounter.COMBINE_INPUT_RECORDS),
                reporter,
                null);
        if (runner == null) {
            return Combiners.none(reporter::progress);
        }
        KeyEncoding encoding = Attempt.keyEncoding(job);
        PairSerializer combined = new PairSerializer(job);
        Counters.Counter written = reporter.getCounter(TaskCounter.COMBINE_OUTPUT_RECORDS);
        return (sorted, out) -> {
            RawRecords input = new RawRecords(sorted, encoding, 0, reporter::progress);
            try {
                if (!input.isEmpty()) { // Hadoop creates no combiner for an empty partition.
                    runner.combine(input, (key, value) -> {
                        combined.serialize(key, value);
                        written.increment(1);
                        try {
                            out.append(
                                    combined.key.bytes(),
                                    combined.keyOffset(),
                                    combined.keyLength(),
                                    combined.value.bytes(),
                                    0,
                                    combined.value.length());
                        } catch (IOException e) {
                            throw attempt.failed(e);
                        }
                    });
                }
            } catch (InterruptedException | ClassNotFoundException e) {
                throw attempt.failed(e);
            }
        };
    }

    @Override
    public synchronized void collect(Object key, Object value, int partition) throws IOException {
        if (partition < 0 || partition >= partitions) {
            throw new IOException("the partitioner gave partition " + partition + " for the key " + key
                    + ": it must be from 0 to " + (partitions - 1));
        } else if (isFlushed) {
            throw attempt.failed(
                    new IOException("a thread of the mapper wrote a record after the mapper had returned"));
        }
        int size = pair.serialize(key, value);
        try {
            collector.add(
                    partition,
                    pair.key.bytes(),
                    pair.keyOffset(),
                    pair.keyLength(),
                    pair.value.bytes(),
                    0,
                    pair.value.length());
        } catch (IOException | TaskException | RuntimeException | Error e) {
            throw attempt.failed(e); // A spill has failed, and with it records that the mapper wrote earlier.
        }
        records.increment(1);
        bytes.increment(size);
        reporter.progress();
    }

    @Override
    public synchronized void flush() throws IOException {
        if (isFlushed) {
            return;
        }
        isFlushed = true;
        // Hadoop looks for the file at this path, to report its size.
        Path file = Files.createDirectories(attempt.workDirectory().resolve("output"))
                .resolve("file.out");
        try {
            RunFile run = collector.finish(file);
            reporter.getCounter(TaskCounter.MAP_OUTPUT_MATERIALIZED_BYTES).increment(run.bytes());
            reporter.getCounter(TaskCounter.SPILLED_RECORDS)
                    .increment(tally.snapshot().get(Counter.SPILLED_RECORDS));
            attempt.wrote(file);
        } catch (TaskException e) {
            throw attempt.failed(e);
        }
    }

    @Override
    public synchronized void close() throws IOException {
        collector.close();
    }
}
