import dev.jangada.api.*;
import dev.jangada.client.*;

/** Submits a job with the Java client to the cluster that JANGADA_MASTERS names. The README shows how to run it. */
class SubmitJob {
    public static void main(String[] args) {
        Job job = Job.of(WordCount.class).input("examples/data/documents").output("target/counts").overwrite();
        try (Jangada jangada = Jangada.connect()) {
            JobHandle handle = jangada.submit(job);
            System.out.println(handle.id() + " found " + handle.await().outputRecords() + " distinct words");
        }
    }

    static class WordCount implements JobDefinition {
        public void define(JobBuilder job) {
            job.readText().flatMap(Text::words).countByValue().writeText();
        }
    }
}
