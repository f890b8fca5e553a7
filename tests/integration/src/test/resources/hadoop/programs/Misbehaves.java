import java.io.*;
import org.apache.hadoop.conf.*;
import org.apache.hadoop.fs.*;
import org.apache.hadoop.io.*;
import org.apache.hadoop.mapreduce.*;
import org.apache.hadoop.mapreduce.lib.input.*;
import org.apache.hadoop.mapreduce.lib.output.*;
import org.apache.hadoop.util.*;

/** Does what the setting "mode" says. */
public class Misbehaves {
    private static int calls;

    public static class Act extends Mapper<LongWritable, Text, Text, NullWritable> {
        @Override
        protected void map(LongWritable offset, Text line, Context context) throws IOException, InterruptedException {
            Configuration settings = context.getConfiguration();
            String result = "";
            switch (settings.get("mode", "")) {
                case "exit" -> System.exit(0);
                case "hang" -> Thread.sleep(Long.MAX_VALUE);
                case "fill" -> result = "" + new long[100_000_000].length;
                case "print" -> result = String.join(
                        " ", settings.getStringCollection("print").stream().map(name -> "" + settings.get(name)).toList());
                case "leak" -> result = calls++ + " " + System.setProperty("left", "behind") + " " + !new File("left").createNewFile()
                        + " " + System.getenv("A") + " " + System.getenv("B") + " " + System.getProperty("c");
                case "system" -> result = "" + (ClassLoader.getSystemResource("Library.class") != null);
                case "append" -> java.nio.file.Files.writeString(
                        java.nio.file.Path.of(settings.get("file")),
                        "\n",
                        java.nio.file.StandardOpenOption.APPEND);
                case "collide" -> {
                    Path file = new Path(FileOutputFormat.getWorkOutputPath(context), "same");
                    try (OutputStream out = file.getFileSystem(settings).create(file)) {
                        out.write(line.copyBytes());
                    }
                }
                case "swallow" -> {
                    for (int i = 0; i < 100_000; i++) {
                        try {
                            context.write(line, NullWritable.get());
                        } catch (IOException e) {
                            // Many mappers treat any exception as a bad record.
                        }
                    }
                }
                default -> {}
            }
            context.write(new Text(result), NullWritable.get());
        }
    }

    public static class Redefines extends Act {
        static {
            WritableComparator.define(Text.class, new Text.Comparator() {});
        }
    }

    public static class FailsOnce extends Reducer<Text, NullWritable, Text, NullWritable> {
        @Override
        protected void setup(Context context) throws IOException {
            if (calls++ == 0) {
                throw new IOException("the combiner fails");
            }
        }
    }

    public static void main(String[] all) throws Exception {
        Configuration configuration = new Configuration();
        String[] paths = new GenericOptionsParser(configuration, all).getRemainingArgs();
        String mode = configuration.get("mode", "");
        Job job = Job.getInstance(configuration);
        job.setJarByClass(Misbehaves.class);
        job.setMapperClass(mode.equals("define") ? Redefines.class : Act.class);
        job.setOutputKeyClass(Text.class);
        job.setOutputValueClass(NullWritable.class);
        if (mode.equals("swallow")) {
            job.setCombinerClass(FailsOnce.class);
        } else if (mode.equals("token")) {
            job.getCredentials().addToken(new Text("service"), new org.apache.hadoop.security.token.Token<>());
        }
        if (configuration.getBoolean("multiple", false)) {
            MultipleInputs.addInputPath(job, new Path(paths[0]), TextInputFormat.class);
        } else {
            FileInputFormat.setInputPaths(job, paths[0]);
        }
        FileOutputFormat.setOutputPath(job, new Path(paths[1]));
        job.submit();
        if (configuration.getBoolean("kill", false)) {
            job.killJob();
        }
        if (!mode.equals("detach")) {
            boolean succeeded = job.waitForCompletion(true);
            System.out.println("state " + job.getJobState());
            System.exit(succeeded ? 0 : 1);
        }
    }
}
