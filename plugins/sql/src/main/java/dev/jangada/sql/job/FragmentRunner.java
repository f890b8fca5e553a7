package dev.jangada.sql.job;

import dev.jangada.api.format.FormatException;
import dev.jangada.api.staged.Size;
import dev.jangada.api.staged.StageTask;
import dev.jangada.sql.duck.Column;
import dev.jangada.sql.duck.Duck;
import dev.jangada.sql.logical.Translator;
import dev.jangada.sql.physical.Channel;
import dev.jangada.sql.physical.Fragment;
import dev.jangada.sql.script.Macro;
import dev.jangada.sql.table.SplitCopy;
import dev.jangada.sql.table.TableAccess;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.ToIntFunction;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Runs one task of a fragment: copies its input to local files, lets DuckDB run the query, and passes the result on.
 * Owned by the task's thread.
 */
final class FragmentRunner {
    private static final String BUCKET = "__bucket";
    private static final Pattern SOURCE_COLUMN = Pattern.compile(" when casting from source column (__c\\d+)");

    private final Fragment fragment;
    private final StageTask task;
    private final Duck duck;
    private final Query query;

    FragmentRunner(Fragment fragment, StageTask task, Duck duck, Query query) {
        this.query = query;
        this.fragment = fragment;
        this.task = task;
        this.duck = duck;
    }

    /** Runs the task. Only the last fragment has a sink. */
    void run(Optional<ResultSink> sink) throws Exception {
        if (fragment.branch().sql().contains(Fragment.TASK)) {
            duck.rows("CREATE TEMP MACRO " + Fragment.TASK + " AS CAST(" + task.index() + " AS BIGINT)");
        }
        if (fragment.branch().sql().contains(Translator.WHOLE_QUERY)) { // An exported plan calls no macro.
            for (Macro macro : query.script().macros()) {
                macro.create(duck);
            }
        }
        for (Channel channel : fragment.branch().channels()) {
            fetch(channel);
        }
        List<TableAccess> scans = fragment.branch().scans();
        try (SplitCopy split = scans.isEmpty() ? null : SplitCopy.of(duck, scans.get(0))) {
            if (split != null) {
                task.scan(split::add);
                task.count(split.size(), Size.ZERO);
            }
            compute(split, sink);
        }
    }

    private void compute(@Nullable SplitCopy split, Optional<ResultSink> sink) throws Exception {
        try {
            if (split != null) {
                duck.rows("CREATE TEMP VIEW " + TableAccess.VIEW + " AS " + split.query());
            }
            task.count(
                    Size.ZERO,
                    sink.isPresent()
                            ? new Size(sink.get().write(duck, fragment.branch().sql(), fragment.columns(), task), 0)
                            : writeBlocks());
        } catch (FormatException e) {
            if (split != null && task.progress(0)) {
                split.findDamage();
            }
            throw new FormatException(withUsersNames(String.valueOf(e.getMessage())), e);
        }
    }

    /** DuckDB names the column of a failed cast as the fragment does. Only the columns of a scan have another name. */
    private String withUsersNames(String message) {
        Map<String, String> names = new HashMap<>();
        fragment.branch()
                .scans()
                .forEach(scan -> scan.columns().forEach((name, column) -> names.put(column.name(), name)));
        return SOURCE_COLUMN
                .matcher(message)
                .replaceAll(found -> names.containsKey(found.group(1))
                        ? Matcher.quoteReplacement(" when casting from source column " + names.get(found.group(1)))
                        : "");
    }

