package dev.jangada.integration.hadoop;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Submits jobs whose input directories have other content than their visible files. */
@Tag("processes")
class HadoopInputsIT {
    private static final String FILES = "delta/_delta_log/0.json delta/a.txt delta/k=1/b.txt delta/Xy/c.txt"
            + " ice/metadata/v1.metadata.json ice/data/k=1/a.parquet hudi/.hoodie/p hudi/2020/01/a.parquet"
            + " copy/a.csv copy/b.csv._COPYING_ copy/c.txt dead/_temporary/0/x dead/a.txt"
            + " plain/a.txt plain/metadata/notes.txt plain/_manifest";

    /** The inputs, by a part of the outcome. */
    private static final Map<String, String> CASES = Map.of(
            "Delta Lake", "delta delta/*.txt delta/k=1 delta/a.txt delta/*/c.txt +delta link",
            "Iceberg", "ice ice/data ice/data/k=1/a.parquet",
            "Hudi", "hudi/2020/01 hudi/*/*/*.parquet",
            "b.csv._COPYING_", "copy copy/*.csv",
            "_temporary", "dead",
            "part-r-00001 is missing", "cut cut/part-*",
            "accepted", "plain copy/*.txt cut/part-r-00000 whole @delta +@delta delta/_delta_log/0.json");

    @Test
    void splitsAreCheckedLikeOtherInputs(@TempDir Path directory) throws IOException {
        HadoopShell.buildPrograms();
        HadoopShell shell = new HadoopShell(directory).withFastTasks();
        shell.succeed("for f in " + FILES + "; do mkdir -p $(dirname $f); seq 9 > $f; done; ln -s delta/k=1 link;"
                + " jangada run wordcount plain/a.txt --output whole --reduce-tasks 2;"
                + " cp -r whole cut; rm cut/part-r-00001");

        List<String> printed = shell.succeed(
                        "set -f; jangada hadoop jar $PROGRAMS_JAR Inputs " + String.join(" ", CASES.values()))
                .lines()
                .toList();

        CASES.forEach((outcome, inputs) -> List.of(inputs.split(" ", -1))
                .forEach(input -> assertThat(printed)
                        .filteredOn(line -> line.startsWith("input " + input + " "))
                        .singleElement()
                        .asString()
                        .contains(outcome)));
    }
}
