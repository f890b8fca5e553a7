package dev.jangada.tables;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.jangada.api.format.ReadFormat;
import dev.jangada.testing.LocalRun;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** A column that was renamed between the files of a table is never silently empty, in any format. */
class TableFilesDisagreeTest {

    record Old(long id, long amount) {}

    record New(long id, long total) {}

    record Wider(long id, long amount, long tax) {}

    private static List<String> read(ReadFormat<?> format, TableOutput output, Object first, Object second)
            throws IOException {
        return LocalRun.of(job -> job.read(format).write(Json.output()))
                .file("a" + output.extension(), TableFiles.write(output, first.getClass(), List.of(first, first)))
                .file("b" + output.extension(), TableFiles.write(output, second.getClass(), List.of(second, second)))
                .run()
                .output();
    }

    private static List<String> readJson(ReadFormat<?> format, String... files) {
        LocalRun run = LocalRun.of(job -> job.read(format).write(Json.output()));
        for (int i = 0; i < files.length; i++) {
            run.file(i + ".json", files[i].replace('\'', '"').replace(' ', '\n'));
        }
        return run.run().output();
    }

    @Test
    void renamedColumnIsRefusedAndAddedColumnIsRead() throws IOException {
        for (TableOutput output : List.of(Csv.output(), Json.output(), Parquet.output(), Avro.output())) {
            assertThatThrownBy(() -> read(AnyTable.rows(), output, new Old(1, 5), new New(2, 7)))
                    .hasMessageContainingAll("'amount'", "'total'", "allow_missing_columns");
            assertThat(read(AnyTable.rows().allowMissingColumns(), output, new Old(1, 5), new New(2, 7)))
                    .contains("{\"id\":2,\"amount\":null,\"total\":7}");
            assertThat(read(AnyTable.rows(), output, new Old(1, 5), new Wider(2, 7, 1)))
                    .contains("{\"id\":1,\"amount\":5,\"tax\":null}");
        }
    }

    @Test
    void renamedFieldOfANestedRecordIsRefused() {
        record OldList(List<Old> items) {}
        record NewList(List<New> items) {}

        for (TableOutput output : List.of(Json.output(), Parquet.output(), Avro.output())) {
            assertThatThrownBy(() -> read(
                            AnyTable.rows(),
                            output,
                            new OldList(List.of(new Old(1, 5))),
                            new NewList(List.of(new New(2, 7)))))
                    .hasMessageContainingAll("amount", "total", "allow_missing_columns");
        }
    }

    @Test
    void nestedObjectsOfJsonDisagreeAsRowsDo() {
        assertThatThrownBy(() -> readJson(Json.rows(), "{'a':{'b':{'amount':5}}}", "{'a':{'b':{'total':7}}}"))
                .hasMessageContainingAll("the column 'a'", "'amount'", "'total'", "allow_missing_columns");
        assertThat(readJson(Json.rows(), "{'a':null,'b':{'y':1}}", "{'a':{'x':1},'b':null}"))
                .hasSize(2);
        assertThat(readJson(Json.rows(), "{'a':{'x':1}} {'a':{'y':1}}", "{'a':{'z':1}} {'a':{'z':2}}"))
                .hasSize(4);
    }

    @Test
    void memberInAnotherCaseIsRefused() {
        record Sale(Optional<Long> amount) {}

        for (ReadFormat<?> format : List.of(Json.rows(), Json.of(Sale.class))) {
            assertThatThrownBy(() -> readJson(format, "{'id':1,'amount':5}", "{'id':2,'Amount':7}"))
                    .hasMessageContainingAll("'amount'", "'Amount'");
            assertThatThrownBy(() -> readJson(format, "{'id':0} {'amount':5}", "{'id':2} {'Amount':7}"))
                    .hasMessageContainingAll("'amount'", "'Amount'");
        }
    }

    @Test
    void rowsOfOneFileThatSpellAMemberInTwoCasesAreRefusedUnlessOneHasBoth() {
        record Sale(Optional<Long> amount) {}

        for (ReadFormat<?> format : List.of(Json.rows(), Json.of(Sale.class))) {
            assertThatThrownBy(() -> readJson(format, "{'id':1,'amount':5} {'id':2,'Amount':7}"))
                    .hasMessageContainingAll("'amount'", "'Amount'");
            assertThat(readJson(format, "{'amount':5} {'amount':6,'Amount':7}")).hasSize(2);
        }
    }

    @Test
    void optionalMembersAreNoDisagreement() {
        assertThat(readJson(Json.rows(), "{'id':1,'a':1} {'id':2}", "{'id':3,'b':1} {'id':4,'b':2}"))
                .hasSize(4);
        assertThat(readJson(Json.rows(), "{'id':1,'a':1}", "{'id':2,'b':1}", "{'id':3,'c':1}"))
                .hasSize(3);
    }
}
