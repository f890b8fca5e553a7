package dev.jangada.hadoop.task;

import dev.jangada.engine.collect.Combiners;
import dev.jangada.engine.shuffle.ShuffledSegments;
import dev.jangada.engine.task.CounterTally;
import dev.jangada.engine.task.ProgressSink;
import dev.jangada.engine.task.ReduceTask;
import dev.jangada.engine.task.Segment;
import dev.jangada.engine.task.TaskException;
import dev.jangada.hadoop.job.TemporarySettings;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Iterator;
import java.util.List;
import java.util.stream.IntStream;
import org.apache.hadoop.mapred.JobConf;
import org.apache.hadoop.mapred.RawKeyValueIterator;
import org.apache.hadoop.mapred.Reporter;
import org.apache.hadoop.mapred.ShuffleConsumerPlugin;

/**
 * Merges the segments that the executor has fetched for a reduce task. Hadoop loads it by name. Owned by one thread.
 */
@SuppressWarnings("NullAway.Init") // Hadoop calls init first.
public final class MergingShuffle implements ShuffleConsumerPlugin<Object, Object> {
    private final Attempt attempt = Attempt.current();
    private Context<Object, Object> context;
    private ShuffledSegments segments;

    @Override
    public void init(Context<Object, Object> given) {
        context = given;
        JobConf job = context.getJobConf();
        TemporarySettings.restore(job);
        Reporter reporter = context.getReporter();
        segments = new ShuffledSegments(
                new ReduceTask(0, 0, job.getNumMapTasks(), job.getNumReduceTasks()),
                new ShuffledSegments.Resources(attempt.workDirectory(), 0, ProgressSink.NONE, reporter::progress),
                Combiners.none(reporter::progress),
                new CounterTally(),
                Attempt.comparator(job));
    }

    @Override
    public RawKeyValueIterator run() throws IOException, InterruptedException {
        JobConf job = context.getJobConf();
        Segment[] all = IntStream.range(0, job.getNumMapTasks())
                .mapToObj(map -> new Segment.InFile(map, Path.of(""), 0, 0))
                .toArray(Segment[]::new);
        attempt.segments().forEach(segment -> all[segment.mapIndex()] = segment);
        try {
            Iterator<Segment> next = List.of(all).iterator();
            segments.fetchAll(next::next);
            context.getShuffledMapsCounter().increment(all.length);
            context.getCopyPhase().complete();
            return new RawRecords(
                    segments.merged(), Attempt.keyEncoding(job), segments.bytes(), context.getReporter()::progress);
        } catch (TaskException e) {
            throw attempt.failed(e);
        }
    }

    @Override
    public void close() {
        try {
            segments.close();
        } catch (IOException e) {
            // The worker deletes the attempt's files.
        }
    }
}
