package dev.jangada.benchmarks.suite;

import java.io.IOException;
import java.math.BigDecimal;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The rows of a query's CSV output, in their order. No field may contain a quote or a line break. */
record QueryAnswer(List<List<String>> rows) {
    private static final Pattern SEPARATOR = Pattern.compile(",(?=([^\"]*\"[^\"]*\")*[^\"]*$)");
    private static final Pattern FRACTION = Pattern.compile("-?[0-9]+\\.[0-9]+([eE][-+]?[0-9]+)?");
    /** The digits in which two floating-point averages agree. */
    private static final int SIGNIFICANT_DIGITS = 13;

    /** Reads a file, or the parts in a directory. Each starts with a header. */
    static QueryAnswer read(Path output) throws IOException {
        List<List<String>> rows = new ArrayList<>();
        for (Path part : OutputDigest.parts(output)) {
            Files.readAllLines(part).stream()
                    .skip(1)
                    .map(line -> Stream.of(SEPARATOR.split(line, -1))
                            .map(field -> field.replace("\"", "").strip())
                            .toList())
                    .forEach(rows::add);
        }
        return new QueryAnswer(rows);
    }

    /** Describes the first difference from another answer. Two fractions are compared in the digits that both have. */
    Optional<String> difference(QueryAnswer other) {
        if (rows.size() != other.rows.size()) {
            return Optional.of(rows.size() + " rows instead of " + other.rows.size());
        }
        for (int i = 0; i < rows.size(); i++) {
            List<String> mine = rows.get(i);
            List<String> theirs = other.rows.get(i);
            boolean isSame = mine.size() == theirs.size();
            for (int column = 0; isSame && column < mine.size(); column++) {
                isSame = isSame(mine.get(column), theirs.get(column));
            }
            if (!isSame) {
                return Optional.of("row " + (i + 1) + " is " + mine + " instead of " + theirs);
            }
        }
        return Optional.empty();
    }

    private static boolean isSame(String one, String other) {
        if (!FRACTION.matcher(one).matches() || !FRACTION.matcher(other).matches()) {
            return one.equals(other);
        }
        BigDecimal a = new BigDecimal(one);
        BigDecimal b = new BigDecimal(other);
        BigDecimal tolerance =
                a.ulp().max(b.ulp()).divide(BigDecimal.valueOf(2)).max(a.abs().movePointLeft(SIGNIFICANT_DIGITS));
        return a.subtract(b).abs().compareTo(tolerance) <= 0;
    }
}
