import dev.jangada.api.*;
import dev.jangada.exec.Exec;
import java.util.*;

/** Finds the highest temperature of each year in the named data set {@code ncdc}, using the course API {@link Exec}. */
class HottestYears implements JobDefinition {
    @Override
    public void define(JobBuilder job) {
        Exec.on("ncdc")
                .keys(List.of("0", "106", "212", "318", "424"))
                .map(String.class, Long.class, (key, value, out) -> {
                    String[] words = value.split(" ");
                    out.emit(words[1], Long.parseLong(words[3]));
                })
                .reduce((year, temperatures) -> Collections.max(temperatures))
                .out("hottest")
                .define(job);
    }
}
