package dev.jangada.storage.local;

import dev.jangada.storage.StorageException;
import java.io.IOException;
import java.util.List;
import org.assertj.core.api.SoftAssertions;

/** What every storage does with a directory whose visible files are not its content. */
public final class MarkerContract {

    /** Each case has the words of the refusal, the files, and the inputs that are refused. */
    private static final List<List<String>> REFUSED = List.of(
            List.of(
                    "Delta Lake",
                    "t/_delta_log/0.json t/a.txt t/k=1/j=2/b.txt t/Xy/c.parquet",
                    ". t t/ t/* t/a* t/*.txt */*.txt **/b.txt t/k=1 t/k=1/j=2 t/k=*/*/* t/a.txt t/Xy t/Xy/c.parquet"),
            List.of("Delta Lake", "t/_delta_log/0.json", "t"),
            List.of(
                    "Iceberg",
                    "t/metadata/00001-ab.metadata.json t/data/k=1/a.parquet",
                    ". t t/data t/data/k=1 t/*/*/*.parquet */data t/d*"),
            List.of("Hudi", "t/.hoodie/hoodie.properties t/2020/01/a.parquet", ". t t/2020/01 t/*/*/*.parquet"),
            List.of("Hudi", "t/2020/.hoodie_partition_metadata t/2020/a.hfile", "t/2020 t/2020/*"),
            List.of("Iceberg", "t/metadata/0aaaaaaa-0000-4000-8000-000000000000-m0.avro t/data/a.orc", "t t/data"),
            List.of("Paimon", "t/snapshot/snapshot-1 t/bucket-0/a.parquet", "t t/bucket-0"),
            List.of("Structured Streaming", "t/_spark_metadata/0 t/a.json", "t t/*.json"),
            List.of(
                    "Hive",
                    "t/base_0000001/0 t/delta_0000002_0000002_0000/0",
                    "t t/*/0 t/base_0000001 t/base_0000001/* t/base_0000001/0"),
            List.of("DuckLake", "t/ducklake-01970000-0000-7000-8000-000000000000.parquet", "t t/*"),
            List.of("_temporary", "t/_temporary/0/x t/a.txt t/k=1/b.txt", ". t t/*.txt t/k=1 t/a.txt"),
            List.of("_temporary", "t/k=1/a.txt t/k=2/_temporary/0/x", "t t/*/*.txt"),
            List.of("b.csv._COPYING_", "t/a.csv t/b.csv._COPYING_", ". t t/*.csv t/* t/b.csv._COPYING_"),
            List.of("b.csv.crdownload", "t/a.csv t/b.csv.crdownload", "t t/*.csv"),
            List.of("b.csv.part", "t/a.csv t/k=1/b.csv.part", "t t/**/*.csv"),
            List.of(".b.csv.x7GhQ2", "t/a.csv t/.b.csv.x7GhQ2", "t t/*.csv"));

    /** Each case has the files, an input, and the number of files that it reads. */
    private static final List<List<String>> READ = List.of(
            List.of("t/_year=2020/a.csv t/_year=2021/a.csv t/_tmp.k=1/a.csv", "t", "2"),
            List.of("t/_year=2020/a.csv t/_year=2021/a.csv", "t/*/*.csv", "2"),
            List.of("t/_delta_log/0.json t/a.parquet", "t/_delta_log", "1"),
            List.of("t/_delta_log/0.json t/a.parquet u/b.csv", "**/*.csv", "1"),
            List.of("t/k=1_$folder$ t/k=1/a.csv t/k=2_$folder$ t/k=3_$folder$/b.csv", "t", "2"),
            List.of("t/k=1_$folder$ t/k=1/a.csv", "t/k=*", "1"),
            List.of("t/a.csv t/film.mkv.part", "t/*.csv", "1"),
            List.of("_temporary/0/x t/a.csv", "t", "1"),
            List.of("t/a.csv t/.trash/_temporary/x t/.env.sample t/.a.csv.crc t/metadata/notes.json", "t", "2"));

    /** A storage, with paths below an empty directory. */
    public interface Tree {
        void create(String path) throws IOException;

        List<?> list(String path) throws StorageException;
    }

    private MarkerContract() {}

    /** Creates the files of each case in a directory of its own, and lists them. */
    public static void check(Tree tree) throws IOException {
        SoftAssertions softly = new SoftAssertions();
        for (List<String> each : REFUSED) {
            String root = create(tree, "refused" + REFUSED.indexOf(each), each.get(1));
            for (String input : each.get(2).split(" ", -1)) {
                softly.assertThatThrownBy(
                                () -> tree.list(root + input.replaceFirst("^\\.$", "")), "%s in %s", input, each)
                        .isInstanceOf(StorageException.class)
                        .hasMessageContaining(each.get(0));
            }
        }
        for (List<String> each : READ) {
            String root = create(tree, "read" + READ.indexOf(each), each.get(0));
            softly.assertThatCode(() -> softly.assertThat(tree.list(root + each.get(1)))
                            .as("%s", each)
                            .hasSize(Integer.parseInt(each.get(2))))
                    .doesNotThrowAnyException();
        }
        softly.assertAll();
    }

    private static String create(Tree tree, String directory, String files) throws IOException {
        for (String file : files.split(" ", -1)) {
            tree.create(directory + "/" + file);
        }
        return directory + "/";
    }
}
