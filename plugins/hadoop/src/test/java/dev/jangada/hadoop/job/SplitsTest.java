package dev.jangada.hadoop.job;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.DataInput;
import java.io.DataOutput;
import java.io.DataOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.StandardOpenOption;
import org.apache.hadoop.fs.Path;
import org.apache.hadoop.io.Text;
import org.apache.hadoop.io.Writable;
import org.apache.hadoop.mapred.JobConf;
import org.apache.hadoop.mapreduce.InputSplit;
import org.apache.hadoop.mapreduce.lib.input.FileSplit;
import org.apache.hadoop.mapreduce.lib.join.CompositeInputSplit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SplitsTest {
    private static final class WholeFile extends InputSplit implements Writable {
        private Path file = new Path("/");

        @Override
        public long getLength() {
            return 0;
        }

        @Override
        public String[] getLocations() {
            return new String[0];
        }

        @Override
        public void write(DataOutput out) throws IOException {
            out.writeUTF(file.toString());
        }

        @Override
        public void readFields(DataInput in) throws IOException {
            file = new Path(in.readUTF());
        }
    }

    @Test
    void versionFollowsTheFilesOfAnyKindOfSplit(@TempDir java.nio.file.Path directory) throws Exception {
        java.nio.file.Path input = Files.writeString(directory.resolve("in"), "a\n");
        WholeFile own = new WholeFile();
        own.file = new Path(input.toUri());
        CompositeInputSplit joined = new CompositeInputSplit(1);
        joined.add(new FileSplit(own.file, 0, 2, new String[0]));

        for (Writable split : new Writable[] {own, joined}) {
            java.nio.file.Path file = directory.resolve("job.split");
            try (DataOutputStream out = new DataOutputStream(Files.newOutputStream(file))) {
                Text.writeString(out, split.getClass().getName());
                split.write(out);
            }
            long before = new Splits(new JobConf(), new Path(file.toUri())).version(0);
            Files.writeString(input, "b\n", StandardOpenOption.APPEND);

            assertThat(new Splits(new JobConf(), new Path(file.toUri())).version(0))
                    .isNotIn(0L, before);
        }
    }
}
