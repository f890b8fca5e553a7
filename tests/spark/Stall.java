import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.NavigableSet;
import java.util.TreeSet;
import java.util.concurrent.Future;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.IntStream;
import org.apache.spark.SparkConf;
import org.apache.spark.api.java.JavaSparkContext;

/**
 * Runs the job of the benchmark "failover" in Spark, on three executors with two cores, and kills one of them early in
 * the reduce stage. It prints the rows of that benchmark's table.
 */
public class Stall {
    private static final int TASKS = 60;
    private static final long TASK_MILLIS = 100;
    private static final int EXECUTORS = 3;
    private static final int REDUCED_BEFORE_KILL = 10;

    private record Times(double still, double job) {}

    public static void main(String[] arguments) throws Exception {
        List<Times> usual = new ArrayList<>();
        List<Times> killed = new ArrayList<>();
        // The status store otherwise hears of finished tasks only every 100 ms.
        SparkConf settings = new SparkConf().set("spark.ui.liveUpdate.period", "0");
        try (JavaSparkContext spark = new JavaSparkContext(settings)) {
            for (int round = 0; round < Integer.parseInt(arguments[0]); round++) {
                usual.add(run(spark, false));
                killed.add(run(spark, true));
                System.out.println(usual.getLast() + ", with a kill: " + killed.getLast());
            }
        }
        double job = median(usual.stream().map(Times::job).toList());
        System.out.printf(Locale.ROOT, "The job takes %.1f s without a kill.%n", job);
        System.out.println("| Spark: an executor | " + cells(killed.stream().map(Times::still).toList(), 0) + " | "
                + cells(killed.stream().map(Times::job).toList(), job) + " |");
    }

    private static Times run(JavaSparkContext spark, boolean kills) throws Exception {
        while (spark.sc().statusTracker().getExecutorInfos().length <= EXECUTORS) {
            pause();
        }
        String log = Files.writeString(Path.of("starts"), "").toAbsolutePath().toString();
        long begin = System.nanoTime();
        Future<List<Integer>> job = spark.parallelize(IntStream.range(0, TASKS).boxed().toList(), TASKS)
                .map(number -> work(number, log))
                .keyBy(number -> number)
                .groupByKey(TASKS)
                .map(group -> work(group._1(), log))
                .collectAsync();
        while (!isReducing(spark)) {
            pause();
        }
        long killedAt = System.currentTimeMillis();
        if (kills) {
            ProcessHandle.current().children().findFirst().orElseThrow().destroyForcibly();
        }
        job.get();
        double took = (System.nanoTime() - begin) / 1e9;
        NavigableSet<Long> starts = new TreeSet<>();
        Files.readAllLines(Path.of(log)).forEach(start -> starts.add(Long.valueOf(start)));
        long longest = TASK_MILLIS;
        for (long start : starts.tailSet(killedAt, false)) {
            longest = Math.max(longest, start - starts.lower(start));
        }
        return new Times((longest - TASK_MILLIS) / 1e3, took);
    }

    private static boolean isReducing(JavaSparkContext spark) {
        for (int id : spark.statusTracker().getActiveStageIds()) {
            var stage = spark.statusTracker().getStageInfo(id);
            if (stage != null && stage.name().startsWith("collect") && stage.numCompletedTasks() >= REDUCED_BEFORE_KILL) {
                return true;
            }
        }
        return false;
    }

    private static int work(int number, String log) throws Exception {
        Files.writeString(Path.of(log), System.currentTimeMillis() + "\n", StandardOpenOption.APPEND);
        Thread.sleep(TASK_MILLIS);
        return number;
    }

    private static void pause() {
        LockSupport.parkNanos(50_000_000);
    }

    private static double median(List<Double> times) {
        List<Double> sorted = times.stream().sorted().toList();
        return (sorted.get((sorted.size() - 1) / 2) + sorted.get(sorted.size() / 2)) / 2;
    }

    private static String cells(List<Double> times, double usual) {
        double worst = times.stream().max(Double::compare).orElseThrow();
        return String.format(Locale.ROOT, "%.2f s | %.2f s", median(times) - usual, worst - usual);
    }
}
