package dev.jangada.integration.iceberg;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.jangada.api.JobBuilder;
import dev.jangada.api.JobDefinition;
import dev.jangada.api.type.Schema.Primitive;
import dev.jangada.client.Job;
import dev.jangada.client.JobStatus;
import dev.jangada.client.StageProgress;
import dev.jangada.integration.support.EmbeddedJobs;
import dev.jangada.integration.support.UserShell;
import dev.jangada.storage.routing.Storages;
import dev.jangada.tables.Parquet;
import dev.jangada.tables.Where;
import dev.jangada.tables.model.BlockCodec;
import dev.jangada.tables.model.Shape;
import dev.jangada.tables.parquet.ParquetRowWriter;
import dev.jangada.testsupport.Tool;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDate;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;
import org.apache.iceberg.DataFile;
import org.apache.iceberg.DataFiles;
import org.apache.iceberg.FileFormat;
import org.apache.iceberg.FileMetadata;
import org.apache.iceberg.FileScanTask;
import org.apache.iceberg.PartitionSpec;
import org.apache.iceberg.Schema;
import org.apache.iceberg.Table;
import org.apache.iceberg.TableProperties;
import org.apache.iceberg.catalog.TableIdentifier;
import org.apache.iceberg.deletes.BaseDVFileWriter;
import org.apache.iceberg.expressions.Expressions;
import org.apache.iceberg.expressions.Literal;
import org.apache.iceberg.io.CloseableIterable;
import org.apache.iceberg.io.OutputFileFactory;
import org.apache.iceberg.mapping.MappingUtil;
import org.apache.iceberg.mapping.NameMappingParser;
import org.apache.iceberg.types.Types;
import org.apache.iceberg.types.Types.NestedField;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** Changes tables with Iceberg's own library, and reads them in each language. */
class IcebergReadIT {
    private static final String PYTHON = """
            import json, sys, jangada
            with jangada.connect() as session:
                for use_pyarrow in True, False:
                    for row in session.read_parquet(sys.argv[1], use_pyarrow=use_pyarrow).collect():
                        print("row", json.dumps(row, separators=(",", ":")).replace('"', "'"))
            """;

    @RegisterExtension
    static final Catalogs catalogs = new Catalogs();

    @RegisterExtension
    static final EmbeddedJobs jobs = new EmbeddedJobs();

    @TempDir
    private Path directory;

    record Event(long id, LocalDate day) {}

    /** Counts the events of a day. */
    public static final class OneDay implements JobDefinition {
        @Override
        public void define(JobBuilder job) {
            job.read(Parquet.of(Event.class).where("day", Where.equalTo(LocalDate.of(2026, 3, 2))))
                    .count()
                    .writeText();
        }
    }

    private static String at(String table) {
        return "iceberg://rest/db/" + table;
    }

    private static Table write(String table, String query, String... arguments) {
        Job job = EmbeddedJobs.sql(query, "").output(at(table)).append();
        jobs.run(arguments.length == 0 ? job : job.arg(arguments[0], arguments[1]));
        return catalogs.load(table);
    }

    private static List<DataFile> files(Table table) throws IOException {
        try (CloseableIterable<FileScanTask> tasks = table.newScan().planFiles()) {
            return StreamSupport.stream(tasks.spliterator(), false)
                    .map(FileScanTask::file)
                    .sorted(Comparator.comparing(DataFile::dataSequenceNumber))
                    .toList();
        }
    }

    /** Writes a file without field ids. */
    private Path parquet(String name, List<Shape.Field> fields, Object[]... rows) throws IOException {
        Path file = directory.resolve(name);
        try (OutputStream out = Files.newOutputStream(file);
                ParquetRowWriter writer =
                        new ParquetRowWriter(out, Shape.Struct.ofArrays(fields), BlockCodec.NONE, Map.of())) {
            for (Object[] row : rows) {
                writer.write(row);
            }
        }
        return file;
    }

