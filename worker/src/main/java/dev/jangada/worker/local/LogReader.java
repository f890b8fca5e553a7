package dev.jangada.worker.local;

import dev.jangada.protocol.v1.AttemptRef;
import dev.jangada.protocol.v1.LogAnswer;
import dev.jangada.protocol.v1.LogFileTail;
import dev.jangada.protocol.v1.LogQuery;
import dev.jangada.protocol.v1.TaskStage;
import dev.jangada.worker.attempt.AttemptNames;
import java.io.IOException;
import java.nio.channels.Channels;
import java.nio.channels.SeekableByteChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Reads the tails of attempt logs for the leader. Reads only regular files that are named like attempt logs.
 * Thread-safe.
 */
public final class LogReader {
    private static final Pattern NAME =
            Pattern.compile("(plan|map|reduce|publish|abort|check)-([0-9]{1,9})-([0-9]{1,9})\\.log");
    private static final int MAX_BYTES = 1 << 20;
    private static final int MIN_BYTES_EACH = 2_048;

    private record Found(AttemptRef attempt, Path file, long changedMillis) {}

    private LogReader() {}

    /** Answers a query. Omits logs that are deleted meanwhile. */
    public static LogAnswer answer(LogDirectory logs, LogQuery query) throws IOException {
        if (logs.isOfAnotherIncarnation(query.getJob(), query.getClusterIncarnation())) {
            return LogAnswer.newBuilder().setId(query.getId()).build();
        }
        Map<AttemptRef, Found> byAttempt = new LinkedHashMap<>();
        // Search in the order in which a log moves, so that a moving log is not missed.
        for (LogDirectory each :
                Stream.of(logs.whileRunning(query.getJob()), logs).distinct().toList()) {
            find(each, query).forEach(log -> byAttempt.put(log.attempt(), log));
        }
        List<Found> found = new ArrayList<>(byAttempt.values());
        found.sort(Comparator.comparingLong(Found::changedMillis).reversed());
        int bytes = Math.max(MIN_BYTES_EACH, Math.min(MAX_BYTES, query.getMaxBytes()));
        int count = Math.min(found.size(), bytes / MIN_BYTES_EACH);
        LogAnswer.Builder answer = LogAnswer.newBuilder().setId(query.getId()).setMore(found.size() - count);
        for (Found log : found.subList(0, count)) {
            try {
                answer.addLogs(end(log, bytes / count));
            } catch (NoSuchFileException e) {
                // The log was just pruned or rotated.
            }
        }
        return answer.build();
    }

    private static List<Found> find(LogDirectory logs, LogQuery query) throws IOException {
        List<Found> found = new ArrayList<>();

        for (String step : stepsOf(query.getJob(), logs.path())) {
            for (String name : names(logs.path().resolve(step))) {
                Matcher parts = NAME.matcher(name);
                if (!parts.matches()) {
                    continue;
                }
                AttemptRef attempt = AttemptNames.ref(
                        step,
                        TaskStage.valueOf(parts.group(1).toUpperCase(Locale.ROOT)),
                        Integer.parseInt(parts.group(2)),
                        Integer.parseInt(parts.group(3)));
                Path file = logs.path().resolve(step).resolve(name);
                boolean isIncluded = query.getPrefix().isEmpty()
                        || (AttemptNames.text(attempt) + "/").startsWith(query.getPrefix() + "/");
                if (isIncluded && Files.isRegularFile(file, LinkOption.NOFOLLOW_LINKS)) {
                    found.add(new Found(attempt, file, file.toFile().lastModified()));
                }
            }
        }
        return found;
    }

    /** Returns the names of the directories in {@code logs} that belong to a job or its steps. */
    static List<String> stepsOf(String job, Path logs) {
        return names(logs).stream()
                .filter(step -> (step + "-").startsWith(job + "-") && !Files.isSymbolicLink(logs.resolve(step)))
                .toList();
    }

    static List<String> names(Path directory) {
        String[] names = directory.toFile().list();
        return names == null ? List.of() : List.of(names);
    }

    private static LogFileTail end(Found log, int bytes) throws IOException {
        try (SeekableByteChannel file = UntrustedFiles.open(log.file())) {
            long length = file.size();
            int count = (int) Math.min(length, bytes);
            byte[] end = Channels.newInputStream(file.position(length - count)).readNBytes(count);
            return LogFileTail.newBuilder()
                    .setAttempt(log.attempt())
                    .setText(new String(end, StandardCharsets.UTF_8))
                    .setLength(length)
                    .build();
        }
    }
}
