package dev.jangada.peers;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.StringTokenizer;
import java.util.TreeMap;
import java.util.TreeSet;
import org.apache.spark.SparkConf;
import org.apache.spark.api.java.JavaPairRDD;
import org.apache.spark.api.java.JavaRDD;
import org.apache.spark.api.java.JavaSparkContext;
import scala.Tuple2;

/**
 * The benchmark jobs written with Spark's RDD API in the style of its programming guide. They run in local mode on all
 * cores.
 */
public final class SparkJobs {
    private SparkJobs() {}

    /**
     * Runs one job.
     *
     * @param args the job name, the input, the output directory and a job-specific argument
     */
    public static void main(String[] args) {
        SparkConf configuration = new SparkConf().setMaster("local[*]").setAppName(args[0]);
        try (JavaSparkContext spark = new JavaSparkContext(configuration)) {
            spark.setLogLevel("ERROR");
            output(spark, args).saveAsTextFile(args[2]);
        }
    }

    private static JavaRDD<?> output(JavaSparkContext spark, String[] args) {
        String input = args[1];
        return switch (args[0]) {
            case "wordcount" ->
                spark.textFile(input)
                        .flatMap(line -> Arrays.asList(line.split(" ")).iterator())
                        .mapToPair(word -> new Tuple2<>(word, 1L))
                        .reduceByKey(Long::sum)
                        .map(count -> count._1 + "\t" + count._2);
            case "sort" ->
                spark.textFile(input)
                        .mapToPair(line -> new Tuple2<>(line.substring(0, 10), line))
                        .sortByKey()
                        .values();
            case "grep" -> spark.textFile(input).filter(line -> line.contains(args[3]));
            case "index" ->
                spark.wholeTextFiles(input, 16)
                        .flatMapToPair(document -> {
                            String name = Path.of(document._1).getFileName().toString();
                            return words(document._2).stream()
                                    .map(word -> new Tuple2<>(word, name))
                                    .iterator();
                        })
                        .groupByKey()
                        .map(postings -> postings._1 + "\t" + list(postings._2));
            case "visits" ->
                pairs(spark, input + "/visits.tsv")
                        .join(pairs(spark, input + "/users.tsv"))
                        .mapToPair(found -> new Tuple2<>(found._2._2 + "\t" + found._2._1, 1L))
                        .reduceByKey(Long::sum)
                        .map(count -> count._1 + "\t" + count._2);
            case "pagerank" ->
                pageRank(pairs(spark, input), Integer.parseInt(args[3])).map(rank -> rank._1 + "\t" + rank._2);
            case "kmeans" -> kMeans(spark, input, Integer.parseInt(args[3]));
            case "tf-idf" -> tfIdf(spark.wholeTextFiles(input, 16));
            default -> throw new IllegalArgumentException("no such job: " + args[0]);
        };
    }

    /** Reads the first two columns of each line as a pair. */
    private static JavaPairRDD<String, String> pairs(JavaSparkContext spark, String input) {
        return spark.textFile(input).mapToPair(line -> {
            String[] columns = line.split("\t");
            return new Tuple2<>(columns[0], columns[1]);
        });
    }

    private static JavaPairRDD<String, Double> pageRank(JavaPairRDD<String, String> links, int rounds) {
        JavaPairRDD<String, List<String>> pages = links.flatMapToPair(
                        link -> List.of(link, new Tuple2<>(link._2, "")).iterator())
                .groupByKey()
                .mapValues(SparkJobs::targets)
                .cache();
        JavaPairRDD<String, Double> ranks = pages.mapValues(page -> 1.0);
        for (int i = 0; i < rounds; i++) {
            JavaPairRDD<String, Double> given = pages.join(ranks)
                    .values()
                    .flatMapToPair(page -> page._1.stream()
                            .map(to -> new Tuple2<>(to, page._2 / page._1.size()))
                            .iterator())
                    .reduceByKey(Double::sum);
            ranks = pages.leftOuterJoin(given).mapValues(page -> 0.15 + 0.85 * page._2.orElse(0.0));
        }
        return ranks;
    }

    private static List<String> targets(Iterable<String> all) {
        List<String> targets = new ArrayList<>();
        all.forEach(target -> {
            if (!target.isEmpty()) {
                targets.add(target);
            }
        });
        return targets;
    }

    private static JavaRDD<String> kMeans(JavaSparkContext spark, String input, int rounds) {
        JavaRDD<double[]> points = spark.textFile(input + "/points.tsv")
                .map(line -> numbers(line, 0))
                .cache();
        TreeMap<String, double[]> centres = new TreeMap<>();
        for (String line : spark.textFile(input + "/centres.tsv").collect()) {
            centres.put(line.substring(0, line.indexOf('\t')), numbers(line, 1));
        }
        for (int i = 0; i < rounds; i++) {
            TreeMap<String, double[]> now = new TreeMap<>(centres);
            points.mapToPair(point -> new Tuple2<>(nearest(now, point), new double[] {point[0], point[1], 1}))
                    .reduceByKey((a, b) -> new double[] {a[0] + b[0], a[1] + b[1], a[2] + b[2]})
                    .collect()
                    .forEach(sum -> centres.put(sum._1, new double[] {sum._2[0] / sum._2[2], sum._2[1] / sum._2[2]}));
        }
        List<String> lines = new ArrayList<>();
        centres.forEach((name, at) -> lines.add(name + "\t" + at[0] + "\t" + at[1]));
        return spark.parallelize(lines, 1);
    }

    private static double[] numbers(String line, int first) {
        String[] columns = line.split("\t");
        return new double[] {Double.parseDouble(columns[first]), Double.parseDouble(columns[first + 1])};
    }

    private static String nearest(TreeMap<String, double[]> centres, double[] point) {
        String nearest = "";
        double least = Double.POSITIVE_INFINITY;
        for (Map.Entry<String, double[]> centre : centres.entrySet()) {
            double dx = point[0] - centre.getValue()[0];
            double dy = point[1] - centre.getValue()[1];
            double distance = dx * dx + dy * dy;
            if (distance < least) {
                least = distance;
                nearest = centre.getKey();
            }
        }
        return nearest;
    }

    private static JavaRDD<String> tfIdf(JavaPairRDD<String, String> documents) {
        double all = documents.count();
        return documents
                .flatMapToPair(document -> {
                    String name = document._1.substring("file:".length());
                    return Arrays.stream(document._2.split("\\s+"))
                            .map(word -> new Tuple2<>(new Tuple2<>(word, name), 1L))
                            .iterator();
                })
                .reduceByKey(Long::sum)
                .mapToPair(count -> new Tuple2<>(count._1._1, new Tuple2<>(count._1._2, count._2)))
                .groupByKey()
                .flatMap(word -> {
                    List<Tuple2<String, Long>> found = new ArrayList<>();
                    word._2.forEach(found::add);
                    double rarity = Math.log(all / found.size());
                    return found.stream()
                            .map(in -> word._1 + "\t" + in._1 + "\t" + in._2 * rarity)
                            .iterator();
                });
    }

    private static Set<String> words(String text) {
        Set<String> words = new HashSet<>();
        StringTokenizer tokens = new StringTokenizer(text);
        while (tokens.hasMoreTokens()) {
            words.add(tokens.nextToken());
        }
        return words;
    }

    private static String list(Iterable<String> names) {
        TreeSet<String> sorted = new TreeSet<>();
        names.forEach(sorted::add);
        return String.join(",", sorted);
    }
}