    private static Shape.Field field(String name, Primitive kind) {
        return Shape.Field.of(name, Shape.Scalar.of(kind));
    }

    private void assertReadInEachLanguage(String table, String... rows) throws IOException {
        assertThat(jobs.rows(at(table))).as("Java").containsExactly(rows);
        assertThat(jobs.query("FROM t", at(table))).as("SQL").containsExactly(rows);
        UserShell shell = new UserShell(directory);
        shell.write("read.py", PYTHON);
        Tool.PYTHON_NEWEST.require();
        assertThat(shell.succeed("JANGADA_CATALOG_DIR=" + catalogs.settings() + " python3 read.py " + at(table))
                        .lines()
                        .filter(line -> line.startsWith("row "))
                        .map(line -> line.substring("row ".length())))
                .as("Python")
                .containsExactlyElementsOf(
                        Stream.concat(Stream.of(rows), Stream.of(rows)).toList());
    }

    @Test
    void columnsAreFoundByTheirIdsAtEveryDepth() throws IOException {
        Table table = write("evolved", """
                FROM (VALUES (1, 'a', 'old', {x: 1, gone: 'g'}, [{k: 1}], {single: 1}), (2, 'b', 'old', NULL, [], NULL))
                t(id, name, note, point, items, box)""");
        long first = table.currentSnapshot().snapshotId();
        table.updateSchema()
                .renameColumn("name", "label")
                .deleteColumn("note")
                .updateColumn("id", Types.LongType.get())
                .renameColumn("point.x", "east")
                .deleteColumn("point.gone")
                .addColumn("point", "north", Types.IntegerType.get())
                .addColumn("items", "v", Types.StringType.get())
                .addColumn("box", "fresh", Types.IntegerType.get())
                .commit();
        table.updateSchema()
                .addColumn("note", Types.StringType.get())
                .deleteColumn("box.single")
                .commit();
        write("evolved", "SELECT 'new' AS note, 5000000000 AS id, 'c' AS label, {north: 4, east: 3} AS point");
        write("evolved", """
                SELECT 'd' AS label, 4 AS id, {east: 5, north: 6} AS point, [{k: 2, v: 'w'}] AS items, {fresh: 7} AS box,
                       'all' AS note""");

        assertReadInEachLanguage(
                "evolved",
                "{'id':1,'label':'a','point':{'east':1,'north':null},'items':[{'k':1,'v':null}],'box':{'fresh':null},'note':null}",
                "{'id':2,'label':'b','point':null,'items':[],'box':null,'note':null}",
                "{'id':5000000000,'label':'c','point':{'east':3,'north':4},'items':null,'box':null,'note':'new'}",
                "{'id':4,'label':'d','point':{'east':5,'north':6},'items':[{'k':2,'v':'w'}],'box':{'fresh':7},'note':'all'}");
        assertThat(jobs.query("SELECT name, note FROM t WHERE id = 2", at("evolved") + "@" + first))
                .containsExactly("{'name':'b','note':'old'}");
    }

    @Test
    void columnsThatHaveSwappedTheirNamesKeepTheirValues() throws IOException {
        Table table = write("swapped", "SELECT 1 AS a, 2 AS b");
        table.updateSchema().renameColumn("a", "c").commit();
        table.updateSchema().renameColumn("b", "a").commit();
        table.updateSchema().renameColumn("c", "b").moveFirst("a").commit();

        assertReadInEachLanguage("swapped", "{'a':2,'b':1}");
        assertThat(jobs.query("SELECT b FROM t WHERE a = 2", at("swapped"))).containsExactly("{'b':1}");
    }

