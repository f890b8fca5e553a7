package dev.jangada.client.internal.shipping;

import dev.jangada.common.ExternalTable;
import dev.jangada.common.TableWrite;
import dev.jangada.protocol.JobRequests;
import dev.jangada.protocol.v1.JobRequestOrBuilder;
import dev.jangada.protocol.v1.OutputTarget;
import dev.jangada.protocol.v1.WriteMode;
import dev.jangada.storage.support.GlobPattern;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Finds the jobs whose second run would add to the result of the first, instead of taking its place. */
final class Accumulation {
    private Accumulation() {}

    /** Returns how a job builds on what an earlier one has written to an output, or empty if it does not. */
    static Optional<String> of(JobRequestOrBuilder job, OutputTarget earlier) {
        OutputTarget output = job.getOutput();
        String location = JobRequests.location(output);
        if (location.isEmpty() || !place(location).equals(place(JobRequests.location(earlier)))) {
            return Optional.empty();
        } else if (output.getDataSet().getMode() == WriteMode.APPEND
                || (ExternalTable.isExternal(location)
                        && ExternalTable.parse(location).appends())) {
            return Optional.of("appends");
        }
        return job.getInputsList().stream().anyMatch(input -> reads(JobRequests.location(input), output))
                ? Optional.of("reads rows that it replaces")
                : Optional.empty();
    }

    private static boolean reads(String input, OutputTarget output) {
        String query = ExternalTable.isInDatabase(input)
                ? ExternalTable.parse(input).options().get(ExternalTable.QUERY)
                : null;
        if (query != null) {
            String table = ExternalTable.nameOf(JobRequests.location(output)).replaceFirst(".*[/.]", "");
            if (!Pattern.compile("\\b" + Pattern.quote(table) + "\\b", Pattern.CASE_INSENSITIVE)
                    .matcher(query)
                    .find()) {
                return false;
            }
        }
        return written(output).stream().anyMatch(written -> overlap(place(input), written));
    }

    /** A wildcard may stand for the rest of any path. */
    private static boolean overlap(String read, String written) {
        int end = Arrays.mismatch(read.toCharArray(), written.toCharArray());
        return read.startsWith(written) || written.startsWith(read) || GlobPattern.isGlob(read.substring(end, end + 1));
    }

    private static List<String> written(OutputTarget output) {
        String location = JobRequests.location(output);
        List<TableWrite> tables = ExternalTable.isExternal(location) ? List.of() : JobRequests.tables(output);
        return tables.isEmpty()
                ? List.of(place(location))
                : tables.stream()
                        .flatMap(table -> table.partitions().isEmpty()
                                ? Stream.of(table.name())
                                : table.partitions().stream().map(table::path))
                        .map(path -> JobRequests.asDirectory(location + "/" + path))
                        .toList();
    }

    private static String place(String location) {
        return JobRequests.asDirectory(ExternalTable.isExternal(location) ? ExternalTable.tableOf(location) : location);
    }
}
