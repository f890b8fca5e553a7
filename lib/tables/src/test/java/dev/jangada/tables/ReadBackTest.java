package dev.jangada.tables;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.jangada.testing.LocalRun;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

/** An output has a form that other programs read, or the job fails at the write. */
class ReadBackTest {

    record Note(String text, long n) {}

    private static String text(TableOutput output, Object... rows) throws IOException {
        return new String(TableFiles.write(output, rows[0].getClass(), List.of(rows)), UTF_8);
    }

    @Test
    void nulIsRefusedInCsvAndInADirectory() {
        for (TableOutput output : List.of(Csv.output(), Parquet.output().partitionedBy("text"))) {
            assertThatThrownBy(LocalRun.of(
                            job -> job.of(List.of(new Note("a\0", 1))).write(output))::run)
                    .hasMessageContainingAll("column 'text'", "NUL");
        }
    }

    record Dated(long id, long day, @Column("day_id") long other, String text) {}

    record Undated(long id, @Column("day_id") long other, String text) {}

    @Test
    void aLongFileOfAPartitionHasAllOtherColumns() throws IOException {
        List<Dated> rows = LongStream.range(0, 600)
                .mapToObj(i -> new Dated(i, 7, -i, "t" + i))
                .toList();
        byte[] file = TableFiles.write(Parquet.output().partitionedBy("day"), Dated.class, rows);
        assertThat(TableFiles.read(Parquet.of(Undated.class), "t", file))
                .isEqualTo(rows.stream()
                        .map(row -> new Undated(row.id(), row.other(), row.text()))
                        .toList());
    }

    @Test
    void onlyCsvForSpreadsheetsChangesAFormula() throws IOException {
        assertThat(text(Csv.output(), new Note("=1+1", -5))).isEqualTo("text,n\n=1+1,-5\n");
        for (String formula : List.of("=1+1", "+49 30", "-1+1", "@SUM(A1)", " =1", "\t=1", "\uff1d1")) {
            assertThat(text(Csv.output().forSpreadsheets(), new Note(formula, -5))
                            .replace("\"", ""))
                    .isEqualTo("\ufefftext,n\n'" + formula + ",-5\n");
        }
        assertThat(text(Csv.output().forSpreadsheets(), new Note("a;=1", 1))).endsWith("\"a;=1\",1\n");
        assertThatThrownBy(() -> Json.output().forSpreadsheets()).hasMessageContaining("an option of CSV");
    }

    @Test
    void missingNumberInTheOnlyColumnIsNoBlankLine() throws IOException {
        record Count(Optional<Long> n) {}
        List<Count> rows = List.of(new Count(Optional.of(1L)), new Count(Optional.empty()));

        String file = text(Csv.output(), rows.toArray());

        assertThat(file).isEqualTo("n\n1\n\"\"\n");
        assertThat(TableFiles.read(Csv.of(Count.class), file)).isEqualTo(rows);
    }

    @Test
    void jsonHasNumbersThatAreNotFiniteAsNumbers() throws IOException {
        record Point(double x, float y) {}
        Point point = new Point(Double.NaN, Float.NEGATIVE_INFINITY);

        assertThat(text(Json.output(), point)).isEqualTo("{\"x\":NaN,\"y\":-Infinity}\n");
        assertThat(TableFiles.read(Json.of(Point.class), text(Json.output(), point)))
                .containsExactly(point);
    }

    @Test
    void generatedRecordsOfAnErasedClassAreWritten() {
        assertThat(LocalRun.of(job -> job.of(List.of(1, 2))
                                .flatMap(n -> List.of(new Note("a", n)))
                                .write(Csv.output()))
                        .run()
                        .output())
                .containsExactly("text,n", "a,1", "a,2");
    }
}