    private void fetch(Channel channel) throws Exception {
        boolean byParts = channel.share() == Channel.Share.PARTS;
        boolean byBuckets = channel.share() == Channel.Share.BUCKETS;
        int firstBucket = byBuckets ? start(task.index(), channel.buckets()) : 0;
        int buckets = byBuckets ? start(task.index() + 1, channel.buckets()) - firstBucket : channel.buckets();
        int parts = channel.stages().stream().mapToInt(task::parts).sum();
        List<Path> files = new ArrayList<>();
        int number = 0;
        for (int stage : channel.stages()) {
            for (int part = 0; part < task.parts(stage); part++, number++) {
                if (!byParts || (number >= start(task.index(), parts) && number < start(task.index() + 1, parts))) {
                    task.read(stage, part, firstBucket, buckets, Blocks.joining(duck, files));
                }
            }
        }
        String query = Column.noRows(channel.columns());
        if (!files.isEmpty()) {

            query = "SELECT " + Column.select(channel.columns(), column -> column.cast(column.sql())) + " FROM "
                    + Blocks.reader(files);
            if (channel.share() != Channel.Share.ALL
                    && fragment.branch().scans().isEmpty()) {
                long rows = Long.parseLong(duck.value("SELECT count(*) FROM " + Blocks.reader(files)));
                task.count(
                        new Size(
                                rows,
                                files.stream()
                                        .mapToLong(file -> file.toFile().length())
                                        .sum()),
                        Size.ZERO);
            }
        }
        duck.rows("CREATE TEMP VIEW " + channel.view() + " AS " + query);
    }

    /** Returns the first of some units that belongs to a task. */
    private int start(int index, int units) {
        return (int) ((long) index * units / fragment.tasks());
    }

    private Size writeBlocks() throws IOException {
        boolean divides = fragment.exchange().buckets() > 1;
        String values = Column.select(fragment.columns(), Column::stored)
                + (divides ? ", CAST(" + bucket() + " AS INTEGER) AS " + BUCKET : "");
        Path target = duck.newFile();
        long rows = duck.copyToParquet(
                "SELECT " + values + " FROM (" + fragment.branch().sql() + ")",
                target,
                blockFormat() + (divides ? ", PARTITION_BY " + BUCKET : ""));
        if (rows == 0) {
            return Size.ZERO;
        }
        ToIntFunction<Path> bucketOf = file -> divides
                ? Integer.parseInt(target.relativize(file).getName(0).toString().substring(BUCKET.length() + 1))
                : 0;
        List<Path> files;
        try (Stream<Path> all = Files.walk(target)) {
            files = all.filter(Files::isRegularFile)
                    .sorted(Comparator.comparingInt(bucketOf))
                    .toList();
        }
        String total = fragment.columns().stream()
                .map(Column::totalBytes)
                .flatMap(Optional::stream)
                .collect(Collectors.joining(", "));
        long bytes = rows * (1 + 8L * fragment.columns().size())
                + (total.isEmpty()
                        ? 0
                        : duck.rows("SELECT " + total + " FROM " + Blocks.reader(files)).get(0).stream()
                                .mapToLong(Long::parseLong)
                                .sum());
        byte[] buffer = new byte[Blocks.BYTES];
        for (Path file : files) {
            int bucket = bucketOf.applyAsInt(file);
            try (InputStream in = Files.newInputStream(file, StandardOpenOption.DELETE_ON_CLOSE);
                    OutputStream out = Blocks.cutting(block -> task.write(bucket, block))) {
                for (int length; (length = in.read(buffer)) > 0; task.progress(0)) {
                    out.write(buffer, 0, length);
                }
            }
        }
        return new Size(rows, bytes);
    }

    /**
     * Blocks are read only once. Dictionaries, and the compression of numbers, would each double the time to write
     * them.
     */
    private String blockFormat() {
        boolean hasText = fragment.columns().stream()
                .anyMatch(column -> column.totalBytes().isPresent());
        return "DICTIONARY_SIZE_LIMIT 0, COMPRESSION " + (hasText ? "snappy" : "uncompressed");
    }

    private String bucket() throws IOException {
        Fragment.Exchange exchange = fragment.exchange();
        if (exchange.bounds().isEmpty()) {
            return exchange.key();
        }
        List<List<String>> bounds = duck.rows(exchange.bounds());
        return "list_transform([" + exchange.key() + "], lambda k: " + search(bounds, 0, bounds.size()) + ")[1]";
    }

    /**
     * Returns a binary search for the bucket of the key {@code k}, which is known to be from {@code low} to
     * {@code high}.
     */
    private static String search(List<List<String>> bounds, int low, int high) {
        int middle = (low + high) / 2;
        return low == high
                ? String.valueOf(low)
                : "CASE WHEN k < unhex('" + bounds.get(middle).get(0) + "') THEN " + search(bounds, low, middle)
                        + " ELSE " + search(bounds, middle + 1, high) + " END";
    }
}
