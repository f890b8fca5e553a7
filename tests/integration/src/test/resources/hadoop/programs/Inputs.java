import java.io.*;
import org.apache.hadoop.conf.*;
import org.apache.hadoop.fs.*;
import org.apache.hadoop.mapreduce.*;
import org.apache.hadoop.mapreduce.lib.input.*;
import org.apache.hadoop.mapreduce.lib.output.*;

/**
 * Submits a job for each argument, and prints whether it was accepted. An argument is a path, optionally with a sign:
 * "+" reads it as one of several inputs, and "@" with the InputFormat of a table.
 */
public class Inputs {
    public static void main(String[] inputs) throws Exception {
        for (String input : inputs) {
            Job job = Job.getInstance(new Configuration());
            job.setJarByClass(Inputs.class);
            job.setNumReduceTasks(0);
            job.setOutputFormatClass(NullOutputFormat.class);
            FileInputFormat.setInputDirRecursive(job, true);
            Class<? extends InputFormat> format =
                    input.contains("@") ? io.delta.TableInputFormat.class : TextInputFormat.class;
            Path path = new Path(input.replaceAll("[+@]", ""));
            if (input.contains("+")) {
                MultipleInputs.addInputPath(job, path, format);
            } else {
                job.setInputFormatClass(format);
                FileInputFormat.addInputPath(job, path);
            }
            try {
                job.submit();
                job.killJob();
                System.out.println("input " + input + " accepted");
            } catch (IOException e) {
                System.out.println("input " + input + " refused: " + e.getMessage());
            }
        }
        System.exit(0);
    }
}