    @Test
    void deletedPositionsCountTheRowsOfTheWholeFile() throws IOException {
        Table table = write("deleted", "SELECT range AS id FROM range(600000)");
        DataFile data = files(table).getFirst();
        assertThat(data.splitOffsets()).hasSizeGreaterThan(1);
        Path positions = parquet(
                "positions.parquet",
                List.of(field("file_path", Primitive.STRING), field("pos", Primitive.LONG)),
                new Object[] {data.location(), 0L},
                new Object[] {data.location(), 599_998L},
                new Object[] {data.location() + "-other", 1L});
        table.newRowDelta()
                .addDeletes(deletes(table, positions).ofPositionDeletes().build())
                .commit();
        String query = "SELECT count(*) AS n, min(id) AS low, sum(id) FILTER (id > 599996) AS top FROM t";

        assertThat(jobs.query(query, at("deleted"))).containsExactly("{'n':599998,'low':1,'top':1199996}");
        assertThat(jobs.query("FROM t WHERE id >= 599997", at("deleted")))
                .containsExactly("{'id':599997}", "{'id':599999}");
        assertThat(jobs.query("FROM t LIMIT 1", at("deleted"))).containsExactly("{'id':1}");
    }

    private static FileMetadata.Builder deletes(Table table, Path file) throws IOException {
        return FileMetadata.deleteFileBuilder(table.spec())
                .withPath(file.toString())
                .withFormat(FileFormat.PARQUET)
                .withFileSizeInBytes(Files.size(file))
                .withRecordCount(3);
    }

    @Test
    void deletionVectorsAndDefaultsOfVersionThreeApply() throws IOException {
        Table table = write("vectors", "SELECT range AS id FROM range(4)");
        table.updateProperties().set(TableProperties.FORMAT_VERSION, "3").commit();
        table.updateSchema()
                .addColumn("kind", Types.StringType.get(), Literal.of("plain"))
                .commit();
        BaseDVFileWriter vectors = new BaseDVFileWriter(
                OutputFileFactory.builderFor(table, 1, 1)
                        .format(FileFormat.PUFFIN)
                        .build(),
                _ -> null);
        try (vectors) {
            vectors.delete(files(table).getFirst().location(), 1, table.spec(), null);
            vectors.delete(files(table).getFirst().location(), 2, table.spec(), null);
        }
        table.newRowDelta()
                .addDeletes(vectors.result().deleteFiles().getFirst())
                .commit();

        assertReadInEachLanguage("vectors", "{'id':0,'kind':'plain'}", "{'id':3,'kind':'plain'}");
    }

    @Test
    void importedFileGetsItsIdsFromTheMappingAndItsPartitionFromTheManifest() throws IOException {
        Schema schema = new Schema(
                NestedField.required(1, "id", Types.LongType.get()),
                NestedField.required(2, "day", Types.DateType.get()));
        Table table = catalogs.rest()
                .createTable(
                        TableIdentifier.of("db", "imported"),
                        schema,
                        PartitionSpec.builderFor(schema).identity("day").build());
        assertThat(jobs.query("SELECT count(*) AS n, max(day) AS last FROM t", at("imported")))
                .containsExactly("{'n':0,'last':null}");
        Path file = parquet("plain.parquet", List.of(field("id", Primitive.LONG)), new Object[] {7L});
        table.newAppend()
                .appendFile(DataFiles.builder(table.spec())
                        .withPath(file.toString())
                        .withPartitionPath("day=2026-03-02")
                        .withFileSizeInBytes(Files.size(file))
                        .withRecordCount(1)
                        .build())
                .commit();
        assertThatThrownBy(() -> jobs.rows(at("imported"))).hasMessageContaining("no name mapping");

        table.updateProperties()
                .set(TableProperties.DEFAULT_NAME_MAPPING, NameMappingParser.toJson(MappingUtil.create(schema)))
                .commit();

        assertThat(jobs.query("FROM t", at("imported"))).containsExactly("{'id':7,'day':'2026-03-02'}");
        assertThat(jobs.lines(Job.of(OneDay.class).input(at("imported")))).containsExactly("1");
    }

