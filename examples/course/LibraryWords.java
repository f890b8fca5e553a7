import dev.jangada.api.*;
import dev.jangada.exec.Exec;

/** Counts the words in the named data set {@code dlib}, using the course API {@link Exec}. */
class LibraryWords implements JobDefinition {
    @Override
    public void define(JobBuilder job) {
        Exec.on("dlib")
                .map(String.class, Long.class, (key, value, out) -> {
                    for (String word : value.split(" ")) {
                        out.emit(word, 1);
                    }
                })
                .compact((word, counts) -> counts.stream().reduce(0L, Long::sum))
                .reduce((word, counts) -> counts.stream().reduce(0L, Long::sum))
                .memory(true)
                .out("words")
                .define(job);
    }
}
