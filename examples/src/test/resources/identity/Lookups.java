import dev.jangada.api.*;
import java.io.*;
import java.util.*;
import java.util.function.LongUnaryOperator;

/** Finds a resource, a method and a class by their names. */
public class Lookups implements JobDefinition {
    public static class Plugin implements LongUnaryOperator {
        @Override
        public long applyAsLong(long n) {
            return helper(n) * 3 - 1;
        }
    }

    static long helper(long n) {
        return n % 17 + 5;
    }

    public static long hidden(long n) {
        return n * 2 + 9;
    }

    static long rate() throws IOException {
        try (InputStream in = Lookups.class.getResourceAsStream("/rates")) {
            return in.read() - 40;
        }
    }

    @Override
    public void define(JobBuilder job) {
        job.readText()
                .map(line -> Long.parseLong(line) * rate())
                .map(n -> (Long) Lookups.class.getMethod("hidden", long.class).invoke(null, n + 1))
                .map(n -> ((LongUnaryOperator) Class.forName("Lookups$Plugin").getConstructor().newInstance()).applyAsLong(n))
                .cache("1")
                .filter(n -> n > 20)
                .keyBy(n -> n % 5)
                .reduce((a, b) -> Math.max(a, b))
                .map((key, largest) -> key * 1000 + largest / 2)
                .writeText();
    }
}
