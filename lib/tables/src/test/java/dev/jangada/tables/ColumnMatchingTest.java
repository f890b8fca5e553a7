package dev.jangada.tables;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.jangada.api.format.ReadFormat;
import dev.jangada.testing.LocalRun;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** A component never gets the value of another column, however the rows are divided into files and ranges. */
class ColumnMatchingTest {

    record Id(Optional<String> id) {}

    record User(Optional<Long> userId) {}

    /** Returns the rows as JSON. A file is given as its name and its lines, with single quotes for double ones. */
    private static List<String> read(ReadFormat<?> format, String... files) {
        LocalRun run = LocalRun.of(job -> job.read(format).write(Json.output()));
        for (String file : files) {
            String[] parts = file.replace('\'', '"').split(" ", 2);
            run.file(parts[0], parts[1].replace(' ', '\n') + "\n");
        }
        return run.run().output().stream().map(row -> row.replace('"', '\'')).toList();
    }

    @Test
    void exactMemberWinsInAllRowsAndFiles() {
        assertThat(read(Json.of(Id.class), "a {'_id':'k1','id':'A'} {'_id':'k2'}"))
                .containsExactly("{'id':'A'}", "{'id':null}");
        assertThat(read(Json.of(Id.class), "a {'_id':'k1'}", "b {'_id':'k2'} {'id':'A'}"))
                .containsExactly("{'id':null}", "{'id':null}", "{'id':'A'}");
    }

    @Test
    void similarMemberOfAnotherTypeIsNotRead() {
        record Number(long id) {}
        record Outer(List<Number> all) {}

        assertThat(read(Json.of(Number.class), "a {'_id':{'$oid':'5f'},'id':7}"))
                .containsExactly("{'id':7}");
        assertThat(read(Json.of(Outer.class), "a {'all':[{'_id':{},'id':7}]}")).containsExactly("{'all':[{'id':7}]}");
    }

    @Test
    void oneSimilarMemberIsReadAndTwoAreRefused() {
        assertThat(read(Json.of(User.class), "a {} {'user_id':1}", "b {'user_id':2}"))
                .containsExactly("{'userId':null}", "{'userId':1}", "{'userId':2}");
        assertThatThrownBy(() -> read(Json.of(User.class), "a {'user_id':1}", "b {'UserID':2}"))
                .hasMessageContainingAll("user_id", "UserID", "@Column");
    }

    @Test
    void spellingThatAppearsAfterTheSurveyIsRefusedUnlessTheColumnIsNamed() {
        record Named(@Column("id") Optional<String> id) {}
        String file = "a " + "{'_id':'k'} ".repeat(10_001) + "{'id':'A'}";

        assertThatThrownBy(() -> read(Json.of(Id.class), file)).hasMessageContainingAll("'id'", "@Column");
        assertThat(read(Json.of(Named.class), file)).containsOnly("{'id':null}", "{'id':'A'}");
    }

    @Test
    void memberThatNoRowHasIsRefusedWithTheNearestNames() {
        record Sale(Optional<Long> ammount) {}
        record Order(Optional<Sale> sale) {}

        assertThatThrownBy(() -> read(Json.of(Sale.class), "a {'shop':1,'amount':5} {'amount':6}"))
                .hasMessageContainingAll("'ammount'", "are 'amount', 'shop'", "allowMissingColumns()");
        assertThatThrownBy(() -> read(AnyTable.of(Order.class), "a.json {'sale':null}", "b.json {'sale':{'amount':6}}"))
                .hasMessageContainingAll("'sale.ammount'", "'amount'");
        assertThat(read(Json.of(Sale.class).allowMissingColumns(), "a {'amount':5}"))
                .containsExactly("{'ammount':null}");
        assertThat(read(Json.of(Order.class), "a {'sale':null}", "b ")).containsExactly("{'sale':null}");
        assertThat(read(Json.of(Sale.class), "ammount=1/a {'x':5}")).containsExactly("{'ammount':1}");
        assertThat(read(Json.of(Sale.class), "a " + "{'x':5} ".repeat(10_001), "b {'ammount':1}"))
                .endsWith("{'ammount':1}");
    }

    @Test
    void columnThatAnotherFileShowsToBeDifferentIsNotRead() {
        assertThat(read(Csv.of(User.class).allowMissingColumns(), "a user_id,n 1,0", "b userId,n 2,0"))
                .containsExactly("{'userId':1}", "{'userId':2}");
        assertThatThrownBy(() -> read(Csv.of(User.class), "a user_id,n 1,0", "b user_id,userId 2,3"))
                .hasMessageContaining("file a has no column 'userId'");
        assertThatThrownBy(() -> read(Csv.of(Id.class), "a _id k", "b id A"))
                .hasMessageContaining("file a has no column 'id'");
    }

    @Test
    void columnOfOneComponentIsNotReadByAnother() {
        record Both(Optional<String> id, @Column("_id") String key) {}

        assertThat(read(Csv.of(Both.class).allowMissingColumns(), "a _id k")).containsExactly("{'id':null,'_id':'k'}");
        assertThat(read(Json.of(Both.class).allowMissingColumns(), "a {'_id':'k'}"))
                .containsExactly("{'id':null,'_id':'k'}");
        assertThat(read(Csv.of(Both.class).allowMissingColumns(), "_id=k/a n 1"))
                .containsExactly("{'id':null,'_id':'k'}");
    }

    @Test
    void twoSimilarDirectoriesAreRefused() {
        assertThatThrownBy(() -> read(Csv.of(Id.class), "_id=1/ID=2/a n 1")).hasMessageContainingAll("'_id'", "'ID'");
    }

    /** Returns 20 files. The survey does not read the second and the fourth, which have their own content. */
    private static String[] many(String usual, String second, String fourth) {
        return IntStream.range(0, 20)
                .mapToObj(i -> "f" + (10 + i) + " " + (i == 1 ? second : i == 3 ? fourth : usual))
                .toArray(String[]::new);
    }

    @Test
    void fileBeyondTheSurveyThatShowsAnotherColumnIsRefused() {
        record Named(@Column("id") Optional<String> id) {}

        for (String[] files : List.of(
                many("id A", "_id k", "id A"),
                many("_id k", "id A", "_id k"),
                many("ID k", "ID,id k,A", "ID k"),
                many("id A", "ID k", "ID,id k,A"),
                many("ID A", "_id k", "id A"))) {
            assertThatThrownBy(() -> read(Csv.of(Id.class), files)).hasMessageContainingAll("'id'", "@Column");
        }
        assertThat(read(Csv.of(Named.class), many("id A", "id A", "ID,id k,A"))).containsOnly("{'id':'A'}");
        assertThat(read(Csv.of(Id.class), many("id A", "ID A", "Id A"))).containsOnly("{'id':'A'}");
        assertThat(read(Csv.of(Id.class), many("_id A", "_id A", "_id A"))).containsOnly("{'id':'A'}");
        assertThat(read(Csv.of(Id.class), many("_id,id k,A", "id A", "id,_id A,k")))
                .containsOnly("{'id':'A'}");
        assertThat(read(Csv.rows(), many("_id A", "id A", "id,_id A,k"))).hasSize(20);
    }
}