    /** The files that no query needs are missing, so a job that opened one would fail. */
    @Test
    void filesArePrunedByHiddenPartitionsAndByBounds() throws IOException {
        Table table = write("pruned", "SELECT 1::BIGINT AS id, DATE '2026-02-01' AS day", "partition-by", "month(day)");
        table.updateSpec()
                .removeField("day_month")
                .addField(Expressions.bucket("id", 4))
                .commit();
        write("pruned", "SELECT 2 AS id, DATE '2026-03-02' AS day");
        write("pruned", "SELECT 3 AS id, DATE '2026-03-03' AS day");
        List<DataFile> files = files(catalogs.load("pruned"));
        Files.delete(Path.of(files.getFirst().location()));
        Files.delete(Path.of(files.getLast().location()));

        assertThat(jobs.lines(Job.of(OneDay.class).input(at("pruned")))).containsExactly("1");
    }

    @Test
    void queryOnTextReadsOnlyItsPartition() throws IOException {
        write("texts", "FROM (VALUES ('05'), ('5'), ('é')) t(code)", "partition-by", "code");

        assertThat(jobs.query("SELECT count(*) AS n FROM t WHERE code = 'É' COLLATE nocase", at("texts")))
                .containsExactly("{'n':1}");
        long bytes = files(catalogs.load("texts")).getFirst().fileSizeInBytes();
        Job query = EmbeddedJobs.sql("FROM t WHERE code = '5'", at("texts")).splitSize(bytes);
        assertThat(jobs.run(query.output(jobs.newOutput())).stages())
                .extracting(StageProgress::tasks)
                .doesNotContain(2, 3)
                .contains(1);
    }

    @Test
    void queryReadsOnlyTheFilesThatItsBoundsAllow() throws IOException {
        for (int id = 1; id <= 3; id++) {
            write("bounded", "SELECT " + id + " AS id");
        }

        long bytes = files(catalogs.load("bounded")).getFirst().fileSizeInBytes();
        Job query = EmbeddedJobs.sql("FROM t WHERE id = 2", at("bounded")).splitSize(bytes);

        JobStatus status = jobs.run(query.output(jobs.newOutput()));

        assertThat(status.stages())
                .extracting(StageProgress::tasks)
                .doesNotContain(2, 3)
                .contains(1);
        assertThat(jobs.query("SELECT id FROM t WHERE id > 1.5 AND id < 2.5", at("bounded")))
                .containsExactly("{'id':2}");
        assertThat(jobs.query("SELECT count(*) AS n FROM t WHERE id = 9", at("bounded")))
                .containsExactly("{'n':0}");
    }

    @Test
    void whatIsNotSupportedIsRefusedByName() throws IOException {
        Table equality = write("equality", "SELECT 1::BIGINT AS id");
        Path keys = parquet("keys.parquet", List.of(field("id", Primitive.LONG)), new Object[] {1L});
        equality.newRowDelta()
                .addDeletes(deletes(equality, keys).ofEqualityDeletes(1).build())
                .commit();
        Table orc = write("orc", "SELECT 1 AS id");
        orc.newAppend()
                .appendFile(DataFiles.builder(orc.spec())
                        .withPath("/a.orc")
                        .withFileSizeInBytes(1)
                        .withRecordCount(1)
                        .build())
                .commit();
        Table variant = write("variant", "SELECT 1 AS id");
        variant.updateProperties().set(TableProperties.FORMAT_VERSION, "3").commit();
        variant.updateSchema().addColumn("any", Types.VariantType.get()).commit();
        catalogs.add("stranger", "token=wrong\nuri=" + catalogs.uri());

        Map.of(
                        at("equality"),
                        "equality deletes",
                        at("orc"),
                        "format ORC",
                        at("variant"),
                        "type variant",
                        at("orc@12"),
                        "no snapshot, tag or branch 12",
                        at("absent"),
                        "There is no table",
                        at("orc/snapshots"),
                        "not supported",
                        "iceberg://rest/../x",
                        "names no table",
                        "iceberg://stranger/db/orc",
                        "Check the token",
                        "iceberg://other/db/orc",
                        "other.properties")
                .forEach((location, cause) -> assertThatThrownBy(
                                () -> Storages.byPath().list(location))
                        .hasMessageContaining(cause));
    }
}
