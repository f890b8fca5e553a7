import dev.jangada.api.*;

class WordCount implements JobDefinition {
    public void define(JobBuilder job) { job.readText().flatMap(line -> line.words()).count().writeText(); }
    public static void main(String... args) { dev.jangada.client.Jangada.launch(WordCount.class, args); }
}
